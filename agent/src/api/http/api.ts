/**
 * The agent's HTTP API: routes, authentication, and refusals as text. It makes no decisions of its
 * own; everything it knows comes through ports/control.
 */
import fastify from "fastify";
import { setMaxListeners } from "node:events";
import type { Socket } from "node:net";
import type { SecureContextOptions, TLSSocket } from "node:tls";
import { errorMessage } from "../../model/error-message";
import { limits } from "../../contract/index";
import { everyRole } from "../../model/principal";
import type { Control } from "../../ports/control";
import type { SecretsControl } from "../../ports/control/secrets";
import type { BuiltInFramework } from "../../ports/framework";
import type { History } from "../../ports/history";
import type { InstanceCopies } from "../../ports/instance-copies";
import type { Forwarding } from "../../ports/forwarding";
import type { Log } from "../../ports/log";
import type { LogSearch } from "../../ports/log-search";
import type { Metrics } from "../../ports/metrics";
import type { KnownPrincipals } from "../access/access";
import type { OutputArchive } from "../../ports/output-copies";
import type { OneOffs } from "../../ports/one-offs";
import type { TaskExec } from "../../ports/task-exec";
import type { TaskOutput } from "../../ports/task-output";
import type { Tls } from "../../ports/tls";
import type { SignRenewal } from "../../ports/renewal";
import type { SelfTestControl } from "../../ports/self-test";
import type { Clock } from "../../ports/clock";
import { doerOf } from "../../ports/control/watch";
import { audited, type KeepReport } from "../access/audited";
import { ofNode } from "../access/recorded-master";
import { addMasterRoute } from "./add-master-route";
import { type AgentRoute, agentRoutes, statusRoute, type StatusParts } from "./agent-routes";
import { AgentAsker } from "./ask-agent";
import { auditRoutes, openOutbox, type OutboxParts } from "./audit-routes";
import { answerBrokenRequest } from "./broken-request";
import { builtInRoutes, problemsRoute } from "./built-in-routes";
import { consoleRoutes, isConsolePath, LazyConsole } from "./console-routes";
import type { LoadConsole } from "./console-routes";
import { digestKeyRoute } from "./digest-key-route";
import type { ApiExtension } from "./extension";
import { frameworkRoutes } from "./framework-routes";
import { addGates, problemOf, sendProblem } from "./gates";
import { Guard } from "./guard";
import { historyRoutes, noHistory, noInstances } from "./history-routes";
import { logSearchRoute, noLogSearch } from "./log-search-route";
import { masterRoutes, refusingQuery } from "./master-routes";
import { addPollRoutes, pollRoutes } from "./poll-routes";
import { renewalRoute } from "./renewal-route";
import { rewritten } from "./rewrite";
import { secretsRoutes } from "./secrets-routes";
import { selfTestRoutes } from "./self-test-routes";
import type { TaskWorld } from "./send-output";
import { outputRoutes, type TaskRoute, taskRoutes } from "./task-routes";
import { TaskSockets } from "./task-sockets";

export interface ApiOptions extends StatusParts {
  /** Read for every request, because the master may change. */
  readonly control: () => Control;
  readonly token: string;
  /** undefined: the secrets never change. */
  readonly secrets?: SecretsControl;
  /** The master's built-in frameworks, each with its own routes. */
  readonly frameworks: readonly BuiltInFramework[];
  /** Principals, who are admitted beside the cluster's own token; undefined: none. */
  readonly principals?: KnownPrincipals;
  readonly tls: Tls;
  /** undefined: this agent lacks the authority's key. */
  readonly sign?: SignRenewal | undefined;
  readonly selfTest?: SelfTestControl;
  readonly log: Log;
  readonly clock: Clock;
  /** undefined: this agent has no tasks. */
  readonly output?: TaskOutput | undefined;
  readonly exec?: TaskExec | undefined;
  readonly oneOffs?: OneOffs | undefined;
  readonly forwarding?: Forwarding | undefined;
  /** Output that outlived its container. undefined: there is none. */
  readonly archive?: OutputArchive | undefined;
  /** The last lines of instances. undefined: nothing is kept. */
  readonly instances?: InstanceCopies | undefined;
  /** Past usage and requests. undefined: nothing is kept. */
  readonly history?: History | undefined;
  /** The last week's output on all nodes. undefined: nothing is kept. */
  readonly logSearch?: LogSearch | undefined;
  /** undefined: no metrics are kept. */
  readonly metrics?: Metrics;
  /** Further routes, such as those of Mesos. undefined: there are none. */
  readonly extension?: ApiExtension;
  /** The web console and its streams, loaded at the first request. undefined: there is none. */
  readonly console?: LoadConsole;
  /** undefined: entries of the audit log that no master can store are dropped. */
  readonly outbox?: OutboxParts;
  /** Called with each client after its handshake. */
  readonly greeted?: ((socket: TLSSocket) => void) | undefined;
  readonly timeouts?: Partial<ApiTimeouts>;
}

