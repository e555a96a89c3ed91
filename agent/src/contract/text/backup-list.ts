/** Reads the list of a volume's backups, as its job prints it, for the command line and the console. */
import { fullTime, parseTime } from "../../lib/calendar/time";
import { runVariables } from "../../model/volume/run-variables";

/** With these variables, a run of the job that restores only prints the list. */
export const listingEnv = { [runVariables.list]: "1" };

export interface Backup {
  readonly id: string;
  /** ISO 8601. */
  readonly time: string;
  /** Without folders. */
  readonly files: number;
  readonly bytes: number;
  /** The name that the volume had. */
  readonly volume: string;
  /** The owner of its data. `unknown`: Covey 0.2.0 made it, and recorded none of the fields below. */
  readonly data: "own" | "other" | "unknown";
  /** The `uid` of the volume that was backed up. */
  readonly uid: string | undefined;
  readonly member: number | undefined;
  readonly node: string | undefined;
  /** With `pointInTime`: the times that a restore reaches from this backup. */
  readonly covers?: Period;
}

/** Both times are ISO 8601. The period ends just before `until`. */
interface Period {
  readonly from: string;
  readonly until: string;
}

/** Reads the output of `list.sh`. Throws Error if a part is missing. */
export function parseBackups(output: string, ownUid: string): Backup[] {
  const backups = [...output.matchAll(/^backup (\w+) (.*)$/gm)].map(([, id = "", pairs = ""]) => {
    const field = (key: string): string | undefined =>
      new RegExp(`(?:^| )${key}=(?!-(?: |$))(\\S+)`).exec(pairs)?.[1];
    const [uid, member, replays] = [field("data"), field("member"), field("replays")];
    return {
      id,
      time: fullTime(parseTime(field("time") ?? "")),
      files: Number(field("files")),
      bytes: Number(field("bytes")),
      volume: field("volume") ?? "",
      data: uid === undefined ? "unknown" : uid === ownUid ? "own" : "other",
      uid,
      member: member === undefined ? undefined : Number(member),
      node: field("node"),
      ...(replays !== undefined && { covers: periodOf(replays) }),
    } satisfies Backup;
  });
  if (output.split("\n").includes(`backups ${backups.length}`)) return backups;
  throw new Error(`only ${backups.length} lines of the list of backups have arrived: try again`);
}

function periodOf(seconds: string): Period {
  const [from = "", until = ""] = seconds
    .split("..")
    .map((one) => fullTime(Math.floor(Number(one) * 1000)));
  return { from, until };
}

export interface CoveredPeriod extends Period {
  readonly isOwn: boolean;
}

/** The periods of the backups, joined where those of the same data overlap. The earliest comes first. */
export function coveredPeriods(backups: readonly Backup[]): CoveredPeriod[] {
  const joined: (CoveredPeriod & Pick<Backup, "uid">)[] = [];
  const all = backups.flatMap(({ covers, uid, data }) =>
    covers ? { ...covers, uid, isOwn: data === "own" } : [],
  );
  for (const next of all.sort((a, b) => (a.from < b.from ? -1 : 1))) {
    const index = joined.findIndex(({ uid, until }) => uid === next.uid && next.from <= until);
    const before = joined[index];
    if (!before) joined.push(next);
    else if (next.until > before.until) joined[index] = { ...before, until: next.until };
  }
  return joined.map(({ from, until, isOwn }) => ({ from, until, isOwn }));
}

/** A restore accepts both of the times that it names. */
export function periodInWords({ from, until, isOwn }: CoveredPeriod): string {
  const last = fullTime(parseTime(until) - 1);
  const [first, end] = [from, last].map((time) => time.replace(/\.\d+Z$/, "Z"));
  return `${first ?? ""} to ${end ?? ""}${isOwn ? "" : " (other data)"}`;
}
