/**
 * Labels that every part of Covey may read, for example the service and version that a task belongs
 * to.
 */
export const taskLabels = {
  service: "covey.service",
  version: "covey.version",
  job: "covey.job",
  run: "covey.run",
  /** The time that the run stands for, in milliseconds since 1970. */
  runTime: "covey.run-time",
  /** The task is a one-off of its job, with these streams: `stdout,stdin,tty`. */
  oneOff: "covey.one-off",
  /** The service whose definition the one-off has, in place of a job's. */
  oneOffOfService: "covey.one-off-of-service",
  /** Nodes that keep a copy of the end of the task's output, `n2,n3`. */
  outputCopies: "covey.output-copies",
  /** How much each copy holds. */
  outputKiB: "covey.output-kib",
  /** How many runs of the job have copies on one node. */
  outputRuns: "covey.output-runs",
  /**
   * Ports that the task shares with its successor on the node, `80,443`. The catalog has the first
   * one.
   */
  sharedPorts: "covey.shared-ports",
  /** A firewall leaves these shared ports open. */
  publicSharedPorts: "covey.public-shared-ports",
  /** The digest of the container's image in its registry, `sha256:...`. Set by the agent. */
  digest: "covey.digest",
  /** Docker's id of the container's image. Set by the agent. */
  imageId: "covey.image-id",
  /** All Docker volumes that the container writes are on the network. Set by the agent. */
  networkVolumes: "covey.network-volumes",
  /** Tags in the catalog, separated by commas. */
  tags: "covey.tags",
  /**
   * Tags that contain a comma, as a JSON list. Agents of 0.1.0 ignore this label and register only
   * the other tags.
   */
  commaTags: "covey.comma-tags",
  /** The `discovery.name` of a Mesos task, if the catalog needs another form of it. */
  discoveryName: "covey.discovery-name",
  /** At most one of a framework's tasks with the same value may run at a time. */
  exclusive: "covey.exclusive",
  /** The task may be preempted while its service or job has more tasks than this number. */
  yields: "covey.yields",
  /** Its node was full, so its processors and memory are not taken from the node's account. */
  overdraws: "covey.overdraws",
} as const;

/** The service or job of a task. */
export function workloadOf(labels: Readonly<Record<string, string>>): string {
  return labels[taskLabels.service] ?? labels[taskLabels.job] ?? "";
}

/** The labels by which an agent reports a container's image and volumes. New terms do not replace them. */
export function imageLabelsOf(labels: Readonly<Record<string, string>>): Record<string, string> {
  const names: readonly string[] = [
    taskLabels.digest,
    taskLabels.imageId,
    taskLabels.networkVolumes,
  ];
  return Object.fromEntries(Object.entries(labels).filter(([name]) => names.includes(name)));
}

/** The labels that carry the tags of a task. */
export function labelsOfTags(tags: readonly string[] = []): Record<string, string> {
  const plain = tags.filter((tag) => !tag.includes(","));
  const others = tags.filter((tag) => tag.includes(","));
  return {
    ...(plain.length > 0 && { [taskLabels.tags]: plain.join(",") }),
    ...(others.length > 0 && { [taskLabels.commaTags]: JSON.stringify(others) }),
  };
}

export function tagsOf(labels: Readonly<Record<string, string>>): string[] {
  const plain = (labels[taskLabels.tags] ?? "").split(",").filter((tag) => tag !== "");
  return [...plain, ...textsIn(labels[taskLabels.commaTags])];
}

function textsIn(json = "[]"): string[] {
  try {
    const found: unknown = JSON.parse(json);
    return Array.isArray(found) ? found.filter((one) => typeof one === "string") : [];
  } catch {
    return [];
  }
}

export function sharedPortsOf(labels: Readonly<Record<string, string>>): number[] {
  return portsIn(labels[taskLabels.sharedPorts]);
}

export function publicSharedPortsOf(labels: Readonly<Record<string, string>>): number[] {
  return portsIn(labels[taskLabels.publicSharedPorts]);
}

function portsIn(label = ""): number[] {
  return label.split(",").map(Number).filter(isPort);
}

function isPort(number: number): boolean {
  return Number.isInteger(number) && number >= 1 && number <= 65535;
}

/** The port of its node at which DNS and load balancers find a task. */
export function mainPortOf(task: {
  readonly labels: Readonly<Record<string, string>>;
  readonly ports: readonly { readonly hostPort: number }[];
}): number | undefined {
  return sharedPortsOf(task.labels)[0] ?? task.ports[0]?.hostPort;
}

/** The framework that runs jobs, and the role of their tasks. */
export const jobsRole = "jobs";
