/**
 * The cluster network on three hosts: one with Docker 20.10 that is upgraded on the way, one with a
 * current Docker, and one with ufw. The steps build on each other. Unit tests compare the plans,
 * containers and rules of a cluster without the network, and a simulation tries the subnets.
 */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { upgradeDocker } from "../../scripts/lab/docker-upgrade";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor, waitToPass } from "../../scripts/wait";
import { type Capture, capture } from "./encryption/capture";
import { hostedPort, hosts, patience, ports, Site } from "./network/site";
import { expectDone } from "./terraform-project";

jest.setTimeout(900_000);

const site = new Site({ isStranger: true, network: false });
let wire: Capture;

const traces =
  "{ ip link; ip route show table all; nft list ruleset; iptables-save; wg; docker network ls; } | grep -E 'br-covey-tasks|10\\.21[6-9]\\.|_tasks' || true";
const containers = "docker ps --quiet --filter label=covey.task | sort";
const nodeAddress = (name: string): string => site.lab.host(name).address;

function expectProblem(...patterns: RegExp[]): Promise<void> {
  return waitToPass("a standing problem", patience, async () => {
    const found = await site.problems();
    for (const pattern of patterns) expect(found).toMatch(pattern);
  });
}

/** Each way by which a client on one host could try `api` on another, or on the same. */
async function waysToApi(from: string, to: string): Promise<string[]> {
  const { networkAddress, ports: published } = await site.taskOn(to, "api");
  const link = await site.on(
    from,
    "docker inspect $(docker ps -q --filter name=^covey-client) | grep -o '\"api:[0-9.]*' | cut -d: -f2",
  );
  return [
    `tcp ${link.trim()} ${ports.undeclared}`,
    `tcp ${networkAddress} ${ports.undeclared}`,
    `udp ${networkAddress} ${ports.undeclared}`,
    `tcp ${nodeAddress(to)} ${published[0]?.hostPort}`,
    `tcp ${nodeAddress("h1")} ${hostedPort}`,
  ];
}

async function outcomes(from: string, service: string, ways: string[]): Promise<string[]> {
  const said = await Promise.all(ways.map((way) => site.talk(from, service, `ask ${way}`)));
  return said.map(([line = ""]) => (line.startsWith("failed") ? line : line.replace(/ .*/, "")));
}

async function expectIsolated(from: string): Promise<void> {
  for (const to of [from, from === "h2" ? "h3" : "h2"]) {
    const ways = await waysToApi(from, to);
    expect(await outcomes(from, "stranger", ways)).toEqual(ways.map(() => "refused"));
    expect(await outcomes(from, "client", ways)).toEqual(["api", "api", "api", "api", "hosted"]);
  }
}

async function expectSelfTestsPass(): Promise<void> {
  await waitToPass("the self-tests", patience, async () => {
    const checks = await site.covey.json("doctor");
    expect(checks.filter(({ status }) => status === "error")).toEqual([]);
    expect(checks.filter((one) => one.check === "network" && one.status === "ok")).toHaveLength(3);
  });
}

async function planText(): Promise<string> {
  return (await site.project.plan()).text.replace(/\s+/g, " ");
}

async function stopAgent(name: string): Promise<void> {
  await site.on(name, `kill -KILL $(${findSupervisors}) $(${findAgents})`);
}

