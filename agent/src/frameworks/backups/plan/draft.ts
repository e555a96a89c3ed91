import type { RestoreChange } from "../../../contract/backup";
import type { Contents } from "../../../model/backup/contents";
import type { DesiredChange, DesiredState } from "../../../model/desired-state";
import type { Returning } from "../../volumes/returning";

export interface Side extends Omit<Contents, "state"> {
  readonly state: DesiredState;
}

export interface Facts {
  readonly saved: Side;
  readonly live: Side;
  /** The declared volumes of the backup, by name. */
  readonly volumes: ReadonlyMap<string, Returning>;
  /** The live store goes on from the backup's. false: it is new, or was emptied. */
  readonly isOwnPast: boolean;
  readonly resumeJobs: boolean;
  readonly wallMs: number;
}

/** The plan of a restore, to which each kind of object adds its part. */
export class Draft {
  readonly listed: RestoreChange[] = [];
  readonly changes: DesiredChange[] = [];
  readonly records: [key: string, text?: string][] = [];
  /**
   * Records that no framework acts on. They are added before the restore is decided, because a journal
   * with all of them could take a new master so long to parse that it loses its lease.
   */
  readonly past = new Map<string, string>();
  /** As `Journal.seen`. */
  readonly seen: Record<string, unknown> = {};
  readonly keys = new Map<string, string>();
  readonly paused: string[] = [];
  /** Services whose tokens in Consul end. */
  readonly revoked: string[] = [];

  constructor(readonly facts: Facts) {}

  list(action: RestoreChange["action"], kind: string, name: string, effect = ""): void {
    this.listed.push({ kind, name, action, effect });
  }

  /** Adds the chosen records of the backup that the store lacks. */
  addRecords(isChosen: (key: string, text: string) => boolean): void {
    const { saved, live } = this.facts;
    for (const [key, text] of saved.records) {
      if (live.records.has(key) || !isChosen(key, text)) continue;
      if (/^(audit|jobs\/runs|services\/history)\//.test(key)) this.past.set(key, text);
      else this.records.push([key, text]);
    }
  }

  /** A value that the backup has but that cannot be read must not look like a deletion. */
  isUnread(place: string): boolean {
    return this.facts.saved.state.unread?.[place] !== undefined;
  }

  /** Lists it as kept if it mounts a volume that has another name by now. */
  keepsForRename(kind: string, { name, volumes = [] }: Mounting): boolean {
    const found = volumes.find(
      ({ volume }) => this.facts.volumes.get(volume)?.source === "renamed",
    );
    if (found) this.list("keep", kind, name, `its volume '${found.volume}' was renamed`);
    return found !== undefined;
  }
}

interface Mounting {
  readonly name: string;
  readonly volumes?: readonly { readonly volume: string }[] | undefined;
}

type ByName<T> = Readonly<Record<string, T>>;

/** Each name of either side, in order, with its two values. */
export function pairs<T>(
  saved: ByName<T> = {},
  live: ByName<T> = {},
): [string, T | undefined, T | undefined][] {
  const [before, now] = [new Map(Object.entries(saved)), new Map(Object.entries(live))];
  const names = [...new Set([...before.keys(), ...now.keys()])].sort();
  return names.map((name) => [name, before.get(name), now.get(name)]);
}
