/**
 * Spark's programs in plain containers, with a Spark in which one internal name differs from the
 * tested version's. Each container has only its own loopback interface.
 */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { SparkProps } from "@covey/constructs";
import { type Resource, synthesized } from "../../../constructs/test/synthesized";
import { attempt, run } from "../../../scripts/command";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureSparkHome } from "../../../scripts/images/spark/spark-home";
import { waitFor } from "../../../scripts/wait";

jest.setTimeout(900_000);

const folder = mkdtempSync(join(tmpdir(), "covey-spark-"));
const prefix = `covey-unknown-spark-${process.pid}`;
const started: string[] = [];
const zooKeeper = {
  "spark.deploy.zookeeper.url": "127.0.0.1:2181",
  "spark.deploy.zookeeper.dir": "/spark",
};
const deadlineMs = 720_000;
let image: string;
let jars: string;

beforeAll(async () => {
  image = await ensureSparkImage(() => undefined);
  jars = join(await ensureSparkHome(() => undefined), "jars");
});
afterAll(async () => {
  await attempt("docker", ["rm", "--force", "--volumes", ...started]);
  rmSync(folder, { recursive: true, force: true });
});

/** Docker's options that put a changed jar in place of Spark's core. */
async function renamed(name: string): Promise<string[]> {
  const core = readdirSync(jars).find((jar) => jar.startsWith("spark-core_")) ?? "";
  const changed = join(mkdtempSync(join(folder, "jar-")), core);
  await run("python3", [join(__dirname, "spark-rename.py"), join(jars, core), changed, name], {
    deadlineMs,
  });
  chmodSync(changed, 0o644);
  return ["--volume", `${changed}:/opt/spark/jars/${core}:ro`];
}

function declared(service: string, conf: SparkProps["conf"] = {}): Resource {
  return synthesized((cluster) => void cluster.addSpark("spark", { conf }))("service", service);
}

/** Starts the container as an agent would, and returns its name. */
async function start(resource: Resource, options: readonly string[]): Promise<string> {
  const name = `${prefix}-${started.length}`;
  started.push(name);
  const root = mkdtempSync(join(folder, "root-"));
  const secrets = Object.keys(resource.secrets).map((one) => ({
    path: `/run/secrets/${one}`,
    text: "secret",
  }));
  const files: { path: string; text?: string; base64?: string }[] = [
    ...(resource["files"] as []),
    ...secrets,
  ];
  for (const { path, text, base64 = "" } of files) {
    mkdirSync(dirname(root + path), { recursive: true });
    // Terraform's escapes are undone.
    const content = text?.replace(/([$%])\1\{/g, "$1{") ?? Buffer.from(base64, "base64");
    writeFileSync(root + path, content, { mode: 0o755 });
  }
  await run("chmod", ["-R", "a+rX", root]);
  const env = Object.entries({ ...resource.env, HOST: "127.0.0.1" });
  const { entrypoint } = resource["container"] as { entrypoint: string[] };
  const words = [
    ...["run", "--detach", `--name=${name}`, "--network=none", "--hostname=localhost"],
    ...["--tmpfs=/var/lib/spark", ...options],
    ...["/program", "/run/secrets"].map((path) => `--volume=${root}${path}:${path}:ro`),
    ...env.map(([key, value]) => `--env=${key}=${value}`),
    ...[image, ...entrypoint, ...((resource["command"] as string[] | undefined) ?? [])],
  ];
  await run("docker", words, { deadlineMs });
  return name;
}

/** Resolves with the container's log when it has the text. */
function logs(container: string, text: string): Promise<string> {
  return waitFor({ what: `'${text}'`, deadlineMs, everyMs: 5000 }, async () => {
    const { stdout, stderr } = await attempt("docker", ["logs", container]);
    if (!(stdout + stderr).includes(text)) throw new Error(stdout + stderr);
    return stdout + stderr;
  });
}

/** Runs the check that the service declares. */
function problemOf(resource: Resource, container: string) {
  const [{ check }] = resource["problems"] as [{ check: { command: string[] } }];
  return attempt("docker", ["exec", container, ...check.command]);
}

const fine = { code: 0, stdout: "" };
const warning = (reason: string) => ({
  code: 1,
  stdout: expect.stringMatching(`^Spark uses its own, slower .* 4\\.1\\.2.*${reason}`) as string,
});

/** Resolves when the master leads. ZooKeeper's server is among Spark's jars. */
async function lead(master: Resource, options: readonly string[]) {
  const container = await start(master, options);
  const server = "org.apache.zookeeper.server.ZooKeeperServerMain";
  const java = ["java", "-XX:TieredStopAtLevel=1", "-Dzookeeper.admin.enableServer=false"];
  const words = [...java, "-cp", "/opt/spark/jars/*", server, "2181", "/tmp/zk"];
  if (master.env["SPARK_SETTINGS"]?.includes("zookeeper"))
    await run("docker", ["exec", "--detach", container, ...words]);
  const log = await logs(container, "I have been elected leader! New state: ALIVE");
  return { container, log, problem: await problemOf(master, container) };
}

it.concurrent("a master of the tested Spark has Covey's election and no problem", async () => {
  const { log, problem } = await lead(declared("spark", zooKeeper), []);
  expect(problem).toMatchObject(fine);
  expect(log).not.toContain("ZooKeeperLeaderElectionAgent");
});

it.concurrent(
  "a master whose Java does not compile uses its folder, behind the login",
  async () => {
    const { container, log, problem } = await lead(
      declared("spark"),
      await renamed("lastHeartbeat"),
    );
    expect(problem).toMatchObject(warning("does not compile: .*lastHeartbeat"));
    expect(log).toContain("Persisting recovery state to directory: /var/lib/spark/recovery");
    const stranger = ["wget", "--tries=1", "-O-", "http://127.0.0.1:8080/json"];
    expect((await attempt("docker", ["exec", container, ...stranger])).stderr).toContain("401");
  },
);

it.concurrent.each([
  ["a method", "lastHeartbeat", "does not compile"],
  ["a private field", "endpoints", "reflection fails: .*NoSuchFieldException: endpoints"],
])("a master elects by Spark's own code if %s has another name", async (_, name, reason) => {
  const { log, problem } = await lead(declared("spark", zooKeeper), await renamed(name));
  expect(problem).toMatchObject(warning(reason));
  expect(log).toContain("ZooKeeperLeaderElectionAgent");
});

it.concurrent(
  "a worker looks for its master, and has the problem only with another Spark",
  async () => {
    const worker = declared("spark-worker");
    const problems = [[], await renamed("hasExecutorsAliveOnHost")].map(async (options) => {
      // A worker waits for a master until bash's clock shows 300 s.
      const container = await start(worker, [...options, "--env=SECONDS=-900"]);
      await logs(container, "waiting for one of Spark's masters to lead");
      return problemOf(worker, container);
    });
    expect(await Promise.all(problems)).toMatchObject([fine, warning("hasExecutorsAliveOnHost")]);
  },
);
