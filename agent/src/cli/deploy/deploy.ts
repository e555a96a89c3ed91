/** The steps of `covey deploy`, `covey plan` and `covey destroy`. Terraform alone changes anything. */
import { findState } from "../../lib/files/index";
import { confirm } from "../confirm";
import type { Screen } from "../screen";
import { printable } from "../table";
import { diagnosticsOf, type Message, messageOf } from "../terraform/output";
import { type Stack, stacksOfProject, type VariableOptions } from "../terraform/project";
import { Terraform, TerraformError, withScratch } from "../terraform/terraform";
import type { World } from "../world";
import { afterFailedApply, afterFailedPlan, isOfEditedImage } from "./advice";
import { Clusters } from "./clusters";
import { planText } from "./plan-text";
import { progressOf } from "./progress";
import { outputsText, serviceIn, urlsText } from "./results";
import { chooseStacks } from "./stacks";
import { survivalLines } from "./survival";
import { type Thing, thingsOf } from "./things";

export type Verb = "deploy" | "plan" | "destroy";

export interface DeployOptions extends VariableOptions {
  readonly autoApprove?: boolean;
  readonly check?: boolean;
  readonly verbose?: boolean;
}

/** Terraform's options for each. A plan that nobody applies needs no lock, and holds up no deploy. */
const planWords = { deploy: [], plan: ["-lock=false"], destroy: ["-destroy"] } as const;
const codeOfChanges = 3;

/** Returns the exit code. The first stack that fails ends the command. */
export async function runStacks(
  verb: Verb,
  patterns: readonly string[],
  options: DeployOptions,
  { terminal, screen }: World,
): Promise<number> {
  const all = await stacksOfProject(terminal, options);
  const left = chooseStacks(all, patterns, verb === "destroy");
  const answers = sharedInput(screen);
  const clusters = new Clusters(terminal);
  try {
    return await withScratch(async (scratch) => {
      const changed = new Set<string>();
      for (let stack; (stack = left.shift());) {
        terminal.out(headingOf(stack, all.length > 1, terminal));
        const terraform = new Terraform(stack, terminal, scratch);
        const around = { terminal, screen: answers.screen, terraform, clusters };
        if (await new StackRun(verb, stack, options, around).run()) changed.add(stack.name);
        const moving = stack.dependencies.filter((name) => changed.has(name));
        if (verb === "plan" && moving.length > 0)
          terminal.out(
            `It reads values of ${moving.join(", ")}. If a deploy changes those, it changes more here.\n`,
          );
      }
      return options.check && changed.size > 0 ? codeOfChanges : 0;
    });
  } finally {
    clusters.close();
    await answers.close();
    if (left.length > 0)
      terminal.error(`covey: left out: ${left.map((one) => one.name).join(", ")}\n`);
  }
}

function headingOf(
  { name, root }: Stack,
  isOneOfMany: boolean,
  { env }: World["terminal"],
): string {
  const { workspace } = findState(root, { env });
  const stack = isOneOfMany ? `\nStack ${printable(name)}\n` : "";
  return workspace === "default" ? stack : `${stack}Workspace ${printable(workspace)}\n`;
}

/** Each stack has its own question, and a question would close the input. */
function sharedInput(screen: Screen) {
  let lines: AsyncIterator<Uint8Array> | undefined;
  const next = () => (lines ??= screen.input[Symbol.asyncIterator]()).next();
  const input = { [Symbol.asyncIterator]: () => ({ next }) };
  return { screen: { input, hasKeyboard: screen.hasKeyboard }, close: () => lines?.return?.() };
}

interface Around extends Pick<World, "terminal"> {
  readonly screen: Pick<Screen, "input" | "hasKeyboard">;
  readonly terraform: Terraform;
  readonly clusters: Clusters;
}

class StackRun {
  /** Terraform plans again in the apply, and repeats its warnings. */
  readonly #warned = new Set<string>();
  #things: ReadonlyMap<string, Thing> = new Map();

  constructor(
    private readonly verb: Verb,
    private readonly stack: Stack,
    private readonly options: DeployOptions,
    private readonly around: Around,
  ) {}

