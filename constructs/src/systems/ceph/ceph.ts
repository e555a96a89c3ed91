import { Annotations, Lazy } from "../../engine";
import { dependOn, isLate } from "../../kit";
import type { Ground, MemberSet, Service } from "../../kit";
import { checkBucketName } from "../s3";
import { Bucket } from "./bucket";
import { CephStorage } from "./ceph-storage";
import { addCoordinators, addGateways, addMonitors, addOsds, addServers } from "./daemons";
import { Layout, ports } from "./layout";
import type { CephProps } from "./props";

/** Storage on the cluster's own disks that survives any node. Made by `Cluster.addCeph`. */
export class Ceph extends CephStorage {
  /** The service `NAME-coordinator`, which founds the Ceph, and admits and retires its parts. */
  readonly coordinators: Service;
  readonly monitors: MemberSet;
  /** `NAME-osd`, or with `disks` a set `NAME-osd-NODE` for each node. */
  readonly osds: readonly MemberSet[];
  readonly managers: Service;
  readonly metadataServers: Service;
  /** A DNS name whose SRV records lead Prometheus to the managers' `/metrics`. */
  readonly metrics: string;

  readonly #cluster: Ground;
  readonly #layout: Layout;
  readonly #buckets: string[] = [];
  #gateways: MemberSet | undefined;

  /** @throws Error if the props cannot work */
  constructor(cluster: Ground, name: string, props: CephProps) {
    const layout = new Layout(cluster, name, props);
    const logins = {
      ofVolumes: layout.ofVolumes,
      ofPeople: layout.admin,
      warnsOfKeys: props.allowOldKeys !== true,
    };
    // The OSDs of one node with disks may leave, and wait until Ceph can spare them.
    const needs = ["mon", "mgr", "mds", "osd"].map((part) => `${name}-${part}`);
    super(cluster, layout.ceph, logins, {
      "storage.needs": needs.join(" "),
      ...(props.renamedFrom && { "storage.renamed-from": `${props.renamedFrom}-client` }),
    });
    this.#cluster = cluster;
    this.#layout = layout;
    this.coordinators = addCoordinators(cluster, layout);
    this.monitors = addMonitors(cluster, layout, this.coordinators);
    layout.ceph.follow(this.monitors.service);
    this.managers = addServers(cluster, layout, "mgr", [this.monitors]);
    // Each node's OSDs change after those of the one before.
    this.osds = layout.osdSets.reduce<MemberSet[]>(
      (before, set) => [
        ...before,
        addOsds(cluster, layout, set, [this.monitors, ...before.slice(-1)]),
      ],
      [],
    );
    this.metadataServers = addServers(cluster, layout, "mds", this.osds);
    for (const one of [this.managers, this.metadataServers]) dependOn(this.service.resource, one);
    this.metrics = `${name}-mgr.service.consul`;
    this.service.node.addValidation({ validate: () => this.#unknownNodes() });
    for (const warning of layout.warnings) Annotations.of(this.service).addWarning(warning);
  }

  /**
   * For `links` of a client: the gateways of S3.
   * @throws Error before the first `addBucket`
   */
  get link(): string {
    if (this.#gateways) return this.#gateways.service.link;
    throw new Error(
      `${this.#layout.ceph.title}: a link leads to the gateways of S3, which start with the first bucket; call addBucket first`,
    );
  }

  /**
   * Adds a bucket of S3. The first one starts the gateways. A bucket that is removed from the program
   * keeps its objects, and its key stops working.
   * @throws Error if the name is taken, or S3 does not allow it
   */
  addBucket(name: string): Bucket {
    const { ceph } = this.#layout;
    checkBucketName(ceph.title, name, this.#buckets);
    this.#buckets.push(name);
    const keyOf = (bucket: string): string =>
      this.#cluster.secretFor(`ceph/${ceph.name}/bucket/${bucket}`);
    const lines = (): string[] => this.#buckets.toSorted().map((one) => `${one} ${keyOf(one)}`);
    const all = Lazy.stringValue({ produce: () => lines().join("\n") });
    this.#gateways ??= addGateways(this.#cluster, this.#layout, all);
    dependOn(this.#gateways.service.resource, this.metadataServers);
    const endpoint = `http://${this.#gateways.hostForClients()}:${ports.s3}`;
    return new Bucket(name, endpoint, keyOf(name));
  }

  #unknownNodes(): string[] {
    const names = this.#cluster.nodes.map(({ name }) => name);
    if (names.some(isLate)) return [];
    return Object.keys(this.#layout.props.disks ?? {})
      .filter((node) => !names.includes(node))
      .map(
        (node) =>
          `${this.#layout.ceph.title}: disks names the node '${node}', but the cluster has ${names.join(", ")}; correct the name, or add the node`,
      );
  }
}
