import { readStored } from "../../../model/definition/read";
import { jobFields, type JobSpec, jobsRole } from "../../../model/job";
import { ownerVariable } from "../../../model/volume/volume";
import type { Steps } from "../../../ports/slices";
import { hasSameTimes, type JobRecord, newRecord } from "../../jobs/job-state";
import { stateRecords } from "../../jobs/records";
import { isOpen, type Run } from "../../jobs/run";
import { parseRecords } from "../../kit/record-reader";
import { StoredCollection } from "../../kit/stored-items";
import { differing } from "../../services/versions/history";
import { isOwn } from "../repository";
import { type Draft, pairs } from "./draft";

const stored = () => new StoredCollection(jobsRole, (value) => readStored(jobFields, value));

/** A job that exists keeps its live record, which knows every run. So only returning jobs could repeat one. */
export function* planJobs(draft: Draft): Steps {
  const { saved, live } = draft.facts;
  const before = yield* stored().reading(saved.state);
  const now = yield* stored().reading(live.state);
  const returned = new Set<string | undefined>();
  for (const [name, wanted, present] of pairs(
    Object.fromEntries(before.items),
    Object.fromEntries(now.items),
  )) {
    yield;
    if (before.unread.has(name) || staysLive(draft, wanted, present)) continue;
    if (!wanted) {
      draft.list("remove", "job", name, "its runs are stopped");
      draft.changes.push(stored().remove(name));
    } else if (present) change(draft, wanted, present);
    else {
      add(draft, wanted);
      returned.add(name);
    }
  }
  draft.addRecords((key) => returned.has(/^jobs\/runs\/([^/]+)/.exec(key)?.[1]));
}

/** The jobs of a volume follow its record, and that of the cluster has the present join key. */
function staysLive(
  draft: Draft,
  wanted: JobSpec | undefined,
  present: JobSpec | undefined,
): boolean {
  if (present && (isOwn(present) || ownerVariable in present.env)) return true;
  const volume = wanted?.env[ownerVariable];
  if (volume !== undefined) return !draft.facts.volumes.get(volume)?.record;
  return wanted !== undefined && draft.keepsForRename("job", wanted);
}

function change(draft: Draft, wanted: JobSpec, present: JobSpec): void {
  const fields = differing({ ...wanted, sinceMs: present.sinceMs }, present);
  if (fields.length === 0) return;
  // With its old start, the schedule's times since then would count as missed.
  const sinceMs = hasSameTimes(present, wanted) ? present.sinceMs : draft.facts.wallMs;
  draft.list("change", "job", wanted.name, fields.join(", "));
  draft.changes.push(stored().put(wanted.name, { ...wanted, sinceMs }));
}

/** Anything that was open or due before the restore may have run after the backup. */
function add(draft: Draft, spec: JobSpec): void {
  const { saved, wallMs, resumeJobs } = draft.facts;
  const { name, schedule, after, sinceMs } = spec;
  const key = `jobs/state/${name}`;
  const { rounds: _rounds, ...old } = recordIn(saved.records.get(key));
  const startsItself = (schedule ?? after?.[0]) !== undefined && !old.paused;
  const pauses = startsItself && !resumeJobs;
  const record: JobRecord = {
    ...old,
    ...(pauses && { paused: true }),
    sinceMs,
    decidedMs: wallMs,
    followed: {},
    notices: [],
    open: old.open.map(stopped),
  };
  const effects = [
    ...(startsItself ? [pauses ? "it is paused" : "it goes on from now"] : []),
    ...old.open.map(({ id }) => `run ${id} was open, and is not repeated`),
  ];
  if (pauses) draft.paused.push(name);
  draft.list("add", "job", name, effects.join("; "));
  draft.changes.push(stored().put(name, spec));
  draft.records.push([key, JSON.stringify(record)]);
}

/** A record that is missing or cannot be read begins anew. That repeats no run, because the job goes on from now. */
function recordIn(text = ""): JobRecord {
  return parseRecords(stateRecords, [["", text]]).found.get("") ?? newRecord();
}

/** Its parts wait for no container, so the scheduler ends the run at once. */
function stopped(run: Run): Run {
  const parts = run.parts.map((part) =>
    isOpen(part) ? { ...part, state: "waiting" as const } : part,
  );
  return {
    ...run,
    parts,
    stop: "it was open when the restored backup was made, so its end is not known",
  };
}
