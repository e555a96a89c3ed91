/** Turns the connections that isolated tasks have tried without a link into standing problems. */
import type { RaisedProblem } from "../../contract/index";
import { grouped } from "../../model/groups";
import { isMetadata } from "../../model/node/metadata";
import { isIpv4 } from "../../model/node/packet-rules";
import type { RefusedLink } from "../../model/node/refused-link";
import { holdsPort } from "../../model/sharing/resources";
import type { TaskSpec } from "../../model/task/task";
import { sharedPortsOf } from "../../model/task/task-labels";
import { addressOwnerOf, isIsolated } from "../../model/task/task-network";
import type { ScopedNode } from "./scope-tables";

export type Client = Pick<
  TaskSpec,
  "network" | "isolated" | "links" | "consulToken" | "cloudMetadata"
> & { readonly scope?: string | undefined };

export interface Surroundings {
  /** The present definition of a service or job, by the name of its framework. */
  readonly clientOf: (framework: string, name: string) => Client | undefined;
  /** By `addressOwnerOf`. */
  readonly scopeOf: (owner: string) => string;
  readonly nodes: readonly ScopedNode[];
}

/** One thing that a client has tried to reach, and the change of its props that allows it. */
interface Lack {
  readonly target: string;
  readonly remedy: string;
  /** The default isolation refuses it too. */
  readonly isBeyondScope?: boolean;
}

const kinds = new Map<string, "service" | "job">([
  ["services", "service"],
  ["jobs", "job"],
]);
const consulPorts = [8500, 8501];
const notIsolated = "set 'isolated: false'";
const ofMetadata: Lack = {
  target: "the cloud's metadata service",
  remedy: "set 'cloudMetadata: true'",
  isBeyondScope: true,
};
const mostListed = 5;

/** One problem for each client. It ends as soon as the client's definition has what was missing. */
export function notLinkedProblems(
  refused: readonly RefusedLink[],
  around: Surroundings,
): RaisedProblem[] {
  const attempts = refused.filter(({ isolation }) => isolation !== undefined);
  return [...grouped(attempts, ({ client = "" }) => client)].flatMap(([owner, own]) => {
    const [framework = "", name = ""] = owner.split("/");
    const [kind, client] = [kinds.get(framework), around.clientOf(framework, name)];
    if (!kind || !client || !isIsolated(client)) return [];
    const all = own.flatMap((attempt) => lackOf(attempt, client, around) ?? []);
    if (all.length === 0) return [];
    const { lacks, effect } = mostUrgent(all, own);
    const targets = listed(
      lacks.map(({ target }) => target),
      ", ",
    );
    return {
      kind,
      name,
      // Whoever may see the client may see this.
      role: framework,
      cause: "not-linked",
      severity: "warning",
      message: `connections from '${name}' to ${targets} ${effect}, because it has no link there. If they are meant, change the props of '${name}': ${listed(
        lacks.map(({ remedy }) => remedy),
        "; ",
      )}`,
      brief: `it connects to ${targets} without a link`,
    };
  });
}

/** A user who reports on the way to the default needs no links within a scope. */
function mostUrgent(all: readonly Lack[], attempts: readonly RefusedLink[]) {
  if (attempts.some(({ isolation }) => isolation === "enforce"))
    return { lacks: all, effect: "are refused" };
  const beyond = all.filter(({ isBeyondScope }) => isBeyondScope);
  return beyond.length > 0
    ? { lacks: beyond, effect: "would be refused with the default isolation" }
    : { lacks: all, effect: `would be refused with isolation "enforce"` };
}

/** undefined: the client may reach the target, or nothing would have answered. */
function lackOf(attempt: RefusedLink, client: Client, around: Surroundings): Lack | undefined {
  const { target, port, client: owner = "" } = attempt;
  if (!isIpv4(target)) return lackOfLink(attempt, client, target, []);
  const node = around.nodes.find(({ address }) => address === target);
  const task = node ? taskAtPort(node, attempt) : taskAtAddress(around, target);
  if (!task)
    return node && holdsPort(node.offered, port) ? undefined : lackOfPort(attempt, client, node);
  const lack = lackOfTask(attempt, client, task);
  const isBeyondScope = around.scopeOf(addressOwnerOf(task)) !== around.scopeOf(owner);
  return lack && { ...lack, isBeyondScope };
}

function lackOfTask(attempt: RefusedLink, client: Client, task: TaskSpec): Lack | undefined {
  return task.catalogName === undefined
    ? { target: `task '${task.id}' (${attempt.port}/${attempt.protocol})`, remedy: notIsolated }
    : lackOfLink(attempt, client, task.catalogName, task.dnsNames ?? []);
}

/** A link to a whole database would lead writes to its replicas, so the advice names its roles. */
function lackOfLink(
  { port, protocol }: RefusedLink,
  { links = {}, scope }: Client,
  name: string,
  roles: readonly { readonly name: string }[],
): Lack | undefined {
  const isLinked = (one: string): boolean => Object.values(links).includes(one);
  if (isLinked(name)) return undefined;
  const ofRoles = roles.map((role) => `${name}--${role.name}`).filter((one) => !isLinked(one));
  // In a scope, the constructs put its prefix before a name without a slash.
  const whole = scope === undefined ? "" : "/";
  const lines = (ofRoles.length > 0 ? ofRoles : [name]).map((one) => {
    const host = Object.hasOwn(links, one) ? `other-${one}` : one;
    return `'${/^[a-z][a-z\d]*$/.test(host) ? host : `"${host}"`}: "${whole}${one}"'`;
  });
  return {
    target: `'${name}' (${port}/${protocol})`,
    remedy: `add ${lines.join(" or ")} to links`,
  };
}

/**
 * No task has the port. A bare name such as `db` resolves to the node's address, and the client
 * then tries a container's port. Many services listen on the same, so the packet cannot tell which.
 */
function lackOfPort(
  { target, port, protocol, client: owner = "" }: RefusedLink,
  client: Client,
  node: ScopedNode | undefined,
): Lack | undefined {
  if (!node && isMetadata(target)) return client.cloudMetadata ? undefined : ofMetadata;
  // A job can have no token.
  const remedy = owner.startsWith("jobs/") ? notIsolated : "set 'consulToken: true'";
  if (consulPorts.includes(port) && protocol === "tcp")
    return client.consulToken ? undefined : { target: "Consul's API", remedy, isBeyondScope: true };
  return {
    target: `${port}/${protocol} of ${node ? `node '${node.name}'` : target}`,
    remedy: `if it calls a service by its bare name, add 'NAME: "NAME"' to links, and for a program of the machine ${notIsolated}`,
  };
}

function taskAtAddress({ nodes }: Surroundings, address: string): TaskSpec | undefined {
  return nodes.flatMap(({ tasks }) => tasks).find(({ status }) => status.address === address)?.spec;
}

function taskAtPort(node: ScopedNode, { port, protocol }: RefusedLink): TaskSpec | undefined {
  const hasPort = ({ ports, labels }: TaskSpec): boolean =>
    ports.some((one) => one.protocol === protocol && one.hostPort === port) ||
    sharedPortsOf(labels).includes(port);
  return node.tasks.find(({ spec }) => hasPort(spec))?.spec;
}

function listed(words: readonly string[], separator: string): string {
  const all = [...new Set(words)].sort();
  return all.slice(0, mostListed).join(separator) + (all.length > mostListed ? " and more" : "");
}
