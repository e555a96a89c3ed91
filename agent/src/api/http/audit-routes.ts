/** The audit log: reading it, and bringing the reports of any agent to the master. */
import { setMaxListeners } from "node:events";
import { auditQuerySchema, auditReportsSchema } from "../../contract/requests";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { Control, MasterControl } from "../../ports/control";
import { type AuditReport, type Deed, programOf } from "../../ports/control/watch";
import type { Clock } from "../../ports/clock";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";
import type { Tls } from "../../ports/tls";
import { AuditOutbox } from "../access/audit-outbox";
import type { KeepReport } from "../access/audited";
import { AgentAsker, refusalIn } from "./ask-agent";
import { parseBody, parseQuery } from "./input";
import type { MasterRoute } from "./master-routes";
import { findMaster } from "./to-master";

export const auditRoutes: readonly MasterRoute[] = [
  serve(api.activity, (master) => master.activity()),
  serve(api.audit, (master, request) => master.audit(parseQuery(auditQuerySchema, request))),
  serve(api.reportAudit, (master, request) => {
    const { reports } = parseBody(auditReportsSchema, request, "the reports");
    return recordAll(master, reports as AuditReport[]);
  }),
];

export function commandIn(task: string, role: string, command: readonly string[] = []): Deed {
  const text = `ran a command in task '${task}'`;
  return { kind: "task", name: task, text, role, ...programOf(command) };
}

async function recordAll(master: MasterControl, reports: readonly AuditReport[]): Promise<void> {
  await Promise.all(reports.map((report) => master.record(report)));
}

export interface OutboxParts {
  readonly clock: Clock;
  readonly disk: Disk;
}

interface ReportWorld {
  readonly control: () => Control;
  readonly tls: Tls;
  /** The cluster's own. */
  readonly token: () => string;
  readonly log: Log;
  readonly outbox?: OutboxParts;
}

export function openOutbox(world: ReportWorld): { keep: KeepReport; stop: () => void } {
  const { control, log, outbox: parts } = world;
  const closing = new AbortController();
  setMaxListeners(0, closing.signal);
  const way = { asker: new AgentAsker(world.tls), signal: closing.signal };
  const deliver = (reports: readonly AuditReport[]) => tellMaster(world, way, reports);
  const node = (): string => control().agent.status().node;
  const outbox = parts && new AuditOutbox({ ...parts, log, node, deliver });
  return {
    keep: outbox?.keep ?? ((report) => deliver([report]).catch(() => undefined)),
    stop: () => {
      outbox?.stop();
      closing.abort();
    },
  };
}

/** Resolves when the reports are stored. */
async function tellMaster(
  { control, token }: ReportWorld,
  { asker, signal }: { readonly asker: AgentAsker; readonly signal: AbortSignal },
  reports: readonly AuditReport[],
): Promise<void> {
  const where = findMaster(control());
  if (where.kind === "here") return recordAll(where.master, reports);
  const { message } = await asker.ask(new URL(api.reportAudit.url, where.api), {
    method: "POST",
    headers: { authorization: `Bearer ${token()}` },
    body: { reports },
    signal,
  });
  if (message.statusCode !== 204) throw await refusalIn(message);
  message.resume();
}
