import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { replaceFileSync } from "../../../lib/files/index";
import { isPublicAddress } from "../../../model/private-address";
import type { OsProcess } from "../process/os-process";
import { findProcess, isRunning, terminate } from "../process/os-process";
import { processFiles } from "../process/process-config";
import { systemResolvers } from "./system-resolvers";
import type { Protocol, Server } from "./exchange";
import { KnownClients, thisMachine } from "./known-clients";
import { NameServer } from "./name-server";
import { namesReader } from "./names-file";
import { OwnNames } from "./own-names";

/** The name server's settings, which the agent writes to a file. */
export interface NamesSettings {
  readonly at: Server;
  readonly consul: Server;
  readonly httpPort: number;
  /** Used instead of the system's resolvers. */
  readonly resolvers: readonly string[];
  /** Docker tells which container asks. */
  readonly dockerSocket: string;
}

interface NamesPid extends OsProcess {
  /**
   * SHA-256 of its settings and its program's modification time.
   */
  readonly digest: string;
}

const resolverPort = 53;
const bindRetryMs = 1;
const bindDeadlineMs = 5000;
const lookIntervalMs = 1000;
const callDeadlineMs = 2000;

/**
 * The process of the node's name server. Like Consul it outlives the agent, so that containers can
 * resolve names while no agent runs. It ends when Consul's pid file is removed, because Consul was
 * stopped for good or the node's data was deleted.
 */
export async function serveNames(settingsFile: string, digest: string): Promise<void> {
  const files = processFiles(dirname(settingsFile));
  const settings = JSON.parse(readFileSync(settingsFile, "utf8")) as NamesSettings;
  await takeOver(nameServerFor(settings, files.containerNames), () => runningNames(files.namesPid));
  const pid: NamesPid = {
    pid: process.pid,
    startTicks: 0,
    ...findProcess(process.pid),
    digest,
  };
  replaceFileSync(files.namesPid, JSON.stringify(pid));
  // This process makes so little garbage that V8 would keep the text of all of `covey.js`.
  globalThis.gc?.();
  while (existsSync(files.pid)) await delay(lookIntervalMs);
  rmSync(files.namesPid, { force: true });
  process.exit(0);
}

function nameServerFor(settings: NamesSettings, namesFile: string): NameServer {
  const { at, consul, httpPort, resolvers, dockerSocket } = settings;
  const nodes = (): Promise<readonly string[]> => nodesOf(`http://${at.address}:${httpPort}`);
  const clients = new KnownClients({ ...thisMachine, nodes });
  const own = new OwnNames({
    holdersOf: namesReader(namesFile),
    // Node.js' HTTP is loaded only on nodes that need it.
    membersOf: async (network) =>
      (await import("./network-members.js")).networkMembers(dockerSocket, network),
    // A new bridge may be missing among the interfaces when its first container asks.
    mayBeContainer: (address) =>
      address !== at.address && (!isPublicAddress(address) || clients.isHere(address)),
  });
  return new NameServer({
    ownName: (name, client) => own.find(name, client),
    at,
    consul,
    resolvers: () =>
      (resolvers.length > 0 ? resolvers : systemResolvers(at.address)).map((address) => ({
        address,
        port: resolverPort,
      })),
    isKnown: (address) => clients.has(address),
    time: { nowMs: () => performance.now(), pause: delay },
  });
}

/**
 * Two processes cannot share the port. The program is loaded by now and tries without a pause, so
 * the port is closed only for about a millisecond.
 * @param holder finds the process that must make way
 */
async function takeOver(server: NameServer, holder: () => OsProcess | undefined): Promise<void> {
  let untilMs = Infinity;
  const listen = async (protocol: Protocol): Promise<void> => {
    for (;;)
      try {
        await server.listen(protocol);
        return;
      } catch (error) {
        if (performance.now() > untilMs) throw error;
        await delay(bindRetryMs);
      }
  };
  const endHolder = async (): Promise<void> => {
    const before = holder();
    if (before) await terminate(before);
    untilMs = performance.now() + bindDeadlineMs;
  };
  await Promise.all([listen("udp"), listen("tcp"), endHolder()]);
}

/** The name server of this Consul directory, if it runs. */
export function runningNames(pidFile: string): NamesPid | undefined {
  const found = readNamesPid(pidFile);
  return found && isRunning(found) ? found : undefined;
}

function readNamesPid(file: string): NamesPid | undefined {
  try {
    return JSON.parse(readFileSync(file, "utf8")) as NamesPid;
  } catch {
    return undefined;
  }
}

/** Consul's agent knows its members even without a leader. */
async function nodesOf(address: string): Promise<readonly string[]> {
  // Most name servers never get here, and Node.js' HTTP and TLS take 2 MB.
  const { createConsulCall, parseAnswer } = await import("../http.js");
  const call = createConsulCall({ address });
  const answer = await call({
    method: "GET",
    path: "/v1/agent/members",
    deadlineMs: callDeadlineMs,
  });
  if (answer.status !== 200) throw new Error(`Consul answers ${answer.status}`);
  return (parseAnswer(answer) as readonly { readonly Addr: string }[]).map(({ Addr }) => Addr);
}
