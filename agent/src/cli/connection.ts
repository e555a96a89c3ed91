import { Option, type Command } from "commander";
import type { Reach } from "../client/exec-connection";
import { errorMessage } from "../model/error-message";
import { ApiClient, type SshHost } from "../contract/index";
import { decodePrincipalKey, type PrincipalKey } from "../contract/principal-key";
import {
  httpsExchange,
  Route,
  routeChoice,
  SshConnections,
  Tunnels,
  withSettings,
} from "../client/index";
import { endpointsIn, parseAgentFile, trustedBy } from "./agent-file";
import { findCluster, warnOf } from "./find-cluster";
import { durationOption, repeated } from "./flag-values";
import { followVoters } from "./follow-voters";
import { Look } from "./look";
import { lostStates } from "./lost-state";
import type { Terminal } from "./terminal";
import { UsageError } from "./usage-error";

export interface ConnectionOptions {
  readonly config?: string;
  readonly cluster?: string;
  readonly api?: readonly string[];
  readonly tokenFile?: string;
  readonly caFile?: string;
  readonly timeout: number;
}

export function addConnectionOptions(command: Command): Command {
  return command
    .option(
      "--config <file>",
      "an agent's configuration, from which address, token and CA are read (COVEY_CONFIG)",
    )
    .addOption(
      new Option(
        "--cluster <name>",
        "the cluster to use, where this project or machine has several (COVEY_CLUSTER)",
      ).conflicts("config"),
    )
    .option(
      "--api <url>",
      "https://ADDRESS:PORT of any agent; repeatable (COVEY_API, separated by commas)",
      repeated,
    )
    .option(
      "--token-file <file>",
      "file with the API token (COVEY_TOKEN_FILE, or the token in COVEY_TOKEN)",
    )
    .option("--ca-file <file>", "file with the cluster's CA certificate, PEM (COVEY_CA_FILE)")
    .addOption(
      durationOption("--timeout", "how long one agent may take to answer", { preset: "5s" }),
    );
}

/**
 * The agents that may carry out a command: any agent of the cluster, or only the one that is named.
 */
export type Audience = "cluster" | "this agent";

/**
 * Options come before the environment, and single values before a configuration. If none is given,
 * this finds the cluster of this project or machine. Throws UsageError.
 */
export function reachOf(
  options: ConnectionOptions,
  terminal: Terminal,
  audience?: Audience,
): Reach & Pick<Pieces, "ssh"> {
  const { token, ...place } = placeOf(options, terminal, audience);
  return {
    ...place,
    token: token ?? absent("there is no API token", "--token-file FILE", "COVEY_TOKEN_FILE"),
  };
}

/** Like `reachOf`, for commands that can use other credentials than a token. */
export function placeOf(
  options: ConnectionOptions,
  terminal: Terminal,
  audience: Audience = "cluster",
): Omit<Reach, "token"> & Pick<Pieces, "ssh"> & { readonly token: string | undefined } {
  // An option comes before the environment: `--cluster` does not mean the cluster that the
  // environment describes.
  const env = options.cluster === undefined ? terminal.env : {};
  const pieces = givenPieces(options, { ...terminal, env });
  const file = options.config ?? env["COVEY_CONFIG"];
  const { looked, ...base } =
    file === undefined
      ? foundPieces(options, terminal, { pieces, audience })
      : { ...readConfig(file, terminal, audience), looked: undefined };
  const { endpoints, token, ca, ssh } = { ...base, ...pieces };
  return {
    endpoints: endpoints ?? absent("no agent is named", "--api URL", "COVEY_API", looked),
    token,
    ca: ca ?? absent("there is no CA certificate", "--ca-file FILE", "COVEY_CA_FILE", looked),
    timeoutMs: Math.round(options.timeout * 1000),
    ...routeOf(ssh, terminal),
  };
}

/** All clients of a command share its logins. */
export const connections = new SshConnections();

/** Nothing for a cluster without SSH hosts. Throws UsageError. */
export function routeOf(
  ssh: readonly SshHost[] | undefined = [],
  { env }: Pick<Terminal, "env">,
): Pick<Reach, "route"> & Pick<Pieces, "ssh"> {
  try {
    const [hosts, choice] = [withSettings(ssh, env), routeChoice(env["COVEY_ROUTE"])];
    if (hosts.length === 0 && choice !== "ssh") return {};
    return { ssh: hosts, route: routeThrough(() => hosts, { env }) };
  } catch (cause) {
    throw new UsageError(errorMessage(cause), { cause });
  }
}

function routeThrough(hosts: () => readonly SshHost[], { env }: Pick<Terminal, "env">): Route {
  const tunnels = new Tunnels(() => Promise.resolve(hosts()), connections);
  return new Route(tunnels, routeChoice(env["COVEY_ROUTE"]));
}

/** Throws UsageError. */
export function connect(
  options: ConnectionOptions,
  terminal: Terminal,
  audience?: Audience,
): ApiClient {
  if (audience === "this agent") return clientOf(reachOf(options, terminal, audience));
  const { reach, stop } = lastingReach(options, terminal);
  const client = clientOf(reach);
  const close = client.close.bind(client);
  return Object.assign(client, {
    close() {
      stop();
      close();
    },
  });
}

