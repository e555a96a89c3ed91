/** Gives `covey_cluster` the secrets of a join key instead of new ones. */
import type { StateRecovery } from "@covey/agent/contract";
import { assertKeyPair, reasonOf } from "../../connection";
import { isUnknown, PluginError } from "../../plugin";
import { persist, withCluster } from "../cluster-client";
import { withKey } from "../cluster/cluster";
import { isSame } from "../cluster/founders";
import type { ClusterModel } from "../cluster/schema";
import type { ClusterOperations } from "../guard";
import type { AccessKey } from "../keys/access-key";
import { accessKeyOf, decodeJoinKey, endpointsOf, type JoinKey } from "../keys/join-key";
import { sentence } from "../problems";
import { deadlineIn } from "../waiting";

/** Longer than a change of master. */
export const answerMs = 20_000;

export function recoveredCluster({
  joinKeys,
  isRebuild,
  isUnfinished,
}: StateRecovery): Pick<ClusterOperations, "create" | "modifyPlan"> {
  return {
    // The known certificate shows the command line that this provider recovers.
    modifyPlan: (_context, { planned, prior }) =>
      prior || isUnknown(planned.name)
        ? planned
        : { ...planned, ca_certificate: keyOf(planned.name, joinKeys).authority.certificate },

    async create({ signal }, plan) {
      const key = keyOf(plan.name, joinKeys);
      refuseOtherSettings(plan, key);
      const endpoints = [...new Set([...endpointsOf(plan.voters), ...endpointsOf(key.voters)])];
      const access = { ...accessKeyOf(key), endpoints };
      if (isRebuild) {
        await refuseLiving(access);
        // The new voters found the cluster again, whatever their names.
        return withKey(plan, { ...key, voters: plan.voters, founders: undefined });
      }
      const voters = isUnfinished ? Object.keys(key.voters) : await votersOf(access, signal);
      const wanted = Object.keys(plan.voters);
      if (!isSame(voters, wanted)) throw differs("voters", wanted.join(", "), voters.join(", "));
      return withKey(plan, key);
    },
  };
}

function keyOf(name: string, joinKeys: readonly string[]): JoinKey {
  const keys = joinKeys.map(decodeJoinKey);
  const key = keys.find(({ cluster }) => cluster === name);
  if (!key)
    throw new PluginError(
      `The keys of cluster '${name}' are missing`,
      `The given keys belong to ${keys.map(({ cluster }) => `'${cluster}'`).join(", ")}. Name a recovery file or a backup for each cluster of the stack.`,
    );
  assertKeyPair(key.authority);
  return key;
}

/** No refresh reads these settings, so a difference would never reach a plan. */
function refuseOtherSettings(plan: ClusterModel, key: JoinKey): void {
  const settings = [
    ["datacenter", plan.datacenter, key.datacenter],
    ["consul.mode", plan.consul.mode, key.consul.mode],
    ["secrets_version", String(plan.secrets_version), String(key.secretsVersion ?? 1)],
  ] as const;
  for (const [name, wanted, found] of settings)
    if (wanted !== found) throw differs(name, wanted, found);
}

function differs(setting: string, wanted: string, found: string): PluginError {
  return new PluginError(
    "The program does not fit the cluster",
    `The program has ${setting} ${wanted}, but the cluster of these keys has ${found}. If a newer recovery file or backup exists, use it. Otherwise give the program the cluster's value, recover, and deploy the change afterwards.`,
  );
}

/** The voters that the cluster has, or is changing to. */
async function votersOf(access: AccessKey, signal: AbortSignal): Promise<readonly string[]> {
  const deadline = deadlineIn(answerMs, signal);
  try {
    const { voters } = await withCluster(access, (client) =>
      persist(deadline, () => client.voters({ signal: deadline.signal })),
    );
    return voters.filter(({ state }) => state !== "leaving").map(({ name }) => name);
  } catch (error) {
    deadline.throwIfInterrupted();
    throw new PluginError(
      `Cluster '${access.cluster}' does not answer to these keys`,
      `${sentence(reasonOf(error))} Keys from before a change of secrets, or of an earlier cluster of this name, open nothing: use the newest recovery file or backup. If all servers are lost, run 'covey rebuild'.`,
    );
  }
}

/** Two clusters with the same jobs and repositories would do all work twice. */
async function refuseLiving(access: AccessKey): Promise<void> {
  const work = await withCluster(access, (client) =>
    Promise.all([client.services(), client.jobs()]).catch(() => []),
  );
  if (work.flat().length > 0)
    throw new PluginError(
      `Cluster '${access.cluster}' is alive`,
      `It answers at ${access.endpoints.join(" or ")}, and has services or jobs. If only the state is lost, run 'covey recover-state'. To go back to a backup, run 'covey restore'.`,
    );
}