  /** Returns whether the plan had changes. */
  async run(): Promise<boolean> {
    const { terminal, terraform, clusters } = this.around;
    for (const { isWarning, text } of this.stack.remarks)
      this.#say(isWarning ? "Warning" : "Note", text);
    const { hasChanges, messages } = await terraform
      .plan(planWords[this.verb], { onLine: (line) => this.#whilePlanning(line) })
      .catch((error: unknown) =>
        this.#fail(error, (reasons) => afterFailedPlan(reasons, this.stack)),
      );
    if (hasChanges) await this.#show();
    else terminal.out(this.verb === "destroy" ? nothingToDestroy(this.stack) : "No changes.\n");
    this.#warn(diagnosticsOf(messages, "warning"));
    if (this.verb === "plan") return hasChanges;
    const applied = hasChanges ? await this.#apply() : [];
    if (this.verb === "deploy") await this.#showResults([...messages, ...applied]);
    clusters.close();
    return hasChanges;
  }

  #whilePlanning(line: string): void {
    this.#tell(progressOf(line, this.#things));
    const message = messageOf(line);
    const service = message && serviceIn(message);
    if (service && this.verb === "deploy") this.around.clusters.expect(service.cluster);
  }

  async #show(): Promise<void> {
    const { terminal, terraform, clusters } = this.around;
    const plan = await terraform.shown();
    const things = thingsOf(plan);
    this.#things = new Map(things.map((one) => [one.address, one]));
    if (this.options.verbose) terminal.out(`${await terraform.shownAsText()}\n`);
    terminal.out(planText(plan, things));
    for (const line of await survivalLines(things, clusters)) terminal.out(`${printable(line)}\n`);
  }

  async #apply(): Promise<readonly Message[]> {
    const { terminal, terraform, clusters } = this.around;
    const question = this.verb === "destroy" ? "Destroy this?" : "Deploy this?";
    if (!this.options.autoApprove) await confirm(this.around, question, "nothing was changed");
    const changed = [...this.#things.values()].filter(({ action }) => action);
    if (changed.some(({ type }) => /^covey_(cluster|node)$/.test(type))) clusters.close();
    const messages = await terraform
      .apply({ onLine: (line) => this.#tell(progressOf(line, this.#things)) })
      .catch((error: unknown) =>
        this.#fail(error, (reasons) => afterFailedApply(reasons, this.verb)),
      );
    this.#warn(diagnosticsOf(messages, "warning"));
    terminal.out(this.verb === "destroy" ? "Destroyed.\n" : "Deployed.\n");
    return messages;
  }

  async #showResults(messages: readonly Message[]): Promise<void> {
    const { terminal, terraform, clusters } = this.around;
    const names = Object.keys(messages.findLast(({ outputs }) => outputs)?.outputs ?? {});
    const [outputs, urls] = await Promise.all([
      names.length > 0 ? terraform.outputs() : {},
      urlsText(messages, clusters),
    ]);
    terminal.out(`${outputsText(outputs)}${urls}`);
  }

  #fail(error: unknown, adviceOn: (reasons: readonly string[]) => string): never {
    if (!(error instanceof TerraformError)) throw error;
    this.#warn(error.warnings);
    for (const one of error.reasons.filter((reason) => !isOfEditedImage(reason)))
      this.#say("Error", one);
    throw new Error(adviceOn(error.reasons), { cause: error });
  }

  #warn(warnings: readonly string[]): void {
    for (const one of new Set(warnings).difference(this.#warned)) {
      this.#warned.add(one);
      this.#say("Warning", one);
    }
  }

  #say(kind: string, text: string): void {
    const lines = text.split("\n").map((line) => printable(line.replaceAll("\t", "  ")));
    this.around.terminal.error(`\n${kind}: ${lines.join("\n  ").replaceAll(/ +$/gm, "")}\n\n`);
  }

  #tell(sentence: string | undefined): void {
    if (sentence) this.around.terminal.error(`covey: ${sentence}\n`);
  }
}

function nothingToDestroy({ name }: Stack): string {
  // A renamed stack has an empty state, and its resources are in the state of its former name.
  return `Nothing to destroy: the state${name && ` of stack '${printable(name)}'`} has no resources.\n`;
}
