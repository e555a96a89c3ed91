/** Shows a job as Chronos does (JobSerializer.scala), also one that was not made through its API. */
import type { JobView } from "../../contract/index";
import { formatTime } from "../../contract/index";
import { isForEachTask, sandboxDirectory } from "../../model/task/provision";
import { chronosName, givenByParameters, keptFields, keptParameters } from "./kept";
import { jobNameOf } from "./names";
import { postedFields } from "./posted";
import { restOf, writeSchedule } from "./schedule";
import { callOf, isShell } from "./shell";
import { ownEnvironment } from "./to-job";

type Spec = JobView["spec"];
type Timed = Pick<Spec, "schedule" | "timeZone" | "containerLabels">;

/** `nameOf` finds the name by which Chronos' clients know a job. */
export function fromJob(
  view: JobView,
  nameOf: (job: string) => string | undefined,
  nowMs: number,
): object {
  const { spec } = view;
  const kept = keptFields(spec);
  const name = chronosName(spec);
  const { cpus, memMiB: mem, retries = 0, timeoutMs = 0 } = spec;
  const fetched = (spec.provision?.artifacts ?? []).map(fetchOf);
  return {
    name,
    ...commandOf(spec),
    executor: "",
    ...kept,
    retries,
    ...resultsOf(view),
    ...{ cpus, mem },
    ...(spec.gpus !== undefined && { gpus: spec.gpus }),
    disabled: isDisabled(view, nowMs),
    softError: false,
    fetch: fetched,
    uris: fetched.map(({ uri }) => uri),
    environmentVariables: environmentOf(spec, { ...kept, name, cpus, mem }),
    concurrent: spec.overlap === "allow",
    maxCompletionTime: Math.ceil(timeoutMs / 1000),
    ...(spec.missedWithinMs !== undefined && { epsilon: `PT${spec.missedWithinMs / 1000}S` }),
    ...containerOf(spec),
    constraints: spec.constraints.flatMap(constraintOf),
    ...(spec.after
      ? { parents: spec.after.map((parent) => nameOf(parent) ?? postedParent(spec, parent)) }
      : { schedule: scheduleOf(view, nowMs), scheduleTimeZone: zoneOf(spec) }),
  };
}

/** The name by which the job asked for this parent. */
export function postedParent(spec: Spec, parent: string): string {
  return postedFields(spec).parents?.find((name) => jobNameOf(name) === parent) ?? parent;
}

/** Only the last success is remembered for good, so there are no counts of all. */
function resultsOf({ failures, lastEnded, lastSuccessMs }: JobView): object {
  const hasFailed = lastEnded?.state === "failed" || lastEnded?.state === "unknown";
  return {
    successCount: lastSuccessMs === undefined ? 0 : 1,
    errorCount: failures,
    errorsSinceLastSuccess: failures,
    lastSuccess: timeOf(lastSuccessMs),
    lastError: hasFailed ? timeOf(lastEnded.endedMs) : "",
  };
}

/** A job that runs on request alone is one whose runs are used up. */
export function postedSchedule(spec: Timed): string {
  const { schedule = "R0/1970-01-01T00:00:00Z/PT24H" } = spec;
  return postedFields(spec).schedule ?? writeSchedule(schedule);
}

export function zoneOf(spec: Timed): string {
  return postedFields(spec).scheduleTimeZone ?? spec.timeZone ?? "";
}

/** Chronos moves the start and counts down at each run, which a disabled job does not make. */
export function scheduleOf(view: JobView, nowMs: number): string {
  return restOfJob(view, nowMs) ?? postedSchedule(view.spec);
}

/** Chronos disables a job after its last run. */
export function isDisabled(view: JobView, nowMs: number): boolean {
  return view.paused || (view.open === 0 && restOfJob(view, nowMs)?.startsWith("R0/") === true);
}

function restOfJob({ spec, paused }: JobView, nowMs: number): string | undefined {
  const { schedule } = spec;
  return schedule === undefined || paused ? undefined : restOf({ ...spec, schedule }, nowMs);
}

function timeOf(ms: number | undefined): string {
  return ms === undefined ? "" : formatTime(ms);
}

function commandOf(spec: Spec): object {
  const [command = "", ...words] = postedFields(spec).call ?? callOf(spec);
  return { command, shell: isShell(spec.container?.entrypoint), arguments: words };
}

type Artifact = NonNullable<NonNullable<Spec["provision"]>["artifacts"]>[number];

function fetchOf({ url: uri, mode, extract, path, key }: Artifact): { readonly uri: string } {
  const name = path.startsWith(`${sandboxDirectory}/`)
    ? path.slice(sandboxDirectory.length + 1)
    : "";
  const output = !extract && name !== "" && !uri.endsWith(`/${name}`) ? { output_file: name } : {};
  return {
    uri,
    ...{ executable: mode === "755", cache: !isForEachTask({ key }), extract },
    ...output,
  };
}

function environmentOf(
  spec: Spec,
  job: Parameters<typeof ownEnvironment>[0],
): readonly { readonly name: string; readonly value: string }[] {
  const own = { ...givenByParameters(spec).env, ...ownEnvironment(job) };
  return Object.entries(spec.env).flatMap(([name, value]) =>
    Object.hasOwn(own, name) ? [] : [{ name, value }],
  );
}

function containerOf(spec: Spec): object {
  const { image, network, container = {}, provision } = spec;
  const { volumes: all = [], network: name } = container;
  const { volumes: mounted = [] } = givenByParameters(spec).options;
  const volumes = all.filter(({ target }) => !mounted.some((one) => one.target === target));
  const isMesos = provision?.sandbox === "home";
  // A command without an image starts in the sandbox.
  if (provision?.sandbox === "open" && container.workdir === sandboxDirectory) return {};
  return {
    container: {
      type: isMesos ? "MESOS" : "DOCKER",
      image,
      network: name === undefined ? network.toUpperCase() : "USER",
      networkInfos: name === undefined ? [] : [{ name, labels: [], portMappings: [] }],
      volumes: volumes.map(({ source, target, readOnly }) => ({
        ...(source.startsWith("/")
          ? { hostPath: source }
          : { external: { name: source, provider: "local", options: [] } }),
        containerPath: target,
        mode: readOnly ? "RO" : "RW",
      })),
      forcePullImage: provision?.pull === "always",
      parameters: keptParameters(spec),
    },
  };
}

const operators: Readonly<Record<string, string>> = {
  CLUSTER: "EQUALS",
  LIKE: "LIKE",
  UNLIKE: "UNLIKE",
};

/** Chronos has no word for the others. */
function constraintOf({
  attribute,
  operator,
  value = "",
}: Spec["constraints"][number]): (readonly [string, string, string])[] {
  const word = operators[operator];
  return word === undefined ? [] : [[attribute === "node" ? "hostname" : attribute, word, value]];
}
