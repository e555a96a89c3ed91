/** A node's `logs`: its form in the agent's configuration, and the checks of its driver. */
import { isDeepStrictEqual } from "node:util";
import { type RawAgentConfig, refusalOfDriver, trialContainer } from "@covey/agent/contract";
import { type Connection, InstallError } from "../../connection";
import type { OperationContext } from "../../plugin";
import { allKnown } from "../known";
import type { NodeModel, NodePlan } from "./schema/schema";

type Logs = NodeModel["logs"] | undefined;

export function logsConfig(logs: Logs): Pick<RawAgentConfig, "logs"> {
  if (!logs) return {};
  const { budget_mib, driver } = logs;
  return {
    logs: {
      ...(budget_mib !== null && { budgetMiB: budget_mib }),
      ...(driver && {
        driver: { name: driver.name, ...(driver.options && { options: driver.options }) },
      }),
    },
  };
}

export function logsModel({ logs }: Pick<RawAgentConfig, "logs">): NodeModel["logs"] {
  if (!logs) return null;
  const { budgetMiB = null, driver } = logs;
  return {
    budget_mib: budgetMiB,
    driver: driver ? { name: driver.name, options: driver.options ?? null } : null,
  };
}

/** The summary names no node, so that Terraform folds the warnings of many nodes into one. */
export function planLogs(
  context: OperationContext,
  { logs }: NodePlan,
  prior: NodeModel | undefined,
): void {
  if (!prior || !allKnown(logs) || isDeepStrictEqual(driverOf(logs), driverOf(prior.logs))) return;
  const list = logs?.driver ? " After the deploy, 'covey problems' names those services." : "";
  context.diagnostics.warn(
    "Running tasks keep their former log driver",
    `Docker cannot change the driver of a container, and this change restarts no task. A service follows with its next update, or when you run 'covey restart SERVICE'.${list}`,
  );
}

/**
 * Lets the machine's Docker judge the driver's name and options. The receiver need not answer,
 * because the same deploy may start it.
 */
export async function checkLogDriver(
  connection: Connection,
  socket: string,
  logs: Logs,
): Promise<void> {
  const driver = driverOf(logs);
  if (!driver) return;
  const refusal = await connection.engine(socket).whyRefused(trialContainer(driver));
  if (refusal === undefined) return;
  // It names no field, because Terraform would quote that part of the program, with its secrets.
  throw new InstallError(
    "set the log driver",
    `Docker on ${connection.description} refuses the log driver '${driver.name}': ${refusalOfDriver(refusal, driver)}. Correct logs.driver, and deploy again. On that machine, 'docker info' lists the drivers after "Log:". The node was not changed`,
  );
}

function driverOf(logs: Logs) {
  return logs?.driver ? { name: logs.driver.name, options: { ...logs.driver.options } } : undefined;
}
