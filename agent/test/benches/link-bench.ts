import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";
import { Client, credentials, type ClientDuplexStream } from "@grpc/grpc-js";
import { createMasterDialer, type DialerOptions } from "../../src/api/grpc/dialer";
import { startGrpc, type GrpcOptions, type GrpcServer } from "../../src/api/grpc/gate";
import { attachMethod } from "../../src/api/grpc/link-service";
import type {
  AgentConnection,
  AgentMessage,
  AgentStream,
  MasterMessage,
} from "../../src/ports/master-link";
import type { TaskStatus } from "../../src/model/task/task";
import { TestAuthority } from "../fakes/certificates";
import { silentLog as log } from "../fakes/silent-log";
import { nodeInfo, taskSpec, taskStatus } from "../samples/specs";

/** Real servers and clients for the streams between agents and master, on one address. */
export const address = "127.77.5.2";
export const authority = TestAuthority.make();
export const spec = taskSpec("web.1", { env: { A: "1" }, catalogName: "web" });

const started: { close(): Promise<void> | void }[] = [];

export async function closeAll(): Promise<void> {
  for (const one of started.splice(0).reverse()) await one.close();
}

export function runningOn(node: string): TaskStatus {
  return taskStatus(spec.id, node, "TASK_RUNNING", { healthy: true, uuid: "u1" });
}

export function attach(name: string, taskNode = name): Extract<AgentMessage, { kind: "attach" }> {
  return {
    kind: "attach",
    node: nodeInfo(name, { address, attributes: { rack: "r1" }, voter: false }),
    tasks: [{ spec, status: runningOn(taskNode) }],
  };
}

interface Master {
  readonly connections: AgentConnection[];
  next(): Promise<{ node: string; message: AgentMessage }>;
  /** Resolves with the reason when the stream first ends. */
  readonly closed: Promise<string>;
}

export async function startMaster(
  options: Partial<GrpcOptions> = {},
): Promise<{ master: Master; server: GrpcServer }> {
  const tls = await (await authority).issue("n1", address);
  const server = await startGrpc({ address, port: 0, tls, log, ...options });
  started.push(server);
  const inbox = new Inbox<{ node: string; message: AgentMessage }>();
  const connections: AgentConnection[] = [];
  const closed = new Promise<string>((resolve) => {
    server.gate.serve({
      message: (connection, message) => {
        if (!connections.includes(connection)) connections.push(connection);
        inbox.put({ node: connection.node, message });
      },
      closed: (_connection, reason) => resolve(reason),
    });
  });
  return { server, master: { connections, closed, next: () => inbox.next() } };
}

interface Dialled {
  readonly stream: AgentStream;
  readonly closed: Promise<string>;
  closedCalls(): number;
  next(): Promise<MasterMessage>;
}

export async function dial(
  to: { port: number },
  node: string,
  options: Partial<DialerOptions> = {},
  patienceMs?: number,
): Promise<Dialled> {
  const tls = await (await authority).issue(node, address);
  const dialer = createMasterDialer({ tls, log, ...options });
  const inbox = new Inbox<MasterMessage>();
  let calls = 0;
  let close: (reason: string) => void = () => undefined;
  const closed = new Promise<string>((resolve) => (close = resolve));
  const stream = dialer.dial(
    address,
    to.port,
    {
      message: (message) => inbox.put(message),
      closed: (reason) => {
        calls += 1;
        close(reason);
      },
    },
    patienceMs,
  );
  started.push(stream);
  return { stream, closed, closedCalls: () => calls, next: () => inbox.next() };
}

export async function attached(
  to: { port: number },
  master: Master,
  node: string,
  options: Partial<DialerOptions> = {},
): Promise<Dialled> {
  const agent = await dial(to, node, options);
  agent.stream.send(attach(node));
  await master.next();
  master.connections[0]?.send({ kind: "attached", term: 1 });
  await agent.next();
  return agent;
}

/** A client that shows the given certificate or none, and reads only when told to. */
export async function rawCall<T = AgentMessage>(
  port: number,
  tls?: { readonly cert: string; readonly key: string },
  serialize: (message: T) => Buffer = attachMethod.requestSerialize as (message: T) => Buffer,
): Promise<ClientDuplexStream<T, unknown>> {
  const secure = credentials.createSsl(
    Buffer.from((await authority).ca),
    tls ? Buffer.from(tls.key) : null,
    tls ? Buffer.from(tls.cert) : null,
    { checkServerIdentity: () => undefined },
  );
  const client = new Client(`${address}:${port}`, secure, {
    "grpc.ssl_target_name_override": "n1",
  });
  started.push(client);
  const { path, responseDeserialize } = attachMethod;
  return client.makeBidiStreamRequest(path, serialize, responseDeserialize);
}

/** A proxy to `port` that can be cut: then it loses all bytes without telling anybody. */
export async function cuttableWire(port: number): Promise<{ port: number; cut(): void }> {
  const sockets: Socket[] = [];
  const server = createServer((near) => {
    const far = connect(port, address);
    sockets.push(near, far);
    for (const socket of [near, far]) socket.on("error", () => undefined);
    near.pipe(far);
    far.pipe(near);
  });
  const bound = await listening(server, sockets);
  const cut = (): void => {
    for (const socket of sockets) socket.unpipe().resume();
  };
  return { port: bound, cut };
}

export async function muteServer(): Promise<{ port: number }> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket));
  return { port: await listening(server, sockets) };
}

async function listening(server: Server, sockets: readonly Socket[]): Promise<number> {
  server.listen(0, address);
  await once(server, "listening");
  started.push({
    close: () => {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  });
  const bound = server.address();
  return typeof bound === "object" && bound ? bound.port : 0;
}

class Inbox<T> {
  readonly #arrived: T[] = [];
  readonly #waiting: ((one: T) => void)[] = [];

  put(one: T): void {
    const waiting = this.#waiting.shift();
    if (waiting) waiting(one);
    else this.#arrived.push(one);
  }

  next(): Promise<T> {
    const one = this.#arrived.shift();
    return one === undefined
      ? new Promise((resolve) => this.#waiting.push(resolve))
      : Promise.resolve(one);
  }
}
