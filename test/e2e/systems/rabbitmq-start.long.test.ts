/**
 * One broker of `addRabbitMQ` in a plain container: it starts in the official image's layout, and
 * keeps its data when it starts again. COVEY_NEXT_RABBITMQ may name an image for the second start.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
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
  cluster.addRabbitMQ("bus", { members: 1, epmdPort: 14_369, ...logins }),
);
/** A node sets these for the broker. */
const ofNode = {
  HOST: address,
  COVEY_MEMBER: "0",
  PORT_PEERS: "25672",
  PORT_MANAGEMENT: "15672",
  PORT_METRICS: "15692",
};
const secrets = mkdtempSync(join(tmpdir(), "covey-rabbitmq-"));
const volume = `covey-rabbitmq-start-${process.pid}`;
const containers: string[] = [];
const dial = () => connectTo(address, login);

async function start(service: string, image: string, options: readonly string[]): Promise<string> {
  const { env, command, container } = resource("service", service);
  const { user } = container as { user: string };
  const variables = Object.entries({ ...env, ...ofNode });
  const id = await run("docker", [
    ...["run", "--detach", "--network", "host", "--user", user, "--dns", address, ...options],
    ...["--add-host", `bus--0.service.consul:${address}`, "--volume", `${secrets}:/run/secrets:ro`],
    ...variables.flatMap(([name, value]) => ["--env", `${name}=${value}`]),
    ...[image, ...(command as string[])],
  ]);
  containers.push(id.trim());
  return id.trim();
}

/** Rejects with the broker's output if it ends before it is ready. */
async function startBroker(image: string): Promise<string> {
  const id = await start("bus", image, ["--volume", `${volume}:/var/lib/rabbitmq`]);
  const log = await waitFor(
    { what: "the broker", deadlineMs: 400_000, everyMs: 2000 },
    async () => {
      const state = await run("docker", ["inspect", "--format", "{{.State.Status}}", id]);
      const { stderr } = await attempt("docker", ["logs", id]);
      return state.trim() === "exited" || stderr.includes(" is ready") ? stderr : undefined;
    },
  );
  expect(log).toContain(" is ready");
  return id;
}

afterAll(async () => {
  if (containers.length > 0) await run("docker", ["rm", "--force", "--volumes", ...containers]);
  await attempt("docker", ["volume", "rm", volume]);
  rmSync(secrets, { recursive: true, force: true });
});

it("starts with every feature flag that the next version requires, and keeps its messages", async () => {
  const image = await ensureRabbitMQImage(() => undefined);
  for (const [name, text] of Object.entries(resource("service", "bus").secrets))
    writeFileSync(join(secrets, name), text, { mode: 0o400 });
  await run("chown", ["-R", "999:999", secrets]);
  await start("bus-coordinator", image, []);
  const first = await startBroker(image);
  const flags = await run("docker", ["exec", first, "rabbitmqctl", "list_feature_flags"]);
  expect(flags).toMatch(/^khepri_db\s+enabled/m);
  expect(flags).not.toContain("disabled");
  await withChannel(dial, async (channel) => {
    await channel.assertQueue("orders");
    channel.sendToQueue("orders", Buffer.from("kept"), { persistent: true });
    await channel.waitForConfirms();
  });
  await run("docker", ["stop", "--time", "50", first]);
  await startBroker(process.env["COVEY_NEXT_RABBITMQ"] ?? image);
  expect(await receive(dial, "orders", 1)).toEqual(["kept"]);
  const transient = withChannel(dial, (channel) => channel.assertQueue("work", { durable: false }));
  await expect(transient).resolves.toMatchObject({ queue: "work" });
});
