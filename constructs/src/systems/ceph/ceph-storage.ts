import { checked, dependOn, isLate, nameForClients, Size } from "../../kit";
import type { Constraint, Ground, Service, VolumeStorage } from "../../kit";
import { defaultImages } from "../default-images";
import { Installation, type Login, programFile, said } from "./installation";
import type { ExternalCephProps } from "./props";

/** `SUBJECTS` of health.py. */
const subjects = ["daemons", "copies", "space", "other"];

interface Logins {
  readonly ofVolumes: Login;
  readonly ofPeople: Login;
  /** Whether a version with only old keys is a standing problem. */
  readonly warnsOfKeys?: boolean;
}

/** A Ceph as the `storage` of volumes. Made by `Cluster.addExternalCeph`. */
export class CephStorage implements VolumeStorage {
  /** The service `NAME`. It reports Ceph's health, and `covey exec NAME ceph status` works in it. */
  readonly service: Service;
  /** The service `NAME-client`, which makes and mounts volumes for the agent of each node. */
  readonly clients: Service;
  readonly #constraints: readonly Constraint[];

  /** @param labels further labels of the storage, which the agents read */
  protected constructor(
    cluster: Ground,
    ceph: Installation,
    { ofVolumes, ofPeople, warnsOfKeys }: Logins,
    labels: Readonly<Record<string, string>> = {},
  ) {
    const { name, props } = ceph;
    this.#constraints = props.clientConstraints ?? [];
    const common = { network: "host", cpus: 0.05, constraints: this.#constraints } as const;
    const reported = warnsOfKeys ? [...subjects, "keys"] : subjects;
    this.service = cluster.addService(name, {
      ...ceph.container(ofPeople, ["watch.py", "health.py"]),
      ...common,
      memory: Size.mebibytes(256),
      readiness: said("ready"),
      problems: Object.fromEntries(
        reported.map((one) => [one, said(one, { intervalMs: 10_000, minFailures: 2 })]),
      ),
    });
    const client = ceph.container(ofVolumes, ["mounting.py", "kernel.py", "sessions.py"]);
    this.clients = cluster.addService(`${name}-client`, {
      ...client,
      ...common,
      everywhere: true,
      memory: Size.mebibytes(256),
      env: { ...client.env, ...(props.mount && { CEPH_MOUNT: props.mount }) },
      files: { ...client.files, "/program/storage": programFile("storage.py", "755") },
      container: { ...client.container, entrypoint: ["sleep", "infinity"] },
      labels: { "storage.health": name, ...labels },
    });
    dependOn(this.clients.resource, this.service);
    // Nodes pull a large image.
    for (const one of [this.service, this.clients])
      one.resource.putTimeouts({ create: "15m", update: "15m" });
  }

  get storageName(): string {
    return nameForClients(this.clients);
  }

  /** @throws Error if both lists are needed, and one is late */
  constraintsFor(own: readonly Constraint[]): readonly Constraint[] {
    const lists = [this.#constraints, own].filter((one) => isLate(one) || one.length > 0);
    if (lists.length < 2) return lists[0] ?? [];
    if (!lists.some(isLate)) return lists.flat();
    throw new Error(
      `Ceph '${this.service.name}': clientConstraints and a volume's constraints cannot be joined if one is known only later; write both lists out`,
    );
  }

  /** @throws Error if the props cannot work */
  static external(cluster: Ground, name: string, props: ExternalCephProps): CephStorage {
    const { monitors, fileSystem = "cephfs", user, key } = props;
    const refusal = (rule: string) => (): Error => new Error(`Ceph '${name}': ${rule}`);
    const isAddress = (one: string): boolean => isLate(one) || /^[\w.-]+(:\d+)?$/.test(one);
    if (isLate(monitors) || monitors.length === 0 || !monitors.every(isAddress))
      throw refusal(`monitors must list each as HOST or HOST:PORT, such as ["10.0.0.1:6789"]`)();
    checked(
      user,
      () => /^[\w.-]+$/.test(user),
      refusal(`user is '${user}', must be a name such as 'covey'`),
    );
    checked(
      key,
      () => /^(AQ[\w+/]{36}==|Ag[\w+/]{57}=)$/.test(key.trim()),
      refusal("key must be what 'ceph auth get-key' prints"),
    );
    const login = { user: user.replace(/^client\./, ""), key };
    // These clients have no data, so they keep no former image.
    const image = props.image ?? defaultImages.ceph.image;
    const ceph = new Installation(name, { ...props, image }, { monitors, fileSystem });
    return new CephStorage(cluster, ceph, { ofVolumes: login, ofPeople: login });
  }
}
