/** Hears a load balancer's request log through a command in its container, as `line.ts` does. */
import * as z from "zod";
import { balancerVariables } from "../../model/balancer/balancer";
import { boundsMs, recent, type RequestReport } from "../../model/requests";
import type { FollowReports } from "../../ports/balancer";
import type { TaskExec } from "../../ports/task-exec";
import scripts from "./generated.json";

const lineBytesMost = 64 * 1024;

export function balancerReports(exec: TaskExec): FollowReports {
  return async function* (taskId, signal) {
    const command = ["sh", "-c", scripts.reports, "reports", balancerVariables.reportsSocket];
    const { output } = await exec.start(taskId, { command, tty: false, stdin: true }, signal);
    const schema = reportSchema();
    let [begun, complaint] = ["", ""];
    for await (const { stream, data } of output) {
      const text = Buffer.from(data).toString("latin1");
      if (stream === "stderr") {
        complaint = text.trim();
        continue;
      }
      const lines = (begun + text).split("\n");
      begun = (lines.pop() ?? "").slice(0, lineBytesMost);
      yield lines.flatMap((line) => schema.safeParse(parsed(line)).data ?? []);
    }
    if (complaint !== "") throw new Error(`the command in its container has failed: ${complaint}`);
  };
}

/** It is made on demand, because most nodes have no load balancer. */
function reportSchema(): z.ZodType<RequestReport> {
  const [count, text] = [
    z
      .int()
      .min(0)
      .max(2 ** 48),
    z.string(),
  ];
  const encoded = text.regex(/^[\w.~:/%+=,-]*$/);
  const failure = z.object({
    ...{ atMs: count, tookMs: count, status: count },
    ...{ id: encoded, method: encoded, path: encoded, cause: text.optional() },
  });
  return z.object({
    service: text.regex(/^[\w-]{1,63}$/),
    errors: count,
    totalMs: count,
    buckets: z.array(count).max(boundsMs.length + 1),
    failures: z.array(failure).max(recent.failures),
  });
}

/** The beginning of the first line may have gone to an earlier agent. */
function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
