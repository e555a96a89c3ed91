import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { run } from "../command";
import { coveyDir, repository } from "../paths";
import type { FigureRow } from "./figure";
import { withScratch } from "./scratch";
import { formatTable } from "./table";

/** Runs a commit's own bench in a clone, with the packages and the build of that commit. */
export function benchOf(commit: string, name: string, rounds: number): Promise<FigureRow[]> {
  // Within our scratch folder, the paths of its sockets would pass the limit of 104 bytes.
  const env = { ...process.env };
  return withScratch(async () => {
    const cwd = await cloneOf(commit);
    const words = ["run", "--silent", "bench", "--", name, "--json", "--rounds", String(rounds)];
    // It shares the terminal, so it gets Ctrl-C too, and cleans up while this process waits.
    const bench = spawn("npm", words, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
    const [output] = await Promise.all([text(bench.stdout), once(bench, "close")]);
    // A missed goal also ends the bench with an error, so only its last line tells.
    const last = output.trimEnd().split("\n").at(-1) ?? "";
    if (!last.startsWith("{"))
      throw new Error(`bench '${name}' of commit ${commit} gave no figures: see its error above`);
    return (JSON.parse(last) as { figures: FigureRow[] }).figures;
  });
}

/** The clone stays, because its installation takes longer than most benches. */
async function cloneOf(commit: string): Promise<string> {
  const clone = join(coveyDir, "benches", commit);
  if (existsSync(clone)) return clone;
  const cwd = `${clone}.new`;
  rmSync(cwd, { recursive: true, force: true });
  await run("git", ["clone", "--quiet", "--shared", "--no-checkout", repository, cwd]);
  await run("git", ["checkout", "--quiet", commit], { cwd });
  renameSync(cwd, clone);
  return clone;
}

/** Both runs side by side. A figure that only one of them has in this unit gets no ratio. */
export function formatComparison(
  today: readonly FigureRow[],
  earlier: readonly FigureRow[],
  revision: string,
): string {
  const names = new Set([...today, ...earlier].map(({ name }) => name));
  const cells = [...names].map((name) => {
    const [own, other] = [today, earlier].map((rows) => rows.find((row) => row.name === name));
    const hasRatio = own && other?.unit === own.unit && other.value > 0;
    return [name, shown(own), shown(other), hasRatio ? (own.value / other.value).toFixed(2) : "-"];
  });
  return formatTable([["figure", "today", revision, "ratio"], ...cells]);
}

function shown(row: FigureRow | undefined): string {
  return row ? `${row.value} ${row.unit} (${row.min} to ${row.max})` : "-";
}
