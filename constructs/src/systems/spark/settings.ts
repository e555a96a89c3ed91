import { isLate } from "../../kit";

/** Spark's properties, such as `spark.sql.shuffle.partitions`, and their values. */
export type Settings = Readonly<Record<string, string>>;

const prometheus = "sink.prometheusServlet";

/** Masters, workers and drivers must agree on these. */
export const commonSettings: Settings = {
  "spark.authenticate": "true",
  "spark.network.crypto.enabled": "true",
  "spark.network.crypto.authEngineVersion": "2",
  "spark.network.crypto.saslFallback": "false",
  // The class of program/WebLogin.java.
  "spark.ui.filters": "WebLogin",
  // The leader's page shows those of workers and applications, so one listener serves all.
  "spark.ui.reverseProxy": "true",
  // A browser would send its login along with a request that another site has forged.
  "spark.ui.killEnabled": "false",
  "spark.decommission.enabled": "true",
  [`spark.metrics.conf.*.${prometheus}.class`]: "org.apache.spark.metrics.sink.PrometheusServlet",
  [`spark.metrics.conf.*.${prometheus}.path`]: "/metrics/prometheus",
  [`spark.metrics.conf.applications.${prometheus}.path`]: "/metrics/applications/prometheus",
};

export const daemonSettings: Settings = {
  // Spark would move on to the next port, where nobody looks for it.
  "spark.port.maxRetries": "0",
  // Half of Spark's default. It applies to a worker that hangs on a host that lives.
  "spark.worker.timeout": "30",
};

export const masterSettings: Settings = {
  // The class of program/master/Recovery.java.
  "spark.deploy.recoveryMode": "CUSTOM",
  "spark.deploy.recoveryMode.factory": "Recovery",
  // The REST server starts any program for anybody: it does not know the shared secret.
  "spark.master.rest.enabled": "false",
  "spark.master.ui.decommission.allow.mode": "DENY",
};

export const driverSettings: Settings = {
  "spark.log.level": "WARN",
  "spark.storage.decommission.enabled": "true",
  // The class of program/ApplicationWatch.java, for the driver and its executors.
  "spark.metrics.conf.*.source.covey.class": "ApplicationWatch",
  // The kernel accepts a connection even for a paused executor, and a task tries four times. After
  // each try it asks the driver whether the executor is lost.
  "spark.shuffle.io.connectionCreationTimeout": "5s",
  "spark.executor.logs.rolling.strategy": "size",
  "spark.executor.logs.rolling.maxSize": `${10 * 1024 * 1024}`,
  "spark.executor.logs.rolling.maxRetainedFiles": "3",
};

/** With workers that come and go. `offer`: what each has for executors. */
export function elasticSettings(offer: { cores: number; heapMib: number }): Settings {
  return {
    "spark.dynamicAllocation.enabled": "true",
    // It would keep an executor for as long as that has shuffle data, which moves to others instead.
    "spark.dynamicAllocation.shuffleTracking.enabled": "false",
    // The last executor would have nobody to take its data.
    "spark.dynamicAllocation.minExecutors": "1",
    "spark.dynamicAllocation.executorIdleTimeout": "30s",
    // A fetch from an executor that was decommissioned does not count against its stage.
    "spark.scheduler.maxRetainedRemovedDecommissionExecutors": "1000",
    // program/ApplicationWatch.java counts the workers that the tasks need by these two.
    "spark.covey.worker.cores": `${offer.cores}`,
    "spark.covey.worker.memory": `${offer.heapMib}m`,
  };
}

/** Drivers write their events into this folder of HDFS. */
export function eventLogSettings(folder: string): Settings {
  return { "spark.eventLog.enabled": "true", "spark.eventLog.dir": folder };
}

export function historySettings(folder: string): Settings {
  return {
    "spark.port.maxRetries": "0",
    "spark.history.fs.logDirectory": folder,
    "spark.history.fs.cleaner.enabled": "true",
    "spark.history.fs.cleaner.maxAge": "30d",
    // The pages of these applications lie in the heap. Others are read again when somebody asks.
    "spark.history.retainedApplications": "10",
  };
}

/** Spark fetches packages into the home folder, which the official image's user does not have. */
export function packageSettings(conf: Settings): Settings {
  return "spark.jars.packages" in conf ? { "spark.jars.ivy": "/tmp/ivy" } : {};
}

/** Properties that `conf` must not have, each with the way out. */
const ownedProperties: Settings = {
  "spark.authenticate.secret": "leave it out: conf is not kept secret, and Covey generates one",
  "spark.master": "leave it out: a driver finds the masters in DNS",
  "spark.submit.deployMode": "leave it out: the job's container is the driver",
  "spark.driver.memory": "set memory of submit",
  "spark.cores.max": "set cores of submit",
  "spark.executor.cores": "set executorCores of submit",
  "spark.executor.memory": "set executorMemory of submit",
};

/**
 * Returns a user's `conf`.
 * @throws Error for a name that Spark would ignore, or whose value follows from other props
 */
export function checkedConf(title: string, conf: Settings = {}): Settings {
  if (isLate(conf))
    throw new Error(
      `${title}: conf as a whole is known only later; write out its names, of which the values may be late`,
    );
  for (const name of Object.keys(conf)) {
    if (!/^spark\.[^\s=:\\]+$/.test(name))
      throw new Error(
        `${title}: conf has '${name}', but a property of Spark begins with 'spark.' and has no blank, '=' or ':'; Hadoop's properties take the prefix 'spark.hadoop.'`,
      );
    const wayOut = ownedProperties[name];
    if (wayOut !== undefined)
      throw new Error(`${title}: conf has '${name}', which Covey sets; ${wayOut}`);
  }
  return conf;
}

/** The text of a Java properties file. */
export function propertiesOf(settings: Settings): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${escaped(value)}`)
    .join("\n");
}

/** Users without a type checker give numbers and booleans, too. */
function escaped(value: unknown): string {
  return String(value).replaceAll("\\", "\\\\").replaceAll("\n", "\\n").replaceAll("\r", "\\r");
}
