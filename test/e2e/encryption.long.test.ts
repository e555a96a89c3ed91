/**
 * The encrypted network, as a capture at the lab's switch sees it. h1 to h3 vote, and h4 joins and
 * leaves. The steps build on each other.
 */
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { findAgents, findSupervisors, startAgents } from "../../scripts/lab/agents";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor, waitToPass } from "../../scripts/wait";
import { type Capture, capture, paths } from "./encryption/capture";
import { patience, Site, voters, webPort } from "./encryption/site";
import { awaitEndOfFormer } from "./former-passwords";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const site = new Site({ isStranger: true, encryption: false, network: false });
let wire: Capture;

const traces =
  "{ ip link; ip rule; ip route show table all; nft list tables; ps -eo args; } | grep -E '[c]ovey-wg|^7[4-8]:|[t]able 744|[_]encryption' || true";

async function expectEncrypted(): Promise<void> {
  await site.reaches("encrypted");
  await site.talks();
  expect(await wire.take()).toEqual([]);
}

async function expectPlain(): Promise<void> {
  const seen = new Set<string>();
  await site.talks();
  await waitToPass("plain text on all paths", patience, async () => {
    for (const path of await wire.take()) seen.add(path);
    expect([...seen].sort()).toEqual(paths);
  });
}

async function expectAllRows(): Promise<void> {
  const confirmed = [...site.confirmed];
  const stored = new Set((await site.sql("select id from rows")).split("\n"));
  expect(confirmed.filter((id) => !stored.has(id))).toEqual([]);
}

async function nodeProblems(): Promise<string> {
  const problems = (await site.covey.json("problems")).filter(({ kind }) => kind === "node");
  return problems.map(({ name, cause, message }) => `${name} ${cause}: ${message}\n`).join("");
}

function problem(...patterns: RegExp[]): Promise<void> {
  return waitToPass("a standing problem", patience, async () => {
    const found = await nodeProblems();
    for (const pattern of patterns) expect(found).toMatch(pattern);
  });
}

async function expectHealed(): Promise<void> {
  await waitToPass("no problem", patience, async () => expect(await nodeProblems()).toBe(""));
  await expectEncrypted();
}

async function whileDropping(
  name: string,
  packets: string,
  work: () => Promise<void>,
): Promise<void> {
  await site.on(name, `iptables -t raw -I PREROUTING ${packets} -j DROP`);
  await work().finally(() => site.on(name, `iptables -t raw -D PREROUTING ${packets} -j DROP`));
}

