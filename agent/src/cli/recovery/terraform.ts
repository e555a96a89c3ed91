import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import {
  recoveringVariable,
  recoveryVariable,
  type StateRecovery,
} from "../../contract/state-recovery";
import { parseObject } from "../look";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import { findProgram, type Project } from "./project";
import { isStale, lockIn } from "./stale-lock";

export interface Resource {
  readonly address: string;
  readonly type: string;
  /** In a plan, only the known values. */
  readonly values: Readonly<Record<string, unknown>>;
}

export interface Change extends Resource {
  /** Such as `no-op`, `create`, `update` or `delete and create`. */
  readonly action: string;
}

interface ShownPlan {
  readonly resource_changes?: readonly {
    readonly address: string;
    readonly mode: string;
    readonly type: string;
    readonly change: { readonly actions: string[]; readonly after: Resource["values"] | null };
  }[];
}

/** cdktf ends at Ctrl-C, while its Terraform still saves the state and holds the lock. */
const lockWait = "-lock-timeout=20s";

/**
 * Runs Terraform in a project, with its backend and locks. Each call blocks, so that Ctrl-C ends
 * this command only after Terraform has saved its state.
 */
export class Terraform {
  readonly #program: string;
  readonly #planFile: string;
  readonly #variables: readonly string[];

  /** @param scratch a private folder, because a saved plan holds secrets */
  constructor(
    private readonly project: Project,
    private readonly env: Terminal["env"],
    scratch: string,
  ) {
    const program =
      env["TERRAFORM_BINARY_NAME"] ?? findProgram(["terraform", "tofu"], env["PATH"] ?? "");
    if (program === undefined) throw new UsageError("neither terraform nor tofu is on PATH");
    this.#program = program;
    this.#planFile = join(scratch, "plan");
    this.#variables = project.varFiles.map((file) => `-var-file=${file}`);
  }

  init(): void {
    this.#run(["init", "-no-color"]);
  }

  /** The state's JSON; empty if there is none. */
  state(): string {
    return this.#run(["state", "pull"]);
  }

  forget(address: string): void {
    this.#run(["state", "rm", lockWait, address]);
  }

  /** Writes a state in the place of an empty one. */
  push(state: string): void {
    const file = `${this.#planFile}.tfstate`;
    writeFileSync(file, state, { mode: 0o600 });
    this.#run(["state", "push", lockWait, file]);
  }

  /** Compares the program with the state, without a refresh, and saves the plan for `apply`. */
  plan(recovery?: StateRecovery, targets: readonly Resource[] = []): readonly Change[] {
    const words = [...this.#variables, ...targets.map(({ address }) => `-target=${address}`)];
    this.#run(
      ["plan", "-no-color", "-refresh=false", lockWait, `-out=${this.#planFile}`, ...words],
      recovery,
    );
    const shown = JSON.parse(this.#run(["show", "-json", this.#planFile])) as ShownPlan;
    return (shown.resource_changes ?? [])
      .filter(({ mode }) => mode === "managed")
      .map(({ address, type, change }) => ({
        address,
        type,
        values: change.after ?? {},
        action: change.actions.join(" and "),
      }));
  }

  /** Returns the warnings. */
  apply(recovery: StateRecovery): readonly string[] {
    return this.#apply([this.#planFile], recovery);
  }

  /** Stores what the cluster has, and the outputs. Returns the warnings. */
  refresh(): readonly string[] {
    return this.#apply(["-refresh-only", "-auto-approve", ...this.#variables]);
  }

  #apply(words: readonly string[], recovery?: StateRecovery): readonly string[] {
    const lines = this.#run(["apply", "-json", lockWait, ...words], recovery);
    return diagnosticsIn(lines, "warning").filter((one) => !one.includes("-target"));
  }

  #run(words: readonly string[], recovery?: StateRecovery): string {
    const { status, stdout, stderr, error } = spawnSync(this.#program, words, {
      cwd: this.project.root,
      env: {
        ...this.env,
        TF_INPUT: "0",
        [recoveringVariable]: "1",
        [recoveryVariable]: recovery && JSON.stringify(recovery),
      },
      encoding: "utf8",
      maxBuffer: 2 ** 29,
    });
    if (status === 0) return stdout;
    const why = error?.message ?? [...diagnosticsIn(stdout, "error"), stderr].join("\n").trim();
    const lock = words[0] === "force-unlock" ? undefined : lockIn(why);
    if (!lock)
      throw new Error(
        `'terraform ${words[0]}' failed. Remove the cause, and repeat this command.\n${why}`,
      );
    if (!isStale(lock))
      throw new Error(
        `${lock.who ?? "another Terraform"} has locked the state. Wait until that Terraform has ended, and repeat this command. If it was killed, first run '${basename(this.#program)} -chdir=${JSON.stringify(this.project.root)} force-unlock -force ${lock.id}'`,
      );
    this.#run(["force-unlock", "-force", lock.id]);
    return this.#run(words, recovery);
  }
}

/** Reads the lines of `-json`. */
function diagnosticsIn(lines: string, severity: "warning" | "error"): string[] {
  return lines.split("\n").flatMap((line) => {
    const { diagnostic } = (parseObject(line) ?? {}) as {
      diagnostic?: Record<"severity" | "summary" | "detail", string>;
    };
    return diagnostic?.severity === severity ? `${diagnostic.summary}: ${diagnostic.detail}` : [];
  });
}
