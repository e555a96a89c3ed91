/** Refuses a cluster network that would break a node's other traffic, and tells what a switch means. */
import {
  clusterNetwork,
  contains,
  overlaps,
  refusesPackets,
  wireguard,
} from "@covey/agent/contract";
import { InstallError, optOut } from "../../connection";
import type { Connection } from "../../connection";
import { isUnknown, PluginError } from "../../plugin";
import { allKnown } from "../known";
import type { Context } from "./engine-of";
import type { NodeModel, NodePlan } from "./schema/schema";
import { attempt } from "./system-programs";

type Network = NonNullable<NodeModel["network"]>;

const step = "prepare the cluster network";
/** Ranges that an error may suggest. */
const spareRanges = [
  clusterNetwork.defaultRange,
  "10.120.0.0/14",
  "172.24.0.0/14",
  "198.18.0.0/15",
];
/** VPNs replace the default route by two halves, which leave room for any other route. */
const widestPrefix = 8;
/** The first kernel that can refuse a packet before it is routed (Linux, commit f53b9b0bdc59). */
const enforcingKernel = { major: 5, minor: 9 };

function rangeOf({ range }: Network): string {
  return range ?? clusterNetwork.defaultRange;
}

/** The part of the plan that needs no look at the machine. */
export function planNetwork(context: Context, plan: NodePlan, prior: NodeModel | undefined): void {
  const { network, encryption } = plan;
  if (network !== null && !isUnknown(network) && encryption === null)
    throw refusal(
      plan,
      "Its packets travel through the tunnel of 'encryption'. Keep the encryption, or remove 'network'.",
    );
  if (prior?.status !== "alive" || !allKnown(network)) return;
  const before = prior.network;
  if (network && before && rangeOf(network) !== rangeOf(before))
    throw refusal(
      plan,
      `Its tasks have addresses from ${rangeOf(before)}, and cannot move to ${rangeOf(network)} while they run. Set ${optOut("network")} and deploy, after other stacks of this cluster have left the network. Then set the new range, and deploy again.`,
    );
  warnOfSwitch(context, network, before);
}

/** A summary names no node, so that Terraform folds the warnings of many nodes into one. */
function warnOfSwitch(context: Context, network: Network | null, before: Network | null): void {
  if (before && !network)
    context.diagnostics.warn(
      "The deploy switches the cluster network off",
      "Links then carry only declared ports, and no task is isolated. The nodes soon refuse new tasks of other stacks that still use the network, so give their ExistingCluster 'network: false' first.",
    );
  if (network?.isolation === "enforce" && !["enforce", "report"].includes(before?.isolation ?? ""))
    context.diagnostics.warn(
      "The deploy enforces isolation without a report",
      `A task on the cluster network then reaches only what it links to. To see first what would be refused, deploy with isolation "report", and look at 'covey status'.`,
    );
}

/**
 * Checks the machine of a node that gets the network or its isolation, and changes nothing.
 * @param before undefined: the machine has no network yet
 */
export async function checkNetwork(
  connection: Connection,
  network: Network,
  before: Network | undefined,
): Promise<void> {
  const obstacle =
    (before ? undefined : await whyRangeClashes(connection, rangeOf(network))) ??
    (refusesPackets(network.isolation) ? await whyKernelIsOld(connection) : undefined);
  if (obstacle !== undefined)
    throw new InstallError(step, `On ${connection.description}, ${obstacle}`, "network");
}

async function whyRangeClashes(connection: Connection, range: string): Promise<string | undefined> {
  const { stdout } = await attempt(connection, "ip", "-4", "-N", "route", "show", "table", "all");
  const lines = stdout.split("\n");
  const isOwn = (line: string): boolean =>
    [`proto ${wireguard.routeProtocol} `, `dev ${clusterNetwork.bridge} `].some((mark) =>
      `${line} `.includes(mark),
    );
  const routes = lines.filter((line) => !isOwn(line)).flatMap(routeIn);
  // Connections into the range are Covey's own if another node has announced it already.
  const peers = lines.some(isOwn) ? [] : await connectedPeers(connection);
  const clashOf = (candidate: string): string | undefined => {
    const route = routes.find(({ to }) => overlaps(candidate, to));
    const peer = peers.find((address) => contains(candidate, address));
    return route
      ? `its route to ${route.to}${route.device}`
      : peer && `its connection with ${peer}`;
  };
  const clash = clashOf(range);
  if (clash === undefined) return undefined;
  const spare = spareRanges.find((one) => clashOf(one) === undefined);
  return `the cluster network's range ${range} overlaps ${clash}, which would stop working: choose a private range that no node uses${spare ? `, as in 'network: { range: "${spare}" }'` : ""}, or set ${optOut("network")}`;
}

/** The line may begin with the route's type. A default route has no address there. */
function routeIn(line: string): { readonly to: string; readonly device: string }[] {
  const [, to, prefix = "32"] = /^(?:\w+ )?(\d+(?:\.\d+){3}(?:\/(\d+))?)(?: |$)/.exec(line) ?? [];
  if (to === undefined || Number(prefix) < widestPrefix) return [];
  return [{ to, device: /\bdev (\S+)/.exec(line)?.[1]?.replace(/^/, " on ") ?? "" }];
}

/** They may come through the default route, as the deploy's own SSH from a VPN does. */
async function connectedPeers(connection: Connection): Promise<string[]> {
  const { stdout } = await attempt(connection, "ss", "-Htn", "state", "established");
  return [...stdout.matchAll(/(\d+(?:\.\d+){3})\]?:\d+\s*$/gm)].map(([, address = ""]) => address);
}

async function whyKernelIsOld(connection: Connection): Promise<string | undefined> {
  const release = (await attempt(connection, "uname", "-r")).stdout.trim();
  const [major = 0, minor = 0] = release.split(".").map((part) => Number.parseInt(part, 10));
  const least = enforcingKernel;
  if (!(major < least.major || (major === least.major && minor < least.minor))) return undefined;
  return `the kernel ${release} cannot enforce isolation, which needs Linux ${least.major}.${least.minor}: upgrade the kernel, or set isolation to "report", as in 'network: { isolation: "report" }', which lets every task reach every other`;
}

function refusal({ name }: NodePlan, detail: string): PluginError {
  return new PluginError(`Node '${String(name)}' cannot have this cluster network`, detail, [
    "network",
  ]);
}