describeWith("Docker", dockerProbe, "the encrypted network", () => {
  describeWith("a lab", missingForLab, "on four hosts", () => {
    beforeAll(async () => {
      await site.start();
      wire = await capture(site.lab);
    }, 1_200_000);
    beforeEach(() => void process.stderr.write(`${expect.getState().currentTestName}\n`));
    afterAll(() => site.down());

    it("can be off: the switch reads the text of every path", async () => {
      await expectPlain();
      expect((await site.onEach(traces)).join("")).toBe("");
    });

    it("is switched on under writes by an interrupted deploy, and keeps rows and containers", async () => {
      const before = await site.containers();
      site.edit({ encryption: true });
      const apply = site.project.start("apply", "-auto-approve", "-parallelism=1");
      await waitFor(
        "a first node to get its configuration",
        { ...patience, everyMs: 100 },
        async () =>
          (await site.onEach("grep -c encryption /var/lib/covey/*/*/agent.json || true")).some(
            (count) => +count > 0,
          ),
      );
      apply.interrupt();
      expect((await apply.ended).code).not.toBe(0);
      expect(await site.onEach(traces)).toContain("");
      await site.talks();
      expect((await site.covey.json("status")).encryption?.state).not.toBe("encrypted");

      await site.change({});
      await site.reaches("encrypted");
      await wire.take();
      await expectEncrypted();
      expect(await site.covey("status")).toMatch(/NETWORK +encrypted\n/);
      expect(await site.containers()).toEqual(before);
      await expectAllRows();
      expect((await site.project.plan()).code).toBe(0);
    });

    it.each([
      ["h1", "h2"],
      ["h2", "h1"],
    ])("carries 100 MB from a container on %s to one on %s", async (from, to) => {
      const make = "busybox head -c 100000000 /dev/urandom | busybox tee /www/big | busybox md5sum";
      const fetch = `busybox wget -qO- http://${site.addressOf(from)}:${webPort}/big | busybox md5sum`;
      const digest = await site.inTask(from, "web", `sh -c '${make}'`);
      expect(await site.inTask(to, "web", `sh -c '${fetch}'`)).toBe(digest);
      expect(await site.on(to, "ip link show covey-wg")).toContain("mtu 1370");
    });

    it("drops plain packets with a node's address, whatever their source port", async () => {
      const [forged, target] = [site.addressOf("h3"), site.addressOf("h2")];
      const count = "iptables -t mangle -vxnL INPUT | grep dpt:4999 | awk '{ print $1 }'";
      const send = (from: string) =>
        site.on("h4", `dig +tries=1 +time=1 -b ${from} -p 4999 @${target} x || true`);
      await site.on("h2", "iptables -t mangle -I INPUT -p udp --dport 4999");
      await send(site.addressOf("h4"));
      await site.on(
        "h4",
        `sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2; ip address add ${forged}/32 dev lo`,
      );
      for (const port of [40_000, 7442, 7443]) await send(`${forged}#${port}`);
      await site.on("h4", `ip address del ${forged}/32 dev lo`);
      expect(await site.on("h2", count)).toBe("1\n");
    });

    it("lets a node's containers reach another node's API, and a floating address", async () => {
      const floating = site.lab.plan.host(200);
      await site.on("h1", `ip address add ${floating}/32 dev eth0`);
      await site.on("h1", `echo hello >/tmp/index.html; busybox httpd -p ${floating}:443 -h /tmp`);
      expect(
        await site.inTask(
          "h2",
          "web",
          `busybox timeout 20 busybox wget -qO- http://${floating}:443/`,
        ),
      ).toBe("hello\n");
      await site.inTask(
        "h2",
        "web",
        `busybox nc -w 10 ${site.addressOf("h1")} 7440 -e busybox true`,
      );
    });

    it.each(["TERM", "KILL"])("shows no text while an agent restarts after %s", async (signal) => {
      const [pid, device] = [
        await site.on("h2", findAgents),
        await site.on("h2", "ip link show covey-wg"),
      ];
      await site.on("h2", `kill -KILL $(${findSupervisors}); kill -${signal} ${pid}`);
      await waitFor(
        "the agent to end",
        patience,
        async () => (await site.on("h2", `${findAgents} || true`)) === "",
      );
      await site.on("h2", startAgents());
      await expectHealed();
      expect(await site.on("h2", "ip link show covey-wg")).toBe(device);
    });

    it.each([
      ["the device", "ip link del covey-wg"],
      ["the routes", "ip route flush table 7443"],
      [
        "the routing rules",
        "for n in 77 74 75 76 78; do while ip rule del priority $n; do :; done; done",
      ],
      ["the bypass", "while ip rule del priority 74; do :; done"],
      ["the packet rules", "nft delete table inet covey_lab_h2_encryption"],
      [
        "device and packet rules",
        "nft delete table inet covey_lab_h2_encryption; ip link del covey-wg",
      ],
    ])("shows no text after somebody deletes %s, and repairs that", async (_, script) => {
      // The agent may repair the machine before a task sends its next text.
      const atOnce = `bash -c 'echo known-text-port >/dev/udp/${site.addressOf("h1")}/9' || true`;
      await site.on("h2", `set -e; ${script}; ${atOnce}`);
      await waitToPass("the rules", patience, () =>
        site.on("h2", "nft list table inet covey_lab_h2_encryption"),
      );
      await expectEncrypted();
    });

    it("shows no text while a node joins, and a host boots that has missed that", async () => {
      await site.lab.host("h3").kill();
      site.nodes = [...voters, "h4"];
      site.edit({});
      expectDone(await site.project.apply("-refresh=false"));
      await waitToPass("a task on h4", patience, () =>
        site.inTask("h4", "talker", "busybox ls /answers/link=backend"),
      );
      await site.lab.boot("h3");
      await site.makeStrict("h3");
      await expectHealed();
    });

    it("names a closed UDP port as a problem and in `covey doctor`", async () => {
      await whileDropping("h4", `-s ${site.addressOf("h2")} -p udp --dport 7443`, async () => {
        await problem(/h4 self-test-encryption: .*between h4 and h2: open UDP port 7443/);
        const { code, stdout } = await site.covey.tries("doctor", "h2");
        expect(stdout.replace(/\s+/g, " ")).toMatch(/between h2 and h4: open UDP port 7443/);
        expect(code).not.toBe(0);
      });
      await expectHealed();
    });

    it("names a device that cannot be made again", async () => {
      await site.on("h4", "ip link del covey-wg; ip link add covey-wg type bridge");
      await problem(/h4 unhealthy: its WireGuard cannot be set up/, /between h1 and h4: .* device/);
      expect((await site.covey.json("status")).encryption).toEqual({
        state: "incomplete",
        waitsFor: ["h4"],
      });
      await site.on("h4", "ip link del covey-wg");
      await expectHealed();
    });

    it("names an MTU that fits, and takes it with new keys by one deploy", async () => {
      const keys = () => site.onEach("wg show covey-wg private-key");
      // New secrets include the password of PostgreSQL's members, so those restart.
      const others = async () =>
        (await site.containers()).filter((line) => !line.startsWith("covey-db"));
      const [old, before] = [await keys(), await others()];
      await whileDropping("h4", "-p udp --dport 7443 -m length --length 1401:", async () => {
        await problem(/between h1 and h4: .*'encryption: \{ mtu: 1320 }'/);
        await site.change({ encryption: { mtu: 1320 }, secretsVersion: 2 });
        await expectHealed();
      });
      await awaitEndOfFormer(site.covey);
      const renewed = await keys();
      expect(new Set([...old, ...renewed]).size).toBe(8);
      expect(await others()).toEqual(before);
      const holders = await site.onEach(
        `grep -rlF '${renewed[0]?.trim()}' /var/lib/covey /var/log || true`,
      );
      expect(holders.join("")).toBe("/var/lib/covey/lab/h1/state/encryption.json\n");
    });

    it("leaves nothing on a removed node, and the others forget it", async () => {
      site.nodes = voters;
      await site.change({});
      expect(await site.on("h4", traces)).toBe("");
      await waitToPass("h4 to be forgotten", patience, async () =>
        expect((await site.onEach("wg; ip route show table 7443")).join()).not.toContain(
          site.addressOf("h4"),
        ),
      );
      await expectEncrypted();
    });

    it("is switched off by one deploy, and keeps rows and containers", async () => {
      const before = await site.containers();
      await site.change({ encryption: false });
      await site.reaches(undefined);
      await waitToPass("no trace", patience, async () =>
        expect((await site.onEach(traces)).join("")).toBe(""),
      );
      await expectPlain();
      expect(await site.containers()).toEqual(before);
      await site.stopWriter();
      await expectAllRows();
      expect(await wire.stop()).toContain("\n0 packets dropped by kernel");
    });
  });
});
