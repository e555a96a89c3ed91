/** The cluster as the stream of events shows it. Views read these signals and nothing polls. */
import { batch, computed, signal } from "@preact/signals";
import type { Changes, ClusterEvent, ClusterEvents, Collection, LiveItems } from "../contract";
import { type CollectionChange, keyOf } from "../contract";
import { compareNames } from "../text/words";
import { v1 } from "./api";
import { setClock } from "./clock";
import { applyChange, groupBy } from "./collections";
import { follow } from "./follow";
import { session } from "./session";

class LiveCollection<Name extends Collection> {
  private readonly items = signal<ReadonlyMap<string, LiveItems[Name]> | undefined>(undefined);

  /** Sorted by key. */
  readonly list = computed(() =>
    [...(this.items.value ?? [])].sort(([a], [b]) => compareNames(a, b)).map(([, item]) => item),
  );

  constructor(private readonly name: Name) {}

  /** false: the agent has not sent the collection yet, so it only seems to be empty. */
  get isKnown(): boolean {
    return this.items.value !== undefined;
  }

  get size(): number {
    return this.items.value?.size ?? 0;
  }

  /** In no order, which spares sorting thousands of tasks. */
  values(): Iterable<LiveItems[Name]> {
    return this.items.value?.values() ?? [];
  }

  get(key: string): LiveItems[Name] | undefined {
    return this.items.value?.get(key);
  }

  take(changes: Changes): void {
    const change = changes[this.name] as CollectionChange<LiveItems[Name]> | undefined;
    if (change) this.items.value = applyChange(this.items.value, change, keyOf[this.name]);
  }

  forget(): void {
    this.items.value = undefined;
  }
}

export const live = {
  nodes: new LiveCollection("nodes"),
  reservations: new LiveCollection("reservations"),
  tasks: new LiveCollection("tasks"),
  ended: new LiveCollection("ended"),
  services: new LiveCollection("services"),
  domains: new LiveCollection("domains"),
  jobs: new LiveCollection("jobs"),
  volumes: new LiveCollection("volumes"),
  roles: new LiveCollection("roles"),
  activity: new LiveCollection("activity"),
  problems: new LiveCollection("problems"),
} as const satisfies { [Name in Collection]: LiveCollection<Name> };

export const tasksByNode = computed(() => groupBy(live.tasks.values(), ({ node }) => node));
export const tasksByService = computed(() => groupBy(live.tasks.values(), (task) => task.service));

export const cluster = signal<ClusterEvent | undefined>(undefined);
/** Why the stream is broken. undefined: it is not. */
export const streamProblem = signal<string | undefined>(undefined);
/** Rises whenever the stream connects, after which other requests may work again too. */
export const connections = signal(0);
/** Why some collections are missing or old. */
export const changesProblem = signal<string | undefined>(undefined);

interface MasterChange {
  readonly from: string;
  readonly to: string;
}

/** The last change of master while this page was open, until the reader dismisses it. */
export const masterChange = signal<MasterChange | undefined>(undefined);

/** Keeps the signals current. The returned function stops that, and forgets what was shown. */
export function followCluster(): () => void {
  const stop = new AbortController();
  let master: string | undefined;
  const on = {
    cluster: (event: ClusterEvent) => {
      const next = event.master?.name ?? master;
      if (master !== undefined && next !== undefined && next !== master)
        masterChange.value = { from: master, to: next };
      master = next;
      cluster.value = event;
    },
    identity: (identity: ClusterEvents["identity"]) => {
      session.value &&= { ...session.value, ...identity };
    },
    changes: takeChanges,
    beat: ({ atMs }: ClusterEvents["beat"]) => setClock(atMs),
  };
  const onOpen = (): void => {
    streamProblem.value = undefined;
    connections.value++;
  };
  const onBreak = (reason: string): void => {
    streamProblem.value = reason;
  };
  void follow<ClusterEvents>(() => v1`/events`, { on, onOpen, onBreak }, stop.signal);
  return () => {
    stop.abort();
    forgetCluster();
  };
}

function takeChanges(changes: Changes): void {
  batch(() => {
    for (const collection of Object.values(live)) collection.take(changes);
    changesProblem.value = changes.problem;
  });
}

/** The next reader at this browser may have fewer rights. */
function forgetCluster(): void {
  batch(() => {
    for (const collection of Object.values(live)) collection.forget();
    for (const state of [cluster, streamProblem, changesProblem, masterChange])
      state.value = undefined;
  });
}
