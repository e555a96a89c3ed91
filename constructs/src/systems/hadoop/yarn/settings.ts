/** Hadoop's settings for the clients and the daemons of one YARN. */
import { isLate, isRange, product } from "../../../kit";
import type { Settings } from "../site-files";
import { type Containers, type Layout, ports } from "./layout";

/** A job's jar and settings lie in `/user/NAME/.staging` while it runs. */
export const usersFolder = "/user";

/** In a ResourceManager's container. */
export const statePath = "/var/lib/yarn";

/** Every image has this folder open to all users. It is on Docker's disk, and goes with the container. */
const localPath = "/var/tmp/yarn";

/** A dead host closes no connection, so only these time-outs end a wait for it. */
const patience: Settings = {
  "yarn.resourcemanager.connect.retry-interval.ms": "1000",
  "yarn.client.nodemanager-connect.max-wait-ms": "2000",
  "yarn.client.nodemanager-connect.retry-interval-ms": "1000",
  "yarn.rpc.nm-command-timeout": "20000",
};

const ofAllDaemons: Settings = {
  "hadoop.prometheus.endpoint.enabled": "true",
  // The default starts the program `id` for each user, and no client's user is in the image.
  "hadoop.security.group.mapping": "org.apache.hadoop.security.NullGroupsMapping",
  "yarn.log-aggregation.retain-seconds": `${7 * 24 * 3600}`,
};

/**
 * A new ResourceManager never hears of a NodeManager that died with the former one. The job itself
 * must then notice that its tasks there are silent, and that their outputs are out of reach.
 */
const ofJobs: Settings = {
  "mapreduce.task.ping-for-liveliness-check.enabled": "true",
  "mapreduce.task.timeout": "45000",
  "mapreduce.task.timeout.check-interval-ms": "3000",
  "mapreduce.task.progress-report.interval": "3000",
  "mapreduce.reduce.shuffle.connect.timeout": "5000",
  "mapreduce.reduce.shuffle.read.timeout": "20000",
  "mapreduce.reduce.shuffle.maxfetchfailures": "1",
  "mapreduce.reduce.shuffle.max-fetch-failures-notifications": "2",
  "mapreduce.reduce.shuffle.retry-delay.max.ms": "2000",
  "mapreduce.am.max-attempts": "4",
  // Reducers that start early take the room of maps on the nodes that have the data.
  "mapreduce.job.reduce.slowstart.completedmaps": "1.0",
  // Until the master withdraws the request for a block's other nodes, it may get a container there too.
  "yarn.app.mapreduce.am.scheduler.heartbeat.interval-ms": "250",
  "yarn.app.mapreduce.client-am.ipc.max-retries": "1",
  "yarn.app.mapreduce.client-am.ipc.max-retries-on-timeouts": "1",
  // A client outlasts the history server's start in a failover.
  "yarn.app.mapreduce.client.max-retries": "100",
  "mapreduce.client.completion.pollinterval": "1000",
  // Version 2 shows the files of a job that has not succeeded.
  "mapreduce.fileoutputcommitter.algorithm.version": "1",
  "mapreduce.job.heap.memory-mb.ratio": "0.7",
};

/** 70 % of a MiB. */
const heapKibPerMib = 716;

/** `own` are the settings of one job. */
export function clientSettings(layout: Layout, sizes: Containers, own: Settings = {}): Settings {
  const defaults = {
    ...ofJobs,
    "mapreduce.map.memory.mb": `${sizes.taskMib}`,
    "mapreduce.reduce.memory.mb": `${sizes.taskMib}`,
    "yarn.app.mapreduce.am.resource.mb": `${sizes.masterMib}`,
    "yarn.app.mapreduce.am.command-opts": `-Xmx${product(sizes.masterMib, heapKibPerMib)}k`,
    // HDFS would miss some of the default ten copies, and hold up the stop of a DataNode for them.
    "mapreduce.client.submit.file.replication": "${dfs.replication}",
  };
  return { ...settingsWith(layout, defaults), ...own };
}

