import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { run } from "../command";
import { coveyDir, repository } from "../paths";
import type { FigureRow } from "./figure";
import { withScratch } from "./scratch";

/**
 * Runs the bench of a checkout, with that checkout's packages and build. A failed bench gives no
 * figures and no error, which would discard the turns that have been measured.
 */
export function benchIn(cwd: string, name: string, rounds: number): Promise<FigureRow[]> {
  // Within our scratch folder, the paths of its sockets would pass the limit of 104 bytes.
  const env = { ...process.env };
  return withScratch(async (interrupted) => {
    const words = ["run", "--silent", "bench", "--", name, "--json", "--rounds", String(rounds)];
    // It shares the terminal, so it gets Ctrl-C too, and cleans up while this process waits.
    const bench = spawn("npm", words, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
    const [output] = await Promise.all([text(bench.stdout), once(bench, "close")]);
    // A missed goal also ends the bench with an error, so only its last line tells.
    const last = output.trimEnd().split("\n").at(-1) ?? "";
    if (last.startsWith("{")) return (JSON.parse(last) as { figures: FigureRow[] }).figures;
    interrupted.throwIfAborted();
    console.error(`bench '${name}' in ${cwd} gave no figures: see its error above`);
    return [];
  });
}

/** The clone stays, because its installation takes longer than most benches. */
export async function cloneOf(commit: string): Promise<string> {
  const clone = join(coveyDir, "benches", commit);
  if (!existsSync(clone)) await checkOut(commit, clone);
  // Otherwise the installation would part the runs of the first turn.
  await run("sh", ["scripts/setup"], { cwd: clone, deadlineMs: 1_800_000 });
  return clone;
}

async function checkOut(commit: string, clone: string): Promise<void> {
  const cwd = `${clone}.new`;
  rmSync(cwd, { recursive: true, force: true });
  await run("git", ["clone", "--quiet", "--shared", "--no-checkout", repository, cwd]);
  await run("git", ["checkout", "--quiet", commit], { cwd });
  renameSync(cwd, clone);
}
