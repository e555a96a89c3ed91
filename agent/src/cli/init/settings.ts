import type { Step, Surroundings } from "./surroundings";

interface Wanted {
  /** The prefix that runs an installed program, such as `npx`. */
  readonly run: string;
  /** The program file that the engine runs. */
  readonly program: string;
  readonly projectId: string;
  /** An imported project brings a file with its passwords. */
  readonly compose?: object | undefined;
}

/** Files that must not be committed, and the word by which an existing line is recognised. */
const ignored = [
  { line: "node_modules/", word: "node_modules" },
  { line: "cdktf.out/", word: "cdktf.out" },
  { line: "cdktf.log", word: "cdktf.log" },
  // Terraform's state holds the cluster's keys.
  { line: "*.tfstate*", word: "tfstate" },
] as const;

/** The files beside the program. Missing ones are written, existing ones are left alone. */
export function settingsFiles({ read }: Pick<Surroundings, "read">, wanted: Wanted): Step {
  const files: Record<string, string> = {};
  const lines: string[] = [];
  const texts = { "cdktf.json": engineSettings(wanted), "tsconfig.json": typescriptSettings };
  for (const [name, text] of Object.entries(texts))
    if (read(name) === undefined) {
      files[name] = text;
      lines.push(`wrote ${name}`);
    } else lines.push(`${name} is unchanged`);
  const ignore = read(".gitignore");
  const secrets = wanted.compose ? [{ line: "*.tfvars*", word: "tfvars" }] : [];
  const missing = [...ignored, ...secrets].filter(({ word }) => ignore?.includes(word) !== true);
  if (ignore === undefined) {
    files[".gitignore"] = missing.map(({ line }) => `${line}\n`).join("");
    lines.push("wrote .gitignore: Terraform's state holds the cluster's keys");
  } else if (missing.length > 0) {
    const list = missing.map(({ line }) => `  ${line}`).join("\n");
    lines.push(`.gitignore is unchanged; add these lines, which must not be committed:\n${list}`);
  }
  return { files, lines };
}

function engineSettings({ run, program, projectId }: Wanted): string {
  // Each deploy runs this, and npx would add a second. Only Yarn may install without node_modules.
  const app = `${run === "yarn" ? "yarn tsx" : "node --import tsx"} ${program}`;
  const settings = { language: "typescript", app, projectId, sendCrashReports: "false" };
  return `${JSON.stringify(settings, undefined, 2)}\n`;
}

const typescriptSettings = `{
  "compilerOptions": {
    "target": "es2022",
    "module": "nodenext",
    "types": ["node"],
    "strict": true,
    "skipLibCheck": true,
    "noEmit": true
  },
  "exclude": ["node_modules", "cdktf.out"]
}
`;
