/** Standby copies among real agents, on defaults: a takeover, the node's return, a move and a deletion. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, docker, engineProbe, testImage } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { attempt, run } from "../../scripts/command";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor, waitToPass } from "../../scripts/wait";

jest.setTimeout(900_000);

const patience = { deadlineMs: 120_000, everyMs: 250 };
const names = ["db", "files"];
/** Writes a file, and then notes its number in the other volume. It first says what it has found. */
const script = `n=$(cat /db/log | busybox wc -l); echo found $n $(busybox ls /files | busybox wc -l)
  while :; do n=$((n + 1)); echo $n >/files/$n; echo $n >>/db/log; sleep 0.1; done`;

describeWith("Docker", engineProbe, "a service with two volumes", () => {
  describeWith("Consul", consulProbe, "among three real agents", () => {
    const cluster = new LocalAgents({
      title: "standby",
      net: "127.79.107",
      voters: 1,
      preset: "lan",
    });
    const covey = cluster.coveyOn("n1");
    const member = async (name = "files") => (await covey.json("volumes why", name)).members[0];
    const rootOf = (node: string): string => `${cluster.agent(node).dataDir}.volumes`;
    const containerOn = (node: string) => cluster.containers(node)[0]?.split(" ")[0];
    let home: string;
    let second: string;

    async function protectedOn(node: string): Promise<string[]> {
      return waitFor(`copies on ${node}`, patience, async () => {
        const copies = (await Promise.all(names.map(member))).map((one) => one?.standby?.copy);
        return copies.every((one) => one?.node === node) && copies.map((one) => one?.id ?? "");
      });
    }

    /** Resolves to the lines of the log and the files that the task has found at its start. */
    function foundOn(node: string): Promise<number[]> {
      return waitFor(`the task on ${node}`, patience, () => {
        return /found (\d+) (\d+)/
          .exec(docker("logs", containerOn(node) ?? ""))
          ?.slice(1)
          .map(Number);
      });
    }

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
      await cluster.withClient(async (client) => {
        const constraints = [{ attribute: "node", operator: "LIKE", value: "n[23]" }] as const;
        for (const name of names)
          await client.putVolume({
            name,
            sizeMiB: 64,
            constraints,
            onDestroy: "delete",
            deleteAfterMs: 0,
          });
        const volumes = names.map((volume) => ({ volume, target: `/${volume}` }));
        const command = ["sh", "-c", script];
        await client.putService({
          name: "app",
          image: testImage,
          cpus: 0.1,
          memMiB: 32,
          command,
          volumes,
        });
      });
      home = await waitFor("the volumes' node", patience, async () => (await member())?.node);
      second = home === "n2" ? "n3" : "n2";
    });

    afterAll(async () => {
      const roots = cluster.agents.map(({ name }) => rootOf(name));
      const mounts = readFileSync("/proc/mounts", "utf8")
        .split("\n")
        .map((line) => line.split(" ")[1] ?? "");
      for (const place of mounts.filter((one) => roots.some((root) => one.startsWith(root))))
        await attempt("umount", ["--lazy", place]);
      await cluster.close();
    });

    it("gets a copy of both on one node, which follows their writes", async () => {
      await protectedOn(second);
      const sinceMs = Date.now();
      // On a busy machine the pause is long, and the interval grows.
      const deadlineMs = ((await member())?.standby?.everyMs ?? 0) + patience.deadlineMs;
      process.stderr.write(await covey("volumes", "why", "files"));
      await waitFor(
        "a later state",
        { ...patience, deadlineMs },
        async () => ((await member())?.standby?.copy?.atMs ?? 0) > sinceMs,
      );
      expect(await covey("volumes")).toMatch(new RegExp(`^files .* ${second}, `, "m"));
    });

    it("runs on the copies when its node is forgotten", async () => {
      await cluster.kill(home);
      docker("kill", containerOn(home) ?? "");
      await waitFor(
        "the node's loss",
        patience,
        async () => (await member())?.state === "unreachable",
      );
      const beganMs = performance.now();
      const said = await covey("forget", home);
      expect(said).toContain(
        `volume 'files' goes on with its standby copy on ${second}, and loses`,
      );
      const [lines = NaN, files = NaN] = await foundOn(second);
      process.stderr.write(`${said}it ran after ${Math.round(performance.now() - beganMs)} ms\n`);
      expect([lines > 10, [0, 1].includes(files - lines)]).toEqual([true, true]);
    });

    it("lets a person read the newer data of the node that returns", async () => {
      const [, files = NaN] = await foundOn(second);
      cluster.start(home);
      const advice = await waitFor("the advice", patience, async () => {
        const { newerData = "" } = (await member())?.takeover ?? {};
        return (
          /'mount (-o ro \/\S+) \/mnt'.*'covey (volumes rm [^']+)'/.exec(newerData) ?? undefined
        );
      });
      const place = mkdtempSync(join(tmpdir(), "covey-standby-"));
      await run("mount", [...(advice[1] ?? "").split(" "), place]);
      const kept = readdirSync(join(place, "data")).length;
      await run("umount", [place]);
      rmdirSync(place);
      expect([kept > files, containerOn(home)]).toEqual([true, undefined]);
      await covey(...(advice[2] ?? "").split(" "));
      expect((await member())?.takeover?.newerData).toBeUndefined();
    });

    it("moves onto its copies when its node is drained", async () => {
      const ids = await protectedOn(home);
      await covey("drain", second, "--move-volumes");
      const [lines = NaN, files = NaN] = await foundOn(home);
      expect([0, 1]).toContain(files - lines);
      const mounts = docker("inspect", "--format", "{{json .Mounts}}", containerOn(home) ?? "");
      expect(ids.filter((id) => mounts.includes(id))).toEqual(ids);
      await covey("undrain", second);
    });

    it("leaves no copy when its volumes are deleted", async () => {
      await protectedOn(second);
      await cluster.withClient(async (client) => {
        await client.deleteService("app");
        for (const name of names) await client.deleteVolume(name);
      });
      await waitToPass("the copies to go", patience, () => {
        expect([home, second].map(rootOf).filter(existsSync)).toEqual([]);
      });
    });
  });
});
