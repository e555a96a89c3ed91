/**
 * An open cluster drops its opt-out while clients call it. Each refusal of the plan is followed to
 * its end, and then the cluster is closed and encrypted without a failed request. h1 and h2 are
 * nodes, h3 is an outside client, h4 joins last, and h5 is a node that is dead during the switch.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { callersIn } from "../../provider/src/resources/node/traffic/callers";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage, repository } from "../../scripts/paths";
import { waitToPass } from "../../scripts/wait";
import { LabCluster, type LabClusterOptions, type Program } from "./lab-cluster";
import { accepts } from "./open-ports";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const patience = { deadlineMs: 120_000, everyMs: 500 };
const gamePort = 31_777;
const cluster = new LabCluster({ voters: 1, survives: 0, firewall: false });
const host = (name: string) => cluster.lab.host(name);
const edits = { isGamePublic: false, keepsBridge: false, hasFourthHost: false };

const program: Program = (on, { Constraint, Size }) => {
  const image = cluster.image(demoImage);
  const at = (node: string) => ({ image, constraints: [Constraint.cluster("node", node)] });
  const bridge = edits.keepsBridge ? ({ network: "bridge" } as const) : {};
  const volume = on.addVolume("files", { size: Size.mebibytes(32), form: "directory" });
  const files = on.addService("files", {
    ...at("h1"),
    ...bridge,
    port: 80,
    volumes: [volume.at("/data")],
  });
  const web = on.addService("web", { ...at("h2"), port: 80, links: { files } });
  on.addService("game", {
    ...at("h2"),
    network: "bridge",
    ports: [{ name: "main", port: 80, hostPort: gamePort, public: edits.isGamePublic }],
  });
  // It stays on the bridge, as the services of another stack do.
  on.addService("client", {
    ...at("h1"),
    network: "bridge",
    links: { web, files },
    command: [
      "sh",
      "-c",
      "while sleep 0.2; do for to in web files; do wget -qO /dev/null $to && echo ok || echo failed $to; done; done",
    ],
  });
};

function write(options: LabClusterOptions): void {
  cluster.options = { voters: 1, survives: 0, isStranger: true, ...options };
  cluster.write(program, edits.hasFourthHost ? ["h3"] : ["h3", "h4"]);
}

async function refusalOf(options: LabClusterOptions): Promise<string> {
  write(options);
  const { code, text } = await cluster.project.plan();
  expect(code === 1 ? "refused" : text).toBe("refused");
  return text.replace(/\s+/g, " ");
}

async function expectAccepted(options: LabClusterOptions): Promise<void> {
  write(options);
  const { code, text } = await cluster.project.plan();
  expect(code === 2 ? "accepted" : text).toBe("accepted");
}

async function withRule<T>(name: string, rule: string, work: () => Promise<T>): Promise<T> {
  await host(name).shell(`iptables ${rule.replace("CHAIN", "-I")}`);
  return work().finally(() => host(name).shell(`iptables ${rule.replace("CHAIN", "-D")}`));
}

const closedUdp = "-t raw CHAIN PREROUTING -p udp --dport 7443 -j DROP";
const inTask = (name: string, service: string, command: string): Promise<string> =>
  host(name).shell(`docker ${command.replace("ID", `$(docker ps -q -f name=^covey-${service})`)}`);

async function portOf(service: string): Promise<number> {
  const tasks = await cluster.covey.json("tasks", service);
  return tasks.find(({ state }) => state === "TASK_RUNNING")?.ports[0]?.hostPort ?? 0;
}

const fetchFromOutside = (name: string, port: number): Promise<string> =>
  host("h3").shell(`curl -sS -m 10 --noproxy '*' ${host(name).address}:${port}`);

describeWith("Docker", dockerProbe, "switching the defaults of servers on", () => {
  describeWith("a lab", missingForLab, "in a living cluster", () => {
    let allowed: LabClusterOptions;

    beforeAll(async () => {
      await cluster.up(5, [demoImage]);
      write({ firewall: false });
      expectDone(await cluster.project.apply());
    });
    afterAll(() => cluster.down());

    it("refuses to close a fixed port, until it runs as a public one", async () => {
      expect(await refusalOf({})).toContain(`service 'game' has the fixed port ${gamePort}`);
      edits.isGamePublic = true;
      // The nodes would close the port before the service gets its new instances.
      expect(await refusalOf({})).toContain("deploy once with that line and 'public: true'");
      write({ firewall: false });
      expectDone(await cluster.project.apply());
      await fetchFromOutside("h2", gamePort);
      await expectAccepted({ network: false });
    });

    it("refuses a pause for the network's sake, until the service keeps its bridge", async () => {
      expect(await refusalOf({})).toMatch(
        /Service 'files' would fail requests.*'network: "bridge"'/,
      );
      edits.keepsBridge = true;
      await expectAccepted({});
    });

    it("refuses a tunnel through a closed port, whichever node is behind it", async () => {
      for (const name of ["h1", "h2"])
        await withRule(name, closedUdp, async () => {
          expect(await refusalOf({})).toMatch(
            new RegExp(`to port 7443 of node '${name}'.* do not arrive.*'encryption: false'`),
          );
          await expectAccepted({ encryption: false });
        });
    });

    it("refuses a tunnel through NAT", async () => {
      const other = `${cluster.lab.state.network}.101`;
      await host("h1").shell(`ip address add ${other}/32 dev eth0`);
      const nat = `-t nat CHAIN POSTROUTING -p udp --dport 7443 -j SNAT --to-source ${other}`;
      expect(await withRule("h1", nat, () => refusalOf({}))).toContain(`arrive from ${other}`);
      await host("h1").shell(`ip address del ${other}/32 dev eth0`);
    });

    it("refuses to cut an outside client of a task or of DNS, and names its address", async () => {
      const [port, { address }] = [await portOf("files"), host("h3")];
      await fetchFromOutside("h1", port);
      await host("h3").shell(`dig +short @${host("h2").address} web.service.consul`);
      const text = await refusalOf({});
      expect(text).toContain(`${address} uses port ${port} of service 'files'`);
      await expectAccepted({ firewall: { closeAnyway: true } });
      const allow = JSON.parse(/allow: (\[.*?\])/.exec(text)?.[1] ?? "") as string[];
      expect(allow).toEqual([address]);
      allowed = { firewall: { allow } };
    });

    it("finds the same clients on a kernel that lists them only by netlink", async () => {
      await host("h3").shell(`dig +short @${host("h2").address} web.service.consul`);
      const script = join(repository, "provider/src/resources/node/traffic/connections.pl");
      const { stdout, stderr } = await host("h2").exec([
        "perl",
        "-e",
        readFileSync(script, "utf8"),
      ]);
      const own = [{ interface: "eth0", address: host("h2").address, prefix: 24 }];
      expect(stderr).toBe("");
      expect(callersIn(stdout, own, [])).toContainEqual({
        from: host("h3").address,
        to: host("h2").address,
        port: 53,
      });
    });

    it("then switches by one deploy while a server is dead, and no request fails", async () => {
      const before = await inTask("h1", "client", "logs ID");
      await host("h5").kill();
      await waitToPass("the death of h5", patience, async () => {
        expect(await cluster.covey.json("nodes")).toContainEqual(
          expect.objectContaining({ name: "h5", status: "dead" }),
        );
      });
      write(allowed);
      expectDone(await cluster.project.apply());
      expect(await inTask("h2", "web", "exec ID hostname -i")).toMatch(/^10\.216\./);
      expect((await cluster.covey.json("status")).encryption).toMatchObject({ waitsFor: ["h5"] });

      await cluster.lab.boot("h5");
      expectDone(await cluster.project.apply());
      await waitToPass("the tunnel and the rules", patience, async () => {
        expect((await cluster.covey.json("status")).encryption?.state).toBe("encrypted");
        for (const name of ["h1", "h2", "h5"])
          await host(name).shell(`nft list table inet covey_lab_${name}`);
      });
      expect(await inTask("h2", "web", "exec ID wget -qO- files")).toBe("covey\n");
      const during = (await inTask("h1", "client", "logs ID")).slice(before.length);
      expect([...new Set(during.trim().split("\n"))]).toEqual(["ok"]);

      const port = await portOf("files");
      expect(await fetchFromOutside("h1", port)).toBe("covey\n");
      expect(await accepts(host("h1").address, port)).toBe(false);
      expect(await accepts(host("h2").address, gamePort)).toBe(true);
      expectDone(await cluster.project.plan());
    });

    it("refuses a new node behind a closed port, and takes it once the port is open", async () => {
      edits.hasFourthHost = true;
      const text = await withRule("h4", closedUdp, () => refusalOf(allowed));
      expect(text).toMatch(/to port 7443 of node 'h4'.* do not arrive/);
      expectDone(await cluster.project.apply());
      await waitToPass("the tunnel", patience, async () => {
        expect((await cluster.covey.json("status")).encryption?.state).toBe("encrypted");
        expect(await cluster.covey.json("problems")).toEqual([]);
      });
    });
  });
});
