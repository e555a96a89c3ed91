import { planIgnored } from "./ignore-file";
import type { Step, Surroundings } from "./surroundings";

interface Wanted {
  /** The prefix that runs an installed program, such as `npx`. */
  readonly run: string;
  /** The program file that the engine runs. */
  readonly program: string;
  readonly projectId: string;
}

/** Terraform's state holds the cluster's keys, and the last two usually hold passwords. */
const ignored = ["node_modules/", "cdktf.out/", "cdktf.log", "*.tfstate*", "*.tfvars*", ".env"];

/** The files beside the program. Missing ones are written, and only .gitignore is added to. */
export function settingsFiles({ read }: Pick<Surroundings, "read">, wanted: Wanted): Step {
  const files: Record<string, string> = {};
  const lines: string[] = [];
  const texts = { "cdktf.json": engineSettings(wanted), "tsconfig.json": typescriptSettings };
  for (const [name, text] of Object.entries(texts))
    if (read(name) === undefined) {
      files[name] = text;
      lines.push(`wrote ${name}`);
    } else lines.push(`${name} is unchanged`);
  const ofGit = planIgnored({ read }, ".gitignore", ignored, "git");
  return { files: { ...files, ...ofGit.files }, lines: [...lines, ...ofGit.lines] };
}

function engineSettings({ run, program, projectId }: Wanted): string {
  // Each deploy runs this, and npx would add a second. Only Yarn may install without node_modules.
  const app = `${run === "yarn" ? "yarn tsx" : "node --import tsx"} ${program}`;
  const settings = { language: "typescript", app, projectId, sendCrashReports: "false" };
  return `${JSON.stringify(settings, undefined, 2)}\n`;
}

const typescriptSettings = `{
  "compilerOptions": {
    "target": "es2025",
    "module": "nodenext",
    "types": ["node"],
    "strict": true,
    "skipLibCheck": true,
    "noEmit": true
  },
  "exclude": ["node_modules", "cdktf.out"]
}
`;
