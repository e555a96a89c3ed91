/** The packages that a project needs to be deployed, and the package manager that installs them. */

export type Engine = "cdktf" | "cdktn";

interface Packages {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

/** A range that both engines allow, so that a project can switch. */
const constructs = ">=10.6.0 <10.8.0";
/** TypeScript 7 has no API for programs, which the engines' own tools still need. */
const tools = { "@types/node": "^26.0.0", tsx: "^4.20.0", typescript: "^6.0.0" };

export const packagesOf: Readonly<Record<Engine, Packages>> = {
  cdktf: {
    dependencies: { cdktf: "^0.21.0", constructs },
    devDependencies: { "cdktf-cli": "^0.21.0", ...tools },
  },
  cdktn: {
    dependencies: { cdktn: "^0.24.0", constructs },
    devDependencies: { "cdktn-cli": "^0.24.0", ...tools },
  },
};

export const engineRemarks: Readonly<Partial<Record<Engine, string>>> = {
  cdktf:
    "cdktf-cli has a native part that is built only for Node.js up to 22, so it may not install. cdktn-cli runs the same program",
};

export interface PackageManager {
  readonly install: readonly string[];
  /** The prefix that runs an installed program, such as `npx`. */
  readonly run: string;
}

const npm: PackageManager = { install: ["npm", "install", "--no-audit", "--no-fund"], run: "npx" };
const others: Readonly<Record<string, PackageManager>> = {
  pnpm: { install: ["pnpm", "install"], run: "pnpm exec" },
  yarn: { install: ["yarn", "install"], run: "yarn" },
  bun: { install: ["bun", "install"], run: "bunx" },
};
const lockFiles: Readonly<Record<string, string>> = {
  "package-lock.json": "npm",
  "pnpm-lock.yaml": "pnpm",
  "yarn.lock": "yarn",
  "bun.lock": "bun",
  "bun.lockb": "bun",
};

/**
 * The package manager whose lock file is here, or else the one that runs this command.
 * @param userAgent as package managers describe themselves to the programs that they run:
 * `pnpm/10.1.0 npm/? node/v26.15.1`
 */
export function packageManagerOf(
  names: readonly string[],
  userAgent: string | undefined,
): PackageManager {
  const locked = Object.keys(lockFiles).find((file) => names.includes(file));
  const name = locked === undefined ? userAgent?.split("/")[0] : lockFiles[locked];
  return others[name ?? ""] ?? npm;
}
