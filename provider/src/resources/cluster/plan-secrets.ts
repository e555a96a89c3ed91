import { isUnknown, type OperationContext, PluginError, UNKNOWN } from "../../plugin";
import { seedOf } from "../keys/access-key";
import type { JoinKey } from "../keys/join-key";
import type { ClusterPlan } from "./schema";

export function seedsOf(key: JoinKey): { readonly seed: string; readonly password_seed: string } {
  return { seed: seedOf(key), password_seed: key.passwordSeed ?? seedOf(key) };
}

/**
 * Plans the secrets as unknown if `secrets_version` rises. The seed stays known, so that the plan
 * shows no change of the secrets that last.
 * @throws PluginError if it falls, as it does when somebody deploys an outdated program
 */
export function planSecrets(
  { diagnostics }: OperationContext,
  planned: ClusterPlan,
  prior: JoinKey | undefined,
): ClusterPlan {
  if (prior?.cluster !== planned.name) return planned;
  const { cluster, secretsVersion: present = 1 } = prior;
  const wanted = planned.secrets_version;
  const kept = { ...planned, ...seedsOf(prior) };
  if (wanted === present) return kept;
  if (!isUnknown(wanted) && wanted < present)
    throw new PluginError(
      "Old secrets cannot come back",
      `secrets_version is ${wanted}, but cluster '${cluster}' has version ${present}. Set it to ${present} to keep the secrets, or higher to replace them.`,
      ["secrets_version"],
    );
  diagnostics.warn(
    `Cluster '${cluster}' gets new secrets`,
    "The plan shows all of its resources, because their key changes. That restarts the agents. Databases, queues and their clients get new generated passwords, each by a rolling update. Clients outside this program then need those, the new token and the new authority's certificate.",
  );
  return {
    ...kept,
    ca_certificate: UNKNOWN,
    ca_private_key: UNKNOWN,
    gossip_key: UNKNOWN,
    token: UNKNOWN,
    password_seed: UNKNOWN,
  };
}
