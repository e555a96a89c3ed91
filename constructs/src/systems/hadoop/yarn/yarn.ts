import { inFull, jobUnits, nameForClients } from "../../../kit";
import type { File, Ground, JobProps, Service, Written } from "../../../kit";
import { confFiles } from "../installation";
import { clientJob, lostClients, type YarnApplication } from "./application";
import { addNodeManagers, addResourceManagers } from "./daemons";
import { Layout } from "./layout";
import type { YarnProps } from "./props";
import { clientSettings } from "./settings";

/** Hadoop's YARN with MapReduce. Made by `Cluster.addYarn`. */
export class Yarn {
  /** The service `NAME`. The active one also runs the history server. */
  readonly resourceManagers: Service;
  /** The service `NAME-nodemanager`. */
  readonly nodeManagers: Service;
  /** For `service` of a load balancer's listener: the active ResourceManager. Give the listener `users`. */
  readonly webPage: string;
  /** For `links` of a client: the active ResourceManager. */
  readonly link: string;
  readonly #layout: Layout;

  /** @throws Error if the props cannot work, or the cluster is open to strangers */
  constructor(cluster: Ground, name: string, props: YarnProps) {
    this.#layout = new Layout(name, props);
    cluster.requireFirewall(this.#layout.title);
    this.resourceManagers = addResourceManagers(cluster, this.#layout);
    this.nodeManagers = addNodeManagers(cluster, this.#layout, this.resourceManagers);
    this.webPage = this.#layout.active;
    this.link = `${this.resourceManagers.link}--active`;
    // A job is declared after `submit` has returned, so only the synthesis can check it.
    const { node } = this.nodeManagers;
    node.addValidation({
      validate: () => lostClients(this.#layout, node.scope?.node.children ?? []),
    });
  }

  /**
   * The props of a job that runs this application. Its container is the client: it shows progress and
   * counters, ends with the application's exit code, and kills the application when it is stopped.
   * @throws Error if the application's containers would fit on no NodeManager
   */
  submit<Text extends string>(written: Written<YarnApplication, Text>): JobProps {
    const units = { ...jobUnits, taskMemory: "size", applicationMasterMemory: "size" } as const;
    const application = inFull<YarnApplication>(`${this.#layout.title}, submit`, written, units);
    const job = clientJob(this.#layout, application);
    return { ...job, env: { ...job.env, ...this.#afterNodeManagers() } };
  }

  /**
   * For `env` of a service that submits applications itself.
   * @param user HDFS and YARN take the client for this user
   */
  clientEnv(user?: string): Record<string, string> {
    return { ...this.#layout.props.storage.clientEnv(user), ...this.#afterNodeManagers() };
  }

  /** For `files` of such a service: the content of its `HADOOP_CONF_DIR`, with the settings of HDFS. */
  clientFiles(): Record<string, string | File> {
    const layout = this.#layout;
    return confFiles(clientSettings(layout, layout.containersOf(layout.title, {})));
  }

  #afterNodeManagers(): Record<string, string> {
    return { YARN_NODEMANAGERS: `${nameForClients(this.nodeManagers)}.service.consul` };
  }
}