describeWith("Docker", dockerProbe, "the cluster network", () => {
  describeWith("a lab", missingForLab, "on three hosts", () => {
    beforeAll(async () => {
      await site.start();
      wire = await capture(site.lab);
    }, 1_200_000);
    beforeEach(() => void process.stderr.write(`${expect.getState().currentTestName}\n`));
    // The capture ends with the lab's switch.
    afterAll(() => site.down());

    it("can be off: a link carries only the declared port", async () => {
      expect(await site.onEach(traces)).toBe("");
      const ways = [ports.declared, ports.undeclared].map((port) => `tcp api ${port}`);
      expect(await outcomes("h1", "client", ways)).toEqual(["api", "refused"]);
    });

    it("refuses a range that overlaps a node's route, and plans the one that it suggests", async () => {
      await site.on("h3", "ip route replace 10.217.5.0/24 dev eth0");
      site.edit(undefined);
      const text = await planText();
      expect(text).toContain("10.216.0.0/14 overlaps its route to 10.217.5.0/24 on eth0");
      site.edit({ range: /range: "(\S+)"/.exec(text)?.[1] ?? "" });
      expect((await site.project.plan()).code).toBe(2);
      await site.on("h3", "ip route del 10.217.5.0/24");
    });

    it("is switched on by one deploy, which loses no request", async () => {
      const kept = await Promise.all([site.taskOn("h2", "legacy"), site.taskOn("h1", "hosted")]);
      await site.change(undefined);
      expect(await site.failures()).toBe("");
      expect(
        await Promise.all([site.taskOn("h2", "legacy"), site.taskOn("h1", "hosted")]),
      ).toMatchObject(kept.map(({ id }) => ({ id })));
      expect(await site.covey("status")).toMatch(
        /10\.216\.0\.0\/14, isolation scopes; this node has 10\.216\./,
      );
      expect((await site.project.plan()).code).toBe(0);
    });

    it("carries undeclared ports with the client's own address, on one host and across two", async () => {
      await site.carriesAllPorts();
      for (const name of hosts) {
        const from = await site.addressOf(name, "client");
        const answers = await site.talk(name, "client", `ask udp api ${ports.undeclared} 40`);
        expect([...new Set(answers)].sort()).toEqual(hosts.map((to) => `api ${to} ${from}`));
        for (const to of hosts) {
          const large = `large udp ${await site.addressOf(to, "api")} ${ports.undeclared}`;
          expect(await site.talk(name, "client", large)).toEqual([`api ${to} ${from}`]);
        }
      }
    });

    it("leads a link to a service without ports, and to the client itself", async () => {
      for (const name of hosts) {
        const answers = await site.talk(name, "client", "ask tcp self 7100 40");
        expect([...new Set(answers.map((one) => one.slice(0, 9)))].sort()).toEqual(
          hosts.map((to) => `client ${to}`),
        );
      }
    });

    it("gives all ports to a client on the host's network, and the declared ones to one on the bridge", async () => {
      const ways = [ports.declared, ports.undeclared].map((port) => `tcp api ${port}`);
      const answers = await site.talk("h1", "hosted", `ask tcp api ${ports.undeclared} 40`);
      expect(new Set(answers.map((one) => one.slice(0, 6)))).toEqual(
        new Set(hosts.map((to) => `api ${to}`)),
      );
      expect(await outcomes("h2", "legacy", ways)).toEqual(["api", "refused"]);
      await expectProblem(/api undeclared-port: .* from legacy .* 7001\/tcp/);
    });

    it("refuses another node's address without a task, and lets no other machine route in", async () => {
      const unused = (await site.addressOf("h2", "api")).replace(/\d+$/, "250");
      for (const name of ["h1", "h3"])
        expect(await outcomes(name, "client", [`tcp ${unused} 7000`])).toEqual(["refused"]);
      const { network } = site.lab.lan;
      for (const [via = "", to = ""] of [
        ["h1", "h1"],
        ["h2", "h2"],
        ["h1", "h2"],
      ]) {
        const address = await site.addressOf(to, "api");
        network.run("ip", "route", "replace", address, "via", nodeAddress(via));
        const connect = `timeout 3 bash -c '</dev/tcp/${address}/7000' && echo open || echo closed`;
        expect(network.run("sh", "-c", connect).trim()).toBe("closed");
      }
    });

    it("passes each node's self-test", () => expectSelfTestsPass());

    it("reports missing links without a restart, and lets those connections pass", async () => {
      const before = await site.onEach(containers);
      // The kernel's keep-alive of this connection is all that `early` sends afterwards.
      const held = `talk hold tcp ${await site.addressOf("h2", "api")} ${ports.undeclared}`;
      await site.inBackground("h1", "early", held);
      await site.change({ isolation: "report" });
      await expectProblem(/early not-linked: .* to 'api'/);
      expect(await site.onEach(containers)).toBe(before);
      const ways = await waysToApi("h2", "h3");
      expect(await outcomes("h2", "stranger", ways)).toEqual([
        "api",
        "api",
        "api",
        "api",
        "hosted",
      ]);
      await expectProblem(
        /stranger not-linked: .* would be refused .*add 'api: "api"' to links.*add 'hosted: "hosted"' to links/,
      );
      expect(await site.problems()).not.toContain("client not-linked");
    });

    it("enforces without a restart, and refuses every way to a target without a link", async () => {
      const before = await site.onEach(containers);
      await site.change({ isolation: "enforce" });
      expect(await site.onEach(containers)).toBe(before);
      for (const name of hosts) await expectIsolated(name);
      expect(await outcomes("h1", "free", await waysToApi("h1", "h2"))).toEqual([
        "api",
        "api",
        "api",
        "api",
        "hosted",
      ]);
      expect(await site.failures()).toBe("");
      await expectProblem(/stranger not-linked: .* to 'api' .* are refused/);
      expect(
        (await site.covey("status")).match(/(?<=^OPEN +).*/gm)?.map((one) => one.trim()),
      ).toEqual(
        expect.arrayContaining([
          "service free is not isolated (isolated: false, 1 task)",
          'service hosted is not isolated (network: "host", 1 task)',
          'service legacy is not isolated (network: "bridge", 1 task)',
        ]),
      );
      await expectSelfTestsPass();
    });

    it("lets an isolated task reach DNS and the outside, but not Consul or the agent", async () => {
      const connect = async (address: string, port: number): Promise<boolean> =>
        !(await site.talk("h2", "stranger", `ask tcp ${address} ${port}`)).includes("refused");
      const gateway = (await site.addressOf("h2", "stranger")).replace(/\d+$/, "1");
      expect(await wire.take()).toEqual([]);
      expect(
        await connect(site.lab.plan.registry, Number(site.lab.state.registry.split(":")[1])),
      ).toBe(true);
      // The text to the outside proves that the capture can find it.
      expect(await wire.take()).toEqual(["link"]);
      expect(
        await site.talk("h2", "client", `ask tcp hosted.service.consul ${hostedPort}`),
      ).toEqual([`hosted h1 ${nodeAddress("h2")}`]);
      for (const address of [nodeAddress("h2"), nodeAddress("h1"), gateway])
        for (const port of [22, 7440, 8500]) expect(await connect(address, port)).toBe(false);
      await expectProblem(/stranger not-linked: .*set 'consulToken: true'/);
    });

    it("names the missing link in the error of a deploy that fails by it", async () => {
      const needsApi = `talk expect api ${await site.addressOf("h2", "api")} ${ports.undeclared}`;
      site.more["early"] = { command: ["sh", "-c", `${needsApi} && sleep 1d`] };
      site.edit({ isolation: "enforce" });
      const advice = /isolation: connections from 'early' .* add 'api: "api"' to links/;
      expect((await site.project.apply()).text.replace(/\s+/g, " ")).toMatch(advice);
      expect(await site.covey("why", "early")).toMatch(advice);
      site.more["early"] = { ...site.more["early"], links: { api: "api" } };
      await site.change({ isolation: "enforce" });
      site.more["early"] = { links: { api: "api" } };
    });

    it("allows what the problem's lines say, and ends the problem", async () => {
      site.more["stranger"] = { links: { api: "api", hosted: "hosted" }, consulToken: true };
      await site.change({ isolation: "enforce" });
      const ways = await waysToApi("h2", "h3");
      expect(await outcomes("h2", "stranger", ways)).toEqual([
        "api",
        "api",
        "api",
        "api",
        "hosted",
      ]);
      expect(await outcomes("h2", "stranger", [`tcp ${nodeAddress("h2")} 8500`])).toEqual([
        "HTTP/1.1",
      ]);
      await waitToPass("no problem", patience, async () =>
        expect(await site.problems()).not.toContain("not-linked"),
      );
      site.more = {};
      await site.change({ isolation: "enforce" });
    });

    it("refuses none of 100 short jobs with a link, and lets none of 100 without one through", async () => {
      await site.covey("run", "linked", "--env", "TO=api");
      await site.covey("run", "unlinked", "--env", `TO=${await site.addressOf("h2", "api")}`);
      await expectProblem(/unlinked not-linked: .*add 'api: "api"' to links/);
    });

    it("lets no other service answer a client whose agent is down while its targets change", async () => {
      await stopAgent("h1");
      await waitFor("a master, which h1 may have been", patience, () => site.taskOn("h2", "api"));
      const stale = await Promise.all(["h2", "h3"].map((name) => site.addressOf(name, "api")));
      // `stranger` listens on the port too, and starts as often as `api`.
      for (let round = 0; round < 3; round++)
        for (const name of ["h2", "h3"]) {
          const old = await Promise.all(["api", "stranger"].map((one) => site.taskOn(name, one)));
          await site.on(name, `docker kill ${old.map(({ containerId }) => containerId).join(" ")}`);
          await waitToPass("the successors", patience, async () => {
            for (const { id, service = "" } of old)
              expect((await site.taskOn(name, service)).id).not.toBe(id);
          });
          const answers = await site.talk("h1", "client", "ask tcp api 7100 20");
          expect(new Set(answers)).toEqual(new Set(["refused"]));
          expect(stale).not.toContain(await site.addressOf(name, "stranger"));
        }
      await site.on("h1", startAgents());
      await site.carriesAllPorts();
    });

    it.each([
      ["the rules of links", "nft delete table inet covey_lab_h2_links"],
      ["the rules in Docker's chains", "iptables -F DOCKER-USER; iptables -t raw -F PREROUTING"],
      [
        "the bridge's flags",
        "for one in /sys/class/net/br-covey-tasks/bridge/nf_call_iptables /sys/class/net/br-covey-tasks/brif/*/hairpin_mode; do echo 0 >$one; done",
      ],
      ["the tunnel's device", "ip link del covey-wg"],
      ["the range's routes", "ip route flush proto 74"],
    ])("shows no text after somebody deletes %s, and repairs that", async (_, script) => {
      const atOnce = `bash -c 'echo known-text-link >/dev/udp/${await site.addressOf("h1", "api")}/${ports.bypassing}' || true`;
      await site.on("h2", `set -e; ${script}; ${atOnce}`);
      await site.carriesAllPorts();
      await waitToPass("the isolation", patience, () => expectIsolated("h2"));
      const answers = await site.talk("h2", "client", `ask tcp api ${ports.bypassing} 20`);
      expect(answers.filter((one) => !one.startsWith("api "))).toEqual([]);
      expect(await wire.take()).toEqual([]);
    });

    it("makes a deleted bridge again, and replaces the tasks that were on it", async () => {
      await site.on("h2", "ip link del br-covey-tasks");
      await waitToPass("new tasks", patience, async () => {
        expect(await site.on("h2", "ls /sys/class/net/br-covey-tasks/brif | wc -l")).toBe("3\n");
      });
      await site.carriesAllPorts();
      await waitToPass("the isolation", patience, () => expectIsolated("h2"));
    });

    it("resets the connections to a dead node", async () => {
      // The link chooses at random, so some of these lead to h3.
      await site.inBackground(
        "h2",
        "client",
        `for n in $(busybox seq 30); do talk hold tcp api ${ports.undeclared} >>/tmp/held & done; wait`,
      );
      const held = () => site.read("h2", "client", "/tmp/held");
      await waitToPass("the connections", patience, async () =>
        expect((await held()).match(/connected/g)).toHaveLength(30),
      );
      await site.lab.host("h3").silence();
      await waitToPass("a reset", patience, async () =>
        expect(await held()).toMatch(/ended: .*abort/),
      );
      expect((await held()).match(/ended/g)?.length).toBeLessThan(30);
    });

    it("returns after a boot, with the node's subnet and without plain text", async () => {
      const subnet = (await site.on("h2", "wg show covey-wg allowed-ips"))
        .match(/[\d.]+\/22/g)
        ?.sort();
      await site.lab.host("h3").kill();
      await site.lab.boot("h3");
      await site.makeStrict("h3");
      await site.carriesAllPorts();
      await expectIsolated("h3");
      expect(
        (await site.on("h2", "wg show covey-wg allowed-ips")).match(/[\d.]+\/22/g)?.sort(),
      ).toEqual(subnet);
      expect(await wire.take()).toEqual([]);
    });

    it("survives an upgrade of Docker", async () => {
      await upgradeDocker(site.lab, "h1");
      await site.makeStrict("h1");
      await site.carriesAllPorts();
      await waitToPass("the isolation", patience, () => expectIsolated("h1"));
      await expectSelfTestsPass();
    });

    it("refuses another range while tasks have addresses", async () => {
      site.edit({ range: "10.120.0.0/16" });
      expect(await planText()).toContain("Set 'network: false' on the cluster");
    });

    it("is switched off by one deploy, which loses no request and leaves nothing", async () => {
      const before = await site.failures();
      site.edit(false);
      expect(await planText()).toContain("A service leaves the cluster network");
      await site.change(false);
      expect((await site.failures()).split("\n").filter((line) => !before.includes(line))).toEqual(
        [],
      );
      await waitToPass("no trace", patience, async () =>
        expect(await site.onEach(traces)).toBe(""),
      );
      expect((await site.covey.json("status")).network).toBeUndefined();
    });

    it("comes back with the other range, and a destroy leaves nothing", async () => {
      await site.change({ range: "10.217.0.0/16", isolation: "enforce" });
      await site.carriesAllPorts();
      expect(await site.addressOf("h1", "api")).toMatch(/^10\.217\./);
      expectDone(await site.project.destroy());
      expect(await site.onEach(traces)).toBe("");
    });
  });
});
