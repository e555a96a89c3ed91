/** Tells a refusal that changed nothing from one that may have, because only the first is retried. */
import { ControlError } from "../../ports/control";

/**
 * The store elects its own leader, often later than the agents do. Until `use` has begun one of the
 * commands in `writing`, a missing store or a lost term is thrown as `recovering`, which agents and
 * the door wait out.
 */
export async function notingWrites<Commands extends object, T>(
  commands: Commands,
  writing: readonly (keyof Commands)[],
  use: (commands: Commands) => T | Promise<T>,
): Promise<T> {
  const request = { hasWritten: false };
  const noted = new Proxy(commands, {
    get: (target, name): unknown => {
      request.hasWritten ||= writing.some((one) => one === name);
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
