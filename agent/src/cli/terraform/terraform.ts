import { existsSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join, resolve } from "node:path";
import { textOf } from "../../lib/files/index";
import { removing } from "../backup/file";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import { diagnosticsOf, type Message, messagesIn, type Outputs, type Plan } from "./output";
import type { Stack } from "./project";
import { type Ended, run, type Run } from "./run";
import { isStale, type Lock, lockIn } from "./stale-lock";

type Extras = Partial<Pick<Run, "env" | "onLine">>;

export class TerraformError extends Error {
  constructor(
    command: string | undefined,
    /** Terraform's errors, or else all that it has said. */
    readonly reasons: readonly string[],
    readonly warnings: readonly string[] = [],
  ) {
    super(
      `'terraform ${command}' failed. Remove the cause, and repeat this command.\n${reasons.join("\n")}`,
    );
  }
}

/** cdktf ends at Ctrl-C, while its Terraform still saves the state and holds the lock. */
const lockWait = "-lock-timeout=20s";

/** Gives `work` a private folder, because a saved plan holds secrets. */
export function withScratch<T>(work: (scratch: string) => Promise<T>): Promise<T> {
  const scratch = mkdtempSync(join(tmpdir(), "covey-terraform-"));
  return removing(scratch, () => work(scratch));
}

/** Runs Terraform for a stack, with its backend and locks. */
export class Terraform {
  readonly #program: string;
  readonly #planFile: string;
  /** OpenTofu needs variables to open an encrypted state or plan. Terraform refuses them there. */
  #forState: readonly string[] = [];

  constructor(
    private readonly stack: Stack,
    private readonly terminal: Pick<Terminal, "env" | "error">,
    private readonly scratch: string,
  ) {
    this.#program = programOf(terminal.env);
    this.#planFile = join(scratch, "plan");
  }

