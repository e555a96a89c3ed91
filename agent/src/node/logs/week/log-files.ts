/**
 * The files of the week's logs, in one folder for each service or job. A file's name says all that is
 * known about it, so there is no index that could disagree, and one rename commits an append.
 */
import { jobsRole } from "../../../model/job";
import { servicesRole } from "../../../model/sharing/role";
import { attemptNameOf, instanceNameOf } from "../../../model/task/output-copies";
import type { LinePlace } from "../../../ports/log-search";

/** Lines of one task from `first` to `last`, both included. */
export interface Period {
  /** `ROLE.NAME` */
  readonly folder: string;
  readonly task: string;
  readonly first: string;
  readonly last: string;
}

/** Gzip of lines in the form of `node/logs/copy-lines.ts`. Their times rise strictly. */
export interface LogFile extends Period {
  /** Counts the files of the task. */
  readonly number: number;
  /** Whatever follows them in the file was not committed. */
  readonly bytes: number;
  readonly textBytes: number;
  /** The last line's place in the container's log. */
  readonly place: LinePlace;
}

const causes = ["budget", "disk", "rotated"] as const;

/** An empty file that stands for missing lines. Its `task` is '' if they may be of any task. */
export interface Loss extends Period {
  readonly cause: (typeof causes)[number];
}

/** The role that an id of this form belongs to. undefined: such a task's output is not kept. */
export function roleOf(task: string): string | undefined {
  if (instanceNameOf(task)) return servicesRole;
  return attemptNameOf(task) && jobsRole;
}

export function folderOf(task: string): string {
  return `${roleOf(task) ?? ""}.${task.slice(0, task.indexOf("."))}`;
}

export function ownerOf(folder: string): { readonly role: string; readonly name: string } {
  const [role = "", name = ""] = folder.split(".");
  return { role, name };
}

export function pathOf(entry: LogFile | Loss): string {
  const { folder, task, first, last } = entry;
  const period = `${folder}/${first}_${last}_${task.slice(task.indexOf(".") + 1)}`;
  if ("cause" in entry) return `${period}_${entry.cause}`;
  const { number, bytes, textBytes, place } = entry;
  const time = place.time === last ? "" : place.time;
  return `${[period, number, bytes, textBytes, time, place.stream, place.number].join("_")}.gz`;
}

const periodRule = /^([^_]{30})_([^_]{30})_([^_]*)_(.+)$/;
const fileRule = /^(\d+)_(\d+)_(\d{1,7})_([^_]*)_(stdout|stderr)_(\d+)\.gz$/;

/** undefined: the name is not one of `pathOf`. */
export function entryAt(folder: string, name: string): LogFile | Loss | undefined {
  const [, first = "", last = "", own, rest = ""] = periodRule.exec(name) ?? [];
  const period = { folder, task: own ? `${ownerOf(folder).name}.${own}` : "", first, last };
  const cause = causes.find((one) => one === rest);
  return cause ? { ...period, cause } : fileOf(period, rest);
}

function fileOf({ folder, task, first, last }: Period, rest: string): LogFile | undefined {
  const [, number, bytes, textBytes, time, stream, count] = fileRule.exec(rest) ?? [];
  if (time === undefined) return undefined;
  return {
    folder,
    task,
    first,
    last,
    number: Number(number),
    bytes: Number(bytes),
    textBytes: Number(textBytes),
    place: {
      time: time || last,
      stream: stream === "stdout" ? "stdout" : "stderr",
      number: Number(count),
    },
  };
}

/** For `sort`. Times and positions compare as texts. */
export function compare(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}
