import { InstallError } from "../../../connection";
import { pause } from "../../waiting";
import type { Deadline } from "../../waiting";
import type { Context } from "../engine-of";
import { operationOf } from "../explained";
import type { NodeModel } from "../schema/schema";
import { targetOf } from "../target";
import { isUnreached } from "../unreached";

/** After two quick retries it stays below ufw's `limit`, which refuses six connections in 30 s. */
const retryMs = { first: 3_000, later: 10_000 };

/**
 * Waits until a machine answers over SSH, because the same apply may have created it and it still
 * boots. An unknown host name is probably a mistake, so it fails at once.
 * @throws InstallError of the last attempt
 */
export async function awaitMachine(
  context: Context,
  { ssh, name }: Pick<NodeModel, "ssh" | "name">,
  deadline: Deadline,
): Promise<void> {
  if (ssh === null) return;
  const operation = operationOf(context);
  for (let tries = 1; ; tries++)
    try {
      await context.providerData.machines.use(targetOf({ ssh }), operation, (connection) =>
        connection.platform(),
      );
      return;
    } catch (error) {
      if (!(error instanceof InstallError)) throw error;
      if (!isUnreached(error) || isUnknownName(error) || deadline.passed) throw error;
      operation.info(
        `node ${name}: ${error.message}; the machine may still be booting, so the provider tries again for up to ${deadline.ms / 1000} s`,
      );
      await pause(tries <= 2 ? retryMs.first : retryMs.later, deadline);
      deadline.throwIfInterrupted();
    }
}

function isUnknownName({ cause }: Error): boolean {
  return (cause as { code?: unknown } | undefined)?.code === "ENOTFOUND";
}