/** How long a client may take, so that a slow or vanished one does not hold a connection. */
export interface ApiTimeouts {
  readonly handshakeMs: number;
  readonly headersMs: number;
  /** For headers and body. */
  readonly requestMs: number;
  /** The handler's own limit, after which the request is answered with 503. */
  readonly handlerMs: number;
  /** Between two requests. */
  readonly idleMs: number;
}

export interface Api {
  /** Throws Error with an explanation where the address is not available. */
  listen(address: string, port: number): Promise<void>;
  /** The port of the server. Throws before `listen`. */
  port(): number;
  /** Lets running requests finish for a second, then cuts them off. May be called twice. */
  close(): Promise<void>;
}

const defaultTimeouts: ApiTimeouts = {
  handshakeMs: 5000,
  headersMs: 10_000,
  requestMs: 20_000,
  handlerMs: 30_000,
  idleMs: 30_000,
};
/** Each scheduler holds one connection; the rest is for all others. */
const maxConnections = limits.mesosSubscriptions + 1024;
const headerBytes = 16 * 1024;
const closeGraceMs = 1000;
const openPaths: ReadonlySet<string> = new Set(
  agentRoutes.filter((route) => route.open).map((route) => route.url),
);

/** The API of one agent, over HTTPS (TLS 1.2 or later). */
export function createApi(options: ApiOptions): Api {
  const app = createServer(options);
  const sockets = watchClients(app, options);
  const { log, principals = nobody, secrets, extension = noExtension } = options;
  const guard = new Guard(options.token, principals, log, () => secrets?.nextToken());
  const ofAgent = [
    ...agentRoutes,
    statusRoute(options),
    renewalRoute(options.sign),
    ...selfTestRoutes(options.selfTest),
    digestKeyRoute(options.token, secrets),
    ...secretsRoutes(secrets, guard),
  ];
  const { keep, stop } = openOutbox({ ...options, token: () => secrets?.token() ?? options.token });
  const guarded = { ...options, guard, keep };
  const own = [
    ...masterRoutes,
    ...builtInRoutes(options.frameworks, secrets),
    problemsRoute(options.frameworks, options.clock),
    ...frameworkRoutes,
    ...auditRoutes,
  ];
  const ofMaster = [...own.map(refusingQuery), ...extension.masterRoutes];
  const ofTasks = [
    ...taskRoutes,
    ...historyRoutes,
    logSearchRoute,
    ...outputRoutes(options.frameworks),
  ];
  const ofConsole = options.console ? consoleRoutes : [];
  const routes = [...ofAgent, ...ofMaster, ...ofTasks, ...pollRoutes, ...ofConsole];
  addGates(app, { guard, log, open: openPaths, routes });
  addPollRoutes(app, guarded);
  for (const route of ofAgent) addAgentRoute(app, route, guarded);
  const { handlerMs } = { ...defaultTimeouts, ...options.timeouts };
  const world = taskWorldOf(options, guard);
  for (const route of ofMaster) addMasterRoute(app, route, { ...guarded, handlerMs });
  for (const route of ofTasks) addTaskRoute(app, route, world);
  const doors = addDoors(app, guarded, world);
  const extended = extension.attach(app, { ...guarded, handlerMs, signal: doors.signal });
  return {
    listen: (address, port) => listen(app, address, port),
    port: () => portOf(app),
    close: async () => {
      doors.close();
      stop();
      await extended.close();
      const cut = setTimeout(() => {
        for (const socket of sockets) socket.destroy();
      }, closeGraceMs);
      await app.close();
      clearTimeout(cut);
    },
  };
}

function taskWorldOf(options: ApiOptions, guard: Guard): TaskWorld {
  const { control, output = noOutput, archive = noArchive } = options;
  const { instances = noInstances, history = noHistory, logSearch = noLogSearch } = options;
  return { control, output, archive, instances, history, logSearch, guard, streams: new Set() };
}

type App = ReturnType<typeof createServer>;

