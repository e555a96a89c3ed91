import { loadPathVariable } from "../../model/scale";
import { type MemberAnswer, type MemberQuestion, stopReasonVariable } from "../../model/task/stop";
import { versionCheck } from "../../model/task/task";
import type { ProbeFault } from "../../ports/prober";
import { probeOf, type ProbeWorld, runs } from "./probe";
import type { Task } from "./task";

/**
 * Answers from the task's own definition, so the master can run nothing else in a container. Rejects
 * if the task does not run here, or if the engine or the check of a name does not answer.
 */
export async function answerFor(
  task: Task | undefined,
  question: MemberQuestion,
  world: ProbeWorld,
): Promise<MemberAnswer> {
  if (task?.reported !== "TASK_RUNNING" || task.containerId === undefined)
    throw new Error("the task does not run there");
  if (question.kind === "is-free-of") return report(task, task.containerId, question, world);
  if (question.kind === "load") return load(task, task.containerId, question.path, world);
  if (question.kind === "cpu-time")
    return { cpuMs: await world.containers.cpuMs(task.containerId) };
  const fault = await faultOf(task, task.containerId, question, world);
  if (typeof fault !== "object") return { refusal: fault };
  // A slow leader must not count as a follower, which an update stops first and a backup pauses.
  if (question.kind === "has-name") throw new Error(`its check ${fault.late}`);
  return { refusal: fault.late };
}

type ProblemQuestion = Extract<MemberQuestion, { kind: "is-free-of" }>;

/** A problem's check may take long, so it does not wait in line with the checks of health. */
async function report(
  { spec }: Task,
  containerId: string,
  { problem, timeoutMs }: ProblemQuestion,
  { containers }: ProbeWorld,
): Promise<MemberAnswer> {
  const command = spec.problems?.find(({ name }) => name === problem)?.check.command;
  if (!command) return {};
  const { exitCode, output } = await containers.exec(containerId, command, timeoutMs);
  if (exitCode === 0) return problem === versionCheck ? { output } : {};
  const check = `its check '${problem}'`;
  if (exitCode === undefined) return { refusal: `${check} has not ended in ${timeoutMs} ms` };
  return { refusal: output || `${check} ended with exit code ${exitCode}`, exitCode };
}

async function load(
  { spec: { loadCommand } }: Task,
  containerId: string,
  path: string,
  { containers }: ProbeWorld,
): Promise<MemberAnswer> {
  if (!loadCommand) return { refusal: "it has no loadCommand" };
  const { command, timeoutMs } = loadCommand;
  const { exitCode, output } = await containers.exec(containerId, command, timeoutMs, {
    [loadPathVariable]: path,
  });
  if (exitCode === 0) return { output };
  if (exitCode === undefined)
    return { refusal: `its loadCommand has not ended in ${timeoutMs} ms` };
  return { refusal: output || `its loadCommand ended with exit code ${exitCode}` };
}

async function faultOf(
  { spec }: Task,
  containerId: string,
  question: Exclude<MemberQuestion, { kind: "is-free-of" | "load" | "cpu-time" }>,
  world: ProbeWorld,
): Promise<ProbeFault | undefined> {
  if (question.kind === "has-name") {
    const check = spec.dnsNames?.find(({ name }) => name === question.name)?.check;
    const probe = check && probeOf(spec, { ...check, ...unwatched }, containerId, world);
    return probe ? probe() : "the task has no such name";
  }
  const command = spec[question.kind];
  // A hand-over may take long, so it does not wait in line with the checks.
  const env = { [stopReasonVariable]: question.reason };
  return command && runs(world.containers, containerId, command, env);
}

/** One probe needs no rules for failures. */
const unwatched = { graceMs: 0, maxFailures: Infinity } as const;
