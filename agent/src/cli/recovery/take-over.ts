/** Decides which of Terraform's plans a recovery may apply. It only ever adds Covey's resources. */
import type { StateRecovery } from "../../contract/index";
import { UsageError } from "../usage-error";
import type { Key } from "./keys";
import type { Change, RecoveryPlans, Resource } from "./plans";

export const isCluster = ({ type }: Resource): boolean => type === "covey_cluster";
export const isNode = ({ type }: Resource): boolean => type === "covey_node";
export const isOfCovey = ({ type }: Pick<Resource, "type">): boolean => type.startsWith("covey_");
export const isNew = ({ action }: Change): boolean => action === "create";
export const changes = ({ action }: Change): boolean => action !== "no-op";

export const moveAside = "If that state is of no use, move it aside and repeat this command";

/**
 * Adds the wanted resources that the state lacks, and returns Terraform's warnings.
 * @throws UsageError before any change, if Terraform would do more than that
 */
export async function takeOver(
  terraform: Pick<RecoveryPlans, "plan" | "apply">,
  recovery: StateRecovery,
  isWanted: (resource: Resource) => boolean,
): Promise<readonly string[]> {
  const all = (await terraform.plan(recovery)).filter(changes);
  const wanted = all.filter((one) => isWanted(one) && isNew(one));
  // A program that gets restored things back often changes others too, such as its load balancer.
  const addsWork = wanted.length > 0 && !wanted.some((one) => isCluster(one) || isNode(one));
  // Resources that the program has dropped stay in the state, because no target names them.
  if (!addsWork) refuseAltered(all.filter(({ action }) => action !== "delete"));
  if (wanted.length === 0) return [];
  if (wanted.some((one) => isCluster(one) && one.values["ca_certificate"] === undefined))
    throw new UsageError(
      "the provider would make a new cluster: it must be of version 0.3.0 or newer, and Terraform must run on this machine",
    );
  const planned = wanted.length < all.length ? await terraform.plan(recovery, wanted) : all;
  refuseAltered(planned.filter(changes));
  const needed = planned.filter((one) => changes(one) && !isWanted(one));
  if (needed.length > 0)
    throw new UsageError(
      `Covey's resources depend on others that it cannot recover. Use 'terraform import' for those that exist and 'terraform apply -target' for the rest, and repeat this command:\n${listed(needed)}`,
    );
  return terraform.apply(recovery);
}

function refuseAltered(plan: readonly Change[]): void {
  const altered = plan.filter((one) => isOfCovey(one) && !isNew(one));
  if (altered.length > 0)
    throw new UsageError(
      `a state exists, and the program differs from it, which only a deploy may change. Deploy, and repeat this command if that says that something exists already. ${moveAside}. It differs in:\n${listed(altered)}`,
    );
}

/**
 * The clusters that a deploy without its state has made, and that all nodes refused.
 * @throws UsageError if the state has other keys for a cluster that may be in use
 */
export function strayClusters(plan: readonly Change[], keys: readonly Key[]): readonly Change[] {
  const stored = plan.filter((one) => isOfCovey(one) && !isNew(one));
  const others = stored
    .filter(isCluster)
    .filter(({ values }) =>
      keys.some(({ cluster, ca }) => cluster === values["name"] && ca !== values["ca_certificate"]),
    );
  if (others.length > 0 && !(stored.every(isCluster) && plan.some(isNode)))
    throw new UsageError(`a state exists, and its cluster has other keys than these. ${moveAside}`);
  return others;
}

export function listed(list: readonly Change[]): string {
  return list.map(({ action, address }) => `  ${action} ${address}`).join("\n");
}
