import type { Connection, Platform } from "../connection";
import { cachedConsul, consulHere, placesOf } from "./consul-places";
import { InstallError, reasonOf } from "../install-error";
import { LocalConnection } from "../local";
import { consulPath, isConsulPath } from "./node-paths";
import type { NodePaths } from "./node-paths";
import { consulProgram, runsThere } from "./program";
import type { Program } from "./program";
import { NotFetched, worksWith } from "../supply/consul-supply";
import type { Supplied, Wanted } from "../supply/consul-supply";
import { hashicorpReleases } from "../supply/hashicorp-release";

/** The Consul that a node's agent manages. */
export interface FoundConsul {
  /** On the node's machine. */
  readonly path: string;
  /** The program to copy to that path; undefined: it is there already. */
  readonly brought: Program | undefined;
  /** Tells the user that Consul was just downloaded, or is not the usual one. */
  readonly news?: string | undefined;
}

export interface ConsulSearch {
  readonly connection: Connection;
  readonly paths: NodePaths;
  /** `consul_binary`: a path on the node's machine, or else on the provider's. */
  readonly configured: string | undefined;
  /** SHA-256 in hex of a program on the provider's machine. */
  readonly hashOf: (path: string) => Promise<string>;
  /**
   * Downloads a Consul for the platform to the provider's machine, unless it is in the cache. Rejects
   * with NotFetched if no source has one.
   */
  readonly fetch: (platform: Platform, wanted: Wanted) => Promise<Supplied>;
  /** The version that the cluster's other nodes run. undefined: none of them says. */
  readonly runningVersion: () => Promise<string | undefined>;
  /** The machine the provider runs on. */
  readonly here?: Connection;
}

/**
 * Finds a Consul for the node. It keeps what an earlier apply brought, because another program would
 * restart Consul and may not read its data. Otherwise it takes the machine's own, or brings one that
 * works with the cluster's. Copies nothing yet.
 * @throws InstallError if there is none
 */
export async function findConsul(search: ConsulSearch): Promise<FoundConsul> {
  const { connection, configured, here = new LocalConnection() } = search;
  const before = configured === undefined ? await broughtBefore(search) : undefined;
  if (before !== undefined) return { path: before, brought: undefined };
  for (const path of await placesOf(connection, configured))
    if (await runsThere(connection, path, consulProgram)) return { path, brought: undefined };
  return configured === undefined
    ? findFitting(search, here)
    : findConfigured(search, here, configured);
}

async function findFitting(search: ConsulSearch, here: Connection): Promise<FoundConsul> {
  const { connection } = search;
  const platform = await connection.platform();
  const [own, like] = await Promise.all([consulHere(here, platform), search.runningVersion()]);
  if (own !== undefined && (like === undefined || (await fits(here, own, like))))
    return bring(search, own, platform);
  try {
    const prefix = await cachedConsul(here, platform);
    const { path, news } = await search.fetch(platform, { prefix, like });
    return { ...(await bring(search, path, platform)), news };
  } catch (error) {
    if (!(error instanceof NotFetched)) throw error;
    throw like === undefined ? nowhere(connection, here, error) : notLike(like, connection, error);
  }
}

async function findConfigured(
  search: ConsulSearch,
  here: Connection,
  configured: string,
): Promise<FoundConsul> {
  // Not run here: the program may be for another platform. The node's machine tries it.
  if (await here.isExecutable(configured)) return bring(search, configured);
  const before = await broughtBefore(search);
  if (before !== undefined) return { path: before, brought: undefined };
  const { machines } = searched(search.connection, here);
  throw new InstallError(
    "find Consul",
    `${configured} is not an executable program on ${machines}; set consul_binary to the path of Consul`,
    "consul_binary",
  );
}

async function bring(
  { paths, hashOf }: ConsulSearch,
  path: string,
  platform?: Platform,
): Promise<FoundConsul> {
  const hash = await hashOf(path);
  return { path: consulPath(paths, hash), brought: { path, hash, platform } };
}

async function broughtBefore({ connection, paths }: ConsulSearch): Promise<string | undefined> {
  const names = (await connection.list(paths.directory)) ?? [];
  for (const path of names.map((name) => `${paths.directory}/${name}`).filter(isConsulPath))
    if (await runsThere(connection, path, consulProgram)) return path;
  return undefined;
}

/** A program for another platform cannot tell its version here, and is taken on trust. */
async function fits(here: Connection, path: string, running: string): Promise<boolean> {
  const { stdout } = await here.run(path, [consulProgram.asked]);
  return worksWith(/^Consul v(\S+)/m.exec(stdout)?.[1] ?? running, running);
}

function notLike(running: string, { description }: Connection, cause: NotFetched): InstallError {
  const message =
    `the cluster runs Consul ${running}, and Covey cannot get that version for ${description} (${reasonOf(cause)}). A distant version may not work with the other nodes. ` +
    `Deploy again once the download works, or set consul_binary of this node to the path of a Consul ${running}, such as a copy of the one that another node runs`;
  return new InstallError("find Consul", message, "consul_binary", { cause });
}

function nowhere(connection: Connection, here: Connection, cause: NotFetched): InstallError {
  const { machines, either } = searched(connection, here);
  const message =
    `there is no ${consulProgram.needed} on ${machines}: neither 'consul' on PATH nor ~/.cache/covey/bin/consul. Downloading it failed, too (${reasonOf(cause)}). ` +
    `Install it on ${either}, set consul_binary to its path, set COVEY_CONSUL_MIRROR to a mirror of ${hashicorpReleases} that this machine can reach, ` +
    'or use a Consul of your own: consul = { mode = "external" } in the cluster';
  return new InstallError("find Consul", message, "consul_binary", { cause });
}

function searched(
  { description }: Connection,
  here: Connection,
): { readonly machines: string; readonly either: string } {
  return description === here.description
    ? { machines: description, either: "it" }
    : { machines: `${description}, nor on the machine Terraform runs on`, either: "either" };
}
