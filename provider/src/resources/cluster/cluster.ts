import { readFile } from "node:fs/promises";
import { joinKeyIn } from "@covey/agent/contract";
import { assertKeyPair, reasonOf } from "../../connection";
import { isUnknown, PluginError, present, UNKNOWN, withProviderData } from "../../plugin";
import type { Unknown } from "../../plugin";
import { encodeAccessKey } from "../keys/access-key";
import type { AccessKey } from "../keys/access-key";
import {
  accessKeyOf,
  decodeJoinKey,
  encodeJoinKey,
  endpointsOf,
  externalConsul,
} from "../keys/join-key";
import type { ConsulSettings, JoinKey, MeshPreset, Secrets } from "../keys/join-key";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import { forgetJournal, introduceSecrets, makeSecrets } from "../rotation/introduce";
import { changeVoters, votersNow } from "./change-voters";
import { foundersOf, isMajorityKept, isSame } from "./founders";
import { planSecrets, seedsOf } from "./plan-secrets";
import { clusterSchema, managedConsul } from "./schema";
import type { ClusterModel, ClusterPlan } from "./schema";

/**
 * Exists only in Terraform's state, except for changes of voters and secrets, which the running
 * cluster carries out.
 */
export const clusterResource = withProviderData<ProviderData>().resource({
  type: "covey_cluster",
  schema: clusterSchema,

  async create(context, plan) {
    const secrets = await makeSecrets(plan.name, plan.secrets_version, context.providerData.now());
    return withDerived({ ...plan, ...attributesOf(secrets) });
  },

  async read(context, state) {
    const key = keyOf(state);
    context.providerData.recoveryFiles?.follow(context, present(state.join_key, "join_key"));
    await forgetJournal(key);
    // The states of earlier releases lack these.
    return { ...state, secrets_version: key.secretsVersion ?? 1, ...seedsOf(key) };
  },

  async update(context, plan, prior) {
    const { secrets_version } = plan;
    let state = prior;
    if (secrets_version !== (keyOf(prior).secretsVersion ?? 1)) {
      const key = await introduceSecrets(context, keyOf(prior), secrets_version);
      state = withDerived({ ...prior, ...attributesOf(key), secrets_version }, key);
      context.saveState(state);
      context.providerData.recoveryFiles?.keep(context, present(state.join_key, "join_key"));
    }
    if (!isSame(Object.keys(state.voters), Object.keys(plan.voters))) {
      if (!(await canChange(state, plan.voters))) throw tooManyAtOnce(state);
      await changeVoters(context, accessOf(state, plan.voters), Object.keys(plan.voters));
    }
    return withKey(plan, keyOf(state));
  },

  delete({ providerData }, state) {
    providerData.recoveryFiles?.remove(present(state.join_key, "join_key"));
    return Promise.resolve();
  },

  import: (_context, id) => importCluster(id),

  async modifyPlan(context, request) {
    const { planned, prior } = request;
    if (prior && !isUnknown(planned.consul) && planned.consul.mode !== prior.consul.mode)
      request.requireReplace(["consul", "mode"]);
    const { voters } = planned;
    if (prior && isKept(planned, prior) && !isUnknown(voters) && !(await canChange(prior, voters)))
      throw tooManyAtOnce(prior);
    const key = prior && keyOf(prior);
    return planDerived(planSecrets(context, planned, key), key);
  },
});

/** Another name, datacenter or kind of Consul replaces the cluster, with any voters. */
function isKept({ name, datacenter, consul }: ClusterPlan, prior: ClusterModel): boolean {
  const isSameConsul = isUnknown(consul) || consul.mode === prior.consul.mode;
  return name === prior.name && datacenter === prior.datacenter && isSameConsul;
}

/**
 * Whether the running cluster can change to these voters. Voters may have changed outside Terraform
 * (`covey voters set`, `covey recover`), so the cluster is asked, but only if the answer matters.
 */
async function canChange(
  state: ClusterModel,
  voters: Exclude<ClusterPlan["voters"], Unknown>,
): Promise<boolean> {
  if (isMajorityKept(Object.keys(state.voters), voters)) return true;
  const now = allKnown(voters) ? await votersNow(accessOf(state, voters)) : undefined;
  return now !== undefined && isMajorityKept(now, voters);
}

/**
 * Endpoints of both the old and the new voters: the old ones answer now, unless one has moved or
 * came by a recovery.
 */
function accessOf(state: ClusterModel, voters: ClusterModel["voters"]): AccessKey {
  const { endpoints, ...access } = accessKeyOf(keyOf(state));
  return { ...access, endpoints: [...new Set([...endpoints, ...endpointsOf(voters)])] };
}

