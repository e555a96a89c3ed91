import type { RoleView } from "../../contract";
import { roleStanding, roleTree } from "./tree";

it("puts each role directly below its parent", () => {
  const roles = ["eng-ops", "eng/web/ui", "eng", "ads/x"].map((name) => ({ name }) as RoleView);
  expect(roleTree(roles).map(({ role, depth }) => `${depth} ${role.name}`)).toEqual([
    "0 ads/x",
    "0 eng",
    "1 eng/web/ui",
    "0 eng-ops",
  ]);
});

it.each([
  [{ guarantee: { cpus: 4 } }, "Within guarantee"],
  [{ guarantee: { cpus: 1 } }, "Above guarantee"],
  [{ limit: { cpus: 2 } }, "At its limit"],
  [{ limit: { gpus: 0 } }, "Shares"],
])("calls a role that uses 2 cpus, with %j: %s", (terms, label) => {
  const consumed = { cpus: 2, memMiB: 0, diskMiB: 0, gpus: 0 };
  const role = { guarantee: {}, limit: {}, consumed, ...terms } as RoleView;
  expect(roleStanding(role).label).toBe(label);
});
