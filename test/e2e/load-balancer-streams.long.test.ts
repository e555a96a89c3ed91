/**
 * Two instances of a load balancer, one after the other, and a connection that outlasts both of
 * their drains.
 */
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { haproxyProgram } from "../../provider/src/resources/load-balancer/haproxy-program";
import { run } from "../../scripts/command";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";

const address = "127.78.21.1";
const port = 8080;
const drainMs = 1000;
const folder = mkdtempSync(join(tmpdir(), "covey-streams-"));
const echo = createServer((socket) => socket.on("error", () => undefined).pipe(socket));
const containers: string[] = [];

const config = `global
  hard-stop-after 1h
  stats socket "\${COVEY_ADMIN_SOCKET}" mode 600 level admin expose-fd listeners
defaults
  mode tcp
  timeout connect 1s
  timeout client 1h
  timeout server 1h
.if !defined(COVEY_WARM_UP)
listen echo
  bind ${address}:${port}
  server echo ${address}:8081
.endif
`;

/** Resolves when the instance listens. It takes over the sockets of its predecessor. */
async function start(name: string): Promise<string> {
  const environment = {
    HAPROXY_CONFIG: config,
    HAPROXY_DRAIN_MS: String(drainMs),
    HOST: address,
    COVEY_SERVICE: "streams",
    COVEY_TASK_ID: `streams.1.${name}`,
  };
  const id = await run("docker", [
    ...["run", "--detach", "--network", "host", "--stop-signal", "USR1", "--user", "0"],
    ...["--volume", `${folder}:/run/hand-over`, "--entrypoint", "sh"],
    ...Object.entries(environment).flatMap(([key, value]) => ["--env", `${key}=${value}`]),
    ...[haproxyImage, "-c", haproxyProgram],
  ]);
  containers.push(id.trim());
  // HAProxy creates this file when it listens.
  await waitFor({ what: `${name} to listen`, deadlineMs: 30_000 }, () => {
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
    return files.some((file) => file.endsWith(`/${name}.sock`));
  });
  return id.trim();
}

async function answers(socket: Socket, cut: Promise<unknown>): Promise<void> {
  socket.write("x");
  const ended = cut.then(() => Promise.reject(new Error("the connection was cut")));
  await Promise.race([once(socket, "data"), ended]);
}

async function runs(id: string): Promise<boolean> {
  return (await run("docker", ["inspect", "-f", "{{.State.Running}}", id])).trim() === "true";
}

beforeAll(async () => {
  await ensureHaproxyImage(() => undefined);
  await new Promise<void>((resolve) => echo.listen(8081, address, resolve));
}, 300_000);

afterAll(async () => {
  if (containers.length > 0) await run("docker", ["rm", "--force", ...containers]);
  echo.close();
  rmSync(folder, { recursive: true, force: true });
}, 60_000);

it("a connection survives a change of rules for longer than the drain, and ends with the load balancer", async () => {
  const first = await start("a");
  const stream = connect(port, address);
  const cut = once(stream, "close");
  await answers(stream, cut);
  const second = await start("b");
  await run("docker", ["kill", "--signal", "USR1", first]);
  const replacedMs = performance.now();
  await waitFor({ what: "four drains to pass", deadlineMs: 30_000 }, async () => {
    await answers(stream, cut);
    return performance.now() - replacedMs > 4 * drainMs;
  });
  expect(await runs(first)).toBe(true);
  await run("docker", ["kill", "--signal", "USR1", second]);
  await cut;
  await waitFor({ what: "both to end", deadlineMs: 20_000 }, async () =>
    (await runs(first)) || (await runs(second)) ? undefined : true,
  );
}, 120_000);