/** Returns the open connections. */
function watchClients({ server }: App, { greeted }: ApiOptions): ReadonlySet<Socket> {
  const sockets = new Set<Socket>();
  server.maxConnections = maxConnections;
  server.on("connection", (socket: Socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  if (greeted) server.on("secureConnection", greeted);
  return sockets;
}

function createServer({ tls, log, timeouts: chosen }: ApiOptions) {
  const timeouts = { ...defaultTimeouts, ...chosen };
  const app = fastify({
    https: {
      ...identityOf(tls),
      // The certificate may be a principal's; the guard identifies it by its digest.
      requestCert: true,
      rejectUnauthorized: false,
      handshakeTimeout: timeouts.handshakeMs,
      headersTimeout: timeouts.headersMs,
      connectionsCheckingInterval: Math.min(1000, timeouts.headersMs),
      maxHeaderSize: headerBytes,
    },
    bodyLimit: limits.bodyBytes,
    rewriteUrl: rewritten,
    requestTimeout: timeouts.requestMs,
    // A connection is also silent while its handler works, and must outlast it to carry the 503.
    connectionTimeout: timeouts.handlerMs + timeouts.headersMs,
    keepAliveTimeout: timeouts.idleMs,
    return503OnClosing: false,
    forceCloseConnections: "idle",
    clientErrorHandler: answerBrokenRequest,
    frameworkErrors: (error, request, reply) => {
      sendProblem(reply, problemOf(error, request, log));
    },
  });
  tls.follow?.(() => app.server.setSecureContext(identityOf(tls)));
  return app;
}

function identityOf({ cert, key }: Tls): SecureContextOptions {
  return { cert, key, minVersion: "TLSv1.2" };
}

type Guarded = ApiOptions & { readonly guard: Guard; readonly keep: KeepReport };

/**
 * The parts that hold connections open: WebSockets to tasks, and the console. `signal` aborts when
 * they close.
 */
function addDoors(
  app: App,
  options: Guarded,
  world: TaskWorld,
): { readonly signal: AbortSignal; close(): void } {
  const {
    control,
    frameworks,
    guard,
    keep,
    log,
    exec = noExec,
    oneOffs = noOneOffs,
    forwarding = noForwarding,
  } = options;
  const closing = new AbortController();
  const { signal } = closing;
  // Each open stream listens, and the streams have limits of their own.
  setMaxListeners(0, signal);
  const asker = new AgentAsker(options.tls);
  const sockets = new TaskSockets({ control, exec, oneOffs, forwarding, guard, log, keep });
  const lazyConsole =
    options.console &&
    new LazyConsole(options.console, { ...world, frameworks, asker, log, signal });
  lazyConsole?.attach(app);
  app.server.on("upgrade", (request, socket, head) => {
    if (lazyConsole && isConsolePath(request.url ?? ""))
      void lazyConsole.upgrade(request, socket, head);
    else sockets.upgrade(request, socket, head);
  });
  return {
    signal,
    close: () => {
      closing.abort();
      sockets.close();
    },
  };
}

function addAgentRoute(app: App, route: AgentRoute, { control, guard, keep, log }: Guarded): void {
  app.route({
    method: route.method,
    url: route.url,
    handler: async (request, reply) => {
      if (route.operates !== undefined)
        guard.accessOf(request.raw).demand("operate", everyRole, route.operates);
      const { agent } = control();
      const answer = (): unknown => route.answer(agent, request);
      const trail = { keep, doer: doerOf(guard.principalOf(request.raw)) };
      const body = await (route.done === undefined
        ? answer()
        : audited(trail, ofNode(agent.status().node, route.done), answer));
      reply.raw.once("close", () => {
        route.after?.(agent, request).catch((error: unknown) => {
          log.error("api action failed", { path: route.url, error: String(error) });
        });
      });
      return reply.code(route.status ?? 200).send(body);
    },
  });
}

function addTaskRoute(app: App, route: TaskRoute, world: TaskWorld): void {
  app.route({
    method: route.method,
    url: route.url,
    handler: (request, reply) => route.answer(world, request, reply),
  });
}

const noExtension: ApiExtension = {
  masterRoutes: [],
  attach: () => ({ close: () => Promise.resolve() }),
};

const nobody: KnownPrincipals = {
  named: () => undefined,
  withToken: () => undefined,
  withCertificate: () => undefined,
};

const noOutput: TaskOutput = {
  logs: () => Promise.resolve(undefined),
  lines: () => Promise.resolve(undefined),
  roleOf: () => Promise.resolve(undefined),
  usage: () => Promise.resolve(undefined),
};

const noArchive: OutputArchive = {
  isSilent: () => Promise.resolve(false),
  holderOf: () => Promise.resolve(undefined),
  read: () => Promise.resolve(undefined),
};

const noForwarding: Forwarding = {
  address: "",
  tasks: () => [],
  healthy: () => Promise.resolve([]),
};

const noOneOffs: OneOffs = {
  awaited: () => undefined,
  attach: () => Promise.reject(new Error("this agent has no tasks")),
};

const noExec: TaskExec = {
  has: () => Promise.resolve(false),
  start: () => Promise.reject(new Error("this agent has no tasks")),
};

async function listen(app: App, host: string, port: number): Promise<void> {
  try {
    await app.listen({ host, port });
  } catch (cause) {
    const why = errorMessage(cause);
    throw new Error(
      `the API cannot listen on ${host}:${port} (${why}): stop the process that uses it, or choose another ports.api`,
      { cause },
    );
  }
}

function portOf(app: App): number {
  const address = app.server.address();
  if (address === null || typeof address === "string")
    throw new Error("the API does not listen yet");
  return address.port;
}