const shortWaitMs = 15_000;
const longWaitMs = 180_000;

/**
 * The scheduler does not count its wait anew after a local task, so only a wait that outlasts several
 * tasks keeps a job's last ones with their data. A block without a NodeManager would wait that long.
 */
function localityWaits({ props, nodeManagers: count }: Layout): Settings {
  const nodeManagers = isRange(count) ? count.min : count;
  const { members } = props.storage.dataNodes;
  const isKnown = !isLate(members) && !isLate(nodeManagers);
  const isBesideAll =
    nodeManagers === "everywhere" ||
    nodeManagers === members ||
    (isKnown && nodeManagers > members);
  const nodeMs = props.localityWait?.toMilliseconds() ?? (isBesideAll ? longWaitMs : shortWaitMs);
  const rackMs = isLate(nodeMs) ? shortWaitMs : Math.min(nodeMs, shortWaitMs);
  return {
    "yarn.scheduler.fair.locality-delay-node-ms": `${nodeMs}`,
    "yarn.scheduler.fair.locality-delay-rack-ms": `${rackMs}`,
  };
}

export function resourceManagerSettings(layout: Layout): Settings {
  const defaults = {
    ...ofAllDaemons,
    "yarn.nm.liveness-monitor.expiry-interval-ms": "20000",
    "yarn.am.liveness-monitor.expiry-interval-ms": "45000",
    "yarn.resourcemanager.am.max-attempts": "4",
    "yarn.resourcemanager.work-preserving-recovery.scheduling-wait-ms": "5000",
    // A browser would send its login along with a request that another site has forged.
    "yarn.resourcemanager.webapp.ui-actions.enabled": "false",
    // The Capacity Scheduler waits for a node with the data for only one round of heartbeats.
    "yarn.resourcemanager.scheduler.class":
      "org.apache.hadoop.yarn.server.resourcemanager.scheduler.fair.FairScheduler",
    "yarn.scheduler.fair.user-as-default-queue": "false",
    // The scheduler counts the wait in time only with this. Heartbeats still do the scheduling.
    "yarn.scheduler.fair.continuous-scheduling-enabled": "true",
    "yarn.scheduler.fair.continuous-scheduling-sleep-ms": "60000",
    ...localityWaits(layout),
    "yarn.scheduler.minimum-allocation-mb": "128",
    "yarn.resource-types.memory-mb.increment-allocation": "1",
    // YARN lowers these two to the size of its largest NodeManager.
    "yarn.scheduler.maximum-allocation-mb": `${4 * 1024 * 1024}`,
    "yarn.scheduler.maximum-allocation-vcores": "1024",
  };
  return {
    ...settingsWith(layout, defaults),
    ...layout.props.storage.racks.settings,
    ...recovery(layout),
    "yarn.resourcemanager.bind-host": "${env.HOST}",
    "mapreduce.jobhistory.bind-host": "${env.HOST}",
    "mapreduce.jobhistory.admin.address": `\${env.HOST}:${ports.historyAdmin}`,
  };
}

function recovery({ name, zookeeper }: Layout): Settings {
  const stores = "org.apache.hadoop.yarn.server.resourcemanager.recovery";
  return {
    "yarn.resourcemanager.recovery.enabled": "true",
    ...(zookeeper
      ? {
          "yarn.resourcemanager.store.class": `${stores}.ZKRMStateStore`,
          "yarn.resourcemanager.ha.id": "rm${env.COVEY_MEMBER}",
          "hadoop.zk.address": "${env.ZOOKEEPER_CONNECT}",
          "yarn.resourcemanager.zk-state-store.parent-path": `/yarn/${name}`,
        }
      : {
          "yarn.resourcemanager.store.class": `${stores}.FileSystemRMStateStore`,
          "yarn.resourcemanager.fs.state-store.uri": `file://${statePath}/state`,
        }),
  };
}

