import type { Context } from "./engine-of";
import { logsConfig, logsModel, planLogs } from "./logs";
import type { NodeModel } from "./schema/schema";

const budget = { budget_mib: 64, driver: null };
const syslog = { budget_mib: null, driver: { name: "syslog", options: null } };
const tagged = { budget_mib: null, driver: { name: "syslog", options: { tag: "a" } } };

it.each([null, budget, syslog, tagged])("imports %j from the agent's configuration", (logs) => {
  expect(logsModel(logsConfig(logs))).toEqual(logs);
});

it.each([
  [null, budget, 0],
  [syslog, { ...syslog, budget_mib: 64 }, 0],
  [null, syslog, 1],
  [syslog, tagged, 1],
  [syslog, null, 1],
])("plans the change from %j to %j with %i warnings", (before, logs, count) => {
  const warn = jest.fn();
  const context = { diagnostics: { warn } } as unknown as Context;
  planLogs(context, { logs } as NodeModel, { logs: before } as NodeModel);
  expect(warn).toHaveBeenCalledTimes(count);
});
