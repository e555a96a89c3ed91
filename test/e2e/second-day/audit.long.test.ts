/**
 * Two colleagues deploy one program in turn, each as a principal. The audit log keeps every answered
 * change while the master is killed, and every command while Consul hangs.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { ExistingCluster, Image } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { type ApiClient, decodePrincipalKey } from "../../../agent/src/contract/index";
import { describeWith } from "../../../agent/test/needs";
import { coveyApi, coveyCli } from "../../../scripts/covey";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone, TerraformProject } from "../terraform-project";

const slowMs = 400_000;
const password = "hunter2-of-the-shop";
const deployer = ["--may", "launch=services,jobs,images", "--may", "read=services,jobs,images"];
const patience = { deadlineMs: 120_000, everyMs: 100 };
const patiently = () => ({ signal: AbortSignal.timeout(90_000) });

describeWith("a lab", missingForLab, "the audit log", () => {
  const cluster = new LabCluster();
  const { lab } = cluster;
  const team = new TerraformProject();
  const keys: Record<string, string> = {};
  const clients: ApiClient[] = [];
  let ops: ApiClient;

  const asOwner = cluster.covey.with({ flags: ["--wait", "90", "--timeout", "30"] });
  const asBob = coveyCli(() => ({
    cwd: team.dir,
    env: { COVEY_ACCESS_KEY: keys["bob"] },
    deadlineMs: 120_000,
  }));
  const newKey = async (who: string): Promise<ApiClient> => {
    keys[who] = await asOwner("principals", "key", who);
    const { ca, ...key } = decodePrincipalKey(keys[who])!;
    clients.unshift(coveyApi({ ...key, ca, timeoutMs: 30_000 }));
    return clients[0]!;
  };
  const doneBy = async (who: string) =>
    (await asOwner.json("audit", "--by", who))
      .filter(({ outcome }) => outcome === "done")
      .map(({ text }) => text);
  const running = async () =>
    (await ops.tasks("web", patiently()))
      .filter(({ state }) => state === "TASK_RUNNING")
      .map(({ id }) => id)
      .sort();

  function programOf(who: string, instances: number): TerraformProject {
    const stack = new TerraformStack(new App({ outdir: join(team.dir, "out") }), "team");
    const shop = new ExistingCluster(stack, "lab");
    const common = { image: Image.build(join(team.dir, "app")), secrets: { password } };
    shop.addService("web", { ...common, instances, port: 80 });
    shop.addJob("report", { ...common, command: ["cat", "/run/secrets/password"] });
    team.write(
      (JSON.parse(Testing.synth(stack)) as { resource: Record<string, unknown> }).resource,
    );
    team.environment["COVEY_ACCESS_KEY"] = keys[who] ?? "";
    return team;
  }

  beforeAll(async () => {
    await cluster.up(3, []);
    expectDone(await cluster.deploy(() => undefined));
    await asOwner("principals", "set", "ops", "--may", "operate=/");
    ops = await newKey("ops");
    for (const who of ["ann", "bob"]) {
      await asOwner("principals", "set", who, ...deployer);
      await newKey(who);
    }
    mkdirSync(join(team.dir, "app"));
    writeFileSync(join(team.dir, "app/Dockerfile"), `FROM ${demoImage}\nCOPY Dockerfile /www/\n`);
    await programOf("ann", 1).use();
  }, slowMs);

  afterAll(async () => {
    for (const client of clients) client.close();
    team.remove();
    await cluster.down();
  }, slowMs);

  test(
    "colleagues deploy in turn under their own names, and restart nothing",
    async () => {
      expect((await programOf("nobody", 1).plan()).text).toContain("needs COVEY_ACCESS_KEY");
      expectDone(await programOf("ann", 1).apply());
      const [first] = await running();
      expectDone(await programOf("bob", 1).plan());
      expectDone(await programOf("bob", 2).apply());
      expect(await running()).toContain(first);
      expect(await asBob("history", "web")).toMatch(/bob[^]*ann/);
      expect(await asBob("run", "report")).toContain(password);
      expect(readFileSync(join(team.dir, "terraform.tfstate"), "utf8")).not.toMatch(/covey1|BEGIN/);
      expect((await doneBy("ann")).sort()).toEqual([
        "deployed image 'app'",
        "deployed job 'report'",
        "deployed service 'web'",
      ]);
      expect(await ops.activity()).toContainEqual(
        expect.objectContaining({ by: "bob", name: "web" }),
      );

      expect(await asOwner("principals", "remove", "ann")).toMatch(
        /service +web[^]*job +report[^]*image +app/,
      );
      expect((await programOf("ann", 3).apply()).text).toContain("does not belong to this cluster");
    },
    slowMs,
  );

  test(
    "1,000 changes from 100 callers are each exported once",
    async () => {
      const since = new Date();
      const names = Array.from({ length: 100 }, (_, number) => `flood-${number}`);
      const callers = names.map(async (name) => {
        for (let weight = 1; weight <= 10; weight++) await ops.putRole({ name, weight });
      });
      await Promise.all(callers);
      process.stderr.write(
        `1,000 changes: ${Date.now() - since.getTime()} ms at load ${loadavg()[0]}\n`,
      );
      expect((await doneBy("ops")).sort()).toEqual(
        names.flatMap((name) => Array<string>(10).fill(`set role '${name}'`)).sort(),
      );
      const csv = await asOwner("audit", "--csv");
      expect(csv.match(/"set role 'flood-/g)).toHaveLength(1000);
      expect(csv).not.toContain(password);
      expect(await asOwner.json("audit", "--by", "ops", "--until", since.toISOString())).toEqual(
        [],
      );
    },
    slowMs,
  );

  test(
    "while Consul hangs, commands in tasks run and are logged later, and changes are refused",
    async () => {
      const [task = ""] = await running();
      const signal = (name: string) =>
        Promise.all(lab.hosts.map((host) => host.shell(`kill -${name} $(pgrep -x consul)`)));
      await signal("STOP");
      try {
        expect(await asBob("exec", task, "echo", password)).toContain(password);
        await expect(ops.putRole({ name: "unlogged", weight: 2 })).rejects.toThrow("the store");
      } finally {
        await signal("CONT");
      }
      const text = `ran a command in task '${task}'`;
      await waitFor("the command's entry", patience, async () =>
        (await doneBy("bob")).includes(text),
      );
      const all = await asOwner.json("audit");
      expect(all.filter(({ kind }) => kind === "task")).toMatchObject([{ program: "echo" }]);
      expect(JSON.stringify(all)).not.toContain(password);
      expect((await ops.roles(patiently())).map(({ name }) => name)).not.toContain("unlogged");
    },
    slowMs,
  );

  test(
    "after new secrets, a colleague needs only a new key",
    async () => {
      cluster.options = { secretsVersion: 2 };
      expectDone(await cluster.deploy(() => undefined));
      ops = await newKey("ops");
      await expect(asBob("services")).rejects.toThrow(/certificate/);
      await newKey("bob");
      expectDone(await programOf("bob", 2).plan());
    },
    slowMs,
  );

  test(
    "a master that is killed during a stream of changes loses no entry",
    async () => {
      const answered: string[] = [];
      const stream = { sent: 0, isOver: false };
      const callers = Array.from({ length: 20 }, async () => {
        while (!stream.isOver) {
          const name = `stream-${stream.sent++}`;
          await ops.putRole({ name, weight: 2 }, patiently()).then(
            () => answered.push(name),
            () => undefined,
          );
        }
      });
      try {
        await waitFor("changes", patience, () => answered.length >= 40);
        await lab.host((await ops.status()).master!.name).kill();
        const enough = answered.length + 60;
        await waitFor("changes under the next master", patience, () => answered.length >= enough);
      } finally {
        stream.isOver = true;
        await Promise.all(callers);
      }
      const entries = (await asOwner.json("audit", "--by", "ops")).filter(({ name }) =>
        name.startsWith("stream-"),
      );
      const done = entries.filter(({ outcome }) => outcome === "done").map(({ name }) => name);
      const made = (await ops.roles(patiently())).filter(({ name }) => name.startsWith("stream-"));
      process.stderr.write(
        `${answered.length} answered, ${made.length} made, ${entries.length} entries, ${done.length} done\n`,
      );
      expect(answered.filter((name) => !done.includes(name))).toEqual([]);
      expect(made.filter(({ name }) => !entries.some((one) => one.name === name))).toEqual([]);
    },
    slowMs,
  );
});
