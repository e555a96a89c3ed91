import type { Connection, ListeningPort } from "../connection";
import { temporaryPrefix } from "../connection";
import { fingerprint } from "./certificates";
import { InstallError } from "../install-error";
import { stopByHand } from "../keep-running/stop-by-hand";
import type { NodePaths } from "./node-paths";
import type { NodeName } from "../network/node-network";

/** Throws if the machine's Docker engine does not answer. */
export async function checkEngine(connection: Connection, socket: string): Promise<void> {
  const why = await connection.engine(socket).whyDown();
  if (why !== undefined)
    throw new InstallError(
      "check the Docker engine",
      `Docker does not answer at ${socket} on ${connection.description}: ${why}. Start it ('systemctl start docker', or 'dockerd'), or set docker_socket to its socket. Over SSH, 'prepare: true' installs and starts it`,
      "docker_socket",
    );
}

/** The node that owns a data directory. */
export interface Owner extends NodeName {
  /**
   * Fingerprint of the cluster's authority: a recreated cluster of the same name is a different
   * owner.
   */
  readonly authority: string;
  /** Fingerprints of the authorities that the same cluster had before. */
  readonly formerAuthorities?: readonly string[] | undefined;
}

/**
 * Throws if the directory belongs to another node, or has files but no node.
 * @returns the text of its agent.json; undefined: nothing is installed there
 */
export async function checkDataDirectory(
  connection: Connection,
  paths: NodePaths,
  owner: Owner,
): Promise<string | undefined> {
  const [config, names = []] = await Promise.all([
    connection.readFile(paths.config),
    connection.list(paths.directory),
  ]);
  if (config === undefined) {
    if (names.every((name) => name.startsWith(temporaryPrefix))) return undefined;
    throw refused(
      paths,
      "contains files but no agent.json, so no node owns it; empty it, or give the node another data_dir",
    );
  }
  const found = ownerOf(config);
  if (!found)
    throw refused(paths, "contains an agent.json that cannot be read; move that file away");
  if (found.cluster !== owner.cluster || found.node !== owner.node)
    throw refused(
      paths,
      `belongs to node '${found.node}' of cluster '${found.cluster}'; give this node another data_dir`,
    );
  if (![owner.authority, ...(owner.formerAuthorities ?? [])].includes(found.authority))
    throw refused(
      paths,
      `belongs to an earlier cluster that was also named '${owner.cluster}', or has newer secrets than this state (docs/operations/secret-rotation.md). If Terraform's state was lost, 'covey recover-state' brings it back (docs/operations/disaster-recovery.md). If nothing of that cluster is needed, stop its agent (${stopByHand(owner, paths)}) and remove the directory`,
    );
  return config;
}

/** undefined: no node is installed there. */
export async function installedOwner(
  connection: Connection,
  paths: NodePaths,
): Promise<Owner | undefined> {
  return ownerOf((await connection.readFile(paths.config)) ?? "");
}

function refused(paths: NodePaths, why: string): InstallError {
  return new InstallError("check the data directory", `${paths.directory} ${why}`, "data_dir");
}

/** undefined: the text is not an agent's configuration. */
function ownerOf(config: string): Owner | undefined {
  try {
    const parsed = JSON.parse(config) as {
      cluster?: unknown;
      node?: unknown;
      tls?: { ca?: unknown };
    };
    const { cluster, node, tls } = parsed;
    if (typeof cluster !== "string" || typeof node !== "string") return undefined;
    return typeof tls?.ca === "string"
      ? { cluster, node, authority: fingerprint(tls.ca) }
      : undefined;
  } catch {
    return undefined;
  }
}

export interface NeededPort extends ListeningPort {
  readonly use: string;
}

/**
 * Throws an error that names the first port in use. Call this only while the node's own agent is
 * stopped.
 */
export async function checkPorts(
  connection: Connection,
  address: string,
  ports: readonly NeededPort[],
): Promise<void> {
  const reasons = await connection.whyPortsTaken(address, ports);
  for (const [index, { port, protocol, use }] of ports.entries()) {
    const why = reasons[index];
    if (why !== undefined)
      throw new InstallError(
        "check the ports",
        `${protocol} port ${port} of ${address} (${use}) is not available on ${connection.description}: ${why}. 'ss -l${protocol === "tcp" ? "t" : "u"}np sport = :${port}' shows which process uses it: stop that process, or give the node another address`,
        "address",
      );
  }
}
