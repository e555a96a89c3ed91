import { type Command, Option } from "commander";
import type { AuditEntry, AuditView } from "../contract/audit";
import type { ApiClient, CallOptions } from "../contract/index";
import { pastTime, pointInTime } from "./flag-values";
import type { Question } from "./question";
import { UsageError } from "./usage-error";
import { printable } from "./table";

type Filter = NonNullable<Parameters<ApiClient["audit"]>[0]>;

interface AuditOptions extends Filter {
  readonly json?: boolean;
  readonly csv?: boolean;
}

interface Format {
  readonly head: string;
  readonly line: (entry: AuditEntry) => string;
}

/** An export that has begun outlasts a change of master. */
const laterPageMs = 30_000;

export function addAuditOptions(command: Command): Command {
  const causes = ["principal", "token", "cluster"];
  return command
    .option("--since <time>", "from this time on: 2h, 30d, 2026-03-01T12:00:00Z", pastTime)
    .option("--until <time>", "before this time", pointInTime)
    .option("--by <principal>", "only what this principal did")
    .addOption(new Option("--cause <cause>", "only what has this cause").choices(causes))
    .option("--after <id>", "continue an earlier export after this entry")
    .addOption(new Option("--csv", "print CSV").conflicts("json"));
}

/** `covey audit` prints each page as it arrives, so the log may have any length. */
export function auditQuestion(options: AuditOptions): Question<AsyncIterable<AuditView>> {
  const { since, until, by, cause, after, json, csv } = options;
  return {
    ask: (client, call) => {
      if (since !== undefined && until !== undefined && since >= until)
        throw new UsageError(`--since (${since}) must be earlier than --until (${until})`);
      return Promise.resolve(auditPages(client, { since, until, by, cause, after }, call));
    },
    show: (pages) => printed(pages, json ? jsonLines : csv ? commaSeparated : columns),
  };
}

export async function* auditPages(
  client: ApiClient,
  filter: Filter,
  call: CallOptions,
): AsyncGenerator<AuditView> {
  let page = await client.audit(filter, call);
  yield page;
  while (page.next !== undefined) {
    const signal = AbortSignal.timeout(laterPageMs);
    page = await client.audit({ ...filter, after: page.next }, { signal });
    yield page;
  }
}

async function* printed(pages: AsyncIterable<AuditView>, format: Format): AsyncGenerator<string> {
  let { head } = format;
  for await (const { entries } of pages) {
    yield head + entries.map(format.line).join("");
    head = "";
  }
}

export function timeOf({ atMs }: AuditEntry): string {
  return new Date(atMs).toISOString();
}

const jsonLines: Format = {
  head: "",
  line: (entry) => `${JSON.stringify({ time: timeOf(entry), ...entry })}\n`,
};

const fields = ["id", "cause", "by", "outcome", "kind", "name", "role", "text", "program"] as const;

const commaSeparated: Format = {
  head: `time,${fields.join(",")}\r\n`,
  line: (entry) =>
    `${[timeOf(entry), ...fields.map((name) => entry[name] ?? "")].map(csvField).join(",")}\r\n`,
};

/** RFC 4180. An apostrophe keeps spreadsheets from running a field as a formula. */
function csvField(text: string): string {
  const inert = printable(text).replace(/^(?=\s*[=+\-@])/, "'");
  return `"${inert.replaceAll('"', '""')}"`;
}

const columns: Format = {
  head: row("TIME", "WHO", "OUTCOME", "WHAT"),
  line: (entry) => {
    const { by, cause, outcome, text, program } = entry;
    const what = program === undefined ? text : `${text}: ${program}`;
    return row(timeOf(entry), by ?? `(${cause})`, outcome, what);
  },
};

/** The widths are fixed, because later pages are not known yet. */
function row(time: string, who: string, outcome: string, what: string): string {
  return `${printable([time.padEnd(24), who.padEnd(12), outcome.padEnd(7), what].join("  "))}\n`;
}
