/** The data of a stand-in for PostgreSQL: a log of commits in segments, on timelines. */
import { gunzipSync } from "node:zlib";
import type { Files } from "./workshop";

export const segmentBytes = 1 << 24;

/** A number adds that row. */
export interface Commit {
  readonly ms: number;
  readonly change: number | "delete all" | "nothing";
}

interface Segment {
  readonly commits: readonly Commit[];
  /** Its size in the archive. */
  readonly bytes: number;
}

export interface Log {
  /** By their numbers. The last one is open. */
  readonly segments: readonly Segment[];
  /** For each earlier timeline, the segment in which the next one began. */
  readonly forks: readonly number[];
}

const openSegment: Segment = { commits: [], bytes: 0 };
export const newLog: Log = { segments: [openSegment], forks: [] };

export function rowsOf({ segments }: Log): number[] {
  return segments
    .flatMap(({ commits }) => commits)
    .reduce<number[]>((rows, { change }) => {
      if (change === "delete all") return [];
      return change === "nothing" ? rows : [...rows, change];
    }, []);
}

export function committed(log: Log, commit: Commit): Log {
  const { commits, bytes } = log.segments.at(-1) ?? openSegment;
  return { ...log, segments: log.segments.with(-1, { commits: [...commits, commit], bytes }) };
}

export function switched(log: Log, bytes: number): Log {
  const { commits } = log.segments.at(-1) ?? openSegment;
  return { ...log, segments: [...log.segments.with(-1, { commits, bytes }), openSegment] };
}

export function promoted(log: Log): Log {
  return { ...log, forks: [...log.forks, log.segments.length - 1] };
}

/** PostgreSQL's history file. */
export function historyOf({ forks }: Log): string {
  const place = (number: number) => (number * segmentBytes + 40).toString(16).padStart(16, "0");
  return forks
    .map((number, index) => `${index + 1}\t${place(number).replace(/^.{8}/, "$&/")}\n`)
    .join("");
}

export function logIn(files: Files): Log | undefined {
  const text = files["postgres"]?.toString();
  return text === undefined ? undefined : (JSON.parse(text) as Log);
}

export function withLog(files: Files, log: Log): Files {
  return { ...files, postgres: Buffer.from(JSON.stringify(log)) };
}

/** As PostgreSQL, it stops at the first commit after the time. Throws Error if it meets none. */
export function replayed(files: Files, ms: number): Log {
  const archives = [
    ...new Set(Object.keys(files).flatMap((path) => /^replay\/\d+/.exec(path) ?? [])),
  ];
  archives.sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
  const way = JSON.parse(String(files[`${archives[0] ?? ""}/history.json`])) as { text: string };
  const forks = [...way.text.matchAll(/(\w+)\/(\w+)/g)].map(([, high = "", low = ""]) =>
    Math.floor(Number.parseInt(high + low, 16) / segmentBytes),
  );
  const segments = logIn(files)?.segments.slice(0, -1) ?? [];
  if (segments.some(({ commits }) => commits.some((one) => one.ms > ms)))
    throw new Error("the backup has later commits");
  for (;;) {
    const number = segments.length;
    const parts = [forks.filter((one) => one <= number).length + 1, number >> 8, number & 255];
    const name = parts.map((one) => one.toString(16).toUpperCase().padStart(8, "0")).join("");
    const packed = archives.map((folder) => files[`${folder}/${name}.gz`]).find(Boolean);
    if (!packed) throw new Error(`the archives lack segment ${name}`);
    const segment = JSON.parse(gunzipSync(packed).toString().split("\n")[0] ?? "") as Segment;
    const commits = segment.commits.filter((one) => one.ms <= ms);
    segments.push({ ...segment, commits });
    if (commits.length < segment.commits.length)
      return promoted({ segments, forks: forks.filter((one) => one <= number) });
  }
}
