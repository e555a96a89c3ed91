/** Runs the real scripts of backups and the real archive of PostgreSQL on the files of a simulated copy. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { repository } from "../../../scripts/paths";

/** By their paths in the volume. */
export type Files = Readonly<Record<string, Buffer>>;

export interface Ran {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly files: Files;
}

export class Workshop {
  private readonly root = mkdtempSync(join(tmpdir(), "covey-recovery-"));
  private readonly data = join(this.root, "data");
  private runs = 0;

  constructor(private readonly wallMs: () => number) {
    for (const folder of ["repository", "tmp", "run/secrets"])
      mkdirSync(join(this.root, folder), { recursive: true });
  }

  run(script: string, env: Readonly<Record<string, string>>, files: Files = {}): Ran {
    this.lay(files);
    const moved = script.replace(/(?<![\w/\\])\/(data|tmp|run\/secrets)\b/g, `${this.root}/$1`);
    const { status, stdout, stderr } = spawnSync("sh", ["-c", moved], {
      encoding: "utf8",
      env: {
        ...env,
        PATH: `${join(__dirname, "bin")}:${process.env["PATH"] ?? ""}`,
        ROOT: this.root,
        NOW: `${Math.floor(this.wallMs() / 1000)}`,
        NOW_TEXT: new Date(this.wallMs()).toISOString(),
        NEXT_ID: `b${String(++this.runs).padStart(7, "0")}`,
      },
    });
    return { exitCode: status ?? 1, stdout, stderr, files: this.gather() };
  }

  /** `told`: see keep_archive.py. */
  keepArchive(files: Files, told: object): Files {
    this.lay(files);
    const PYTHONPATH = join(repository, "constructs/src/systems/postgres/program");
    const words = ["-BS", join(__dirname, "keep_archive.py"), join(this.data, "archive")];
    execFileSync("python3", words, {
      input: JSON.stringify(told),
      env: { ...process.env, PYTHONPATH },
    });
    return this.gather();
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }

  private lay(files: Files): void {
    rmSync(this.data, { recursive: true, force: true });
    mkdirSync(this.data);
    for (const [path, bytes] of Object.entries(files)) {
      mkdirSync(dirname(join(this.data, path)), { recursive: true });
      writeFileSync(join(this.data, path), bytes);
    }
  }

  private gather(): Files {
    const paths = readdirSync(this.data, { recursive: true, withFileTypes: true })
      .filter((one) => one.isFile())
      .map((one) => join(one.parentPath, one.name));
    return Object.fromEntries(paths.map((path) => [relative(this.data, path), readFileSync(path)]));
  }
}
