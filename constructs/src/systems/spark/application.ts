import { atLeast, isLate, isRange, Job, Size } from "../../kit";
import type { Image, JobProps } from "../../kit";
import { applicationFiles } from "./installation";
import type { Installation } from "./installation";
import {
  checkedConf,
  driverSettings,
  elasticSettings,
  eventLogSettings,
  packageSettings,
} from "./settings";
import type { Settings } from "./settings";
import { heapMibOf, leastHeapMib } from "./shares";
import type { Share } from "./shares";

const driverPath = "/program/driver.sh";

/** The driver's command and network are Spark's, and one run has one driver. */
type Fixed = "command" | "network" | "port" | "ports" | "everywhere" | "parallel";

/** An application of Spark. The props that every job has describe its driver. */
export interface SparkApplication extends Omit<JobProps, Fixed | "image"> {
  /**
   * A Python file or a jar: a path in the driver's container, `local:///PATH` for a file that the
   * workers have, too, or `hdfs:///PATH` in the Spark's `storage`.
   */
  readonly application: string;
  /** The class of a jar that has `main`. @default the one in the jar's manifest */
  readonly mainClass?: string;
  /** The application's arguments. `covey run JOB -- MORE` adds to them. @default none */
  readonly args?: readonly string[];
  /** The driver's image, with the same Spark and Python as the workers. @default the workers' */
  readonly image?: string | Image;
  /**
   * Text files in the driver's container, as for any job, such as a small application. `submit` adds
   * the driver's own program, in `/program`.
   * @default none
   */
  readonly files?: NonNullable<JobProps["files"]>;
  /** The driver's processors. @default 1 */
  readonly cpus?: number;
  /** The driver's memory. @default 1 GiB */
  readonly memory?: Size;
  /** Time from the signal TERM, which asks the driver to end, to KILL. @default 30000 */
  readonly killGraceMs?: number;
  /** The most cores of all executors together. @default all that are free */
  readonly cores?: number;
  /** The cores of each executor. @default all of a worker */
  readonly executorCores?: number;
  /** The heap of each executor. @default all that a worker offers */
  readonly executorMemory?: Size;
  /** Spark's properties, on top of those of `addSpark`. They are not kept secret. @default none */
  readonly conf?: Settings;
}

/**
 * The job whose container is the application's driver.
 * @throws Error if no worker could ever start an executor for it: Spark would wait for ever
 */
export function driverJob(spark: Installation, props: SparkApplication): JobProps {
  const {
    application,
    mainClass,
    args = [],
    cores,
    executorCores = spark.offer.cores,
    executorMemory,
    conf,
    memory = Size.gibibytes(1),
    ...job
  } = props;
  const where = `${spark.title}, application '${application}'`;
  checkApplication(where, application);
  const executor = {
    cores: atLeast(where, "executorCores", executorCores, 1),
    heapMib: executorMemory?.toMebibytes() ?? spark.offer.heapMib,
  };
  checkExecutor(where, executor, spark.offer);
  if (cores !== undefined) checkCores(where, cores, executor);
  const ownConf = checkedConf(where, conf);
  const settings = {
    ...driverSettings,
    ...(isRange(spark.props.workers) && elasticSettings(spark.offer)),
    ...(spark.eventLogs !== undefined && eventLogSettings(spark.eventLogs)),
    ...packageSettings({ ...spark.props.conf, ...ownConf }),
    "spark.driver.memory": `${heapMibOf("driver", memory, `${where}: memory`)}m`,
    "spark.executor.cores": `${executor.cores}`,
    "spark.executor.memory": `${executor.heapMib}m`,
    ...(cores !== undefined && { "spark.cores.max": `${cores}` }),
  };
  const driver = spark.container(["driver.sh", ...applicationFiles], settings, ownConf);
  // The job's own `env` may name another user of HDFS.
  const client = spark.withStorage(job);
  return {
    ...driver,
    cpus: 1,
    memory,
    // A driver that is stopped tells its executors and the master.
    killGraceMs: 30_000,
    ...job,
    command: [...(mainClass === undefined ? [] : ["--class", mainClass]), application, ...args],
    ports: ["driver", "blocks", "web"].map((name) => ({ name, port: 0 })),
    env: { ...client.env, ...driver.env },
    secrets: { ...job.secrets, ...driver.secrets },
    files: { ...client.files, ...driver.files },
    container: { ...job.container, entrypoint: ["bash", driverPath] },
  };
}

/** A message for each job of this Spark whose own `files` have replaced those from `submit`. */
export function lostDrivers({ name, title }: Installation, declared: readonly unknown[]): string[] {
  return declared
    .filter((one) => one instanceof Job)
    .filter(({ env, files }) => env["SPARK_MASTERS"] === name && !(driverPath in files))
    .filter(({ container }) => container?.entrypoint?.includes(driverPath))
    .map(
      (job) =>
        `${title}: job '${job.name}' sets files beside the result of submit, which drops the driver's program; pass them to submit instead: spark.submit({ application, files })`,
    );
}

function checkApplication(where: string, application: string): void {
  if (!application || application.startsWith("-"))
    throw new Error(
      `${where}: application must be a Python file or a jar, such as 'local:///opt/jobs/count.py'; options of spark-submit go into conf`,
    );
}

function checkExecutor(where: string, executor: Share, offer: Share): void {
  if (exceeds(executor.cores, offer.cores))
    throw new RangeError(
      `${where}: executorCores is ${executor.cores}, but a worker has ${offer.cores}; ask for fewer, or raise cpus of addSpark`,
    );
  if (exceeds(executor.heapMib, offer.heapMib))
    throw new RangeError(
      `${where}: executorMemory is ${executor.heapMib} MiB, but a worker offers ${offer.heapMib} MiB; ask for less, or raise memory of addSpark`,
    );
  if (exceeds(leastHeapMib, executor.heapMib))
    throw new RangeError(
      `${where}: executorMemory is ${executor.heapMib} MiB, must be ${leastHeapMib} MiB or more`,
    );
}

function checkCores(where: string, cores: number, executor: Share): void {
  if (exceeds(executor.cores, atLeast(where, "cores", cores, 1)))
    throw new RangeError(
      `${where}: cores is ${cores}, but one executor takes ${executor.cores}; allow more cores, or lower executorCores`,
    );
}

function exceeds(amount: number, limit: number): boolean {
  return !isLate(amount) && !isLate(limit) && amount > limit;
}
