import type { AttemptView, RunOutputQuery, RunView } from "../../contract/index";
import { api } from "../../contract/routes";
import { ControlError } from "../../ports/control";
import type { FrameworkRequest, OutputRoute } from "../../ports/framework";
import type { JobsCommands } from "./commands";

type Which = Pick<RunOutputQuery, "attempt" | "part">;

export const outputs: readonly OutputRoute<JobsCommands>[] = [
  { url: api.runOutput.url, taskOf: newestTask },
];

async function newestTask(
  jobs: JobsCommands,
  request: FrameworkRequest,
  which: Which,
): Promise<string> {
  const run = await jobs.run(request.name(), request.part("run"));
  return attemptOf(run, which).task;
}

/** The attempt that began last, of those that were asked for. */
function attemptOf(run: RunView, which: Which): AttemptView {
  const { attempt, part } = which;
  const [newest] = run.attempts
    .filter(({ number }) => attempt === undefined || number === attempt)
    .filter((one) => part === undefined || (one.part ?? "0") === part)
    .sort((a, b) => (b.startedMs ?? Infinity) - (a.startedMs ?? Infinity) || b.number - a.number);
  if (newest) return newest;
  const { id, job, message } = run;
  throw new ControlError(
    "not-found",
    run.attempts.length === 0
      ? `run '${id}' of job '${job}' has no output, because it has not started${message && `: ${message}`}`
      : `run '${id}' of job '${job}' remembers no such attempt: 'covey runs ${job}' shows those that it does`,
  );
}
