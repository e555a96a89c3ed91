import { OfferWorld } from "./offer-world";
import { SeededRandom } from "../fakes/seeded-random";
import type { Refusal } from "../../src/model/sharing/scheduler";
import type { ServiceSpec } from "../../src/model/service";
import { ServicesScheduler } from "../../src/frameworks/services/scheduler";

interface ServicesBench {
  readonly scheduler: ServicesScheduler;
  readonly world: OfferWorld;
  readonly want: (...specs: ServiceSpec[]) => void;
  readonly view: (
    refusals?: Refusal[],
    recovering?: boolean,
  ) => ReturnType<ServicesScheduler["queries"]["view"]>;
  readonly why: (refusals?: Refusal[]) => ReturnType<ServicesScheduler["queries"]["why"]>;
  readonly ids: () => string[];
  readonly kills: () => string[];
}

/** The scheduler of services on nodes that accept every launch. */
export function servicesBench(...nodes: string[]): ServicesBench {
  const scheduler = new ServicesScheduler(new SeededRandom("services"));
  const world = new OfferWorld(scheduler);
  for (const node of nodes) world.addNode(node);
  const want = (...specs: ServiceSpec[]): void => {
    const all = Object.fromEntries(specs.map((spec) => [spec.name, spec]));
    world.obey(scheduler.desired(all, true, world.at()));
  };
  return {
    scheduler,
    world,
    want,
    view: (refusals = [], recovering = false) =>
      scheduler.queries.view("web", { refusals, recovering }),
    why: (refusals = []) => scheduler.queries.why("web", { refusals, recovering: false }),
    ids: () => [...world.tasks.keys()],
    kills: () => world.heard.filter((line) => line.startsWith("kill")),
  };
}

export const declined = (node: string): Refusal => ({
  node,
  rule: "declined",
  message: "declined",
});
