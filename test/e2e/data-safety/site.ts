/** The cluster under test: its program, and ways to its data that go around Covey. */
import { Resolver } from "node:dns/promises";
import { Duration, Health, Schedule, Size } from "@covey/constructs";
import type { Backup, Cluster, Postgres } from "@covey/constructs";
import { seeContainer } from "../../../scripts/containers";
import { consulVoters } from "../../../scripts/lab/consul-voters";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { ensureOldRsync } from "../../../scripts/old-rsync";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { containersOf, psql, type Container as Running } from "../lab-containers";
import { addSmallCeph, type CephImages } from "../systems/ceph-lab";
import { expectDone } from "../terraform-project";

/** The versions of the programs that handle the data. */
export interface Programs {
  readonly restic: string;
  readonly postgres: string;
  /** These hosts have rsync 3.2.7, and the others have the machine's. */
  readonly oldRsyncOn: readonly string[];
  /** The size of the hole in a sparse file. */
  readonly holeMiB: number;
  /** PostgreSQL has `pointInTime` and a drill. */
  readonly recovers?: boolean;
  /** With these, the files lie on a Ceph, and their backups in its bucket. */
  readonly ceph?: CephImages;
}

export const keptBackups = 2;
export const repositories = "/tmp/backups";
const password = "it's a password";
const never = Schedule.cron("0 0 29 2 *");
const drill = { every: never, database: "shop", query: "select count(*) >= 0 from rows" };

/** If /tmp/zero-at-stop exists, the task zeroes the second half of a file while it stops. */
const keeper = `trap '[ -f /tmp/zero-at-stop ] && busybox dd if=/dev/zero of=/data/ending bs=512k seek=1 count=1 conv=notrunc; exit 0' TERM; httpd -p 80; while :; do sleep 60 & wait; done`;

export const patience = { deadlineMs: 180_000, everyMs: 500 };

/** A running container, and its root folder as this machine reaches it. */
export interface Container extends Running {
  readonly root: string;
}

export class Site {
  readonly place: LabCluster;
  /** The steps change these values, and then deploy. */
  readonly program = {
    volume: "files",
    renamedFrom: undefined as string | undefined,
    sizeMiB: 64,
    /** The files start empty, although their repository has data. */
    startEmpty: false,
    /** The files leave the Ceph, if there is one. */
    isLocal: false,
    members: 3,
    /** The backup from which a new database starts. */
    databaseFrom: undefined as string | undefined,
    postgres: "db",
    postgresWas: undefined as string | undefined,
    /** The database of `addDatabase`, which has the rows, and its app. */
    hasShop: true,
    /** undefined: generated, so each new cluster has another. */
    shopPassword: undefined as string | undefined,
  };

  constructor(readonly programs: Programs) {
    // A drill needs room for one more copy.
    const plain = programs.recovers ? { diskMib: 16_384 } : {};
    const withCeph = { memory: Size.gibibytes(8), diskMib: 24_576 };
    this.place = new LabCluster(programs.ceph ? withCeph : plain);
  }

  async up(): Promise<void> {
    const { restic, postgres, oldRsyncOn, ceph } = this.programs;
    await this.place.up(3, [restic, postgres, ...(ceph ? [ceph.ceph, ceph.nodeJs] : [])]);
    const rsync = await ensureOldRsync();
    for (const name of oldRsyncOn) {
      const version = `cp ${rsync} /usr/bin/rsync && rsync --version`;
      expect(await this.place.lab.host(name).shell(version)).toContain("3.2.7");
    }
    await this.deploy();
  }

  async deploy(): Promise<void> {
    const { volume, renamedFrom, sizeMiB, startEmpty, members, databaseFrom } = this.program;
    const { postgres, postgresWas, hasShop } = this.program;
    this.place.write((cluster) => {
      const images = this.programs.ceph;
      const storage =
        images && addSmallCeph(this.place, images, cluster, { replaceAfter: Duration.hours(1) });
      const bucket = storage?.addBucket("backups");
      const files = cluster.addVolume(volume, {
        size: Size.mebibytes(sizeMiB),
        startEmpty,
        ...(storage && !this.program.isLocal && { storage }),
        backup: { ...this.backup("files"), ...bucket?.repository("files") },
        ...(renamedFrom !== undefined && { renamedFrom }),
      });
      cluster.addService("keeper", {
        image: this.place.image(demoImage),
        command: ["sh", "-c", keeper],
        port: 80,
        health: Health.tcp(),
        volumes: [files.at("/data")],
      });
      const { every, keep, ...repository } = this.backup("db");
      const db = cluster.addPostgres(postgres, {
        image: this.place.image(this.programs.postgres),
        size: Size.mebibytes(900),
        memory: Size.mebibytes(512),
        form: "directory",
        readOnlyRoot: true,
        members,
        password,
        replaceAfter: Duration.hours(1),
        backup: { ...this.backup("db"), ...(this.programs.recovers && { drill }) },
        pointInTime: this.programs.recovers === true,
        ...(databaseFrom !== undefined && { restoreFrom: { ...repository, backup: databaseFrom } }),
        ...(postgresWas !== undefined && { renamedFrom: postgresWas }),
      });
      if (hasShop) this.addShop(cluster, db);
    });
    expectDone(await this.place.project.start("apply", "-auto-approve").ended);
  }

