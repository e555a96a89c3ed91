/** Makes Covey's job of a job of Chronos, as Chronos itself makes a task (MesosTaskBuilder.scala). */
import { basename } from "node:path";
import {
  jobSchema,
  next,
  parseTime,
  scheduleProblem,
  toJobSpec,
  type JobInput,
} from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { Artifact, Provision } from "../../model/task/provision";
import { eachTaskKey, readProvision, sandboxDirectory } from "../../model/task/provision";
import type { CommandUri, ContainerInfo } from "../mesos/messages";
import { environmentOf } from "../mesos/tasks/task-command";
import { type TaskContainer, taskContainer } from "../mesos/tasks/task-container";
import { uriArtifacts } from "../mesos/tasks/task-uris";
import type { ChronosJob } from "./definition";
import { keptLabels } from "./kept";
import { jobNameOf } from "./names";
import { postedLabels } from "./posted";
import { readSchedule, writeSchedule, type ChronosSchedule } from "./schedule";
import { callOf, shellEntrypoint } from "./shell";

/** Chronos' `--failure_retry`. */
const retryDelayMs = 60_000;

/** A job without a schedule runs at once, and only then. */
const once = "R1//PT24H";

export interface MadeJob {
  readonly spec: JobSpec;
  /** As in `ChronosSchedule`. */
  readonly dueMs: number | undefined;
}

interface Place {
  readonly nowMs: number;
  /** The image for jobs without a container. undefined: they are refused. */
  readonly commandImage: string | undefined;
}

/** Throws Error with one sentence for whoever wrote the job. */
export function toJob(job: ChronosJob, { nowMs, commandImage }: Place): MadeJob {
  refuseLost(job);
  const when = job.parents ? undefined : scheduleOf(job, nowMs);
  const { options, provision, env, labels, ...container } = containerOf(job, commandImage);
  const input: JobInput = {
    ...container,
    name: jobNameOf(job.name),
    env: environment(job, env),
    cpus: job.cpus,
    memMiB: Math.ceil(job.mem),
    gpus: job.gpus,
    ...(Object.keys(options).length > 0 && { container: options }),
    containerLabels: keptLabels(job, labels),
    constraints: job.constraints.map(constraintOf),
    retries: job.retries,
    retryDelayMs,
    // As Mesos' executor.
    killGraceMs: 3000,
    ...(job.maxCompletionTime > 0 && { timeoutMs: job.maxCompletionTime * 1000 }),
    overlap: job.concurrent ? "allow" : "skip",
    ...lateness(job),
    ...(when && { schedule: when.schedule, timeZone: when.timeZone }),
    ...(job.parents && { after: [...new Set(job.parents.map(jobNameOf))] }),
  };
  return { spec: withPosted({ ...checked(input), provision }, job), dueMs: when?.dueMs };
}

function withPosted(spec: JobSpec, job: ChronosJob): JobSpec {
  const posted = {
    schedule: job.parents ? "" : (job.schedule ?? once),
    scheduleTimeZone: job.scheduleTimeZone,
    parents: job.parents ?? [],
    call: [job.command, ...job.arguments],
  };
  const labels = postedLabels(posted, {
    schedule: writeSchedule(spec.schedule ?? ""),
    scheduleTimeZone: spec.timeZone ?? "",
    parents: [...(spec.after ?? [])],
    call: callOf(spec),
  });
  if (Object.keys(labels).length === 0) return spec;
  return { ...spec, containerLabels: { ...spec.containerLabels, ...labels } };
}

const lost = {
  executor: "own executors do not exist here: give the job a command and a container instead",
  softError:
    "jobs that follow this one run only after a success: let its command end with '|| true' instead",
  url: "Chronos would download this address and run the file: put it into 'fetch' with 'executable', and name the file in the command",
} as const;

