import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { join } from "node:path";
import type { RunView } from "../../../agent/src/contract/index";
import { attempt, run, type CommandResult } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { binDir, demoImage, haproxyImage, repository } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { bothStreams } from "../new-user";
import { expectDone, type Outcome } from "../terraform-project";
import type { ShopSettings } from "./shop-program";

/** A cdktf project with shop-program.ts on a lab, driven by the commands that its user types. */
export class Shop {
  readonly #place = new LabCluster();
  readonly lab = this.#place.lab;
  /** A folder for the user's copies, which outlives the project. */
  readonly safe = this.#place.project.dir;
  readonly folder = join(this.safe, "my shop");
  readonly state = join(this.folder, "terraform.shop.tfstate");
  readonly env: NodeJS.ProcessEnv = {
    ...projectEnvironment(),
    TMPDIR: this.safe,
    COVEY_PROVIDER_CHECK: "1",
    TF_VAR_backup_password: "it's a $ecret, ü",
  };
  readonly #options = { cwd: this.folder, env: this.env, deadlineMs: 480_000 };
  readonly covey = coveyCli({ ...this.#options, text: inOneLine });
  readonly #images = { restic: "", postgres: "", haproxy: haproxyImage };

  /** The repository is on h1. */
  async up(hosts: number): Promise<void> {
    const images = this.#images;
    images.restic = await ensureResticImage(() => undefined);
    images.postgres = await ensurePostgresImage(() => undefined);
    await ensureHaproxyImage(() => undefined);
    await this.#place.up(hosts, Object.values(images));
    // This machine's Docker does not trust the lab's registry.
    await run("docker", ["tag", images.restic, this.#place.image(images.restic)]);
  }

  /** Replaces the project with a fresh clone, which has nodes on these hosts. */
  async checkOut(
    names: readonly string[],
    more: Pick<ShopSettings, "isAhead"> = {},
  ): Promise<void> {
    const place = this.#place;
    const { restic, postgres, haproxy } = this.#images;
    const settings: ShopSettings = {
      hosts: this.lab.state.hosts.filter(({ name }) => names.includes(name)),
      privateKeyFile: this.lab.state.keyFile,
      images: { postgres: place.image(postgres), haproxy: place.image(haproxy) },
      repository: place.repository(restic),
      ...more,
    };
    const files = {
      "main.ts": fs.readFileSync(join(__dirname, "shop-program.ts")),
      "cdktf.json": fs.readFileSync(join(repository, "examples/lab-cluster/cdktf.json")),
      "settings.json": JSON.stringify(settings),
      "recovered/Dockerfile": `FROM ${demoImage}\nRUN head -c 8 /dev/urandom | md5sum >/www/index.html\n`,
    };
    fs.rmSync(this.folder, { recursive: true, force: true });
    fs.mkdirSync(join(this.folder, "recovered"), { recursive: true });
    for (const [name, text] of Object.entries(files))
      fs.writeFileSync(join(this.folder, name), text);
    fs.symlinkSync(join(repository, "node_modules"), join(this.folder, "node_modules"));
    await this.runs("git", "init");
  }

  async tries(program: string, ...words: string[]): Promise<Outcome> {
    const result = await attempt(program, words, this.#options);
    return { code: result.code, text: inOneLine(result) };
  }

  async runs(program: string, ...words: string[]): Promise<string> {
    const outcome = await this.tries(program, ...words);
    expectDone(outcome);
    return outcome.text;
  }

  runsOf(job: string): Promise<RunView[]> {
    return this.covey.json("runs", job, "--wait", "60");
  }

  /** Runs `covey`, and presses Ctrl-C as soon as the state has a resource of this type. */
  async interrupts(type: string, ...words: string[]): Promise<void> {
    const child = spawn(join(binDir, "covey"), words, {
      cwd: this.folder,
      env: this.env,
      detached: true,
    });
    let said = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (text) => (said += String(text)));
    const ended = once(child, "close");
    const isTime = (): boolean =>
      fs.existsSync(this.state) && fs.readFileSync(this.state, "utf8").includes(`"${type}"`);
    await waitFor(
      { what: `${type} in the state`, deadlineMs: 300_000, everyMs: 20 },
      () => child.exitCode !== null || isTime() || undefined,
    );
    if (child.exitCode !== null || child.pid === undefined)
      throw new Error(`it has ended: ${said}`);
    process.kill(-child.pid, "SIGINT");
    await ended;
    expect(child.exitCode).not.toBe(0);
  }

  /** Folders with secrets that a command has left behind. */
  scratch(): string[] {
    return fs.readdirSync(this.safe).filter((name) => /^covey-(recovery|backup)-/.test(name));
  }

  forgetImage(): Promise<void> {
    return forgetBuilt("recovered");
  }

  async down(): Promise<void> {
    try {
      await this.forgetImage();
      await attempt("docker", ["rmi", this.#place.image(this.#images.restic)]);
    } finally {
      await this.#place.down();
    }
  }
}

/** Removes a built image from this machine, so that only the cluster and its backups have it. */
export async function forgetBuilt(name: string): Promise<void> {
  const format = ["--format", "{{.Repository}}:{{.Tag}}"];
  const tags = await run("docker", ["images", ...format, `covey-build/${name}`]);
  await attempt("docker", ["rmi", ...tags.split("\n").filter(Boolean)]);
}

function inOneLine(result: CommandResult): string {
  return bothStreams(result).replaceAll(/[\s│]+/g, " ");
}
