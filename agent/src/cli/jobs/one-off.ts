/** `covey run -it NAME -- COMMAND`: a command in a container of its own, with a job's or a service's definition. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { CommandLost, ExecConnection } from "../../client/exec-connection";
import type { Reach } from "../../client/web-socket";
import { ApiError, isMissing, type ApiClient, type OneOffView } from "../../contract/index";
import { clientOf } from "../connection";
import { relay } from "../relay";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { askPatiently, type Patience } from "./ask-patiently";

interface OneOffWish {
  readonly job: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly interactive: boolean;
  readonly tty: boolean;
}

const patience: Patience = { quietMs: 15_000, giveUpMs: 60_000, againMs: 500 };
const lookEveryMs = 200;
/** An ordinary start takes less, and is not worth a word. */
const quietMs = 3000;

/** Returns the command's exit code. */
export async function runOneOff(
  reach: Reach,
  { job, command, env, interactive, tty }: OneOffWish,
  { terminal, screen }: Omit<World, "fail">,
): Promise<number> {
  if (command.length === 0)
    throw new UsageError(`-i and -t need the command to run, as in 'covey run -it ${job} -- sh'`);
  const tell = (sentence: string): void => terminal.error(`covey: ${sentence}\n`);
  const own = tty ? screen.terminal : undefined;
  if (tty && !own) tell("input or output is a pipe or a file, so the command gets no terminal");
  const key = randomBytes(4).toString("hex");
  const request = { command, env, tty: own !== undefined, stdin: interactive, key };
  const client = clientOf(reach);
  let running: ExecConnection;
  try {
    await failUnlessReachable(client);
    await askPatiently((signal) => start(client, job, request, { signal }), patience, { tell });
    const ask = () =>
      askPatiently((signal) => client.oneOff(job, key, { signal }), patience, { tell });
    running = await attach(reach, ask, tell);
  } finally {
    client.close();
  }
  if (own) running.tell({ size: own.size() });
  return relay(running, screen, { interactive, own });
}

/** Fails at once where no agent answers. A refusal is an answer, too. */
export async function failUnlessReachable(client: ApiClient): Promise<void> {
  await client.agent().catch((error: unknown) => {
    if (!(error instanceof ApiError)) throw error;
  });
}

/** The node knows the task's WebSocket only once its container is made. */
async function attach(
  reach: Reach,
  ask: () => Promise<OneOffView>,
  tell: (sentence: string) => void,
): Promise<ExecConnection> {
  const quiet = AbortSignal.timeout(quietMs);
  let told = "";
  for (;;) {
    const { task, node, state, message } = await ask();
    if (state === "running") throw new CommandLost(`another terminal has attached to task ${task}`);
    if (state === "ended") throw new CommandLost(`task ${task} has not started: ${message}`);
    if (quiet.aborted && message !== "" && message !== told)
      tell(`task ${task} waits: ${(told = message)}`);
    try {
      if (node !== undefined) return await ExecConnection.attach(reach, task, node);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
    await sleep(lookEveryMs);
  }
}

/** A job comes before a service of the same name. */
async function start(
  client: ApiClient,
  ...given: Parameters<ApiClient["startOneOff"]>
): Promise<OneOffView> {
  const [name] = given;
  try {
    return await client.startOneOff(...given);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
  return client
    .startServiceOneOff(...given)
    .catch((error: unknown) => explainNotFound(name, error));
}

/** The answer for a route that does not exist has a rule, and that for a missing service has none. */
function explainNotFound(name: string, error: unknown): never {
  if (!(error instanceof ApiError) || error.problem.code !== "not-found") throw error;
  const { problem, endpoint } = error;
  const detail = isMissing(error)
    ? `there is no job or service '${name}': 'covey jobs' and 'covey services' list them`
    : `there is no job '${name}', and a one-off of a service needs agents of version 0.6.0: upgrade the nodes by a deploy with this version of Covey`;
  throw new ApiError({ ...problem, detail }, endpoint);
}
