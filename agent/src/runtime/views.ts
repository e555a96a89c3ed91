import type { MasterView, MemberView, StatusView } from "../contract/index";
import type { MasterRecord, Member, MemberRecord } from "../model/mesh/member";
import type { NodeInfo } from "../model/node/node-info";

/**
 * The description of itself that a node sends to the master. `unhealthy`: why it must not be
 * offered.
 */
export function nodeInfoOf(
  options: Pick<
    NodeInfo,
    "resources" | "reserved" | "attributes" | "platform" | "isolation" | "ownPorts"
  > & {
    readonly record: MemberRecord;
  },
  state: Pick<
    NodeInfo,
    | "voter"
    | "unhealthy"
    | "fullDiskPercent"
    | "largestContainers"
    | "failedChecks"
    | "refusedLinks"
    | "startedAtMs"
    | "certificateEnds"
    | "publicAddresses"
  >,
): NodeInfo {
  const { record, resources, reserved, attributes, platform, isolation, ownPorts } = options;
  const { name, version } = record;
  const { address } = record.mesh;
  return {
    name,
    address,
    resources,
    reserved,
    attributes,
    version,
    platform,
    isolation,
    ownPorts,
    ...state,
  };
}

/** The master record that gossip spreads after this node won the term. */
export function masterRecordOf(term: number, record: MemberRecord): MasterRecord {
  return {
    term,
    name: record.name,
    address: record.host ?? record.mesh.address,
    apiPort: record.apiPort,
    grpcPort: record.grpcPort,
  };
}

/** One agent's present knowledge. */
interface StatusFacts extends Pick<StatusView, "term" | "master" | "consul" | "docker"> {
  /** The term of the master that gossip names. */
  readonly masterTerm: number | undefined;
  readonly voters: readonly string[];
  readonly members: readonly Member[];
}

export function statusView(
  options: Pick<StatusView, "cluster" | "datacenter"> & {
    readonly record: MemberRecord;
  },
  facts: StatusFacts,
): StatusView {
  const { term, masterTerm, master, voters, members, consul, docker } = facts;
  return {
    cluster: options.cluster,
    datacenter: options.datacenter,
    node: options.record.name,
    version: options.record.version,
    term,
    // A newer term than the master's means that an election is under way.
    master: masterTerm === term ? master : undefined,
    voters: voterViews(voters, members),
    members: countByStatus(members),
    consul,
    docker,
  };
}

export function memberView(
  member: Member,
  blockedWays: ReadonlyMap<string, MemberView["udpBlocked"]>,
): MemberView {
  const udpBlocked = blockedWays.get(member.record.name);
  return {
    name: member.record.name,
    address: member.record.mesh.address,
    api: apiOf([member], member.record.name),
    status: member.status,
    incarnation: member.incarnation,
    voter: member.record.voter,
    ...(udpBlocked && { udpBlocked }),
  };
}

export function apiOf(members: readonly Member[], name: string): string | undefined {
  const found = members.find(({ record }) => record.name === name)?.record;
  return found && `https://${found.host ?? found.mesh.address}:${found.apiPort}`;
}

export function countByStatus(members: readonly Member[]): StatusView["members"] {
  const counts = { alive: 0, suspect: 0, dead: 0, left: 0 };
  for (const member of members) counts[member.status]++;
  return counts;
}

export function masterView(record: MasterRecord, name: string): MasterView {
  const { address, apiPort } = record;
  return { name, address, api: `https://${address}:${apiPort}` };
}

/** All voters, including those that the mesh has never seen. */
function voterViews(voters: readonly string[], members: readonly Member[]): StatusView["voters"] {
  return voters.map((name) => ({
    name,
    status: members.find(({ record }) => record.name === name)?.status ?? "unknown",
  }));
}
