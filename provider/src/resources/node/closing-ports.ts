/** Refuses to switch a living node's firewall on while outside clients may use a port that would close. */
import { balancerOf, chosenPortsOf, defaultPorts, listenersOf } from "@covey/agent/contract";
import type { ServiceView, TaskView } from "@covey/agent/contract";
import { InstallError, optOut } from "../../connection";
import type { Connection } from "../../connection";
import { type Caller, callersOf } from "./traffic";
import { allKnown } from "../known";
import { isIpv4 } from "../validators";
import { askAround } from "./ask-agents";
import type { NodeModel, NodePlan } from "./schema/schema";

/** What runs counts, and not what the program declares: the nodes close before any service changes. */
export interface Running {
  /** The node's IPv4 address. */
  readonly address: string | undefined;
  /** The addresses of all nodes. */
  readonly nodes: readonly string[];
  /** Those of the node. */
  readonly tasks: readonly Pick<TaskView, "id" | "service" | "ports">[];
  readonly services: readonly Spec[];
}

type Spec = ServiceView["spec"];

interface Ports {
  readonly open: readonly number[];
  readonly closed: readonly Closing[];
}

interface Closing {
  readonly begin: number;
  readonly end: number;
  readonly owner: string;
  /** Its owner has chosen the number, which suggests clients that know it. */
  readonly isFixed?: boolean;
  /** It closes at the machine's other addresses too. */
  readonly isHosted?: boolean;
}

const shownMost = 8;
const usualEphemeralPorts = [32_768, 60_999];
const coveysPorts = {
  DNS: [53, 8600],
  Consul: [8300, 8301, 8500],
  Covey: [defaultPorts.grpc, defaultPorts.mesh],
};

const anyway = "'firewall: { closeAnyway: true }'";
const staysOpen = `To leave all ports open and the traffic unencrypted, set ${optOut("firewall")}`;

/** @throws InstallError that names the ports and the ways out */
export async function refuseClosingUsedPorts(
  connection: Connection,
  { firewall }: NodePlan,
  prior: NodeModel,
): Promise<void> {
  if (firewall === null || !allKnown(firewall) || firewall.close_anyway === true) return;
  const allow = firewall.allow ?? [];
  const running = await runningOn(prior);
  const callers = running && (await callersOf(connection, [...running.nodes, ...allow]));
  const isFirst = prior.firewall === null;
  if (running && callers) {
    // A program that lists its outside clients has thought of the fixed ports.
    const text = objectionTo(running, callers, isFirst && allow.length === 0);
    if (text !== undefined) throw refusal(text);
  } else if (isFirst)
    throw refusal(
      `Covey cannot tell who uses the ports that the firewall would close, because ${running ? `${connection.description} does not list its connections` : "the cluster has no master that answers"}. If no machine outside the cluster needs them, set ${anyway} on the cluster. ${staysOpen}`,
    );
}

function runningOn(node: NodeModel): Promise<Running | undefined> {
  return askAround(node, async (client, call) => {
    const [members, tasks, services] = await Promise.all([
      client.members(call),
      client.tasks(undefined, call),
      client.services(call),
    ]);
    return {
      address: members.find(({ name }) => name === node.name)?.address,
      nodes: members.map(({ address }) => address).filter(isIpv4),
      tasks: tasks.filter((task) => task.node === node.name && task.state === "TASK_RUNNING"),
      services: services.map(({ spec }) => spec),
    };
  });
}

