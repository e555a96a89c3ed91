import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { buffer, text } from "node:stream/consumers";
import { waitFor } from "../../../../scripts/wait";
import { CommandLine } from "../../../test/benches/command-line";
import { ThreeAgents, type Name } from "../../../test/benches/three-agents";
import { samplePrincipal } from "../../../test/fakes/principals";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import type { TaskSpec } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";

jest.setTimeout(60_000);

let agents: ThreeAgents;
let covey: CommandLine;
let servers: Server[];
let running: ReturnType<CommandLine["run"]> | undefined;

beforeAll(async () => {
  covey = await CommandLine.at("127.77.5.20");
});

beforeEach(async () => {
  agents = await ThreeAgents.start();
  servers = [];
  covey.files = { "/ca.pem": agents.ca };
  covey.env = {
    COVEY_API: agents.at("n3").url,
    COVEY_TOKEN: agents.token,
    COVEY_CA_FILE: "/ca.pem",
  };
});

afterEach(async () => {
  await stop();
  await agents.close();
  for (const server of servers) server.close();
});

async function listen(server: Server, host: string): Promise<number> {
  servers.push(server);
  server.on("connection", (socket) => socket.on("error", () => undefined));
  await once(server.listen(0, host), "listening");
  return (server.address() as AddressInfo).port;
}

const echo = (socket: Socket): unknown => socket.pipe(socket);
const says = (word: string) => (socket: Socket) => socket.resume().end(word);

/** Runs the only healthy instance of `db`, whose port `sql` is 5432 in its container. */
async function runTask(
  node: Name,
  serve: (socket: Socket) => unknown,
  changes: Partial<TaskSpec> = {},
) {
  const { url, tasks, control } = agents.at(node);
  const server = createServer({ allowHalfOpen: true }, serve);
  const hostPort = await listen(server, new URL(url).hostname);
  const task = `db.${node}`;
  const ports = [
    { name: "stats", containerPort: 8125, hostPort, protocol: "udp" },
    { name: "sql", containerPort: 5432, hostPort, protocol: "tcp" },
  ] as const;
  const spec = taskSpec(task, { ports, catalogName: "db", ...changes });
  tasks.set(task, { spec, status: taskStatus(task, node, "TASK_RUNNING") });
  control.taskRoles.set(task, "services");
  agents.catalog.set("db", [{ task, node }]);
  return { server, hostPort, spec };
}

/** Starts the command. Returns a function that connects to its local port. */
async function forward(target = "db:5432"): Promise<() => Socket> {
  const free = createServer();
  const port = await listen(free, "127.0.0.1");
  free.close();
  const shown = new Promise<string>((resolve) => (covey.onShown = resolve));
  running = covey.run("forward", `${port}:${target}`);
  expect(await shown).toContain("Ctrl-C");
  return () => connect({ host: "127.0.0.1", port, allowHalfOpen: true });
}

function stop(): typeof running {
  covey.interrupt();
  return running;
}

async function refusal(target: string): Promise<string> {
  const { code, error } = await covey.run("forward", target);
  return `${code} ${error}`;
}

it.each(["db:5432", "db:sql", "db"])(
  "%s reaches another node, also without a master",
  async (target) => {
    await runTask("n2", echo);
    agents.elect(undefined);
    const dial = await forward(target);
    expect(await text(dial().end("hello"))).toBe("hello");
    const ended = await stop();
    expect(ended?.out).toMatch(/^Forwarding 127.0.0.1:\d+ to db:5432 \(task db.n2 on n2\)\n$/);
    expect(ended?.code).toBe(0);
  },
);

it("goes on with the voters that it has learnt of, when its only agent is gone", async () => {
  await runTask("n2", echo);
  const first = agents.at("n3");
  const [sample] = first.control.members();
  const asked = jest
    .spyOn(first.control, "members")
    .mockReturnValue([{ ...sample!, voter: true, api: agents.at("n1").url }]);
  const dial = await forward();
  // The second question shows that the first answer has arrived.
  await waitFor({ what: "two questions", deadlineMs: 50_000 }, () => asked.mock.calls[1]);
  await first.api.close();
  expect(await text(dial().end("hello"))).toBe("hello");
});

it("finds the project's present agents when none of its own answers", async () => {
  await runTask("n2", echo);
  const deploy = (name: Name): void => {
    const cluster = {
      endpoints: [agents.at(name).url],
      ca_certificate: agents.ca,
      token: agents.token,
    };
    covey.files = { "/home/me/project/terraform.tfstate": covey.state("demo", cluster) };
  };
  covey.env = {};
  deploy("n3");
  const dial = await forward();
  deploy("n1");
  await agents.at("n3").api.close();
  const echoed = () => text(dial().end("hello")).catch(() => undefined);
  expect(await waitFor({ what: "an echo", deadlineMs: 50_000 }, echoed)).toBe("hello");
});

