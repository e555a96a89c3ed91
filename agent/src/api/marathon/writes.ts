/** Tells a refusal that changed nothing from one that may have, because only the first is retried. */
import type { ServicesCommands } from "../../frameworks/services/commands";
import { ControlError } from "../../ports/control";

const writing: ReadonlySet<PropertyKey> = new Set<keyof ServicesCommands>([
  "putService",
  "editService",
  "restartService",
  "deleteService",
  "killInstance",
  "abandonRollout",
]);

/**
 * The store elects its own leader, often later than the agents do. Until `use` has begun to write,
 * a missing store or a lost term is thrown as `recovering`, which agents and the door wait out.
 */
export async function notingWrites<T>(
  services: ServicesCommands,
  use: (services: ServicesCommands) => T | Promise<T>,
): Promise<T> {
  const request = { hasWritten: false };
  const noted = new Proxy(services, {
    get: (target, name): unknown => {
      request.hasWritten ||= writing.has(name);
      return Reflect.get(target, name);
    },
  });
  try {
    return await use(noted);
  } catch (cause) {
    if (request.hasWritten || !(cause instanceof ControlError)) throw cause;
    if (cause.fault !== "store-unavailable" && cause.fault !== "deposed") throw cause;
    throw new ControlError("recovering", cause.message, { cause });
  }
}
