import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { wayBack } from "./way-back";

/** @param history `VERSION STATE` of each change, the newest first */
function adviceAfter(run: string, history: readonly string[]): Promise<string> {
  const changes = history
    .map((one) => one.split(" "))
    .map(([version, state]) => ({ version, state }));
  const client = {
    runs: () => Promise.resolve([{ cause: "update", state: run }]),
    serviceHistory: () => Promise.resolve(changes),
  };
  const view = { spec: { name: "worker", beforeUpdate: "migrate" }, version: "r1" };
  return wayBack(client as unknown as CoveyClient, view as ServiceView);
}

it.each([
  ["was rolled back", ["r2 current", "r1 bad", "r2 good", "r1 replaced"]],
  ["stays", ["r1 current", "r2 good", "r1 replaced"]],
])("names the way back for a reverted release that %s after its job failed", async (_, history) => {
  expect(await adviceAfter("failed", history)).toContain("'covey rollback worker --to r1'");
});

it.each([
  ["is new", "failed", ["r0 current", "r1 bad", "r0 good"]],
  ["is the first", "failed", ["r1 current", "r1 replaced"]],
  ["has failed before", "failed", ["r0 current", "r1 bad", "r0 good", "r1 bad", "r0 good"]],
  ["has passed its job", "succeeded", ["r2 current", "r1 bad", "r2 good", "r1 replaced"]],
])("does not advise to skip the job of a release that %s", async (_, run, history) => {
  expect(await adviceAfter(run, history)).toBe("");
});
