/** One stack of a project, run as cdktf runs it: in its own folder, with a local state. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { App, LocalBackend, TerraformStack } from "cdktf";
import { expectDone, type Outcome, TerraformProject } from "../terraform-project";
import type { Diagnostic, Plan } from "./checker";

/** A line of Terraform's machine-readable output. */
interface Message {
  readonly diagnostic?: Diagnostic & { readonly severity: "error" | "warning" };
}

interface SavedPlan {
  readonly resource_changes?: readonly {
    readonly address: string;
    readonly change: {
      readonly actions: readonly string[];
      readonly after: { readonly name?: string; readonly effect?: string | null } | null;
    };
  }[];
}

const planFile = "plan";

export class Stack {
  readonly #terraform: TerraformProject;

  constructor(
    private readonly project: string,
    private readonly name: string,
  ) {
    this.#terraform = new TerraformProject([], join(project, "cdktf.out/stacks", name));
    // The provider's socket lies there, and its path must be short.
    this.#terraform.environment["TMPDIR"] = project;
    // The first deploy waits until the hosts have pulled PostgreSQL's image.
    this.#terraform.deadlineMs = 900_000;
  }

  /** Synthesizes the program, and saves its plan for `apply`. */
  async plan(program: (stack: TerraformStack) => void): Promise<Plan> {
    const app = new App({ outdir: join(this.project, "cdktf.out") });
    const stack = new TerraformStack(app, this.name);
    new LocalBackend(stack, { path: join(this.project, `terraform.${this.name}.tfstate`) });
    program(stack);
    app.synth();
    const terraform = this.#terraform;
    if (!existsSync(join(terraform.dir, ".terraform"))) expectDone(await terraform.init());
    const messages = await terraform.json<Message>("plan", `-out=${planFile}`);
    const said = (severity: string) =>
      messages.flatMap(({ diagnostic }) => (diagnostic?.severity === severity ? [diagnostic] : []));
    const errors = said("error");
    const [saved = {}] = errors.length > 0 ? [] : await terraform.json<SavedPlan>("show", planFile);
    return { errors, warnings: said("warning"), ...contentOf(saved) };
  }

  apply(): Promise<Outcome> {
    return this.#terraform.terraform("apply", planFile);
  }

  /** As `apply`, and can be interrupted. */
  startApply(): ReturnType<TerraformProject["start"]> {
    return this.#terraform.start("apply", planFile);
  }
}

function contentOf({ resource_changes: all = [] }: SavedPlan): Pick<Plan, "changes" | "effects"> {
  const changed = all.filter(({ change }) => change.actions[0] !== "no-op");
  return {
    changes: changed.map(({ address, change }) => `${change.actions.join(" and ")} ${address}`),
    effects: Object.fromEntries(
      changed.flatMap(({ change: { after } }) =>
        after?.effect ? [[after.name, after.effect]] : [],
      ),
    ) as Plan["effects"],
  };
}