export function nodeManagerSettings(layout: Layout): Settings {
  const disk = "yarn.nodemanager.disk-health-checker";
  const defaults = {
    ...ofAllDaemons,
    "yarn.nodemanager.aux-services": "mapreduce_shuffle",
    "yarn.nodemanager.local-dirs": `${localPath}/local`,
    "yarn.nodemanager.log-dirs": `${localPath}/logs`,
    // Java reserves far more addresses than it uses.
    "yarn.nodemanager.vmem-check-enabled": "false",
    // By default a disk counts as full at 90 %, however much room that leaves.
    [`${disk}.disk-utilization-threshold.enabled`]: "false",
    [`${disk}.min-free-space-per-disk-mb`]: "1024",
    [`${disk}.min-free-space-per-disk-watermark-high-mb`]: "2048",
    [`${disk}.interval-ms`]: "10000",
    "yarn.nodemanager.env-whitelist":
      "JAVA_HOME,HADOOP_HOME,HADOOP_COMMON_HOME,HADOOP_HDFS_HOME,HADOOP_YARN_HOME,HADOOP_MAPRED_HOME,HADOOP_CONF_DIR,CLASSPATH_PREPEND_DISTCACHE,PATH,LANG,TZ",
  };
  const settings = settingsWith(layout, defaults);
  return {
    ...settings,
    ...layout.props.storage.racks.settings,
    "yarn.nodemanager.env-whitelist": `${settings["yarn.nodemanager.env-whitelist"]},YARN_MASTER_PORTS`,
    "yarn.nodemanager.resource.memory-mb": `${layout.offer.mib}`,
    "yarn.nodemanager.resource.cpu-vcores": `${layout.offer.cores}`,
    "yarn.nodemanager.hostname": "${env.HOST}",
    "yarn.nodemanager.address": "${env.HOST}:${env.PORT_RPC}",
    "yarn.nodemanager.webapp.address": "${env.HOST}:${env.PORT_WEB}",
    "yarn.nodemanager.localizer.address": "${env.HOST}:${env.PORT_LOCALIZER}",
    "yarn.app.mapreduce.am.job.client.port-range": "${env.YARN_MASTER_PORTS}",
    "yarn.app.mapreduce.am.webapp.port-range": "${env.YARN_MASTER_PORTS}",
    "mapreduce.shuffle.port": "${env.PORT_SHUFFLE}",
  };
}

function settingsWith(layout: Layout, defaults: Settings): Settings {
  const { folder, active, props } = layout;
  const history = `${active}.service.consul`;
  return {
    ...props.storage.clientSettings,
    ...patience,
    "yarn.log-aggregation-enable": "true",
    "yarn.nodemanager.remote-app-log-dir": `${folder}/logs`,
    "mapreduce.jobhistory.intermediate-done-dir": `${folder}/finished`,
    "mapreduce.jobhistory.done-dir": `${folder}/history`,
    ...defaults,
    ...layout.ownSettings,
    ...addresses(layout),
    "mapreduce.framework.name": "yarn",
    "yarn.app.mapreduce.am.staging-dir": usersFolder,
    "mapreduce.jobhistory.address": `${history}:${ports.history}`,
    "mapreduce.jobhistory.webapp.address": `${history}:${ports.historyWeb}`,
    "yarn.log.server.url": `http://${history}:${ports.historyWeb}/jobhistory/logs`,
  };
}

function addresses({ name, resourceManagers }: Layout): Settings {
  const [first = "", second] = resourceManagers;
  if (second === undefined) return { "yarn.resourcemanager.hostname": first };
  return {
    "yarn.resourcemanager.ha.enabled": "true",
    "yarn.resourcemanager.cluster-id": name,
    "yarn.resourcemanager.ha.rm-ids": "rm0,rm1",
    "yarn.resourcemanager.hostname.rm0": first,
    "yarn.resourcemanager.hostname.rm1": second,
    // An application master's page does not derive these from the names above.
    "yarn.resourcemanager.webapp.address.rm0": `${first}:${ports.web}`,
    "yarn.resourcemanager.webapp.address.rm1": `${second}:${ports.web}`,
  };
}