it("keeps 40 connections apart, with one entry in the audit log", async () => {
  await runTask("n2", echo);
  agents.principals.take([samplePrincipal("ann", { launch: ["services"] })]);
  covey.env["COVEY_TOKEN"] = "token-of-ann";
  const dial = await forward();
  const sent = Array.from({ length: 40 }, () => randomBytes(200_000));
  const same = sent.map(async (data) => data.equals(await buffer(dial().end(data))));
  expect(await Promise.all(same)).not.toContain(false);
  expect((await agents.at("n1").control.audit({ limit: 100 })).entries).toMatchObject([
    { by: "ann", outcome: "done", text: "forwarded port 5432 of task 'db.n2'" },
  ]);
});

it("lets the client send on after the service has closed its half", async () => {
  const { server } = await runTask("n2", (socket) => socket.end());
  const accepted = once(server, "connection") as Promise<[Socket]>;
  const client = (await forward())();
  await once(client.resume(), "end");
  client.end("late");
  expect(await text((await accepted)[0])).toBe("late");
});

it("passes a reset on in both directions, and keeps the other connections", async () => {
  const { server } = await runTask("n2", echo);
  const dial = await forward();
  const pair = async (): Promise<[Socket, Socket]> => {
    const client = dial();
    client.write("x");
    const [service] = (await once(server, "connection")) as [Socket];
    await once(client, "data");
    return [client, service];
  };
  const [[kept], one, two] = [await pair(), await pair(), await pair()];
  for (const [from, to] of [one, [two[1], two[0]] as const]) {
    from.resetAndDestroy();
    expect(await once(to, "error")).toMatchObject([{ code: "ECONNRESET" }]);
  }
  expect(await text(kept.end("still here"))).toBe("still here");
});

it("outlives its instance and its agent, and follows to the next instance", async () => {
  const { server } = await runTask("n2", echo);
  const dial = await forward();
  const open = dial();
  open.write("x");
  await once(open, "data");
  await Promise.all([once(open, "error"), agents.at("n2").restart()]);
  server.close();
  await expect(text(dial())).rejects.toThrow("ECONNRESET");
  await runTask("n1", says("new"));
  expect(await text(dial())).toBe("new");
  expect((await stop())?.error).toMatch(
    /'db.n2' accepts no connection on port 5432.*\n.*new connections go to task db.n1 on n1/,
  );
});

it("takes a database's name for its primary, and never falls back to a replica", async () => {
  const dnsNames = [{ name: "replica" }, { name: "primary" }] as unknown as TaskSpec["dnsNames"];
  await runTask("n2", says("primary"), { dnsNames });
  await runTask("n1", says("replica"), { dnsNames });
  agents.catalog.set("db--primary", [{ task: "db.n2", node: "n2" }]);
  agents.catalog.set("db--replica", [{ task: "db.n1", node: "n1" }]);
  const dial = await forward();
  expect(await text(dial())).toBe("primary");
  agents.catalog.delete("db--primary");
  await expect(text(dial())).rejects.toThrow("ECONNRESET");
  for (const name of ["db--replica", "db.n1"]) {
    await stop();
    expect(await text((await forward(name))())).toBe("replica");
  }
});

it("reaches only the TCP ports that a running task declares", async () => {
  const other = await listen(createServer(says("shared")), new URL(agents.at("n2").url).hostname);
  const labels = { [taskLabels.sharedPorts]: String(other) };
  const { hostPort, spec } = await runTask("n2", echo, { labels });
  for (const port of [other, hostPort, 8125, "stats"])
    expect(await refusal(`db:${port}`)).toContain(`no TCP port '${port}': name one of 5432 (sql),`);
  agents.at("n2").tasks.set(spec.id, { spec, status: taskStatus(spec.id, "n2", "TASK_KILLED") });
  expect(await refusal("db")).toMatch(/^1 .*task 'db.n2' is not running/);
  await runTask("n2", echo, { labels, network: "host" });
  expect(await text((await forward(`db:${other}`))())).toBe("shared");
});

it("needs the right of exec in the task's role", async () => {
  await runTask("n1", echo);
  agents.principals.take([
    samplePrincipal("eve", { read: ["/"] }),
    samplePrincipal("ann", { launch: ["services"] }),
  ]);
  covey.env["COVEY_TOKEN"] = "token-of-eve";
  expect(await refusal("db")).toMatch(/^1 .*'eve' may not forward a port of service 'db'/);
  expect(await refusal("db.n1")).toMatch(/^1 .*'eve' may not forward a port of task 'db.n1'/);
  covey.env["COVEY_TOKEN"] = "token-of-ann";
  agents.at("n1").control.taskRoles.set("db.n1", "spark");
  expect(await refusal("db")).toMatch(/^1 .*needs the right 'launch' in role 'spark'/);
});

it("names an unknown service and a local port that is taken", async () => {
  await runTask("n2", echo);
  expect(await refusal("bd:5432")).toMatch(/^1 .*no healthy instance .* 'bd'/);
  const taken = await listen(createServer(), "127.0.0.1");
  expect(await refusal(`${taken}:db:sql`)).toMatch(
    /^2 covey: local port \d+ is in use: choose another, as in 'covey forward \d+:db:sql'/,
  );
});