function tooManyAtOnce({ name, voters }: ClusterModel): PluginError {
  const names = Object.keys(voters);
  const majority = Math.floor(names.length / 2) + 1;
  const way =
    names.length === 1
      ? `Keep the name '${names.join()}' for the first node.`
      : `Keep ${names.length} voters, and replace at most ${names.length - majority} of them in one deploy. A dead voter may stay in the program until you have its successor.`;
  return new PluginError(
    "Too many voters change at once",
    `Cluster '${name}' has the voters ${names.join(", ")}, and keeps its data only if ${majority} of them stay${majority === 1 ? "s" : ""}. Nothing was changed. ${way} If most voters are lost for good, see docs/operations/disaster-recovery.md. For a new and empty cluster, undo this change and destroy the old one first.`,
    ["voters"],
  );
}

function keyOf(state: ClusterModel): JoinKey {
  return decodeJoinKey(present(state.join_key, "join_key"));
}

/** The planned cluster with the secrets and the history of this key. */
export function withKey(plan: ClusterModel, key: JoinKey): ClusterModel {
  return withDerived({ ...plan, ...attributesOf(key) }, key);
}

function attributesOf({
  authority,
  gossipKey,
  token,
}: Secrets): Pick<ClusterModel, "ca_certificate" | "ca_private_key" | "gossip_key" | "token"> {
  return {
    ca_certificate: authority.certificate,
    ca_private_key: authority.privateKey,
    gossip_key: gossipKey,
    token,
  };
}

/** @param prior the join key that the cluster's nodes have; undefined for a new cluster */
function withDerived(model: ClusterModel, prior?: JoinKey): ClusterModel {
  const key = joinKeyOf(model, prior);
  return {
    ...model,
    id: model.name,
    endpoints: endpointsOf(model.voters),
    ...seedsOf(key),
    access_key: encodeAccessKey(accessKeyOf(key)),
    join_key: encodeJoinKey(key),
  };
}

/**
 * Plans every value that follows from known ones, so that the same apply passes a change of voters
 * on to the nodes.
 */
function planDerived(planned: ClusterPlan, prior: JoinKey | undefined): ClusterPlan {
  const id = planned.name;
  const { voters } = planned;
  const endpoints = allKnown(voters) ? endpointsOf(voters) : UNKNOWN;
  const derived = { ...planned, id, endpoints };
  return allKnown(derived.voters) && everyInputKnown(derived)
    ? withDerived(derived, prior)
    : { ...derived, access_key: UNKNOWN, join_key: UNKNOWN };
}

function everyInputKnown(plan: ClusterPlan): plan is ClusterModel {
  const { name, datacenter, consul, mesh, command_image } = plan;
  const { ca_certificate, ca_private_key, gossip_key, token } = plan;
  const secrets = [ca_certificate, ca_private_key, gossip_key, token];
  return [name, datacenter, consul, mesh, command_image, ...secrets].every(allKnown);
}

function joinKeyOf(model: ClusterModel, prior: JoinKey | undefined): JoinKey {
  const founders = foundersOf(prior, model.voters);
  return {
    cluster: model.name,
    datacenter: model.datacenter,
    voters: model.voters,
    ...(founders && { founders }),
    authority: {
      certificate: present(model.ca_certificate, "ca_certificate"),
      privateKey: present(model.ca_private_key, "ca_private_key"),
    },
    gossipKey: present(model.gossip_key, "gossip_key"),
    token: present(model.token, "token"),
    ...(model.secrets_version > 1 && { secretsVersion: model.secrets_version }),
    seed: prior?.seed,
    passwordSeed: prior?.passwordSeed,
    formerAuthorities: prior?.formerAuthorities,
    consul: consulOf(model.consul),
    // The schema's validator allows only these values.
    ...(model.mesh !== null && { mesh: model.mesh as MeshPreset }),
    ...(model.command_image !== null && { commandImage: model.command_image }),
  };
}

function consulOf(consul: ClusterModel["consul"]): ConsulSettings {
  if (consul.mode !== "external") return { mode: "managed" };
  return externalConsul(present(consul.address, "consul.address"), (name) => consul[name]);
}

async function importCluster(path: string): Promise<ClusterModel> {
  let key: JoinKey;
  try {
    const text = await readFile(path, "utf8");
    key = decodeJoinKey(joinKeyIn(text) ?? text);
    assertKeyPair(key.authority);
  } catch (error) {
    throw new PluginError(
      "Cluster cannot be imported",
      `The ID of an import is the path of a file that contains a join key ('covey1j...', output join_key of the cluster). '${path}': ${reasonOf(error)}.`,
    );
  }
  const { consul } = key;
  return withDerived(
    {
      id: key.cluster,
      name: key.cluster,
      datacenter: key.datacenter,
      voters: key.voters,
      consul: { ...managedConsul, ...consul },
      mesh: key.mesh ?? null,
      command_image: key.commandImage ?? null,
      endpoints: null,
      secrets_version: key.secretsVersion ?? 1,
      ...attributesOf(key),
      seed: null,
      password_seed: null,
      access_key: null,
      join_key: null,
    },
    key,
  );
}
