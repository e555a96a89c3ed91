/** Terraform runs a destroy and an unrelated create side by side, so these pairs would collide. */
import { accessInState } from "../node/node-access";
import { isOfOtherCluster } from "../node/refuse-move";
import type { NodeModel } from "../node/schema/schema";
import { standingOf } from "../node/standing";
import { type Finding, refusal } from "../plan/finding";
import { clusterPathIn } from "./former-path";
import { isInSameCluster, type Planned } from "./planned";

export type AddressOf = (type: string, id: unknown) => Promise<string | undefined>;

const askWithinMs = 5000;

export async function refusalOf(
  former: Planned,
  next: Planned,
  addressOf: AddressOf,
): Promise<Finding | undefined> {
  if (isSameThing(former, next)) return destroysAndCreates(former, next, addressOf);
  return isSameMachine(former, next) ? reinstalls(former, next) : undefined;
}

/** A load balancer is a service of its cluster, so the two share their names. */
const kindOf = ({ type }: Planned): string => type.replace("load_balancer", "service");

function isSameThing(former: Planned, next: Planned): boolean {
  if (former.name !== next.name || kindOf(former) !== kindOf(next)) return false;
  if (former.type === "covey_cluster") return true;
  if (former.type !== "covey_node") return isInSameCluster(former, next);
  const { cluster } = next.model;
  return typeof cluster === "string" && !isOfOtherCluster(cluster, former.model as NodeModel);
}

async function destroysAndCreates(
  former: Planned,
  next: Planned,
  addressOf: AddressOf,
): Promise<Finding> {
  const summary = `This plan would destroy and create ${former.title}`;
  if (former.type !== next.type || former.isRenamed)
    return refusal(
      summary,
      `Another resource takes its name as ${next.title}, and Terraform may create that one first. Free the name in one deploy, and use it in the next.`,
    );
  const address = (await addressOf(former.type, former.model["id"])) ?? "FORMER_ADDRESS";
  const line = lineThatKeeps(former, address);
  return refusal(
    summary,
    `It has another address than in the state, as after a move of its construct. Nothing was changed. To keep it, ${line}\n\nIn HCL, add a 'moved' block with from = ${address}. To replace it on purpose, destroy it first.`,
  );
}

function lineThatKeeps(former: Planned, address: string): string {
  const found = clusterPathIn(address, former);
  if (!found) return `call this on its construct:\n\n  .resource.moveFromId("${address}")`;
  const doubt = found.isSure
    ? ""
    : ". The address does not show them exactly, so correct this line from your former program";
  return `give the cluster the ids that led from the stack to it at the last deploy${doubt}:\n\n  movedFrom: "${found.path}",`;
}

function isSameMachine(former: Planned, next: Planned): boolean {
  if (former.type !== "covey_node" || next.type !== "covey_node" || former.isRenamed) return false;
  const [old, made] = [former.model as NodeModel, next.model as NodeModel];
  const isSameHost = old.ssh?.host === made.ssh?.host && old.docker?.host === made.docker?.host;
  return old.status !== "down" && old.address === made.address && isSameHost;
}

/** Only the master knows whether the node is gone: Terraform may not have refreshed its state. */
async function reinstalls(former: Planned, next: Planned): Promise<Finding | undefined> {
  const old = former.model as NodeModel;
  const standing = await standingOf(accessInState(old), askWithinMs);
  if (standing === "forgotten") return undefined;
  const [cluster] = (old.id ?? "").split("/");
  const way =
    standing === "dead"
      ? `The cluster considers '${old.name}' dead. If its server is gone for good, run 'covey forget ${old.name}' and deploy again.`
      : `Keep the name '${old.name}' for this machine. A cluster's name is its construct's id, unless it has name: "${cluster}".`;
  return refusal(
    `This plan would destroy and create a node at ${old.address}`,
    `It removes ${former.title} of cluster '${cluster}' and installs ${next.title} there at the same time. Nothing was changed. ${way}`,
  );
}
