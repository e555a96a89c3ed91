import { execFileSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleProgram } from "../bundle";
import { type Figure, joined } from "./figure";
import type { Measured } from "./measure-sizes";
import { withScratch } from "./scratch";

const heapMiB = 8192;
const timeoutMs = 600_000;

/**
 * Runs programs of this folder that call `measureSizes`, each size in its own process. They are
 * bundled like the agent: through a module loader the same takes half as much time again.
 * @param rounds within each process
 * @param processes for each size; their samples are joined
 */
export function measureInProcess(
  programs: readonly string[],
  { rounds = 1, processes = 1 } = {},
): Promise<Figure[]> {
  return withScratch(async () => {
    const all: Figure[] = [];
    for (const program of programs) {
      const bundle = join(tmpdir(), program);
      await bundleProgram(join(__dirname, `${program}.ts`), bundle);
      for (let done = 0; done < processes; done++) all.push(...eachSize(bundle, rounds));
    }
    return joined(all);
  });
}

function eachSize(bundle: string, rounds: number, size = 0): Figure[] {
  const args = [`--max-old-space-size=${heapMiB}`, bundle, String(size), String(rounds)];
  const printed = execFileSync(process.execPath, args, { encoding: "utf8", timeout: timeoutMs });
  const { figures, isLast } = JSON.parse(printed) as Measured;
  return isLast ? figures : [...figures, ...eachSize(bundle, rounds, size + 1)];
}
