import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attempt, run } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { ensureOldPostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { demoImage } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { type ReleasedVersion, releasedVersion } from "../../../scripts/released";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { forgetBuilt } from "./shop";

const app = "former-app";

/** A cluster that a release deploys on h2. Its repository is on h1, where today's Covey rebuilds it. */
export class FormerCluster {
  readonly place = new LabCluster({ voters: 1 });
  readonly backupFile = join(this.place.project.dir, "former.backup");
  readonly filePassword = { COVEY_BACKUP_PASSWORD: "a password for the file" };
  readonly releasedCovey = coveyCli({
    launch: async (words) =>
      attempt(process.execPath, [(await releasedVersion(this.release)).agent, ...words], {
        cwd: this.place.project.dir,
        env: { ...projectEnvironment(), ...this.filePassword },
        deadlineMs: 300_000,
      }),
  });
  readonly #folder = join(this.place.project.dir, app);
  readonly #images = { restic: "", postgres: "" };
  #keepsBridge = false;

  constructor(private readonly release: ReleasedVersion) {}

  async up(): Promise<void> {
    const { place } = this;
    this.#images.restic = await ensureResticImage(() => undefined);
    this.#images.postgres = await ensureOldPostgresImage(() => undefined);
    mkdirSync(this.#folder);
    // No second build has the same file.
    const recipe = `FROM ${demoImage}\nRUN head -c 8 /dev/urandom | md5sum >/www/built\n`;
    writeFileSync(join(this.#folder, "Dockerfile"), recipe);
    await place.up(2, Object.values(this.#images), this.release);
    // This machine's Docker does not trust the lab's registry.
    await run("docker", ["tag", this.#images.restic, place.image(this.#images.restic)]);
    place.options = { ...place.options, backup: place.repository(this.#images.restic) };
    expectDone(await place.deploy(this.#program, ["h1"]));
  }

  /** Ends the host, and deletes the state and the image. The same program then names h1 to today's Covey. */
  async lose(): Promise<void> {
    const { lab, project } = this.place;
    await lab.host("h2").kill();
    await forgetBuilt(app);
    for (const name of readdirSync(project.dir).filter((one) => one.includes("terraform.")))
      rmSync(join(project.dir, name));
    await this.place.use();
    this.place.write(this.#program, ["h2"]);
  }

  /** Adds the line by which `web` stays off the cluster network. */
  keepBridge(): void {
    this.#keepsBridge = true;
    this.place.write(this.#program, ["h2"]);
  }

  async down(): Promise<void> {
    try {
      await forgetBuilt(app);
      await attempt("docker", ["rmi", this.place.image(this.#images.restic)]);
    } finally {
      await this.place.down();
    }
  }

  /** It uses only words that 0.3.0 had. */
  readonly #program: Program = (cluster, { Health, Image, Schedule, Size }) => {
    const image = this.place.image(this.#images.postgres);
    const backup = {
      ...this.place.repository(this.#images.restic),
      every: Schedule.cron("0 0 29 2 *", "UTC"),
      memory: Size.mebibytes(256),
    };
    const [size, memory] = [Size.mebibytes(900), Size.mebibytes(512)];
    const db = cluster.addPostgres("db", { image, members: 1, size, memory, backup });
    const psql = 'PGPASSWORD=$(cat /run/secrets/postgres-password) psql -Atc "$1"';
    cluster.addJob("sql", {
      image,
      command: ["sh", "-c", psql, "sql"],
      env: db.clientEnv(),
      secrets: db.clientSecrets(),
    });
    const notes = cluster.addVolume("notes", { size: Size.mebibytes(64), backup });
    cluster.addService("web", {
      image: Image.build(this.#folder),
      port: 80,
      health: Health.tcp(),
      volumes: [notes.at("/data")],
      ...(this.#keepsBridge && { network: "bridge" }),
    });
  };
}
