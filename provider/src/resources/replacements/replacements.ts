import { type DeferrableContext, PluginError, type Resource } from "../../plugin";
import type { ProviderData } from "../provider-data";
import { type Planned, plannedOf } from "./planned";
import { type AddressOf, refusalOf } from "./refusals";
import { storageInUse, storageServicesIn, usedElsewhere } from "./storage-in-use";
import { ofDestroyedData, ofKeptSystem } from "./systems";
import { warningsOf } from "./warnings";
import { around, type Declared, type Finding, mountsOf } from "./whole-plan";

type Context = DeferrableContext<ProviderData>;

/**
 * Terraform plans each resource alone, so no resource sees that it takes the place of another. This
 * class pairs what one plan destroys with what it creates or keeps. They come in any order, so the later one
 * of a pair reports it.
 */
export class Replacements {
  readonly #destroyed: Planned[] = [];
  readonly #created: Planned[] = [];
  readonly #declared: Declared[] = [];
  /** The summaries of the findings that were reported. */
  readonly #said = new Set<string>();
  readonly #warned = new Set<Planned>();
  #hasRefused = false;

  /** @param addressOf finds a resource's address in the state, which Terraform does not tell */
  constructor(private readonly addressOf: AddressOf) {}

  watching({ definition }: Resource<ProviderData>): Resource<ProviderData> {
    const { type } = definition;
    return {
      definition: {
        ...definition,
        planDestroy: async (context, state) => {
          await definition.planDestroy?.(context, state);
          await this.#destroys(context as Context, plannedOf(type, state));
        },
        modifyPlan: async (context, request) => {
          const { prior } = request;
          const model = (await definition.modifyPlan?.(context, request)) ?? request.planned;
          // Terraform plans a replacement twice: with the prior state, and then without.
          if (!prior) await this.#creates(context as Context, plannedOf(type, model));
          else if (typeof model["name"] === "string" && model["name"] !== prior["name"])
            await this.#destroys(context as Context, {
              ...plannedOf(type, prior),
              isRenamed: true,
            });
          else this.#declares(context as Context, plannedOf(type, model), plannedOf(type, prior));
          return model;
        },
      },
    };
  }

  async #destroys(context: Context, former: Planned): Promise<void> {
    this.#destroyed.push(former);
    for (const next of [...this.#created]) await this.#report(context, former, next);
    this.#say(context, await usedElsewhere(former, this.addressOf, context.signal));
    this.#say(context, this.#findings());
  }

  async #creates(context: Context, next: Planned): Promise<void> {
    this.#created.push(next);
    for (const former of [...this.#destroyed]) await this.#report(context, former, next);
    this.#declares(context, next);
  }

  #declares(context: Context, next: Planned, prior?: Planned): void {
    const declared = { ...next, prior };
    this.#declared.push(declared);
    this.#say(context, [...ofKeptSystem(declared), ...this.#findings()]);
  }

  /** The findings about destroyed services, which may need any number of other resources. */
  #findings(): Finding[] {
    const whole = { destroyed: this.#destroyed, declared: this.#declared };
    if (this.#destroyed.length === 0) return [];
    const storages = storageServicesIn(whole);
    return this.#destroyed
      .filter(({ type }) => type === "covey_service")
      .filter((one) => storages.has(one.name ?? "") || mountsOf(one).length > 0)
      .flatMap((former) => {
        const plan = around(former, whole);
        return [...storageInUse(former, plan), ...ofDestroyedData(former, plan)];
      });
  }

  #say({ diagnostics }: Context, findings: readonly Finding[]): void {
    for (const { refuses, summary, detail } of findings) {
      if (this.#hasRefused || this.#said.has(summary)) continue;
      this.#said.add(summary);
      this.#hasRefused = refuses;
      if (refuses) throw new PluginError(summary, detail);
      diagnostics.warn(summary, detail);
    }
  }

  /** One refusal is enough, because a moved cluster would have one for each of its resources. */
  async #report(context: Context, former: Planned, next: Planned): Promise<void> {
    if (this.#hasRefused) return;
    const refusal = refusalOf(former, next, this.addressOf);
    this.#hasRefused = refusal !== undefined;
    if (refusal) throw await refusal;
    if (this.#warned.has(former)) return;
    for (const [summary, detail] of warningsOf(context, former, next)) {
      this.#warned.add(former);
      context.diagnostics.warn(summary, detail);
    }
  }
}
