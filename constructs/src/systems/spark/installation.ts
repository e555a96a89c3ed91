import { join } from "node:path";
import { checked, defaultPort, File, firstNameOf, given, Size } from "../../kit";
import type { Ground, WorkloadProps } from "../../kit";
import { defaultImages } from "../default-images";
import { Hdfs } from "../hadoop/hdfs/hdfs";
import type { SparkProps } from "./props";
import { checkedConf, commonSettings, propertiesOf } from "./settings";
import type { Settings } from "./settings";
import { coresOf, heapMibOf } from "./shares";
import type { Share } from "./shares";

export const webUser = "spark";
export const programFolder = join(__dirname, "program");

/** Every container reads these files of `programFolder`. */
const commonFiles = ["common.sh", "prepare.sh", "known-spark.sh", "WebLogin.java"];

/** Drivers and workers read these, too. */
export const applicationFiles = ["find-masters.sh", "DeadHosts.java", "ApplicationWatch.java"];

/** The settings that the masters, workers and drivers of one Spark have in common. */
export class Installation {
  /** In messages: `Spark 'analytics'`. */
  readonly title: string;
  /** The name in DNS, before `.service.consul`, of the master that leads. */
  readonly leader: string;
  readonly port: number;
  readonly webPort: number;
  readonly webPassword: string;
  readonly workerSize: { readonly cpus: number; readonly memory: Size };
  /** The cores and heap that each worker has for executors. */
  readonly offer: Share;
  /** With `storage`: the folder of the applications' event logs. */
  readonly eventLogs: string | undefined;
  readonly #secret: string;
  readonly #conf: Settings;

  constructor(
    cluster: Pick<Ground, "secretFor" | "passwordFor" | "scopeName">,
    readonly name: string,
    readonly props: SparkProps,
  ) {
    const { cpus = 1, memory = Size.gibibytes(2) } = props;
    this.title = `Spark '${name}'`;
    this.leader = `${name}--leader`;
    this.port = props.port ?? defaultPort(cluster, name, 7077);
    this.webPort = props.webPort ?? defaultPort(cluster, name, 8080);
    this.webPassword = checked(
      props.webPassword ?? cluster.passwordFor(`spark/${name}/web`),
      (known) => known !== "",
      () => new Error(`${this.title}: webPassword is empty; leave it out to get a generated one`),
    );
    this.workerSize = { cpus, memory };
    this.offer = {
      cores: coresOf(cpus),
      heapMib: heapMibOf("worker", memory, `${this.title}: memory`),
    };
    if (props.storage !== undefined && !(props.storage instanceof Hdfs))
      throw new Error(
        `${this.title}: storage must be the result of addHdfs; for another file system, set spark.hadoop.fs.defaultFS in conf`,
      );
    this.eventLogs =
      props.storage && `${props.storage.uri}/spark-events/${firstNameOf(name, props)}`;
    this.#secret = cluster.secretFor(`spark/${name}`);
    this.#conf = checkedConf(this.title, props.conf);
  }

  /**
   * The props of a container that needs these files of `programFolder`, beside the common ones. The
   * user's `conf` overrides `settings`, and `ownConf` overrides both.
   */
  container(files: readonly string[], settings: Settings, ownConf: Settings = {}): WorkloadProps {
    return {
      image: this.props.image ?? defaultImages.spark.image,
      ...given(this.props, "registryAuth"),
      // Each process tells the others the address and port that it listens on.
      network: "host",
      env: {
        SPARK_MASTERS: this.name,
        SPARK_LEADER: `${this.leader}.service.consul`,
        SPARK_RPC_PORT: `${this.port}`,
        SPARK_WEB_PORT: `${this.webPort}`,
        SPARK_WEB_USER: webUser,
        SPARK_SETTINGS: propertiesOf({ ...commonSettings, ...settings, ...this.#conf, ...ownConf }),
      },
      secrets: { "spark-secret": this.#secret, "spark-web-password": this.webPassword },
      files: Object.fromEntries(
        [...commonFiles, ...files].map((file) => [
          `/program/${file}`,
          // npm does not keep the mode of a package's files.
          File.program(join(programFolder, file), file.includes("bin/") ? { mode: "755" } : {}),
        ]),
      ),
    };
  }

  /**
   * Makes a container a client of `storage`, if there is one. It gets Hadoop's own files, and not
   * properties of Spark, because libraries that make their own configuration read only those.
   */
  withStorage<T extends Pick<WorkloadProps, "env" | "files">>(container: T, user?: string): T {
    const { storage } = this.props;
    return {
      ...container,
      env: { ...storage?.clientEnv(user), ...container.env },
      files: { ...storage?.clientFiles(), ...container.files },
    };
  }
}
