/** Turns the connections that isolated tasks have tried without a link into standing problems. */
import type { RaisedProblem } from "../../contract/index";
import { grouped } from "../../model/groups";
import { isIpv4 } from "../../model/node/packet-rules";
import type { RefusedLink } from "../../model/node/refused-link";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import { sharedPortsOf } from "../../model/task/task-labels";
import { isIsolated } from "../../model/task/task-network";

export type Client = Pick<TaskSpec, "network" | "isolated" | "links" | "consulToken">;

export interface Surroundings {
  /** The present definition of a service or job, by the name of its framework. */
  readonly clientOf: (framework: string, name: string) => Client | undefined;
  readonly nodes: readonly NodeTasks[];
}

export interface NodeTasks {
  readonly name: string;
  readonly address: string;
  /** Whether the node offers this port to tasks. */
  readonly offers: (port: number) => boolean;
  readonly tasks: () => readonly TaskRecord[];
}

/** One thing that a client has tried to reach, and the change of its props that allows it. */
interface Lack {
  readonly target: string;
  readonly remedy: string;
}

const kinds = new Map<string, "service" | "job">([
  ["services", "service"],
  ["jobs", "job"],
]);
const consulPorts = [8500, 8501];
const notIsolated = "set 'isolated: false'";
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
    const lacks = own.flatMap((attempt) => lackOf(attempt, client, around) ?? []);
    if (lacks.length === 0) return [];
    const isRefused = own.some(({ isolation }) => isolation === "enforce");
    const targets = listed(
      lacks.map(({ target }) => target),
      ", ",
    );
    const effect = isRefused ? "are refused" : `would be refused with isolation "enforce"`;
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

/** undefined: the client may reach the target, or nothing would have answered. */
function lackOf(attempt: RefusedLink, client: Client, around: Surroundings): Lack | undefined {
  const { target, port, protocol } = attempt;
  if (!isIpv4(target)) return lackOfLink(attempt, client, target, []);
  const node = around.nodes.find(({ address }) => address === target);
  const task = node ? taskAtPort(node, attempt) : taskAtAddress(around, target);
  if (task?.catalogName !== undefined)
    return lackOfLink(attempt, client, task.catalogName, task.dnsNames ?? []);
  if (task) return { target: `task '${task.id}' (${port}/${protocol})`, remedy: notIsolated };
  return node?.offers(port) ? undefined : lackOfPort(attempt, client, node);
}

/** A link to a whole database would lead writes to its replicas, so the advice names its roles. */
function lackOfLink(
  { port, protocol }: RefusedLink,
  { links = {} }: Client,
  name: string,
  roles: readonly { readonly name: string }[],
): Lack | undefined {
  const isLinked = (one: string): boolean => Object.values(links).includes(one);
  if (isLinked(name)) return undefined;
  const ofRoles = roles.map((role) => `${name}--${role.name}`).filter((one) => !isLinked(one));
  const lines = (ofRoles.length > 0 ? ofRoles : [name]).map((one) => {
    const host = Object.hasOwn(links, one) ? `other-${one}` : one;
    return `'${/^[a-z][a-z\d]*$/.test(host) ? host : `"${host}"`}: "${one}"'`;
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
  { target, port, protocol }: RefusedLink,
  client: Client,
  node: NodeTasks | undefined,
): Lack | undefined {
  if (consulPorts.includes(port) && protocol === "tcp")
    return client.consulToken
      ? undefined
      : { target: "Consul's API", remedy: "set 'consulToken: true'" };
  return {
    target: `${port}/${protocol} of ${node ? `node '${node.name}'` : target}`,
    remedy: `if it calls a service by its bare name, add 'NAME: "NAME"' to links, and for a program of the machine ${notIsolated}`,
  };
}

function taskAtAddress({ nodes }: Surroundings, address: string): TaskSpec | undefined {
  return nodes.flatMap(({ tasks }) => tasks()).find(({ status }) => status.address === address)
    ?.spec;
}

function taskAtPort(node: NodeTasks, { port, protocol }: RefusedLink): TaskSpec | undefined {
  const hasPort = ({ ports, labels }: TaskSpec): boolean =>
    ports.some((one) => one.protocol === protocol && one.hostPort === port) ||
    sharedPortsOf(labels).includes(port);
  return node.tasks().find(({ spec }) => hasPort(spec))?.spec;
}

function listed(words: readonly string[], separator: string): string {
  const all = [...new Set(words)].sort();
  return all.slice(0, mostListed).join(separator) + (all.length > mostListed ? " and more" : "");
}
