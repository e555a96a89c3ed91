/** Lists the objects that a removed principal has left in the cluster, by the audit log. */
import type { AuditEntry } from "../contract/audit";
import { type ApiClient, type CallOptions } from "../contract/index";
import { errorMessage } from "../model/error-message";
import { auditPages, timeOf } from "./audit";
import { table } from "./table";

export interface Left {
  /** Its last change of each thing that still exists. */
  readonly left: readonly AuditEntry[];
  /** Why the list is missing. */
  readonly problem?: string;
}

type List = (
  client: ApiClient,
  call: CallOptions,
) => Promise<readonly ({ name: string } | { spec: { name: string } })[]>;

const lists: Partial<Record<AuditEntry["kind"], List>> = {
  principal: (client, call) => client.principals(call),
  service: (client, call) => client.services(call),
  job: (client, call) => client.jobs(call),
  volume: (client, call) => client.volumes(call),
  image: (client, call) => client.images(call),
  role: (client, call) => client.roles(call),
};

/** Never throws, because the principal has been removed already. */
export async function leftBy(client: ApiClient, by: string, call: CallOptions): Promise<Left> {
  try {
    const last = new Map<string, AuditEntry>();
    for await (const { entries } of auditPages(client, { by }, call))
      for (const entry of entries)
        if (entry.outcome !== "failed") last.set(`${entry.kind} ${entry.name}`, entry);
    const kinds = new Set<string>(Array.from(last.values(), ({ kind }) => kind));
    const found = Object.entries(lists).map(async ([kind, list]) => {
      const existing = kinds.has(kind) ? await list(client, call) : [];
      const names = new Set(existing.map((one) => ("spec" in one ? one.spec : one).name));
      return [...names].flatMap((name) => last.get(`${kind} ${name}`) ?? []);
    });
    return { left: (await Promise.all(found)).flat() };
  } catch (error) {
    return { left: [], problem: errorMessage(error) };
  }
}

export function showLeft(by: string, { left, problem }: Left): string {
  if (problem !== undefined) return `What ${by} made cannot be listed: ${problem}\n`;
  if (left.length === 0) return "";
  const rows = left.map((entry) => [entry.kind, entry.name, timeOf(entry), entry.text]);
  const advice = left.some(({ kind }) => kind === "principal")
    ? `\n${by} may know the tokens of these principals: remove them, or run 'covey principals token NAME'\n`
    : "";
  return `\n${by} made or changed these, and they stay:\n${table(["KIND", "NAME", "LAST CHANGE", "WHAT"], rows)}${advice}`;
}
