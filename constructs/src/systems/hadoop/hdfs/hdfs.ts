import { dependOn, nameForClients } from "../../../kit";
import type { File, Ground, Image, MemberSet } from "../../../kit";
import { defaultImages } from "../../default-images";
import type { ZooKeeper } from "../../zookeeper/zookeeper";
import { confFiles } from "../installation";
import { confDir } from "../site-files";
import { Layout } from "./layout";
import { addDataNodes, addJournalNodes, addNameNodes, type Racks, racksOf } from "./members";
import type { HdfsProps } from "./props";
import { clientSettings } from "./settings";

/** Hadoop's file system. Made by `Cluster.addHdfs`. */
export class Hdfs {
  readonly name: string;
  /** `hdfs://NAME`. It works for clients that have `clientFiles()` or `clientSettings`. */
  readonly uri: string;
  /** For clients that must have the same version. */
  readonly image: string | Image;
  /** undefined in the small form. */
  readonly zookeeper: ZooKeeper | undefined;
  /** undefined in the small form. */
  readonly journalNodes: MemberSet | undefined;
  readonly nameNodes: MemberSet;
  readonly dataNodes: MemberSet;
  /** Hadoop's keys and values for a client that has a configuration of its own. */
  readonly clientSettings: Readonly<Record<string, string>>;
  /** For a program that places work by rack. Both parts are empty without `rackAttribute`. */
  readonly racks: Racks;
  /** For `service` of a load balancer's listener: the active NameNode. Give the listener `users`. */
  readonly webPage: string;
  /** For `links` of a client: the active NameNode. */
  readonly link: string;
  /** DNS names whose SRV records lead Prometheus to each member's `/prom`. */
  readonly metrics: readonly string[];

  /** @throws Error if the props cannot work, or the cluster is open to strangers */
  constructor(cluster: Ground, name: string, props: HdfsProps) {
    const layout = new Layout(cluster, name, props);
    cluster.requireFirewall(layout.title);
    this.name = name;
    this.uri = `hdfs://${name}`;
    this.zookeeper = props.zookeeper;
    this.clientSettings = clientSettings(layout);
    this.racks = racksOf(layout);
    this.journalNodes = layout.hasFailover ? addJournalNodes(cluster, layout) : undefined;
    this.nameNodes = addNameNodes(cluster, layout);
    const kept = props.nameNodes?.image ? undefined : this.nameNodes.service.runningImage;
    this.image = props.image ?? kept ?? defaultImages.hadoop.image;
    if (this.journalNodes) dependOn(this.nameNodes.service.resource, this.journalNodes.service);
    this.dataNodes = addDataNodes(cluster, layout, this.nameNodes);
    this.webPage = `${this.nameNodes.service.name}--active`;
    this.link = `${this.nameNodes.service.link}--active`;
    const sets = [this.nameNodes, this.journalNodes ?? [], this.dataNodes].flat();
    this.metrics = sets.map((set) => set.hostOf());
  }

  /**
   * For `env` of a client, which Terraform then deploys when it can write.
   * @param user HDFS takes the client for this user; `hadoop` may do everything
   */
  clientEnv(user = "app"): Record<string, string> {
    return {
      HADOOP_CONF_DIR: confDir,
      HADOOP_USER_NAME: user,
      HADOOP_LOGLEVEL: "WARN",
      HDFS_URI: this.uri,
      HDFS_DATANODES: `${nameForClients(this.dataNodes.service)}.service.consul`,
    };
  }

  /**
   * For `files` of a client: the content of its `HADOOP_CONF_DIR`. Hadoop refuses to run under a uid
   * that has no name, so for a `uid` that the image does not know, they replace `/etc/passwd`.
   */
  clientFiles({ uid }: { readonly uid?: number } = {}): Record<string, string | File> {
    const users = `root:x:0:0::/root:/bin/sh\napp:x:${uid}:${uid}::/tmp:/bin/sh\n`;
    return {
      ...confFiles(this.clientSettings),
      ...(uid !== undefined && { "/etc/passwd": users }),
    };
  }
}
