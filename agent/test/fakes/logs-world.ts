import { constants, gunzipSync, gzipSync } from "node:zlib";
import { outputCopiesOf } from "../../src/model/task/output-copies";
import type { LogsWorld } from "../../src/node/logs/node-logs";
import type { Clock } from "../../src/ports/clock";
import type { Gzip } from "../../src/ports/log-search";
import type { FakeLog } from "./fake-log";
import { MemoryShelf } from "./memory-shelf";
import { silentLog } from "./silent-log";

/** Threads would not keep to simulated time. */
export const syncGzip: Gzip = {
  pack: (data) => Promise.resolve(gzipSync(data, { level: 1 })),
  unpack: (data) => Promise.resolve(gunzipSync(data, { finishFlush: constants.Z_SYNC_FLUSH })),
};

export function logShelves(clock: Clock): Record<keyof LogsWorld["shelves"], MemoryShelf> {
  const shelf = () => new MemoryShelf(clock);
  return { week: shelf(), instances: shelf(), jobs: shelf() };
}

/** A node that knows no other, with these logs by container. */
export function logsWorld(clock: Clock, logs: ReadonlyMap<string, FakeLog>): LogsWorld {
  const that = (isRunning: boolean) =>
    [...logs.values()].filter(({ state }) => (state === "TASK_RUNNING") === isRunning);
  const endedOf = ({ container: id, spec }: FakeLog) => ({
    id,
    taskId: spec.id,
    owner: undefined,
    endedAtMs: clock.wallMs(),
    copies: outputCopiesOf(spec),
  });
  const silent = () => Promise.reject(new Error("no answer"));
  return {
    self: "n1",
    clock,
    log: silentLog,
    members: () => [],
    open: (id) => Promise.resolve(logs.get(id)),
    shelves: logShelves(clock),
    gzip: syncGzip,
    budgetMiB: undefined,
    tasks: () => that(true).map(({ record }) => record),
    ended: () => Promise.resolve(that(false).map(endedOf)),
    askAboutInstances: silent,
    dial: () => ({ keep: silent, find: silent }),
  };
}