/** undefined: nothing suggests that a stranger needs a port that would close. */
export function objectionTo(
  running: Running,
  callers: readonly Caller[],
  asksForFixed: boolean,
): string | undefined {
  const { open, closed } = portsOn(running);
  const used = callers.flatMap(({ from, to, port }) => {
    const isAt = ({ begin, end, isHosted }: Closing): boolean =>
      begin <= port && port <= end && (isHosted === true || to === running.address);
    const owner = open.includes(port) ? undefined : closed.find(isAt)?.owner;
    return owner === undefined ? [] : [{ from, port, owner }];
  });
  const fixed = closed.filter((one) => asksForFixed && one.isFixed && !open.includes(one.begin));
  const lines = new Set([
    ...used.map(({ from, port, owner }) => `${from} uses port ${port} of ${owner}`),
    ...fixed.map(({ begin, owner }) => `${owner} has the fixed port ${begin}, which is not public`),
  ]);
  if (lines.size === 0) return undefined;
  const strangers = [...new Set(used.map(({ from }) => from))].slice(0, shownMost);
  const allow = JSON.stringify(strangers.length > 0 ? strangers : ["ADDRESS"]).replaceAll(
    ",",
    ", ",
  );
  return [
    "The firewall would close ports that machines outside the cluster may need:",
    ...[...lines].slice(0, shownMost).map((line) => `- ${line}`),
    ...(lines.size > shownMost ? [`- and ${lines.size - shownMost} more`] : []),
    "",
    // Terraform does not wrap indented lines, so they can be copied.
    "Add one of these lines to the cluster, and deploy again. Allow only addresses that you know, because scanners call too:",
    `  firewall: { allow: ${allow} }  // these machines keep all ports`,
    "  firewall: { closeAnyway: true }  // no machine outside needs these ports",
    "",
    `${staysOpen}. To keep only some ports open to everybody, deploy once with that line and 'public: true' on those ports, and then remove the line`,
  ].join("\n");
}

function portsOn({ tasks, services }: Running): Ports {
  const all = tasks.flatMap((task) => {
    const service = services.find(({ name }) => name === task.service);
    const owner = service ? `service '${service.name}'` : `task '${task.id}'`;
    return [ownPortsOf(task, service, owner), ...(service ? [otherPortsOf(service, owner)] : [])];
  });
  const ofCovey = Object.entries(coveysPorts).flatMap(([owner, ports]) =>
    ports.map((port) => single(port, owner)),
  );
  return {
    open: [defaultPorts.api, ...all.flatMap(({ open }) => open)],
    closed: [...all.flatMap(({ closed }) => closed), ...ofCovey],
  };
}

function ownPortsOf(
  task: Running["tasks"][number],
  service: Spec | undefined,
  owner: string,
): Ports {
  const isHosted = service?.network === "host";
  const fixed = (service?.ports ?? []).filter(
    ({ hostPort, containerPort }) => hostPort !== undefined || (isHosted && containerPort !== 0),
  );
  const ports = task.ports.map((one) => ({ ...one, port: one.front ?? one.hostPort }));
  return {
    open: ports.filter((one) => one.public).map(({ port }) => port),
    closed: ports.map(({ name, port }) => ({
      ...single(port, owner),
      isFixed: fixed.some((one) => one.name === name),
      isHosted,
    })),
  };
}

/** The shared ports of a service, and those that its programs choose. */
function otherPortsOf(service: Spec, owner: string): Ports {
  const { sharedPorts = [], publicSharedPorts = [], volumes = [], network } = service;
  // Data systems and load balancers fix these ports for the cluster's own clients.
  const isFixed = volumes.length === 0 && !balancerOf(service);
  const chosen = network === "host" ? chosenPortsOf(service) : [];
  return {
    open: [...publicSharedPorts, ...listenersOf(service, sharedPorts)],
    closed: [
      ...sharedPorts.map((port) => ({ ...single(port, owner), isFixed, isHosted: true })),
      ...chosen.map((choice) => {
        const [begin = 0, end = begin] = /^\d/.test(choice)
          ? choice.split("-").map(Number)
          : usualEphemeralPorts;
        return { begin, end, owner, isHosted: true };
      }),
    ],
  };
}

function single(port: number, owner: string): Closing {
  return { begin: port, end: port, owner };
}

function refusal(text: string): InstallError {
  return new InstallError("switch the firewall on", text, "firewall");
}
