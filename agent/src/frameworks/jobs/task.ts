import type { OneOffRequest } from "../../contract/index";
import { type JobSpec, jobsRole } from "../../model/job";
import type { ServiceSpec } from "../../model/service";
import { oneOffLabel } from "../../model/task/one-off";
import { provisionOf } from "../../model/task/provision";
import type { TaskPort, TaskSpec } from "../../model/task/task";
import { templateOf } from "../../model/task/task";
import { limitsOf } from "../../model/task/usual-limits";
import { taskLabels } from "../../model/task/task-labels";
import { formatTime } from "../../lib/calendar/time";
import { placedLabels } from "../kit/known-task";
import { envOnNode } from "../kit/node-env";
import type { Candidate } from "../kit/placement";
import type { Part, Run } from "./run";

/** The framework, and the role whose share its tasks count for. */
export const frameworkName = jobsRole;

const copies = 2;
/** A shell ignores TERM, and nobody waits for its work. */
const oneOffGraceMs = 3000;

interface Started {
  readonly spec: JobSpec;
  readonly run: Run;
  readonly part: Part;
  readonly ports: readonly TaskPort[];
  /** Nodes that could keep a copy of its output, by name. */
  readonly nodes: readonly string[];
}

/** The task of a part's next attempt on this node. */
export function taskOf(started: Started, { node, attributes }: Candidate): TaskSpec {
  const { spec, run, part, ports } = started;
  const number = part.count + 1;
  const { command } = spec;
  const { args = [] } = run;
  const id = `${spec.name}.${run.id}.${part.key}.${number}`;
  return {
    // These come first, because V8 is slow to add fields to an object that begins as a copy.
    id,
    framework: frameworkName,
    ...templateOf(spec),
    ...limitsOf(spec),
    provision: provisionOf(spec.provision, id),
    command: args.length > 0 ? [...(command ?? []), ...args] : command,
    env: { ...spec.env, ...ownEnv(started, number), ...run.env },
    labels: {
      [taskLabels.job]: spec.name,
      [taskLabels.run]: run.id,
      [taskLabels.runTime]: String(run.nominalMs),
      ...(spec.yields && { [taskLabels.yields]: "0" }),
      ...placedLabels(spec.constraints, (name) => attributes[name]),
      ...copyLabels(started, node),
    },
    ports,
    catalogName: undefined,
  };
}

export interface OneOffWish {
  readonly spec: JobSpec;
  readonly request: OneOffRequest;
  /** Present if `spec` was made from it. */
  readonly service?: ServiceSpec | undefined;
}

/** It has no label of a run, so a master before 0.5.0 kills it and does not adopt it. */
export function oneOffTaskOf(
  id: string,
  { spec, request, service }: OneOffWish,
  { attributes }: Candidate,
): TaskSpec {
  const env = service ? envOnNode(service, attributes) : { ...spec.env, COVEY_JOB: spec.name };
  return {
    id,
    framework: frameworkName,
    ...templateOf(spec),
    ...limitsOf(spec),
    provision: provisionOf(spec.provision, id),
    command: request.command,
    env: { ...env, ...request.env },
    killGraceMs: Math.min(spec.killGraceMs, oneOffGraceMs),
    labels: {
      [taskLabels.job]: spec.name,
      ...oneOffLabel(request),
      ...(service && { [taskLabels.oneOffOfService]: service.name }),
    },
    ports: [],
    catalogName: undefined,
  };
}

function ownEnv({ spec, run, part }: Started, number: number): Record<string, string> {
  return {
    COVEY_JOB: spec.name,
    COVEY_RUN: run.id,
    COVEY_RUN_TIME: formatTime(run.nominalMs),
    COVEY_ATTEMPT: String(number),
    ...(spec.parallel !== undefined && { COVEY_JOB_INDEX: part.key }),
  };
}

/**
 * The same two nodes keep all output of a job, as long as they are there. If there are no two others,
 * the task's own node keeps a copy, which at least outlives the container.
 */
function copyLabels({ spec, nodes }: Started, node: string): Record<string, string> {
  const { runs, outputKiB } = spec.keep;
  const others = nodes.filter((one) => one !== node);
  if (outputKiB === 0) return {};
  const begin = hash(spec.name) % Math.max(1, others.length);
  const chosen = [...others.slice(begin), ...others.slice(0, begin), node].slice(0, copies);
  return {
    [taskLabels.outputCopies]: chosen.join(","),
    [taskLabels.outputKiB]: String(outputKiB),
    [taskLabels.outputRuns]: String(runs),
  };
}

/** Spreads names over nodes. */
function hash(text: string): number {
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.charCodeAt(i)) >>> 0;
  return sum;
}
