/** The activity log: reading it, and telling the master of commands that run on other nodes. */
import { setTimeout as sleep } from "node:timers/promises";
import type * as z from "zod";
import { execReportSchema } from "../../contract/requests";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { errorMessage } from "../../model/error-message";
import type { Control, MasterControl } from "../../ports/control";
import { doerOf } from "../../ports/control/watch";
import type { Log } from "../../ports/log";
import { refusalIn, type AgentAsker } from "./ask-agent";
import { parseBody } from "./input";
import type { MasterRoute } from "./master-routes";
import { findMaster } from "./to-master";

/** Enough to outlast an election. */
const attempts = 5;
const retryMs = 2000;

/** Somebody has begun a command in a task. The command itself may hold secrets, and is left out. */
export type ExecReport = z.output<typeof execReportSchema>;

export const activityRoutes: readonly MasterRoute[] = [
  serve(api.activity, (master) => master.activity()),
  serve(api.reportExec, (master, request) =>
    noteExec(master, parseBody(execReportSchema, request, "the report")),
  ),
];

function noteExec(master: MasterControl, { task, role, by }: ExecReport): void {
  const text = `ran a command in task '${task}'`;
  master.note({ kind: "task", name: task, text, role }, doerOf(by));
}

interface ReportWorld {
  readonly control: () => Control;
  readonly asker: AgentAsker;
  /** The cluster's own. */
  readonly token: string;
  readonly log: Log;
  /** The agent stops. */
  readonly signal: AbortSignal;
}

/** Never throws: commands run even without a master, and the agent's own log has them all. */
export async function reportExec(world: ReportWorld, report: ExecReport): Promise<void> {
  for (let attempt = 1; !world.signal.aborted; attempt++)
    try {
      await tellMaster(world, report);
      return;
    } catch (error) {
      if (attempt === attempts) {
        const fields = { task: report.task, error: errorMessage(error) };
        world.log.warn("a command in a task is missing from the activity log", fields);
        return;
      }
      await sleep(retryMs, undefined, { ref: false });
    }
}

async function tellMaster(
  { control, asker, token, signal }: ReportWorld,
  report: ExecReport,
): Promise<void> {
  const where = findMaster(control());
  if (where.kind === "here") {
    noteExec(where.master, report);
    return;
  }
  const { message } = await asker.ask(new URL(api.reportExec.url, where.api), {
    method: "POST",
    headers: { authorization: `Bearer ${token}` },
    body: report,
    signal,
  });
  // A master of 0.1.0 has no such route, and no log.
  if (message.statusCode !== 204 && message.statusCode !== 404) throw await refusalIn(message);
  message.resume();
}
