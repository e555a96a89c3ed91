/** Asks running instances whether their service is whole, by the checks that it declares. */
import type { Objection } from "../../contract/maintenance";
import { errorMessage } from "../../model/error-message";
import { grouped } from "../../model/groups";
import type { MemberQuestion } from "../../model/task/stop";
import { taskLabels, workloadOf } from "../../model/task/task-labels";
import type { LiveTask } from "../../ports/master-access";
import type { AskMember } from "../../ports/volumes";

/**
 * The standing problems cannot answer this: a check becomes one only after several failures, and a
 * new master starts without them.
 */
export async function objectionsOf(
  tasks: readonly LiveTask[],
  ask: AskMember,
): Promise<Objection[]> {
  const instances = tasks.filter(
    ({ spec, status, isBeingKilled }) =>
      taskLabels.service in spec.labels && status.state === "TASK_RUNNING" && !isBeingKilled,
  );
  const answers = await Promise.all([
    ...instances.flatMap((task) =>
      (task.spec.problems ?? []).map(({ name: problem, check: { timeoutMs } }) =>
        answerOf(task, { kind: "is-free-of", taskId: task.spec.id, problem, timeoutMs }, ask),
      ),
    ),
    ...[...grouped(instances, ({ spec }) => workloadOf(spec.labels)).values()].map((members) =>
      firstRefusal(members, ask),
    ),
  ]);
  return answers.flat();
}

/** A system is promised that `mayStop` runs for one member at a time. */
async function firstRefusal(members: readonly LiveTask[], ask: AskMember): Promise<Objection[]> {
  for (const task of members) {
    const { id: taskId, mayStop } = task.spec;
    if (!mayStop) continue;
    const { timeoutMs } = mayStop;
    const said = await answerOf(task, { kind: "mayStop", taskId, reason: "drain", timeoutMs }, ask);
    if (said.length > 0) return said;
  }
  return [];
}

async function answerOf(
  { spec, node }: LiveTask,
  question: MemberQuestion,
  ask: AskMember,
): Promise<Objection[]> {
  const { refusal: message } = await ask(node, question).catch((error: unknown) => ({
    refusal: `could not run: ${errorMessage(error)}`,
  }));
  const check = question.kind === "is-free-of" ? question.problem : question.kind;
  return message === undefined ? [] : [{ service: workloadOf(spec.labels), node, check, message }];
}
