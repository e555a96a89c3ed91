import type { BackOff } from "../../model/back-off";
import type { CatalogPlace } from "./catalog-entry";
import type { CatalogSyncOptions } from "./catalog-sync";
import type { EngineWatchOptions } from "./engine-watch";
import type { ProbePace } from "./health-watch";
import { garbageDefaults } from "../../model/node/garbage";
import type { GarbageTerms } from "../../model/node/garbage";
import type { GarbageRules } from "../reconcile/garbage";
import type { HousekeepingOptions } from "./housekeeping";
import type { TaskLoopOptions } from "./task-loop";

export interface WorkerOptions {
  readonly node: string;
  /** The address at which the tasks' ports are published, probed and shown in the catalog. */
  readonly address: string;
  /**
   * How many containers are created, started or removed at once. More only adds latency, because
   * Docker handles about 4 in parallel. Default 4.
   */
  readonly concurrency?: number | undefined;
  /**
   * How long an ended container stays after its end was acknowledged. Removing it earlier would
   * delay the start of its successor. Default 2 s.
   */
  readonly removeAfterMs?: number | undefined;
  /**
   * How long load balancers take to follow the catalog: they ask it every half second, and finish
   * requests that they have begun. A task runs on for this long after it has left the catalog.
   * Default 1.5 s.
   */
  readonly drainMs?: number | undefined;
  /** The most tasks, including ended ones that await their acknowledgement. Default 2000. */
  readonly maxTasks?: number | undefined;
  readonly garbage?: Partial<GarbageTerms> | undefined;
  /** How often housekeeping runs. Default 60 s. */
  readonly housekeepingMs?: number | undefined;
}

export interface CompiledWorkerOptions {
  readonly node: string;
  readonly address: string;
  readonly concurrency: number;
  readonly maxTasks: number;
  readonly stopsAtOnce: number;
  /** How many commands of health checks run at once. */
  readonly commandsAtOnce: number;
  readonly removeAfterMs: number;
  readonly drainMs: number;
  /** How many ended tasks are remembered. */
  readonly goneKept: number;
  /** How long a start waits for the catalog, and again for the first probes of adopted tasks. */
  readonly adoptionMs: number;
  /** The longest a kill waits for its catalog entry to be removed. */
  readonly catalogPatienceMs: number;
  /** How long leaving may take beyond the longest grace period. */
  readonly leaveMs: number;
  readonly resend: BackOff;
  readonly loop: TaskLoopOptions;
  readonly engine: EngineWatchOptions;
  readonly probe: ProbePace;
  readonly place: CatalogPlace;
  readonly catalog: Omit<CatalogSyncOptions, "isStray">;
  readonly housekeeping: HousekeepingOptions;
}

export function compileWorkerOptions(options: WorkerOptions): CompiledWorkerOptions {
  const { node, address, concurrency = 4, maxTasks = 2000 } = options;
  const { removeAfterMs = 2000, drainMs = 1500 } = options;
  const { garbage, housekeepingMs = 60_000 } = options;
  return Object.freeze({
    node,
    address,
    concurrency,
    maxTasks,
    stopsAtOnce: 32,
    commandsAtOnce: 8,
    removeAfterMs,
    drainMs,
    goneKept: 4096,
    adoptionMs: 2000,
    catalogPatienceMs: 1000,
    leaveMs: 30_000,
    resend: { firstMs: 1000, maxMs: 30_000 },
    loop: { retry: { firstMs: 1000, maxMs: 30_000 }, launchPatienceMs: 30_000 },
    engine: { pingMs: 5000, lookMs: 15_000, auditMs: 60_000 },
    probe: { quickMs: 100, quickForMs: 10_000 },
    place: { node, address, ttlMs: 120_000 },
    housekeeping: {
      everyMs: housekeepingMs,
      rules: garbageRules({ ...garbageDefaults, ...garbage }),
    },
    // A refresh is one call for each task. The master removes the entries of a dead node, so the
    // TTL matters only if there is no master.
    catalog: { refreshMs: 45_000, compareMs: 15_000, retry: { firstMs: 500, maxMs: 15_000 } },
  });
}

const hourMs = 3_600_000;

function garbageRules({ endedHours, imageUnusedHours, ...rest }: GarbageTerms): GarbageRules {
  return {
    ...rest,
    endedForMs: endedHours * hourMs,
    imageUnusedForMs: imageUnusedHours * hourMs,
    /** As kubelet's minimum-image-ttl-duration. */
    leastAgeMs: 120_000,
  };
}
