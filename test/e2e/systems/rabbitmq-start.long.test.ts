/**
 * One broker of `addRabbitMQ` in a plain container: it starts in the official image's layout with a
 * read-only root, and keeps its data when it starts again. COVEY_NEXT_RABBITMQ
 * may name an image for the second start.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { synthesized } from "../../../constructs/test/synthesized";
import { attempt, run } from "../../../scripts/command";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { waitFor } from "../../../scripts/wait";
import { connectTo, receive, withChannel } from "./rabbitmq-clients";

jest.setTimeout(900_000);

const address = "127.78.23.1";
const login = { username: "admin", password: "secret" };
const logins = { password: login.password, metricsPassword: "other", cookie: "cookie" };
const resource = synthesized((cluster) =>
  cluster.addRabbitMQ("bus", { members: 1, epmdPort: 14_369, readOnlyRoot: true, ...logins }),
);
/** A node sets these for the broker. */
const ofNode = {
  HOST: address,
  COVEY_MEMBER: "0",
  PORT_PEERS: "25672",
  PORT_MANAGEMENT: "15672",
  PORT_METRICS: "15692",
};
const folder = mkdtempSync(join(tmpdir(), "covey-rabbitmq-"));
const secrets = join(folder, "secrets");
const volume = `covey-rabbitmq-start-${process.pid}`;
const containers: string[] = [];
const dial = () => connectTo(address, login);

interface Synthesized {
  readonly env: Record<string, string>;
  readonly command?: string[];
  readonly files: { path: string; text: string; mode?: string }[];
  readonly may_stop: { command: string[] };
  readonly container: {
    user: string;
    entrypoint?: string[];
    read_only_root: boolean;
    tmpfs: { path: string }[];
  };
}

const serviceOf = (name: string) => resource("service", name) as unknown as Synthesized;

/** Returns Docker's options that bring the service's files into a container. */
function mountFiles(service: string): string[] {
  for (const { path, text, mode = "644" } of serviceOf(service).files) {
    const file = join(folder, service, path);
    mkdirSync(dirname(file), { recursive: true });
    // Terraform would undo these escapes.
    writeFileSync(file, text.replace(/([$%])\1\{/g, "$1{"), { mode });
  }
  return ["--volume", `${join(folder, service, "program")}:/program:ro`];
}

async function start(service: string, image: string, options: readonly string[]): Promise<string> {
  const { env, command = [], container } = serviceOf(service);
  const { user, entrypoint = [], read_only_root: isReadOnly, tmpfs } = container;
  const variables = Object.entries({ ...env, ...ofNode });
  const id = await run("docker", [
    ...["run", "--detach", "--init", "--network", "host", "--user", user, "--dns", address],
    ...["--add-host", `bus--0.service.consul:${address}`, "--volume", `${secrets}:/run/secrets:ro`],
    ...[`--read-only=${isReadOnly}`, ...tmpfs.flatMap(({ path }) => ["--tmpfs", path])],
    ...variables.flatMap(([name, value]) => ["--env", `${name}=${value}`]),
    ...[...mountFiles(service), ...options, image, ...entrypoint, ...command],
  ]);
  containers.push(id.trim());
  return id.trim();
}

const launchBroker = (image: string) =>
  start("bus", image, ["--volume", `${volume}:/var/lib/rabbitmq`]);

/** The side process lives until the broker is ready, which takes seconds. */
async function killSideProcess(id: string): Promise<void> {
  const pid = await waitFor({ what: "settle", deadlineMs: 400_000, everyMs: 200 }, async () => {
    const processes = await run("docker", ["exec", id, "ps", "-ww", "-eo", "pid,args"]);
    return /^ *(\d+) .* -extra \S+ settle$/m.exec(processes)?.[1];
  });
  await run("docker", ["exec", id, "sh", "-c", `kill -KILL ${pid}`]);
}

/** Resolves to the broker's output, and rejects with it if the broker ends before it is ready. */
async function ready(id: string): Promise<string> {
  const log = await waitFor(
    { what: "the broker", deadlineMs: 400_000, everyMs: 2000 },
    async () => {
      const state = await run("docker", ["inspect", "--format", "{{.State.Status}}", id]);
      const { stderr } = await attempt("docker", ["logs", id]);
      return state.trim() === "exited" || stderr.includes(" is ready") ? stderr : undefined;
    },
  );
  expect(log).toContain(" is ready");
  return log;
}

afterAll(async () => {
  if (containers.length > 0) await run("docker", ["rm", "--force", "--volumes", ...containers]);
  await attempt("docker", ["volume", "rm", volume]);
  rmSync(folder, { recursive: true, force: true });
});

it("starts with every feature flag that the next version requires, and keeps its messages", async () => {
  const image = await ensureRabbitMQImage(() => undefined);
  mkdirSync(secrets);
  for (const [name, text] of Object.entries(resource("service", "bus").secrets))
    writeFileSync(join(secrets, name), text, { mode: 0o400 });
  await run("chown", ["-R", "999:999", secrets]);
  await start("bus-coordinator", image, []);
  const first = await launchBroker(image);
  await ready(first);
  const flags = await run("docker", ["exec", first, "rabbitmqctl", "list_feature_flags"]);
  expect(flags).toMatch(/^khepri_db\s+enabled/m);
  expect(flags).not.toContain("disabled");
  await withChannel(dial, async (channel) => {
    await channel.assertQueue("orders");
    channel.sendToQueue("orders", Buffer.from("kept"), { persistent: true });
    await channel.waitForConfirms();
  });
  // The queue has no other replica, and waiting would not give it one.
  await run("docker", ["exec", first, ...serviceOf("bus").may_stop.command]);
  await run("docker", ["stop", "--time", "50", first]);
  const second = await launchBroker(process.env["COVEY_NEXT_RABBITMQ"] ?? image);
  await killSideProcess(second);
  expect(await ready(second)).toContain("exit code 137");
  expect(await receive(dial, "orders", 1)).toEqual(["kept"]);
  const transient = withChannel(dial, (channel) => channel.assertQueue("work", { durable: false }));
  await expect(transient).resolves.toMatchObject({ queue: "work" });
});