/** Fields that would change what runs. */
function refuseLost(job: ChronosJob): void {
  if (job.executor !== "") throw new Error(`executor: ${lost.executor}`);
  if (job.softError) throw new Error(`softError: ${lost.softError}`);
  if (/^(https?|ftps?):\/\//.test(job.command)) throw new Error(`command: ${lost.url}`);
  if (job.parents && (job.schedule ?? "") !== "")
    throw new Error("schedule and parents: a job has only one of them");
}

function scheduleOf(
  { schedule, scheduleTimeZone }: ChronosJob,
  nowMs: number,
): ChronosSchedule | undefined {
  return readSchedule(schedule ?? once, scheduleTimeZone, nowMs);
}

/** Chronos 3 makes up for a run however late it is. Chronos 2 did so within `epsilon`. */
function lateness({ epsilon }: ChronosJob): Pick<JobInput, "missed" | "missedWithinMs"> {
  if (epsilon === undefined || epsilon === null) return { missed: "latest" };
  const schedule = `R/1970-01-01T00:00:00Z/${epsilon}`;
  if (scheduleProblem({ schedule }))
    throw new Error(`epsilon: '${epsilon}' must be a period of ISO 8601, such as PT15M`);
  return {
    missed: "latest",
    missedWithinMs: next({ schedule }, parseTime("1970-01-01T00:00:00Z")),
  };
}

function checked(input: JobInput): JobSpec {
  const result = jobSchema.safeParse(input);
  // There are no secrets, and so no digests.
  if (result.success) return toJobSpec(result.data, () => "");
  const [issue] = result.error.issues;
  throw new Error(`${issue?.path.join(".") ?? ""}: ${issue?.message ?? ""}`);
}

interface JobContainer
  extends Pick<JobInput, "image" | "command" | "network">, Pick<TaskContainer, "env" | "labels"> {
  readonly options: NonNullable<JobInput["container"]>;
  readonly provision: Provision | undefined;
}

function containerOf(job: ChronosJob, commandImage: string | undefined): JobContainer {
  const { container } = job;
  const made = taskContainer(container ? infoOf(container) : undefined, [], commandImage);
  const containerizer = container?.type ?? "MESOS";
  const { entrypoint, words } = job.shell
    ? { entrypoint: shellEntrypoint, words: [job.command] }
    : programOf(job, containerizer);
  const volumes = [...(made.options.volumes ?? []), ...dockerVolumes(container)];
  return {
    image: made.image,
    network: made.network,
    env: made.env,
    labels: made.labels,
    ...(words && words.length > 0 && { command: [...words] }),
    options: {
      ...made.options,
      ...(entrypoint && { entrypoint }),
      ...(volumes.length > 0 && { volumes }),
      ...(containerizer === "MESOS" && job.runAsUser !== "" && { user: job.runAsUser }),
    },
    provision: readProvision({
      ...made.provision,
      artifacts: filesOf(job),
    }),
  };
}

/** Without `cache`, Mesos fetches a file for each task. */
function filesOf({ fetch, name }: ChronosJob): readonly Artifact[] {
  return uriArtifacts(fetch.map(uriOf), name).map((file, index) =>
    fetch[index]?.cache === true ? file : { ...file, key: eachTaskKey(file.key ?? "") },
  );
}

function uriOf({
  uri: value,
  output_file: output,
  ...how
}: ChronosJob["fetch"][number]): CommandUri {
  return { value, ...how, ...(output !== "" && { output_file: output }) };
}

/**
 * Docker adds the command to the image's entrypoint. Mesos' own containerizer takes the first
 * argument for the program's name, which few jobs know.
 */
function programOf(
  { command, arguments: all }: ChronosJob,
  containerizer: Container["type"],
): { readonly entrypoint?: readonly string[]; readonly words: readonly string[] | undefined } {
  const words = command === "" ? all : [command, ...all];
  if (containerizer === "DOCKER" || command === "")
    return { words: words.length > 0 ? words : undefined };
  const [first = ""] = all;
  return {
    entrypoint: [command],
    words: basename(first) === basename(command) ? all.slice(1) : all,
  };
}

type Container = NonNullable<ChronosJob["container"]>;

function infoOf(container: Container): ContainerInfo {
  const { image, type, forcePullImage: pulls } = container;
  const volumes = container.volumes.flatMap(({ containerPath, hostPath, mode, external }) =>
    external
      ? []
      : [{ container_path: containerPath, mode, ...(hostPath && { host_path: hostPath }) }],
  );
  const names = [container.networkName, ...container.networkInfos.map(({ name }) => name)];
  const [network, ...more] = [...new Set(names.flatMap((name) => name ?? []))];
  if (more.length > 0 || (type === "MESOS" && network !== undefined))
    throw new Error("container.networkInfos: a container has one network, and type DOCKER");
  if (type === "MESOS") {
    const docker = { name: image };
    return { type, volumes, mesos: { image: { type: "DOCKER", docker, cached: !pulls } } };
  }
  const own = network === undefined ? [] : [{ key: "network", value: network }];
  return {
    type,
    volumes,
    docker: {
      image,
      // HOST is also the default of a job that names no network, which a parameter may replace.
      ...(container.network !== "HOST" && { network: container.network }),
      parameters: [...container.parameters, ...own],
      force_pull_image: pulls,
    },
  };
}

/** Docker makes such a volume where it is missing. */
function dockerVolumes(
  container: Container | null | undefined,
): { source: string; target: string; readOnly: boolean }[] {
  return (container?.volumes ?? []).flatMap(({ external, containerPath, mode }) => {
    if (!external) return [];
    const { name, provider, options } = external;
    if (!["", "local"].includes(provider) || options.length > 0)
      throw new Error(
        `container.volumes: volume '${name}' needs the driver '${provider}' or options: make it on the nodes with 'docker volume create', and name the provider 'local' without options`,
      );
    return [{ source: name, target: containerPath, readOnly: mode === "RO" }];
  });
}

function environment(job: ChronosJob, ofParameters: TaskContainer["env"]): Record<string, string> {
  return {
    ...environmentOf({ variables: job.environmentVariables }),
    ...ofParameters,
    ...ownEnvironment(job),
  };
}

/** The variables that Chronos gives each task. Runs and attempts are in Covey's own. */
export function ownEnvironment(
  job: Pick<ChronosJob, "name" | "owner" | "mem" | "cpus" | "disk">,
): Record<string, string> {
  return {
    CHRONOS_JOB_NAME: job.name,
    CHRONOS_JOB_OWNER: job.owner,
    CHRONOS_RESOURCE_MEM: String(job.mem),
    CHRONOS_RESOURCE_CPU: String(job.cpus),
    CHRONOS_RESOURCE_DISK: String(job.disk),
    MESOS_SANDBOX: sandboxDirectory,
  };
}

const operators = { EQUALS: "CLUSTER", LIKE: "LIKE", UNLIKE: "UNLIKE" } as const;

function constraintOf(rule: readonly string[]): NonNullable<JobInput["constraints"]>[number] {
  const [attribute = "", operator = "", value = ""] = rule;
  if (operator !== "EQUALS" && operator !== "LIKE" && operator !== "UNLIKE")
    throw new Error(
      `constraints: '${rule.join(" ")}' must have the form ATTRIBUTE EQUALS, LIKE or UNLIKE VALUE`,
    );
  // Mesos calls a node by its host's name.
  const name = attribute === "hostname" ? "node" : attribute;
  return { attribute: name, operator: operators[operator], value };
}
