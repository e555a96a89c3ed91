import { version } from "../../src/contract/version";
import { defaultElection } from "../../src/cluster/election/election";
import { localMembership } from "../../src/cluster/membership/options";
import { noResources } from "../../src/model/sharing/resources";
import type { NodeOptions } from "../../src/runtime/options";

export const meshPort = 7442;
export const nodeCpus = 4;
export const nodeMemMiB = 1000;
export const foundingKey = "f0".repeat(32);

interface Place {
  readonly name: string;
  readonly names: readonly string[];
  readonly voters: readonly string[];
  /** The voters in the node's configuration. */
  readonly declared: readonly string[];
  /** Nodes are declared by DNS names. */
  readonly named: boolean;
  readonly timing?: Pick<NodeOptions, "election" | "membership"> | undefined;
  readonly addressOf: (name: string) => string;
}

/** Nodes differ only in name, address and rack; there are three racks. */
export function nodeOptions(place: Place, left: () => void): NodeOptions {
  const { name, names, voters, declared, named, addressOf } = place;
  const hostOf = (node: string): string => (named ? hostNameOf(node) : addressOf(node));
  return {
    cluster: "sim",
    datacenter: "dc1",
    record: {
      name,
      mesh: { address: addressOf(name), port: meshPort },
      ...(named && { host: hostOf(name) }),
      apiPort: 7440,
      grpcPort: 7441,
      voter: voters.includes(name),
      version,
    },
    voters: Object.fromEntries(declared.map((voter) => [voter, hostOf(voter)])),
    founders: voters,
    meshPort,
    gossipKeys: [foundingKey],
    resources: {
      ...noResources,
      cpus: nodeCpus,
      memMiB: nodeMemMiB,
      diskMiB: 10_000,
      ports: [{ begin: 31_000, end: 31_049 }],
    },
    attributes: { rack: `r${(names.indexOf(name) % 3) + 1}` },
    membership: localMembership,
    election: defaultElection,
    ...place.timing,
    configHash: "",
    pid: 1,
    recoverConsul: () => Promise.resolve("as it was"),
    left,
  };
}

const domain = ".sim.test";

function hostNameOf(node: string): string {
  return `${node}${domain}`;
}

/** Undefined: there is no such name. */
export function nodeOfHost(host: string): string | undefined {
  return host.endsWith(domain) ? host.slice(0, -domain.length) : undefined;
}
