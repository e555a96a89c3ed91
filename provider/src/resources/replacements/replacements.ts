import type { DeferrableContext, Resource } from "../../plugin";
import type { ProviderData } from "../provider-data";
import { type Planned, plannedOf } from "./planned";
import { type AddressOf, refusalOf } from "./refusals";
import { warningsOf } from "./warnings";

type Context = DeferrableContext<ProviderData>;

/**
 * Terraform plans each resource alone, so no resource sees that it takes the place of another. This
 * class pairs what one plan destroys with what it creates. They come in any order, so the later one
 * of a pair reports it.
 */
export class Replacements {
  readonly #destroyed: Planned[] = [];
  readonly #created: Planned[] = [];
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
          return model;
        },
      },
    };
  }

  async #destroys(context: Context, former: Planned): Promise<void> {
    this.#destroyed.push(former);
    for (const next of [...this.#created]) await this.#report(context, former, next);
  }

  async #creates(context: Context, next: Planned): Promise<void> {
    this.#created.push(next);
    for (const former of [...this.#destroyed]) await this.#report(context, former, next);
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
