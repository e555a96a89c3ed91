/** Five hosts behind a firewall, with ZooKeeper and HDFS in the smallest sizes that work. */
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { Duration, Size } from "@covey/constructs";
import type { Cluster, Hdfs, HdfsProps, ZooKeeper, ZooKeeperProps } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/views";
import { ensureHadoopImage } from "../../../scripts/images/hadoop-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { coveyDir } from "../../../scripts/paths";
import { LabCluster, type LabClusterOptions, type Program } from "../lab-cluster";
import type { Outcome } from "../terraform-project";

/** A destroy leaves nothing of such a volume. */
const disposable = {
  form: "directory",
  onDestroy: "delete",
  deleteAfter: Duration.seconds(0),
} as const;

export class HadoopLab extends LabCluster {
  #hadoop = "";
  #zookeeper = "";

  constructor(options: LabClusterOptions = {}) {
    super({ isStranger: true, memory: Size.gibibytes(8), ...options });
  }

  /** Hadoop's image in the lab's registry. */
  get hadoopImage(): string {
    return this.image(this.#hadoop);
  }

  /** Starts the hosts. The registry gets Hadoop's image, ZooKeeper's, and these. */
  async start(images: readonly string[] = []): Promise<void> {
    this.#hadoop = await ensureHadoopImage(() => undefined);
    this.#zookeeper = await ensureZooKeeperImage(() => undefined);
    await this.up(5, [this.#hadoop, this.#zookeeper, ...images]);
  }

  /** Unlike `apply`, it has no deadline: many JVMs that start on one machine take long. */
  override deploy(program: Program): Promise<Outcome> {
    this.write(program);
    return this.project.start("apply", "-auto-approve").ended;
  }

  /** Adds `zk`, with one member unless `props` say otherwise. */
  addZooKeeper(cluster: Cluster, props: ZooKeeperProps = {}): ZooKeeper {
    return cluster.addZooKeeper("zk", {
      image: this.image(this.#zookeeper),
      members: 1,
      cpus: 0.5,
      memory: Size.mebibytes(384),
      size: Size.mebibytes(500),
      ...disposable,
      ...props,
    });
  }

  /** Adds `data`: the small form with three DataNodes, unless `props` say otherwise. */
  addHdfs(cluster: Cluster, props: HdfsProps = {}): Hdfs {
    const small = (memoryMib: number, sizeMib: number) => ({
      cpus: 0.7,
      memory: Size.mebibytes(memoryMib),
      size: Size.mebibytes(sizeMib),
    });
    return cluster.addHdfs("data", {
      image: this.hadoopImage,
      readOnlyRoot: true,
      ...disposable,
      ...props,
      nameNodes: { ...small(768, 500), ...props.nameNodes },
      dataNodes: { ...small(512, 1500), ...props.dataNodes },
      ...(props.zookeeper && { journalNodes: { ...small(448, 500), ...props.journalNodes } }),
      settings: { "dfs.blocksize": "16m", ...props.settings },
    });
  }

  /** The running tasks of a service, on hosts that are up. */
  async running(service: string): Promise<TaskView[]> {
    const tasks = await this.covey.json("tasks", service);
    return tasks.filter(({ state, node }) => state === "TASK_RUNNING" && this.lab.host(node).isUp);
  }

  /** Runs a script of bash in one task of the service, by `covey exec`. */
  async shellIn(service: string, script: string): Promise<string> {
    const [task] = await this.running(service);
    if (!task) throw new Error(`no task of '${service}' runs`);
    return this.covey("exec", task.id, "bash", "-e", "-o", "pipefail", "-c", script);
  }

  /** Runs `hdfs dfs` as the super user. */
  dfs(words: string): Promise<string> {
    return this.shellIn("data-datanode", `hdfs dfs ${words}`);
  }

  /** Appends the end of each container's log to a file, for a test that has failed, and names the file. */
  async saveLogs(heading: string): Promise<void> {
    const file = join(coveyDir, `hadoop-${process.pid}.log`);
    const script = `for one in $(docker ps --all --format '{{.Names}}'); do echo "--- $one"; docker logs --tail 300 "$one" 2>&1; done`;
    for (const host of this.lab.hosts.filter(({ isUp }) => isUp))
      appendFileSync(file, `=== ${heading}: ${host.name}\n${await host.shell(script)}\n`);
    process.stderr.write(`The containers' logs are in ${file}\n`);
  }
}
