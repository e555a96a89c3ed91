import { Fn, Token } from "../../engine";
import { isLate } from "../../kit";

export type StormSetting =
  string | number | boolean | null | readonly StormSetting[] | StormSettings;

/** Storm's settings, such as `topology.max.spout.pending`, and their values as in storm.yaml. */
export interface StormSettings {
  readonly [name: string]: StormSetting;
}

/** Users may change these. */
export const defaultSettings: StormSettings = {
  // A dead supervisor must have left ZooKeeper before its workers time out, or it gets them again.
  "storm.zookeeper.session.timeout": 10_000,
  "storm.zookeeper.connection.timeout": 10_000,
  "nimbus.task.timeout.secs": 20,
  "nimbus.monitor.freq.secs": 3,
  // A worker that has just been assigned counts as alive for this long, even on a dead host.
  "nimbus.task.launch.secs": 40,
  // A new leader moves no worker until all supervisors have reported. Storm's default is 600.
  "supervisor.worker.heartbeats.max.timeout.secs": 15,
  "task.refresh.poll.secs": 3,
  // Supervisors call Nimbus every second, so a call that fails need not be repeated for long.
  "storm.nimbus.retry.times": 1,
  "storm.nimbus.retry.interval.millis": 200,
  "storm.nimbus.retry.intervalceiling.millis": 1000,
  // A nimbus that has missed a topology's code copies it this soon.
  "nimbus.code.sync.freq.secs": 5,
  // These reports tell how long each worker has run.
  "executor.metrics.frequency.secs": 5,
  // Nothing reads this store, and RocksDB cannot load its library from a folder in memory.
  "storm.metricstore.class": "org.apache.storm.metricstore.NoOpMetricStore",
  "topology.worker.logwriter.childopts": "-Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
};

const leaveOut = "leave it out";

/** Settings that `conf` must not have, each with the way out. */
const owned: Readonly<Record<string, string>> = {
  "nimbus.seeds": leaveOut,
  "nimbus.thrift.port": "set port of addStorm",
  "nimbus.childopts": "set nimbusMemory of addStorm",
  "storm.local.hostname": leaveOut,
  "storm.local.dir": leaveOut,
  "storm.log.dir": leaveOut,
  "storm.log4j2.conf.dir": leaveOut,
  "storm.zookeeper.servers": "set zookeeper of addStorm",
  "storm.zookeeper.port": "set zookeeper of addStorm",
  "supervisor.childopts": leaveOut,
  "supervisor.thrift.port": leaveOut,
  "supervisor.slots.ports": "set memory and workerMemory of addStorm",
  "worker.heap.memory.mb": "set workerMemory of addStorm",
  "worker.childopts": "set workerMemory of addStorm, or topology.worker.childopts",
  "topology.name": "it is the first argument of addTopology",
  "topology.version": "set revision of addTopology",
  "topology.workers": "set workers of addTopology",
  "topology.min.replication.count": leaveOut,
};

/**
 * Returns a user's `conf`.
 * @throws Error for a setting that follows from other props
 */
export function checkedConf(title: string, conf: StormSettings = {}): StormSettings {
  if (isLate(conf))
    throw new Error(
      `${title}: conf as a whole is known only later; write out its names, of which the values may be late`,
    );
  for (const [name, wayOut] of Object.entries(owned))
    if (Object.hasOwn(conf, name))
      throw new Error(`${title}: conf has '${name}', which Covey sets; ${wayOut}`);
  return conf;
}

/** JSON, in which Terraform encodes the values that only it knows. */
export function jsonOf(value: StormSetting): string {
  if (Token.isUnresolved(value)) return Fn.jsonencode(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(jsonOf).join(",")}]`;
  const entries = Object.entries(value).map(([name, one]) => `${jsonOf(name)}:${jsonOf(one)}`);
  return `{${entries.join(",")}}`;
}
