/**
 * Checks many imported programs at once, with one run each of Prettier, tsc, the engine and
 * Terraform. It uses the built constructs, and for a plan the provider of `scripts/setup`.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt } from "../../scripts/command";
import { repository } from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";

export interface ProgramToCheck {
  readonly name: string;
  readonly program: string;
  /** The working directory while its function runs. */
  readonly folder?: string;
  /** Values of its variables for the plan. The others get a made-up one. */
  readonly values?: Readonly<Record<string, string>>;
  /** It needs other providers than Covey's, so it gets no plan. */
  readonly isForeign?: boolean;
}

type Attributes = Record<string, unknown>;
/** By the resource's type, such as `covey_service`, and then by its attribute `name`. */
type Resources = Record<string, Record<string, Attributes>>;

export interface CheckedProgram {
  readonly name: string;
  readonly errors: string[];
  /** As synthesized. */
  readonly resources: Resources;
  /** With `plan`: as Terraform has evaluated them. */
  readonly planned: Resources;
}

interface Config {
  readonly resource?: Resources;
  readonly data?: unknown;
  readonly variable?: Attributes;
}

const terraform = { required_providers: { covey: { source: "covey/covey" } } };

export async function checkPrograms(
  programs: readonly ProgramToCheck[],
  { plan = false }: { readonly plan?: boolean } = {},
): Promise<CheckedProgram[]> {
  const work = mkdtempSync(join(tmpdir(), "covey-imported-"));
  const checked = programs.map(({ name }): CheckedProgram => ({
    name,
    errors: [],
    resources: {},
    planned: {},
  }));
  try {
    await compile(work, programs, checked);
    const configs = await synthesize(work, programs, checked);
    // The folders of builds are relative to the stack's folder.
    const stack = join(work, "out/stacks/imported");
    mkdirSync(stack, { recursive: true });
    if (plan)
      await planAll(
        stack,
        programs.map((one, index) => ({ ...one, config: configs[index] })),
        checked,
      );
    return checked;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function execute(cwd: string, program: string, ...words: string[]): ReturnType<typeof attempt> {
  return attempt(program, words, { cwd, env: projectEnvironment(), deadlineMs: 600_000 });
}

async function compile(
  work: string,
  programs: readonly ProgramToCheck[],
  checked: readonly CheckedProgram[],
): Promise<void> {
  mkdirSync(join(work, "node_modules"));
  symlinkSync(join(repository, "constructs"), join(work, "node_modules/covey"));
  for (const [index, { program }] of programs.entries())
    writeFileSync(join(work, `p${index}.ts`), program);
  const strict = { strict: true, noUnusedLocals: true, exactOptionalPropertyTypes: true };
  const compilerOptions = { ...strict, module: "node16", skipLibCheck: true, types: [] };
  writeFileSync(join(work, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const format = ["--list-different", "--no-config", "--print-width=100", "p*.ts"];
  const outcomes = await Promise.all([execute(work, "prettier", ...format), execute(work, "tsc")]);
  for (const { code, stdout, stderr } of outcomes) {
    const lines = [...stdout.matchAll(/^p(\d+)\.ts(.*)$/gm)];
    if (code !== 0 && lines.length === 0) throw new Error(stdout + stderr);
    for (const [, index, why = ""] of lines)
      checked[Number(index)]?.errors.push(why === "" ? "Prettier changes it" : `tsc: ${why}`);
  }
}

async function synthesize(
  work: string,
  programs: readonly ProgramToCheck[],
  checked: readonly CheckedProgram[],
): Promise<(Config | undefined)[]> {
  const folders = programs.map(({ folder }) => folder ?? work);
  writeFileSync(join(work, "folders.json"), JSON.stringify(folders));
  const script = join(__dirname, "synthesize-imported.ts");
  const { code, stderr } = await execute(repository, "node", "--import", "tsx", script, work);
  if (code !== 0) throw new Error(stderr);
  const text = readFileSync(join(work, "synthesized.json"), "utf8");
  const results = JSON.parse(text) as { config?: Config; error?: string }[];
  return checked.map(({ errors, resources }, index) => {
    const { config, error } = results[index] ?? {};
    if (error !== undefined) errors.push(`synth: ${error}`);
    for (const [type, all] of Object.entries(config?.resource ?? {}))
      for (const one of Object.values(all)) (resources[type] ??= {})[String(one["name"])] = one;
    return config;
  });
}

/** Each program is a module. Terraform stops early at an invalid one, so the rest is planned again. */
async function planAll(
  work: string,
  programs: readonly (ProgramToCheck & { readonly config: Config | undefined })[],
  checked: readonly CheckedProgram[],
): Promise<void> {
  const modules = new Map<number, Attributes>();
  for (const [index, { config, values, isForeign }] of programs.entries()) {
    if (!config || isForeign) continue;
    const { resource, data, variable } = config;
    mkdirSync(join(work, `p${index}`));
    const file = join(work, `p${index}/main.tf.json`);
    writeFileSync(file, JSON.stringify({ terraform, resource, data, variable }));
    const madeUp = Object.keys(variable ?? {}).map((name) => [name, `value-of-${name}`] as const);
    modules.set(index, { ...Object.fromEntries(madeUp), ...values, source: `./p${index}` });
  }
  while (modules.size > 0) {
    const module = Object.fromEntries([...modules].map(([index, one]) => [`p${index}`, one]));
    writeFileSync(join(work, "main.tf.json"), JSON.stringify({ terraform, module }));
    const init = await execute(work, "terraform", "init", "-json");
    const { code, stdout, stderr } =
      init.code === 0 ? await execute(work, "terraform", "plan", "-json", "-out=plan") : init;
    if (code === 0) return readPlan(work, checked);
    const failures = failuresIn(stdout);
    if (failures.length === 0) throw new Error(stdout + stderr);
    for (const { index, why } of failures) {
      checked[index]?.errors.push(`plan: ${why}`);
      modules.delete(index);
    }
  }
}

interface Diagnostic {
  readonly severity: string;
  readonly summary: string;
  readonly detail: string;
  readonly range?: { readonly filename: string };
}

function failuresIn(output: string): { readonly index: number; readonly why: string }[] {
  return output.split("\n").flatMap((line) => {
    const { diagnostic } = JSON.parse(line.startsWith("{") ? line : "{}") as {
      diagnostic?: Diagnostic;
    };
    const [, index] = /^p(\d+)\//.exec(diagnostic?.range?.filename ?? "") ?? [];
    if (diagnostic?.severity !== "error" || index === undefined) return [];
    return [{ index: Number(index), why: `${diagnostic.summary}: ${diagnostic.detail}` }];
  });
}

async function readPlan(work: string, checked: readonly CheckedProgram[]): Promise<void> {
  const { stdout } = await execute(work, "terraform", "show", "-json", "plan");
  const { resource_changes: changes } = JSON.parse(stdout) as {
    resource_changes: { module_address: string; type: string; change: { after: Attributes } }[];
  };
  for (const { module_address: address, type, change } of changes) {
    const { planned = {} } = checked[Number(address.replace("module.p", ""))] ?? {};
    (planned[type] ??= {})[String(change.after["name"])] = change.after;
  }
}
