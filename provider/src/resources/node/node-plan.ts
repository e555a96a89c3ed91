import { isUnknown, UNKNOWN } from "../../plugin";
import type { Path, PlanRequest, Unknown } from "../../plugin";
import { allKnown } from "../known";
import { apiOf, decodeJoinKey } from "../keys/join-key";
import type { JoinKey } from "../keys/join-key";
import { reasonOf } from "../../connection";
import { machinePaths } from "../../connection/docker";
import { agentConfig, configHash, firewallOf } from "./install/agent-config";
import { isIpv4 } from "../validators";
import { defaultMesh, hostDefaults } from "./defaults";
import { offeredResources } from "./offered-resources";
import type { NodePlan, nodeSchema } from "./schema/schema";

/** A contradiction in the plan, with its attribute. */
interface PlanProblem {
  readonly summary: string;
  readonly detail: string;
  readonly path: Path;
}

/** Hashes of the node's programs. */
export interface PlannedHashes {
  readonly agent: string;
  readonly runtime: string | Unknown;
}

/** The plan with every value that follows from known ones, or a contradiction in it. */
export type PlannedNode =
  | { readonly kind: "plan"; readonly plan: NodePlan }
  | { readonly kind: "problem"; readonly problem: PlanProblem };

/**
 * Plans a node. A new cluster has no join key yet, so values that follow from it stay unknown. Only
 * a new name replaces a node: an apply plans twice, the second time with the key, and must not turn
 * an update into a replacement. `update` reinstalls the node if necessary.
 */
export function planNode(
  request: Pick<PlanRequest<typeof nodeSchema>, "config" | "planned">,
  hashes: PlannedHashes,
): PlannedNode {
  const { config, planned } = request;
  let key: JoinKey | undefined;
  try {
    key = isUnknown(planned.cluster) ? undefined : decodeJoinKey(planned.cluster);
  } catch (error) {
    return problem(
      "Invalid join key",
      `cluster: ${reasonOf(error)}. Set it to the join_key of a covey_cluster.`,
      ["cluster"],
    );
  }
  const address = planAddress(config, key);
  if (typeof address === "object" && "problem" in address) return { kind: "problem", ...address };
  const { name } = planned;
  const place = key && !isUnknown(name) ? `${key.cluster}/${name}` : undefined;
  const plan: NodePlan = {
    ...planned,
    ...hostDefaults(config, planned.ssh),
    address,
    id: place ?? UNKNOWN,
    data_dir: config.data_dir ?? (place === undefined ? UNKNOWN : defaultDataDir(place)),
    api: isUnknown(address) ? UNKNOWN : apiOf(address),
    status: "alive",
    agent_hash: hashes.agent,
    runtime_hash: hashes.runtime,
    config_hash: UNKNOWN,
  };
  return (
    containerProblem(plan) ?? {
      kind: "plan",
      plan: { ...plan, config_hash: planConfigHash(plan, key) },
    }
  );
}

/** @param id `CLUSTER/NAME` */
export function defaultDataDir(id: string): string {
  return `/var/lib/covey/${id}`;
}

function containerProblem(plan: NodePlan): PlannedNode | undefined {
  return outsideOfVolume(plan) ?? namedContainer(plan);
}

/**
 * Refuses a data directory outside the volume, which would be lost when the container is recreated.
 */
function outsideOfVolume({ name, docker, data_dir }: NodePlan): PlannedNode | undefined {
  if (docker === null || isUnknown(docker) || isUnknown(data_dir) || isUnknown(name))
    return undefined;
  if (data_dir?.startsWith(`${machinePaths.home}/`) === true) return undefined;
  return problem(
    "Data directory outside the volume",
    `Node '${name}' is a container with its volume at ${machinePaths.home}, but data_dir is ${String(data_dir)}. Remove data_dir, or set it to a directory below ${machinePaths.home}.`,
    ["data_dir"],
  );
}

/** Refuses a DNS name as a container's address: Docker assigns only IP addresses. */
function namedContainer({ name, docker, address }: NodePlan): PlannedNode | undefined {
  if (docker === null || isUnknown(address) || address === null || isIpv4(address))
    return undefined;
  return problem(
    "A container needs an address",
    `Node '${isUnknown(name) ? "?" : name}' is a container, but its address is the name '${address}'. Set an IPv4 address such as 10.0.0.5; a voter gets it from the cluster's voters.`,
    ["address"],
  );
}

function planAddress(
  config: NodePlan,
  key: JoinKey | undefined,
): string | Unknown | { readonly problem: PlanProblem } {
  const { name, address } = config;
  if (isUnknown(address) || isUnknown(name) || key === undefined) return address ?? UNKNOWN;
  const declared = key.voters[name];
  const path = ["address"];
  if (address === null)
    return (
      declared ??
      problem(
        "Missing address",
        `Node '${name}' is not among the voters of cluster '${key.cluster}' (${Object.keys(key.voters).join(", ")}), which define the addresses of voters only: set address.`,
        path,
      )
    );
  if (declared !== undefined && declared !== address)
    return problem(
      "Contradicting address",
      `Node '${name}' has address ${address}, but the cluster declares voter '${name}' at ${declared}. Remove address, or change the cluster's voters.`,
      path,
    );
  const other = Object.entries(key.voters).find(
    ([voter, taken]) => taken === address && voter !== name,
  );
  if (other)
    return problem(
      "Address taken",
      `Node '${name}' has address ${address}, which belongs to voter '${other[0]}'. Two nodes cannot share an address: give it another one.`,
      path,
    );
  return address;
}

/** It is part of the configuration only as the default of `public_addresses`. */
function hostOf(ssh: NodePlan["ssh"]): string | Unknown {
  return isUnknown(ssh) ? UNKNOWN : (ssh?.host ?? "");
}

function planConfigHash(plan: NodePlan, key: JoinKey | undefined): string | Unknown {
  const { name, address, data_dir, docker_socket, docker, resources, attributes, prepare } = plan;
  const given = { name, address, data_dir, docker_socket, docker, resources, attributes, prepare };
  const { encryption, network, logs, public_addresses: publicAddresses, ssh } = plan;
  const sshHost = publicAddresses === null ? hostOf(ssh) : "";
  const parts = { encryption, network, logs, publicAddresses, sshHost };
  const firewall = planFirewall(plan);
  if (key === undefined || !allKnown(given) || !allKnown(parts) || isUnknown(firewall))
    return UNKNOWN;
  if (given.address === null || given.data_dir === null) return UNKNOWN;
  return configHash(
    agentConfig(
      {
        ...given,
        address: given.address,
        dataDir: given.data_dir,
        dockerSocket: given.docker_socket,
        resources: offeredResources(given.resources, given.docker),
        key,
        mesh: key.mesh ?? defaultMesh(plan.ssh !== null),
        isServer: plan.ssh !== null,
        firewall,
        ...parts,
      },
      { certificate: { certificate: "", privateKey: "" }, network: undefined, consulBinary: "/" },
    ),
  );
}

function planFirewall({ firewall, ssh }: NodePlan): ReturnType<typeof firewallOf> | Unknown {
  if (firewall === null) return undefined;
  const port = isUnknown(ssh) ? UNKNOWN : ssh?.port;
  return allKnown(firewall) && !isUnknown(port) ? firewallOf(firewall, port) : UNKNOWN;
}

function problem(
  summary: string,
  detail: string,
  path: Path,
): { readonly kind: "problem"; readonly problem: PlanProblem } {
  return { kind: "problem", problem: { summary, detail, path } };
}
