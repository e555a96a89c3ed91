/** Once this file is imported, each scheduler of services checks its invariants after each input. */
import { ServicesScheduler } from "../../src/frameworks/services/scheduler";
import type { Instant } from "../../src/ports/framework";

const servicesChecked = 12;

/** The other inputs end with `decideAgain`. */
const inputs = [
  "desired",
  "event",
  "node",
  "tick",
  "decideAgain",
  "stopMember",
  "killInstance",
] as const;

const isInstant = (given: unknown): given is Instant =>
  Object.hasOwn(Object(given) as object, "nowMs");

for (const name of inputs) {
  const input = Reflect.get(ServicesScheduler.prototype, name);
  Reflect.set(
    ServicesScheduler.prototype,
    name,
    function (this: ServicesScheduler, ...given: unknown[]) {
      const calls: unknown = Reflect.apply(input, this, given);
      const broken = this.brokenInvariant(given.find(isInstant) as Instant, servicesChecked);
      if (broken !== undefined) throw new Error(`after '${name}', ${broken}`);
      return calls;
    },
  );
}
