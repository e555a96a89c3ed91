import { inFull, jobUnits, nameForClients } from "../../kit";
import type { BasicGround, JobProps, Service, Written } from "../../kit";
import { driverJob, lostDrivers } from "./application";
import type { SparkApplication } from "./application";
import { addHistory, addMasters, addWorkers } from "./daemons";
import { Installation, webUser } from "./installation";
import type { SparkProps } from "./props";

/** Spark in its standalone mode. Made by `Cluster.addSpark`. */
export class Spark {
  /** The service `NAME`. */
  readonly masters: Service;
  /** The service `NAME-worker`. */
  readonly workers: Service;
  /** The service `NAME-history`, or undefined without `storage`. */
  readonly history: Service | undefined;
  /** For `service` of a load balancer's listener: the web page of the master that leads. */
  readonly webPage: string;
  /** For `links` of a client: the master that leads. */
  readonly link: string;
  /** With `webPassword`, the login for all pages and metrics. */
  readonly webUser = webUser;
  readonly webPassword: string;
  readonly #installation: Installation;

  constructor(cluster: BasicGround, name: string, props: SparkProps) {
    this.#installation = new Installation(cluster, name, props);
    this.masters = addMasters(cluster, this.#installation);
    this.workers = addWorkers(cluster, this.#installation, this.masters);
    const { eventLogs } = this.#installation;
    this.history =
      eventLogs === undefined ? undefined : addHistory(cluster, this.#installation, eventLogs);
    this.webPage = this.#installation.leader;
    this.link = `${this.masters.link}--leader`;
    this.webPassword = this.#installation.webPassword;
    // A job is declared after `submit` has returned, so only the synthesis can check it.
    const { node } = this.workers;
    node.addValidation({
      validate: () => lostDrivers(this.#installation, node.scope?.node.children ?? []),
    });
  }

  /**
   * For `service` of a load balancer's listener: the history server.
   * @throws Error without `storage`
   */
  get historyPage(): string {
    if (this.history) return this.history.name;
    throw new Error(
      `${this.#installation.title}: there is no historyPage, because the history server reads event logs from HDFS; set storage to the result of addHdfs`,
    );
  }

  /**
   * The props of a job that runs this application. Its container is the driver, and ends with the
   * application's exit code.
   * @throws Error if the application's executors would fit on no worker
   */
  submit<Text extends string>(written: Written<SparkApplication, Text>): JobProps {
    const units = { ...jobUnits, executorMemory: "size" } as const;
    const application = inFull<SparkApplication>(
      `${this.#installation.title}, submit`,
      written,
      units,
    );
    const job = driverJob(this.#installation, application);
    // The references deploy the job last. The history server makes the folder for its event log.
    const references = {
      SPARK_WORKERS: nameForClients(this.workers),
      ...(this.history && { SPARK_HISTORY: nameForClients(this.history) }),
    };
    return { ...job, env: { ...job.env, ...references } };
  }
}
