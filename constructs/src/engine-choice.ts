import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/**
 * CDKTF comes first: if both are possible, existing programs keep the engine that they have always
 * used.
 */
const engineNames = ["cdktf", "cdktn"] as const;
export type EngineName = (typeof engineNames)[number];

export interface EnginesSeen {
  readonly installed: readonly EngineName[];
  /** Engines that the program imported before Covey. */
  readonly loaded: readonly EngineName[];
  /** Engines among the dependencies in the program's package.json. */
  readonly named: readonly EngineName[];
}

const load = createRequire(__filename);

/**
 * Loads the engine of the program that imports Covey.
 * @throws Error if no engine is installed
 */
export function loadEngine(): unknown {
  const installed = engineNames.filter((name) => pathOf(name) !== undefined);
  const loaded = installed.filter((name) => load.cache[pathOf(name) ?? ""] !== undefined);
  return load(chooseEngine({ installed, loaded, named: namedFrom(process.cwd()) }));
}

/**
 * Chooses between two installed engines, for example in a project that moves from one to the other.
 * @throws Error if no engine is installed
 */
export function chooseEngine({ installed, loaded, named }: EnginesSeen): EngineName {
  const onlyOf = (names: readonly EngineName[]): EngineName | undefined => {
    const possible = names.filter((name) => installed.includes(name));
    return possible.length === 1 ? possible[0] : undefined;
  };
  const chosen = onlyOf(installed) ?? onlyOf(loaded) ?? onlyOf(named) ?? installed[0];
  if (chosen !== undefined) return chosen;
  throw new Error(
    "Covey's constructs need CDK Terrain or CDKTF, and neither is installed: npm install cdktn constructs",
  );
}

function pathOf(name: EngineName): string | undefined {
  try {
    return load.resolve(name);
  } catch {
    return undefined;
  }
}

/**
 * Engines named in the nearest package.json that names any. A package in a workspace may leave its
 * dependencies to the root.
 */
function namedFrom(folder: string): readonly EngineName[] {
  const named = engineNames.filter((name) => name in dependenciesIn(folder));
  const parent = dirname(folder);
  return named.length > 0 || parent === folder ? named : namedFrom(parent);
}

function dependenciesIn(folder: string): object {
  try {
    const text = readFileSync(join(folder, "package.json"), "utf8");
    const { dependencies, devDependencies } = JSON.parse(text) as Record<string, object>;
    return { ...devDependencies, ...dependencies };
  } catch {
    return {};
  }
}