  /** The state's JSON; empty if there is none. */
  async state(): Promise<string> {
    return (await this.#run(["state", "pull", ...this.#forState])).stdout;
  }

  async outputs(): Promise<Outputs> {
    return JSON.parse((await this.#run(["output", "-json", ...this.#forState])).stdout) as Outputs;
  }

  async forget(address: string): Promise<void> {
    await this.#run(["state", "rm", lockWait, ...this.#forState, address]);
  }

  /** Writes a state in the place of an empty one. */
  async push(state: string): Promise<void> {
    const file = `${this.#planFile}.tfstate`;
    writeFileSync(file, state, { mode: 0o600 });
    await this.#run(["state", "push", lockWait, ...this.#forState, file]);
  }

  /** Saves a plan for `shown` and `apply`. */
  async plan(
    words: readonly string[],
    extras: Extras = {},
  ): Promise<{ readonly hasChanges: boolean; readonly messages: readonly Message[] }> {
    const usual = ["-json", "-detailed-exitcode", lockWait, `-out=${this.#planFile}`];
    const all = ["plan", ...usual, ...this.stack.variables, ...words];
    // An init takes a good part of a deploy's time, and Terraform knows best when it needs one.
    const { status, stdout } = await this.#run(all, extras).catch(async (error: unknown) => {
      if (!advises(error, /\b(terraform|tofu) init\b/)) throw error;
      await this.#init();
      return this.#run(all, extras);
    });
    const { written } = this.stack;
    if (written && textOf(written.file) !== written.text)
      throw new Error(
        `another command has run the program meanwhile, and has overwritten ${written.file}. Repeat this command when that one has ended`,
      );
    return { hasChanges: status === 2, messages: messagesIn(stdout) };
  }

  async shown(): Promise<Plan> {
    return JSON.parse(await this.#show("-json")) as Plan;
  }

  /** The saved plan in Terraform's own words. */
  shownAsText(): Promise<string> {
    return this.#show("-no-color");
  }

  /** Applies the saved plan. Terraform refuses if the state has changed since. */
  async apply(extras: Extras = {}): Promise<readonly Message[]> {
    const apply = (variables: readonly string[]) =>
      this.#run(["apply", "-json", lockWait, ...variables, this.#planFile], extras);
    // A plan does not keep ephemeral variables, and an overridden TF_VAR_ would contradict it.
    const { stdout } = await apply(this.stack.variables).catch((error: unknown) => {
      // Terraform before 1.10 and OpenTofu before 1.11 take all values from the plan.
      if (!advises(error, /Can't set variables when applying a saved plan/)) throw error;
      return apply([]);
    });
    return messagesIn(stdout);
  }

  async #show(form: string): Promise<string> {
    return (await this.#run(["show", form, ...this.#forState, this.#planFile])).stdout;
  }

  async #init(): Promise<void> {
    const init = (...words: string[]) =>
      this.#run(["init", "-no-color", ...this.stack.variables, ...words]);
    this.#tell("setting up Terraform's providers and backend");
    await init().catch((error: unknown) => {
      // The program has changed a provider's version. cdktf then upgrades too.
      if (advises(error, /init\s+-upgrade/)) return init("-upgrade");
      if (!advises(error, /-migrate-state|migrat\w+ (the |of )?state|state migration/i))
        throw error;
      throw new Error(
        `the stack's backend has changed. To move the state there, run '${this.#command("init -migrate-state")}'. If the state is there already, run '${this.#command("init -reconfigure")}'. Then repeat this command`,
      );
    });
  }

  async #run(words: readonly string[], { env, onLine }: Extras = {}): Promise<Ended> {
    const ended = await run(this.#program, words, {
      cwd: this.stack.root,
      env: { ...this.terminal.env, ...env, TF_INPUT: "0", TERRAFORM_BINARY_NAME: this.#program },
      scratch: this.scratch,
      tell: (sentence) => this.#tell(sentence),
      onLine,
    });
    const [command] = words;
    // The first line of a plan names the program's version.
    if (command === "plan" && /^.*"tofu":/.test(ended.stdout))
      this.#forState = this.stack.variables;
    // Terraform's log goes there, and the report of a crash.
    if (onLine) this.terminal.error(ended.stderr);
    // A crash also ends with 2, but leaves no summary.
    const hasPlanned = command === "plan" && ended.stdout.includes('"type":"change_summary"');
    if (ended.status === 0 || (ended.status === 2 && hasPlanned)) return ended;
    const failure = failureOf(command, ended);
    const lock = command === "force-unlock" ? undefined : lockIn(failure.message);
    if (!lock) throw failure;
    await this.#unlock(lock);
    return this.#run(words, { ...(env && { env }), onLine });
  }

  async #unlock(lock: Lock): Promise<void> {
    if (!isStale(lock))
      throw new Error(
        `${lock.who ?? "another Terraform"} has locked the state. Wait until that Terraform has ended, and repeat this command. If it was killed, first run '${this.#command(`force-unlock -force ${lock.id}`)}'`,
      );
    this.#tell("a killed Terraform of yours has left its lock, which is removed");
    await this.#run(["force-unlock", "-force", ...this.#forState, lock.id]);
  }

  #command(words: string): string {
    return `${basename(this.#program)} -chdir=${JSON.stringify(this.stack.root)} ${words}`;
  }

  #tell(sentence: string): void {
    this.terminal.error(`covey: ${sentence}\n`);
  }
}

function failureOf(command: string | undefined, { status, stdout, stderr }: Ended): TerraformError {
  const messages = messagesIn(stdout);
  const errors = diagnosticsOf(messages, "error");
  const otherwise = stderr.trim() || (status === null ? "Terraform was killed" : stdout.trim());
  const warnings = diagnosticsOf(messages, "warning");
  return new TerraformError(command, errors.length > 0 ? errors : [otherwise], warnings);
}

function advises(error: unknown, advice: RegExp): boolean {
  return error instanceof TerraformError && error.reasons.some((one) => advice.test(one));
}

/** `terraform` comes first wherever it is on PATH, because cdktf would use it. */
function programOf(env: Terminal["env"]): string {
  const chosen = env["TERRAFORM_BINARY_NAME"];
  const folders = (env["PATH"] ?? "").split(delimiter);
  const found = (chosen ? [chosen] : ["terraform", "tofu"])
    .flatMap((name) => folders.map((folder) => resolve(folder, name)))
    .find((path) => existsSync(path));
  if (found !== undefined) return found;
  throw new UsageError(
    chosen
      ? `TERRAFORM_BINARY_NAME is '${chosen}', which is not on PATH: install it, or unset the variable`
      : "neither terraform nor tofu is on PATH. Install one: https://opentofu.org/docs/intro/install",
  );
}
