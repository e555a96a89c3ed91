/** Hadoop's settings for the clients and the members of one HDFS. */
import type { Settings } from "../site-files";
import { type Layout, tenHeartbeatsMs } from "./layout";

/**
 * A host that loses power closes no connection, so only these time-outs end a wait for it. Hadoop adds
 * 5 s for each DataNode of a pipeline to the first two, which makes 22 s for three.
 */
const patience: Settings = {
  "dfs.client.socket-timeout": "7000",
  "dfs.datanode.socket.write.timeout": "7000",
  "ipc.client.connect.timeout": "2000",
  "ipc.client.connect.max.retries.on.timeouts": "3",
  "ipc.client.rpc-timeout.ms": "10000",
  "ipc.ping.interval": "10000",
  // A client asks the NameNodes in turn, for about two minutes.
  "dfs.client.failover.sleep.max.millis": "1500",
  "dfs.client.failover.max.attempts": "80",
  // A reader outlasts the restart of the only DataNode that has its block.
  "dfs.client.max.block.acquire.failures": "6",
  "dfs.client.block.write.locateFollowingBlock.retries": "8",
  // A writer goes on with fewer copies if no DataNode is left to replace a dead one.
  "dfs.client.block.write.replace-datanode-on-failure.best-effort": "true",
};

const ofAllMembers: Settings = {
  // A large block report takes longer than a client's call.
  "ipc.client.rpc-timeout.ms": "30000",
  "hadoop.prometheus.endpoint.enabled": "true",
  // The default starts the program `id` for each user, and no client's user is in a member's image.
  "hadoop.security.group.mapping": "org.apache.hadoop.security.NullGroupsMapping",
};

export function clientSettings(layout: Layout): Settings {
  return { ...patience, ...layout.ownSettings, ...replication(layout), ...addresses(layout) };
}

export function nameNodeSettings(layout: Layout): Settings {
  const defaults = {
    "dfs.namenode.datanode.registration.ip-hostname-check": "false",
    "dfs.namenode.stale.datanode.interval": "10000",
    "dfs.namenode.avoid.read.stale.datanode": "true",
    "dfs.namenode.avoid.write.stale.datanode": "true",
    "dfs.namenode.safemode.extension": "3000",
    "dfs.namenode.decommission.interval": "3",
    // By default a DataNode copies two blocks in 3 s, however small they are.
    "dfs.namenode.replication.work.multiplier.per.iteration": "20",
    "dfs.namenode.replication.max-streams": "20",
    "dfs.namenode.replication.max-streams-hard-limit": "40",
    "dfs.namenode.reconstruction.pending.timeout-sec": "60",
    ...(layout.hasFailover ? failoverDefaults : smallDefaults),
  };
  return memberSettings(layout, defaults, {
    ...replication(layout),
    "dfs.namenode.name.dir": "file:///data/name",
    "dfs.namenode.checkpoint.dir": "file:///data/checkpoint",
    "dfs.hosts.exclude": "/data/leaving",
    "dfs.namenode.heartbeat.recheck-interval": `${Math.round((layout.deadAfterMs - tenHeartbeatsMs) / 2)}`,
    // The DataNode tries again, which is better than a wrong rack.
    "dfs.namenode.reject-unresolved-dn-topology-mapping": "true",
    ...(layout.hasFailover && {
      ...journal(layout),
      "dfs.ha.namenode.id": "nn${env.COVEY_MEMBER}",
      "ha.zookeeper.quorum": "${env.ZOOKEEPER_CONNECT}",
      // The JournalNodes let only one NameNode write, and a dead host could confirm no fencing.
      "dfs.ha.fencing.methods": "shell(true)",
    }),
  });
}

/** The NameNode would drop a checkpoint that comes within this period, and not say so. */
const smallDefaults: Settings = { "dfs.namenode.checkpoint.period": "1" };

const failoverDefaults: Settings = {
  "ha.zookeeper.session-timeout.ms": "10000",
  "ha.failover-controller.graceful-fence.connection.retries": "0",
  // The standby reads only finished segments, and a JournalNode rejoins only with a new one.
  "dfs.ha.log-roll.period": "30",
  "dfs.ha.tail-edits.period": "3",
  "dfs.namenode.max.extra.edits.segments.retained": "500",
};

export function journalNodeSettings(layout: Layout): Settings {
  const { ports } = layout;
  const defaults = { "dfs.journalnode.sync.interval": "20000" };
  return memberSettings(layout, defaults, {
    ...journal(layout),
    "dfs.journalnode.edits.dir": "/data/journal",
    "dfs.journalnode.rpc-address": onHost(ports.journalNode),
    "dfs.journalnode.http-address": onHost(ports.journalNodeWeb),
  });
}

export function dataNodeSettings(layout: Layout): Settings {
  const { ports } = layout;
  const defaults = {
    // Without this, a power cut of all hosts loses blocks of files that were closed just before.
    "dfs.datanode.synconclose": "true",
    // By default a DataNode refuses blocks for its last GiB, while the NameNode still sends them.
    "dfs.datanode.round-robin-volume-choosing-policy.additional-available-space": "0",
  };
  return memberSettings(layout, defaults, {
    ...replication(layout),
    "dfs.datanode.data.dir": "file:///data/blocks",
    // YARN and Spark compare this text with the names of their workers.
    "dfs.datanode.hostname": "${env.HOST}",
    "dfs.datanode.address": onHost(ports.dataNode),
    "dfs.datanode.http.address": onHost(ports.dataNodeWeb),
    "dfs.datanode.ipc.address": onHost(ports.dataNodeAdmin),
  });
}

function memberSettings(layout: Layout, defaults: Settings, fixed: Settings): Settings {
  const { ownSettings, hasFailover, ports } = layout;
  return {
    ...patience,
    ...ofAllMembers,
    ...defaults,
    ...ownSettings,
    ...addresses(layout),
    ...(hasFailover && {
      "dfs.ha.automatic-failover.enabled": "true",
      "dfs.ha.zkfc.port": `${ports.failover}`,
    }),
    ...fixed,
  };
}

function replication(layout: Layout): Settings {
  return { "dfs.replication": `${layout.replication}` };
}

/** The small form has a name service too, so that both forms have the same URI and clients retry. */
function addresses({ name, nameNodes, hasFailover, ports }: Layout): Settings {
  const ofNameNodes = nameNodes.flatMap((host, number): [string, string][] => {
    const suffix = hasFailover ? `${name}.nn${number}` : name;
    return [
      [`dfs.namenode.rpc-address.${suffix}`, `${host}:${ports.nameNode}`],
      [`dfs.namenode.http-address.${suffix}`, `${host}:${ports.nameNodeWeb}`],
    ];
  });
  return {
    "fs.defaultFS": `hdfs://${name}`,
    "dfs.nameservices": name,
    ...(hasFailover && { [`dfs.ha.namenodes.${name}`]: "nn0,nn1" }),
    ...Object.fromEntries(ofNameNodes),
    [`dfs.client.failover.proxy.provider.${name}`]:
      "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider",
  };
}

function journal({ name, journalNodes, ports }: Layout): Settings {
  const all = journalNodes.map((host) => `${host}:${ports.journalNode}`);
  return { "dfs.namenode.shared.edits.dir": `qjournal://${all.join(";")}/${name}` };
}

function onHost(port: number): string {
  return `\${env.HOST}:${port}`;
}
