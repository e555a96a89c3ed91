import { decodePrincipalKey } from "@covey/agent/contract";
import { CoveyClient, Route } from "../client";
import { reasonOf } from "../connection";
import { PluginError } from "../plugin";
import { decodeAccessKey, originOf } from "./keys/access-key";
import type { AccessKey } from "./keys/access-key";
import { isPassing, sentence } from "./problems";
import { pause } from "./waiting";
import type { Deadline } from "./waiting";
import { wayToAgents } from "./way-to-agents";

const requestMs = 5000;
const retryMs = 500;
/** Terraform pauses between the resources of a deploy. */
const keptMs = 1000;

let last: { readonly text: string; readonly key: AccessKey } | undefined;

/** No key has this form, because each has a dot. */
const clusterName = /^[a-z0-9-]{1,63}$/;
let ownKey: string | undefined;

/** Sets the provider's own key. It belongs to the process, as the way to the agents does. */
export function useOwnKey(text: string | undefined): void {
  ownKey = text;
}

/** The value of `cluster` after an import with this key. A principal's key stays out of the state. */
export function clusterAttributeOf(key: string): string {
  return decodePrincipalKey(key)?.cluster ?? key;
}

function ownAccessTo(cluster: string): AccessKey {
  try {
    const key = decodePrincipalKey(ownKey);
    if (!key) throw new Error("the provider has no principal's key");
    if (key.cluster === cluster) return key;
    throw new Error(`the provider's key belongs to cluster '${key.cluster}'`);
  } catch (error) {
    throw new PluginError(
      "Invalid access key",
      `${sentence(reasonOf(error))} A resource that only names its cluster needs COVEY_ACCESS_KEY, with the key that 'covey principals key NAME' prints there. Otherwise set cluster to the access_key of a covey_cluster.`,
      ["cluster"],
    );
  }
}

/**
 * Decodes an access key, or for a cluster's name the provider's own key. Keeps the last one, because most resources of a plan belong to one
 * cluster.
 * @throws PluginError at `cluster` if the key is invalid
 */
export function accessOf(text: string): AccessKey {
  if (clusterName.test(text)) return ownAccessTo(text);
  try {
    if (last?.text !== text) last = { text, key: decodeAccessKey(text) };
    return last.key;
  } catch (error) {
    throw new PluginError(
      "Invalid access key",
      `cluster: ${reasonOf(error)}. Set it to the access_key of a covey_cluster.`,
      ["cluster"],
    );
  }
}

/** Whether two access keys belong to one cluster, whose voters or secrets may have changed. */
export function isSameCluster(one: string, other: string): boolean {
  return one === other || isSameAccess(accessOf(one), accessOf(other));
}

export function isSameAccess(first: AccessKey, second: AccessKey): boolean {
  // A principal's key has no origin, but the present authority.
  return originOf(first) === originOf(second) || first.ca === second.ca;
}

interface Shared {
  readonly client: CoveyClient;
  users: number;
  closing?: NodeJS.Timeout;
}

const inUse = new Map<string, Shared>();

/**
 * Gives `use` a client of the cluster. Callers share its connections and its knowledge of the master,
 * until nobody has used it for a moment.
 */
export async function withCluster<T>(
  access: AccessKey,
  use: (client: CoveyClient) => Promise<T>,
): Promise<T> {
  const { endpoints, ca, token } = access;
  const id = JSON.stringify([endpoints, ca, token]);
  const shared: Shared = inUse.get(id) ?? {
    client: new CoveyClient({
      endpoints,
      ca,
      token,
      timeoutMs: requestMs,
      dial: wayToAgents(access) ?? new Route(),
    }),
    users: 0,
  };
  inUse.set(id, shared);
  shared.users++;
  clearTimeout(shared.closing);
  try {
    return await use(shared.client);
  } finally {
    if (--shared.users === 0)
      shared.closing = setTimeout(() => {
        inUse.delete(id);
        shared.client.close();
      }, keptMs).unref();
  }
}

/**
 * The options for the calls of a wait. The last call may take its usual time: if the deadline cut it
 * short, the error would blame a cluster that answers.
 */
export function callsUntil(deadline: Deadline): { readonly signal: AbortSignal } {
  return { signal: deadline.extendedBy(requestMs).signal };
}

/**
 * Repeats a call that the cluster cannot answer at the moment. At the deadline, throws the
 * cluster's last error.
 */
export async function persist<T>(deadline: Deadline, call: () => Promise<T>): Promise<T> {
  let said: unknown;
  for (;;) {
    try {
      return await call();
    } catch (error) {
      deadline.throwIfInterrupted();
      // The cluster's last answer explains more than the expired deadline.
      if (!isPassing(error)) throw deadline.passed ? (said ?? error) : error;
      said = error;
    }
    await pause(retryMs, deadline);
    deadline.throwIfInterrupted();
    if (deadline.passed) throw said;
  }
}
