import { spawn } from "node:child_process";
import { lookup } from "node:dns/promises";
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { basename, dirname, join } from "node:path";
import { isatty } from "node:tty";
import { moveIntoPlaceSync } from "../../lib/files/index";
import { runSsh, type SshOptions, type SshResult } from "./addresses/run-ssh";

/** The parts of the machine that `covey init` needs beyond a terminal. */
export interface Workbench {
  /** Version of Node.js, for example `26.15.1`. */
  readonly nodeVersion: string;
  /** As `process.platform`. */
  readonly system: string;
  readonly isRoot: boolean;
  /** Whether a user can answer questions. */
  readonly isInteractive: boolean;
  /** Runs the user's `ssh`. It never rejects: `stderr` says what failed. */
  readonly ssh: (words: readonly string[], options: SshOptions) => Promise<SshResult>;
  readonly exists: (path: string) => boolean;
  /** Writes all files or none: texts by path. Throws the file system's error. */
  readonly write: (files: Readonly<Record<string, string>>) => void;
  /** Runs a program, shows its output, and returns its exit code. */
  readonly run: (words: readonly string[], folder: string) => Promise<number>;
  /** The machine's addresses. */
  readonly addresses: () => readonly string[];
  /** The IPv4 address of a host's name. */
  readonly addressOf: (name: string) => Promise<string | undefined>;
}

export const processWorkbench: Workbench = {
  nodeVersion: process.versions.node,
  system: process.platform,
  isRoot: process.getuid?.() === 0,
  isInteractive: isatty(0) && isatty(2),
  ssh: runSsh,
  exists: existsSync,
  write,
  run,
  addresses: () =>
    Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
  addressOf: (name) =>
    lookup(name, { family: 4 }).then(
      ({ address }) => address,
      () => undefined,
    ),
};

/**
 * All texts are on disk before the first file gets its name, so that a full disk or a read-only
 * folder leaves nothing half-written.
 */
function write(files: Readonly<Record<string, string>>): void {
  const drafts = Object.entries(files).map(([path, text]) => ({
    path,
    text,
    draft: join(dirname(path), `.${basename(path)}.${process.pid}`),
  }));
  try {
    for (const { path, text, draft } of drafts) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(draft, text, { mode: existsSync(path) ? statSync(path).mode : 0o666 });
    }
    for (const { path, draft } of drafts) moveIntoPlaceSync(draft, path);
  } finally {
    for (const { draft } of drafts) rmSync(draft, { force: true });
  }
}

function run([program = "", ...words]: readonly string[], folder: string): Promise<number> {
  // With NODE_ENV=production, package managers skip development dependencies, and the tools that
  // deploy are all of that kind.
  const env = { ...process.env, NODE_ENV: "development" };
  return new Promise((resolve, reject) => {
    spawn(program, words, { cwd: folder, env, stdio: "inherit" })
      .once("error", reject)
      .once("close", (code) => resolve(code ?? 1));
  });
}
