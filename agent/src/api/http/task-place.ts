/** Finds the agent that can answer for a task: the one on its node. The others redirect. */
import type { Access } from "../access/access";
import { everyRole, type Right } from "../../model/principal";
import { ContainerError } from "../../ports/containers";
import type { Control } from "../../ports/control";
import { clip, refuse } from "./problems";
import { findMaster } from "./to-master";

const idRule = /^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,199}$/;

/** Throws ProblemError if the text cannot be a task's id. */
export function taskId(id: string): string {
  if (idRule.test(id)) return id;
  throw refuse(400, "bad-request", `'${clip(id)}' is not a valid task id`, {
    field: "id",
    rule: "1 to 200 of A-Z, a-z, 0-9, '_', '.', '-'",
  });
}

/**
 * The URL at another agent for a task that is not here. The master knows the task's node, and every
 * agent knows the master. `at` is the node that an earlier redirect named. Throws ProblemError
 * if no node has the task.
 */
export function otherPlace(
  control: Control,
  path: string,
  { id, at }: { readonly id: string; readonly at: string | undefined },
): string {
  const { agent } = control;
  const { node } = agent.status();
  if (at === node) throw gone(id, node);
  const where = findMaster(control);
  if (where.kind === "elsewhere") return `${where.api}${path}`;
  const place = where.master.placeOf(id);
  if (place === undefined)
    throw refuse(404, "not-found", `there is no task '${clip(id)}'; GET /v1/tasks lists them`);
  const status = agent.members().find(({ name }) => name === place)?.status;
  if (status === "dead" || status === "left")
    throw refuse(
      404,
      "not-found",
      `task '${clip(id)}' ran on ${place}, whose agent is ${status}: its container and its log are out of reach until the node is back`,
    );
  const api = place === node ? undefined : agent.apiOf(place);
  if (api === undefined) throw gone(id, place);
  const url = new URL(path, api);
  url.searchParams.set("at", place);
  return url.href;
}

interface TaskQuestion {
  readonly id: string;
  readonly at: string | undefined;
  readonly right: Right;
  /** Completes "may not ... task". */
  readonly what: string;
}

/**
 * Whether this agent may answer the sender. false: the task is not here, and another agent may know
 * its role. If this agent should have the task and does not know it, only the right in all roles
 * suffices. Throws ControlError `forbidden`.
 */
export function mayAsk(
  { agent, master }: Control,
  access: Access,
  { id, at, right, what }: TaskQuestion,
): boolean {
  if (access.whole) return true;
  const role = agent.roleOf(id);
  const { node } = agent.status();
  if (role === undefined && at !== node && master?.placeOf(id) !== node) return false;
  access.demand(right, role ?? everyRole, `${what} task '${id}'`, id);
  return true;
}

function gone(id: string, node: string): Error {
  return refuse(
    404,
    "not-found",
    `task '${clip(id)}' has no container on ${node}: it has not started, or has ended and was removed`,
  );
}

/** Turns the engine's refusal into an answer. Throws ProblemError. */
export async function asked<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    if (!(error instanceof ContainerError)) throw error;
    throw refuse(503, "engine-unavailable", error.message, { headers: { "retry-after": "5" } });
  }
}
