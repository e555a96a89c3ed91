/**
 * The resources while `covey recover-state` or `covey rebuild` runs Terraform. An import knows nothing
 * of the program, so it lacks secrets and logins. A create gets both, and here it only reads.
 */
import type { StateRecovery } from "@covey/agent/contract";
import { isUnknown, PluginError } from "../../plugin";
import { reasonOf } from "../../connection";
import { UnreachableError } from "../../client";
import { accessOf, persist, withCluster } from "../cluster-client";
import type { AnyModel, Guard, NodeOperations, Operations } from "../guard";
import { isPassing, sentence } from "../problems";
import { deadlineIn } from "../waiting";
import { answerMs, recoveredCluster } from "./recovered-cluster";

export function recovering(recovery: StateRecovery): Guard {
  const frozen = { update: refuse, delete: refuse };
  return {
    cluster: () => ({ ...frozen, ...recoveredCluster(recovery) }),
    node: (inner) => ({
      ...frozen,
      create: recovery.isRebuild ? untainted(inner) : byReading(inner),
    }),
    thing: (inner) => ({
      ...frozen,
      async create(context, plan) {
        await awaitMaster(plan.cluster, context.signal);
        return byReading(inner)(context, plan);
      },
    }),
  };
}

function refuse(): never {
  throw new PluginError(
    "A recovery changes nothing that the state has",
    "Finish the recovery with the program as it was, and deploy the change afterwards.",
  );
}

/** An installation can be repeated, but Terraform would first destroy a node that it knows half. */
function untainted(inner: NodeOperations): NodeOperations["create"] {
  return (context, plan) => inner.create({ ...context, saveState: () => undefined }, plan);
}

/** For computed attributes of a resource that does not exist, because others may refer to them. */
const placeholders: Readonly<Record<string, unknown>> = { string: "missing", list: [] };

/**
 * Terraform accepts only the planned values from a create, so the reading supplies just the unknown
 * ones. The next refresh records what differs, and drops what the cluster does not have.
 */
function byReading<State extends AnyModel, Plan>(
  inner: Operations<State, Plan>,
): Operations<State, Plan>["create"] {
  return async (context, plan) => {
    const { planned } = context;
    const open = Object.entries(inner.schema.attributes).filter(([name]) =>
      isUnknown(planned[name]),
    );
    const unset = { ...plan, ...Object.fromEntries(open.map(([name]) => [name, null])) };
    const found = await inner.read({ ...context, defer: refuse }, unset);
    const values = open.map(([name, { type }]): [string, unknown] => [
      name,
      found?.[name] ?? placeholders[type.kind] ?? null,
    ]);
    return { ...plan, ...Object.fromEntries(values) };
  };
}

/** Without a master a refresh keeps what it is given, so the state would have what may not exist. */
async function awaitMaster(cluster: string, signal: AbortSignal): Promise<void> {
  const [access, deadline] = [accessOf(cluster), deadlineIn(answerMs, signal)];
  try {
    await withCluster(access, (client) => persist(deadline, () => client.voters({ signal })));
  } catch (error) {
    deadline.throwIfInterrupted();
    if (error instanceof UnreachableError || isPassing(error))
      throw new PluginError(
        `Cluster '${access.cluster}' has no master that answers`,
        `${sentence(reasonOf(error))} Only a master knows what the cluster has.`,
      );
  }
}
