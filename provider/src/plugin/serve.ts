/** The provider's process: handshake, server, signals and exit. */
import { randomUUID, X509Certificate } from "node:crypto";
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { createCertificate, type Certificate } from "./handshake/certificate";
import {
  checkVariable,
  HandshakeError,
  handshakeLine,
  readEnvironment,
  reattachVariable,
  type PluginEnvironment,
} from "./handshake/environment";
import type { Provider } from "./lifecycle/definitions";
import { hclog, levelFrom } from "./lifecycle/log";
import { dataFiles, type DataSink } from "./protocol6/data-files";
import { createGrpcServer, type GrpcTls, type UnaryMethod } from "./protocol6/grpc-server";
import { handlersOf } from "./protocol6/provider-server";
import { providerMethods } from "./protocol6/service";
import { Session } from "./protocol6/session";
import { writeToStdout } from "./stdout";
import { outliveStrayErrors } from "./stray-errors";

export interface ServeOptions {
  /** Defaults to `process.argv.slice(2)`. The only supported flag is `--debug`. */
  readonly args?: readonly string[];
}

/**
 * Interval for checking whether the parent process still exists. A killed Terraform cannot end the
 * provider.
 */
const PARENT_CHECK_MS = 2000;

/** V8's flags for a large plan. */
export const OPTIMIZE_LESS = [
  // V8 optimizes a function twenty times later, and inlines less code. Most providers run for only
  // a few seconds, and then the optimizer's threads cost more CPU time than they save.
  "--invocation-count-for-maglev=8000",
  "--invocation-count-for-turbofan=60000",
  "--max-inlined-bytecode-size-cumulative=150",
  // The young generation keeps its size. V8 would double it whenever enough objects have outlived a
  // collection, as those of waiting calls do. That costs about 25 MB and saves no time.
  "--semi-space-growth-factor=1",
].join(" ");

const SHUTDOWN = "/plugin.GRPCController/Shutdown";

/** A plan makes four calls for each resource. */
const CALLS_OF_SMALL_PLAN = 200;

/**
 * Serves the provider to the Terraform that started this process, until Terraform ends it. With
 * `--debug` it prints TF_REATTACH_PROVIDERS and serves any Terraform that uses this variable, until
 * it is interrupted. Resolves when the server accepts connections.
 */
export async function serveProvider(provider: Provider, options: ServeOptions = {}): Promise<void> {
  const debug = (options.args ?? process.argv.slice(2)).includes("--debug");
  try {
    const environment = debug ? PLAIN : readEnvironment(process.env);
    await listen(provider, environment, debug);
  } catch (error) {
    if (!(error instanceof HandshakeError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}

const PLAIN: PluginEnvironment = { clientCertificatePem: undefined, socketDirectory: undefined };

async function listen(
  provider: Provider,
  environment: PluginEnvironment,
  debug: boolean,
): Promise<void> {
  const directory = mkdtempSync(join(environment.socketDirectory ?? tmpdir(), "plugin-"));
  process.once("exit", () => {
    rmSync(directory, { recursive: true, force: true });
  });
  const socketPath = join(directory, "socket");
  const secured = secure(environment.clientCertificatePem);
  const connections = new Set<Socket>();
  const all = methods(provider).set(SHUTDOWN, () => shutDown(connections));
  const server = createGrpcServer(optimizingLess(all), secured?.tls);
  server.on("connection", (socket) => {
    connections.add(socket.once("close", () => connections.delete(socket)));
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(socketPath, resolve);
  });
  chmodSync(socketPath, 0o600);
  endWithTerraform(debug);
  const address = provider.definition.address;
  writeToStdout(
    debug
      ? `${reattachVariable(address, socketPath, process.pid)}\n`
      : handshakeLine(socketPath, secured?.certificate.der),
  );
}

/**
 * Sets V8's flags only in a large plan. With changed flags, V8 uses no cached code, neither of
 * Node.js' own modules nor of the provider's, and compiling costs a small plan more than the flags save.
 */
function optimizingLess(all: ReadonlyMap<string, UnaryMethod>): Map<string, UnaryMethod> {
  let calls = 0;
  const counted =
    (method: UnaryMethod): UnaryMethod =>
    (request) => {
      if (++calls === CALLS_OF_SMALL_PLAN) setFlagsFromString(OPTIMIZE_LESS);
      return method(request);
    };
  return new Map([...all].map(([path, method]) => [path, counted(method)]));
}

function secure(
  clientCertificatePem: string | undefined,
): { readonly tls: GrpcTls; readonly certificate: Certificate } | undefined {
  if (clientCertificatePem === undefined) return undefined;
  const certificate = createCertificate(new Date());
  const tls = {
    certificatePem: certificate.pem,
    keyPem: certificate.key,
    clientCertificateDer: new X509Certificate(clientCertificatePem).raw,
  };
  return { tls, certificate };
}

function methods(provider: Provider): Map<string, UnaryMethod> {
  const { name } = provider.definition;
  const minLevel = levelFrom(process.env, name);
  const session = new Session(provider, {
    checkContract: isOn(process.env[checkVariable(name)]),
    showStacks: minLevel === "debug" || minLevel === "trace",
    // `performance` would make Node.js load nine more modules.
    nowMs: () => process.uptime() * 1000,
    newRequestId: randomUUID,
    logFor: (fieldsOf) =>
      hclog(
        (line) => process.stderr.write(`${line}\n`),
        { minLevel, now: () => new Date() },
        fieldsOf,
      ),
  });
  outliveStrayErrors(session);
  return providerMethods(handlersOf(session), dataSink(process.env["TF_LOG_SDK_PROTO_DATA_DIR"]));
}

/**
 * The exit waits until the response is sent: without one, Terraform waits two seconds and then kills
 * the process. Terraform hangs up when it has the response.
 */
function shutDown(connections: ReadonlySet<Socket>): Promise<Uint8Array> {
  const exit = (): never => process.exit(0);
  for (const socket of connections) socket.once("close", exit);
  setTimeout(exit, 20);
  return Promise.resolve(new Uint8Array(0));
}

function dataSink(directory: string | undefined): DataSink | undefined {
  if (directory === undefined || directory === "") return undefined;
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  return dataFiles(directory, () => new Date());
}

/**
 * Ends the process when it is no longer needed. Ctrl-C reaches the whole process group, but
 * Terraform then sends StopProvider and waits for the calls in flight. Exiting on SIGINT would lose
 * track of a resource that is being created. If Terraform itself has ended, nothing waits for the
 * calls.
 */
function endWithTerraform(debug: boolean): void {
  if (debug) {
    process.once("SIGINT", () => process.exit(0));
    process.once("SIGTERM", () => process.exit(0));
    return;
  }
  process.on("SIGINT", () => undefined);
  process.once("SIGTERM", () => process.exit(0));
  process.stderr.on("error", () => undefined);
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) process.exit(0);
  }, PARENT_CHECK_MS).unref();
}

function isOn(value: string | undefined): boolean {
  return value !== undefined && !["", "0", "false", "off"].includes(value.toLowerCase());
}
