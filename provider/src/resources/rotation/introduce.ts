/** The first half of a rotation, in the update of the cluster: all agents trust new secrets, then use them. */
import { randomBytes, randomUUID } from "node:crypto";
import type { SecretsStep, SecretsView } from "@covey/agent/contract";
import { UnreachableError } from "../../client";
import { fingerprint, issueNodeCertificate, makeAuthority } from "../../connection";
import { PluginError, type ResourceContext } from "../../plugin";
import { seedOf } from "../keys/access-key";
import { consulGossipKey, type JoinKey, passwordSeedFor, type Secrets } from "../keys/join-key";
import { certificateRequest } from "../node/install/agent-config";
import { progressOf } from "../progress";
import type { ProviderData } from "../provider-data";
import { type Agent, Agents } from "./agents";
import { Journal } from "./journal";

type Context = ResourceContext<ProviderData>;

export async function makeSecrets(cluster: string, version: number, now: Date): Promise<Secrets> {
  return {
    // Some TLS libraries try only the first trusted authority of a name.
    authority: await makeAuthority(`Covey ${cluster}${version > 1 ? ` ${version}` : ""}`, now),
    gossipKey: randomBytes(32).toString("base64"),
    token: randomUUID(),
  };
}

/**
 * Returns the join key with new secrets, which all living agents then use. They accept the old ones
 * too, until the updates of their nodes restart them.
 */
export async function introduceSecrets(
  context: Context,
  key: JoinKey,
  version: number,
): Promise<JoinKey> {
  const replaced = fingerprint(key.authority.certificate);
  const journal = new Journal(key.cluster, replaced);
  const { next, living } = await prepare(context, key, version, journal).catch((error: unknown) => {
    throw withWayOut(error, key, journal);
  });
  const tell = progressOf(context, `cluster '${key.cluster}':`);
  tell("the nodes learn the new secrets");
  await takeStep(new Agents(key, context.signal, next), living, ({ name }) => {
    const { certificate } = next.authority;
    return { step: "trust", ...next, ...(!(name in key.voters) && { authority: { certificate } }) };
  });
  tell("the nodes switch to the new secrets");
  // Ctrl-C waits for this step, because the state's old secrets reach no agent after it.
  await takeStep(
    new Agents(key, new AbortController().signal, next),
    living,
    async ({ name, api }) => {
      const request = certificateRequest({ name, address: new URL(api).hostname, key });
      const pair = await issueNodeCertificate(next.authority, request, context.providerData.now());
      return {
        step: "use",
        token: next.token,
        consulGossipKey: consulGossipKey(next.gossipKey),
        ...pair,
      };
    },
  );
  const formerAuthorities = [...(key.formerAuthorities ?? []), replaced];
  return {
    ...key,
    ...next,
    seed: seedOf(key),
    passwordSeed: passwordSeedFor(next),
    formerAuthorities,
  };
}

/** Call this with a key from the saved state, which makes the journal needless. */
export async function forgetJournal({ cluster, formerAuthorities = [] }: JoinKey): Promise<void> {
  for (const replaced of formerAuthorities) await new Journal(cluster, replaced).remove();
}

async function takeStep(
  agents: Agents,
  living: readonly Agent[],
  stepOf: (agent: Agent) => SecretsStep | Promise<SecretsStep>,
): Promise<void> {
  for (const agent of living) {
    const step = await stepOf(agent);
    await agents.ask(agent, (client, call) => client.putSecrets(step, call));
  }
}

/** Continues with the journal's secrets if an agent has them. Otherwise checks the cluster and makes new ones. */
async function prepare(
  context: Context,
  key: JoinKey,
  version: number,
  journal: Journal,
): Promise<{ readonly next: Secrets; readonly living: readonly Agent[] }> {
  const kept = await journal.read();
  const agents = new Agents(key, context.signal, kept);
  const { living, dead } = await agents.survey();
  const { views, answering, silence } = await viewsOf(agents, living);
  const hasBegun = ({ stage, authority }: SecretsView): boolean =>
    stage === "trusting" || authority === kept?.authority.certificate;
  // A node that has stopped since then gets the new secrets with its update.
  if (kept && views.some(hasBegun)) return { next: kept, living: answering };
  if (silence) throw silence;
  const refuse = (why: string): PluginError =>
    new PluginError(`Cluster '${key.cluster}' cannot get new secrets`, why, ["secrets_version"]);
  if (dead.length > 0)
    throw refuse(
      `These nodes are not alive: ${dead.join(", ")}. Nothing has changed. Bring them back or remove them first; if that takes a deploy, ${setBack(key)}.`,
    );
  if (views.some(({ authority }) => authority !== key.authority.certificate))
    throw refuse(`An agent uses other secrets than the state has. ${fromVoter(journal)}`);
  if (views.some(({ stage }) => stage === "using"))
    throw refuse(`The last rotation is not complete. To complete it, ${setBack(key)}.`);
  // Without a key from the master, a restarted agent would take the new one from its configuration,
  // which the others do not know.
  if ((await agents.awaitMeshKey()).version === 0) {
    await agents.beginMeshKey();
    await agents.awaitMeshKey();
  }
  const next = await makeSecrets(key.cluster, version, context.providerData.now());
  await journal.write(next);
  return { next, living };
}

/** The mesh counts an agent as alive for a while after a killed deploy has stopped it. */
async function viewsOf(agents: Agents, living: readonly Agent[]) {
  const [views, answering]: [SecretsView[], Agent[]] = [[], []];
  let silence: PluginError | undefined;
  for (const agent of living)
    try {
      views.push(await agents.ask(agent, (client, call) => client.secrets(call)));
      answering.push(agent);
    } catch (error) {
      if (!(error instanceof PluginError && error.cause instanceof UnreachableError)) throw error;
      silence ??= error;
    }
  return { views, answering, silence };
}

function withWayOut(error: unknown, key: JoinKey, journal: Journal): unknown {
  if (!(error instanceof PluginError)) return error;
  const { summary, detail, cause } = error;
  if (!(cause instanceof UnreachableError)) return error;
  return new PluginError(
    summary,
    `${detail} If a deploy must start the agents first, ${setBack(key)}. ${fromVoter(journal)}`,
  );
}

function setBack({ secretsVersion = 1 }: JoinKey): string {
  return `deploy once with secrets_version ${secretsVersion}`;
}

function fromVoter({ path }: Journal): string {
  return `If a deploy on another machine has replaced the secrets without saving its state, copy DATA_DIR/state/new-secrets.json from a voter to ${path} and deploy again.`;
}
