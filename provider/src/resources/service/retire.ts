/** A removed service runs on while something leads to it, unless a declared one needs its room. */
import type { ServiceView } from "@covey/agent/contract";
import { ApiError, type CoveyClient, isMissing } from "../../client";
import type { OperationContext } from "../../plugin";
import { type Declared, type Place, takeBack } from "../declared";
import type { Deadline } from "../waiting";

/** Refusals that the end of another service can lift. */
const forLackOfRoom = ["resources", "port", "gpus", "quota-limit"];

export async function retire(
  service: Declared<ServiceView>,
  context: OperationContext,
  state: Place,
  deadline: Deadline,
): Promise<void> {
  let users: readonly string[] = [];
  const retiring: Declared<ServiceView> = {
    ...service,
    async remove(client, name) {
      users = await usersAfterRetiring(client, name);
    },
    tasks: (client, name, call) =>
      users.length > 0 ? Promise.resolve([]) : client.tasks(name, call),
  };
  await takeBack(retiring, context, state, { deadline });
  if (users.length > 0)
    context.diagnostics.warn(
      `Service '${state.name}' runs until nothing leads to it`,
      `When this deploy removed it, it was still used by ${users.join(", ")}. The cluster removes it as soon as they have changed over. To remove it at once, use ${service.undo(state.name)}.`,
    );
}

async function usersAfterRetiring(client: CoveyClient, name: string): Promise<readonly string[]> {
  try {
    return (await client.retireService(name)).users;
  } catch (error) {
    // An agent before 0.4.0 lacks the route.
    const isUnknownRoute =
      error instanceof ApiError && error.problem.code === "not-found" && !isMissing(error);
    if (!isUnknownRoute) throw error;
    await client.deleteService(name);
    return [];
  }
}

/** Removes the retired services if this one waits for room. Resolves to whether there were any. */
export async function makeRoomFor(
  client: CoveyClient,
  name: string,
  { diagnostics }: Pick<OperationContext, "diagnostics">,
): Promise<boolean> {
  const retired = (await client.services()).filter((one) => one.retired);
  if (retired.length === 0) return false;
  const { refusals } = await client.why(name);
  if (!refusals.some(({ rule }) => forLackOfRoom.includes(rule))) return false;
  for (const { spec } of retired) {
    await client.deleteService(spec.name);
    diagnostics.warn(
      `Service '${spec.name}' was stopped before its users had changed over`,
      `The program has removed it, and service '${name}' found no room beside it. Requests to it may have failed.`,
    );
  }
  return true;
}