/**
 * Like `reachOf`, for a command that may run long: until `stop`, its endpoints follow the cluster's
 * voters, and its SSH hosts the project's state.
 */
export function lastingReach(
  options: ConnectionOptions,
  terminal: Terminal,
): { readonly reach: Reach; readonly stop: () => void } {
  const first = reachOf(options, terminal);
  const endpoints = [...first.endpoints];
  let { ssh = [] } = first;
  const reach = { ...first, endpoints, route: first.route && routeThrough(() => ssh, terminal) };
  const findAgain = (): readonly string[] => {
    try {
      const found = placeOf(options, { ...terminal, error: () => undefined });
      if (found.ca !== first.ca) return [];
      ssh = found.ssh ?? ssh;
      return found.endpoints;
    } catch {
      // A deploy may just be writing the state.
      return [];
    }
  };
  return { reach, stop: followVoters(endpoints, { client: clientOf(reach), findAgain }) };
}

/** A new master needs less to read its store and to hear from the agents. */
const recoveryMs = 20_000;

/** Throws UsageError if an endpoint is not an https URL. */
export function clientOf({ ca, route, ...reach }: Reach): ApiClient {
  try {
    return new ApiClient({ ...reach, recoveryMs, exchange: httpsExchange(ca, route) });
  } catch (cause) {
    throw new UsageError(errorMessage(cause), { cause });
  }
}

/** Only the given values, which replace those of a configuration. */
function givenPieces(options: ConnectionOptions, { env, readFile }: Terminal): Partial<Pieces> {
  const endpoints = options.api ?? splitList(env["COVEY_API"]);
  const tokenFile = options.tokenFile ?? env["COVEY_TOKEN_FILE"];
  const token = readPiece(tokenFile, "token", readFile)?.trim() ?? env["COVEY_TOKEN"];
  const ca = readPiece(options.caFile ?? env["COVEY_CA_FILE"], "CA", readFile);
  return {
    ...(endpoints === undefined ? {} : { endpoints }),
    ...(token === undefined ? {} : { token }),
    ...(ca === undefined ? {} : { ca }),
  };
}

interface Pieces {
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly ca: string;
  readonly ssh?: readonly SshHost[];
}

function readConfig(file: string, terminal: Terminal, audience: Audience): Pieces {
  const config = parseAgentFile(readPiece(file, "configuration", terminal.readFile) ?? "", file);
  const endpoints = endpointsIn(config);
  const { token } = config;
  return {
    endpoints: audience === "cluster" ? endpoints : endpoints.slice(0, 1),
    token,
    ca: trustedBy(config, terminal.readFile),
  };
}

/**
 * Values of the cluster that is found here. If a token or a CA was given, nothing is added, because
 * it may belong to another cluster, and a token must not be shown to a cluster that is not its own.
 */
function foundPieces(
  options: ConnectionOptions,
  terminal: Terminal,
  { pieces, audience }: { readonly pieces: Partial<Pieces>; readonly audience: Audience },
): Partial<Pieces> & { readonly looked?: string } {
  if (audience === "this agent" || pieces.token !== undefined || pieces.ca !== undefined) return {};
  const name = options.cluster ?? terminal.env["COVEY_CLUSTER"];
  const key = principalKeyOf(terminal);
  if (key && (name ?? key.cluster) === key.cluster) {
    warnOf(lostStates(terminal, new Look(terminal)), terminal);
    return key;
  }
  const { place, looked } = findCluster(name, terminal);
  return place ?? { looked: `${looked}; COVEY_ACCESS_KEY, for a key from 'covey principals key'` };
}

export function principalKeyOf({ env }: Terminal): PrincipalKey | undefined {
  try {
    return decodePrincipalKey(env["COVEY_ACCESS_KEY"]);
  } catch (cause) {
    throw new UsageError(`COVEY_ACCESS_KEY: ${errorMessage(cause)}`, { cause });
  }
}

/** Throws UsageError if a given file cannot be read or is empty. */
export function readPiece(
  file: string | undefined,
  what: string,
  read: Terminal["readFile"],
): string | undefined {
  if (file === undefined) return undefined;
  const text = textOf(file, what, read);
  if (text.trim() === "") throw new UsageError(`the ${what} file '${file}' is empty`);
  return text;
}

function textOf(file: string, what: string, read: Terminal["readFile"]): string {
  try {
    return read(file);
  } catch (cause) {
    const why = errorMessage(cause);
    throw new UsageError(`the ${what} file '${file}' cannot be read: ${why}`, { cause });
  }
}

function absent(what: string, option: string, variable: string, looked?: string): never {
  const wayOut = `give ${option} or ${variable}, or --config FILE (COVEY_CONFIG) with the configuration of an agent on this machine`;
  const searched = looked === undefined ? "" : `. No cluster was found in: ${looked}`;
  throw new UsageError(`${what}: ${wayOut}${searched}`);
}

function splitList(text: string | undefined): string[] | undefined {
  const parts = text
    ?.split(",")
    .map((part) => part.trim())
    .filter((part) => part !== "");
  return parts && parts.length > 0 ? parts : undefined;
}