  private addShop(cluster: Cluster, db: Postgres): void {
    const { shopPassword } = this.program;
    const shop = db.addDatabase("shop", {
      extensions: ["citext"],
      ...(shopPassword !== undefined && { password: shopPassword }),
    });
    cluster.addService("shop", {
      image: this.place.image(this.programs.postgres),
      container: { entrypoint: ["sleep", "infinity"], init: true },
      env: { PGCONNECT_TIMEOUT: "3" },
      secretEnv: { DATABASE_URL: shop.url },
      update: { pauseMs: 0 },
    });
  }

  /** No schedule starts a backup, so the test knows what each one must hold. */
  private backup(folder: string): Backup {
    const sftp = this.place.repository(this.programs.restic);
    const repository = `${sftp.repository}/${folder}`;
    return { ...sftp, repository, every: never, keep: keptBackups };
  }

  /** The paths of all files in restic's repositories, each of which holds `/SUBJECT/`. */
  async repositoryFiles(): Promise<string> {
    const inFolders = await this.place.lab
      .host("h1")
      .shell(`find ${repositories} -type f 2>/dev/null || true`);
    if (!this.programs.ceph) return inFolders;
    const objects = await waitFor("the bucket's objects", patience, async () => {
      const [tools] = await this.containers("store.");
      return tools?.host.shell(
        `docker exec ${tools.id} radosgw-admin bucket list --bucket backups`,
      );
    });
    const paths = (JSON.parse(objects) as { name: string }[]).map(({ name }) => `/${name}`);
    return [inFolders, ...paths].join("\n");
  }

  get hosts(): LabHost[] {
    return this.place.lab.livingHosts;
  }

  /** Asks each host's Docker for the running containers whose task's id begins so. */
  async containers(prefix: string): Promise<Container[]> {
    const running = await containersOf(this.place.lab, prefix);
    const found = await Promise.all(
      running.map(async (one) => {
        const { host, id } = one;
        const seen = await seeContainer((method, path) => host.engine(method, path), id);
        if (!seen) return [];
        return [
          { ...one, root: `/proc/${host.processes.first()}/root/proc/${seen.State.Pid}/root` },
        ];
      }),
    );
    return found.flat();
  }

  /** The only container of the service that mounts the volume of files. */
  keeper(): Promise<Container> {
    return waitFor("the service with the files", patience, async () => {
      const [only, second] = await this.containers("keeper.");
      return second ? undefined : only;
    });
  }

  /** The hosts that DNS names for `primary` or `replica`. */
  async databaseHosts(role: string): Promise<LabHost[]> {
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers(this.hosts.map(({ address }) => address));
    const addresses = await resolver
      .resolve4(`${this.program.postgres}--${role}.service.consul`)
      .catch((): string[] => []);
    return this.hosts.filter(({ address }) => addresses.includes(address));
  }

  /** The containers of PostgreSQL's members. */
  members(): Promise<Container[]> {
    return this.containers(`${this.program.postgres}.`);
  }

  /** Runs statements as the superuser in the member on this host, and returns the lines of their result. */
  async sql(host: LabHost | undefined, statements: string): Promise<string[]> {
    const member = (await this.members()).find((one) => one.host.name === host?.name);
    if (!member)
      throw new Error(`no member of the database runs on ${host?.name ?? "any such host"}`);
    return psql(member, "shop", statements);
  }

  /** Runs statements as the app does: in its container, by its URL. */
  async asShop(statements: string): Promise<string[]> {
    const [app] = await this.containers("shop.");
    if (!app) throw new Error("the shop does not run");
    return psql(app, '"$DATABASE_URL"', statements);
  }

  async onPrimary(statements: string): Promise<string[]> {
    const [primary] = await this.databaseHosts("primary");
    return this.sql(primary, statements);
  }

  evidence(): Promise<string> {
    return this.place.evidence(["db", "db-database-shop"].map((name) => `logs ${name} --tail 60`));
  }

  /** Waits until the cluster can bear the next fault. */
  async whole(): Promise<void> {
    await waitFor("Consul's three voters", patience, async () => {
      const counts = await Promise.all(this.hosts.map(consulVoters));
      return counts.every((count) => count === 3);
    });
    await waitFor("all instances to be healthy", patience, async () => {
      const services = await this.place.covey.json("services");
      return services.every(({ phase }) => phase === "running");
    });
  }
}
