import { join, relative } from "node:path";
import { someOf } from "../share";
import type { MeshWorldOptions } from "./mesh-world";
import { MeshWorld } from "./mesh-world";

const onlySeed = process.env["COVEY_SEED"];
const root = join(__dirname, "../../..");

/**
 * The first `count` seeds in a long run, or a share of them in `npm test`, and always `others`. If
 * `COVEY_SEED` names a seed, only that one.
 */
export function seeds(count: number, others: readonly number[] = []): number[] {
  return allSeeds(someOf(count), others);
}

/** As `seeds`, but never a share of them. */
export function allSeeds(count: number, others: readonly number[] = []): number[] {
  return onlySeed === undefined
    ? [...Array.from({ length: count }, (_, index) => index + 1), ...others]
    : [Number(onlySeed)];
}

/** Runs `story` with each seed. A failure becomes a `SeedFailure`, which explains `command`. */
export function eachSeed<T>(
  all: readonly number[],
  story: (seed: number) => T,
  command?: string,
): T[] {
  return all.map((seed) => {
    try {
      return story(seed);
    } catch (error) {
      throw new SeedFailure(seed, error, { command });
    }
  });
}

/** Like `eachSeed`, with a new mesh for each seed. */
export function eachMesh(
  count: number,
  options: Omit<MeshWorldOptions, "seed">,
  story: (world: MeshWorld) => void,
): void {
  eachSeed(seeds(count), (seed) => story(new MeshWorld({ seed, ...options })));
}

/** Names the seed, and the command that repeats it; by default the current test. */
export class SeedFailure extends Error {
  constructor(
    seed: number,
    cause: unknown,
    more: { readonly story?: string; readonly command?: string | undefined } = {},
  ) {
    const { story, command = commandOfTest() } = more;
    const told = story === undefined ? [] : ["the last of it:", story];
    const replay = `replay: COVEY_SEED=${seed} ${command}`;
    super([`seed ${seed}: ${String(cause)}`, ...told, replay].join("\n"), { cause });
  }
}

function commandOfTest(): string {
  const { testPath = "", currentTestName = "" } = expect.getState();
  const pattern = `^${currentTestName.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")}$`;
  const quoted = `'${pattern.replaceAll("'", `'\\''`)}'`;
  return `npx jest ${relative(root, testPath)} -t ${quoted}`;
}
