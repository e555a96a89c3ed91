import { jobLimits } from "../../model/job";
import { recordLimits } from "../../ports/framework";
import { runsInTheWay } from "./begin";
import type { JobState } from "./job-state";
import type { Run } from "./run";

/** All open runs share the job's record, which must fit into one write with room to spare. */
const addedBytesMost = Math.round(recordLimits.bytes * 0.9);

type Added = Pick<Run, "args" | "env">;

/** Why the job takes no further run with these arguments and variables. undefined: it takes one. */
export function noRoomFor(job: JobState, added: Added = {}): string | undefined {
  const { name, record } = job;
  const wayOut = `wait until some have ended, or end one with 'covey stop ${name} RUN'`;
  const { length } = runsInTheWay(job);
  if (length >= jobLimits.waiting)
    return `job '${name}' has ${length} runs that have not ended, the most allowed: ${wayOut}`;
  const bytes = [...record.open, added].reduce((sum, one) => sum + bytesOf(one), 0);
  return bytes > addedBytesMost
    ? `the open runs of job '${name}' would have ${bytes} bytes of arguments and variables, and ${addedBytesMost} are allowed: ${wayOut}`
    : undefined;
}

function bytesOf({ args = [], env = {} }: Added): number {
  return Buffer.byteLength(JSON.stringify([args, env]));
}
