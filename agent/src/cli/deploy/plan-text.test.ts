import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import type { Plan, ResourceChange, Values } from "../terraform/output";
import { differencesOf } from "./differences";
import { planText } from "./plan-text";
import { thingsOf } from "./things";

type Change = Partial<ResourceChange["change"]>;

function resource(type: string, name: string, values: Values, change: Change = {}): ResourceChange {
  const before = { id: `shop/${name}`, name, ...values };
  const after = change.after === null ? null : { ...before, ...change.after };
  const actions = [change.after === undefined ? "no-op" : after ? "update" : "delete"];
  return {
    address: `${type}.${name}`,
    mode: "managed",
    type,
    change: { actions, before, ...change, after },
  };
}

const service = (name: string, values: Values, change?: Change) =>
  resource("covey_service", name, { image: "a", instances: 1, healthy: 1, ...values }, change);

function shown(changes: readonly ResourceChange[], more: Plan = {}): string {
  const resources = changes.map(({ address }) => ({ address, expressions: { image: {} } }));
  const plan = {
    resource_changes: changes,
    configuration: { root_module: { resources } },
    ...more,
  };
  return planText(plan, thingsOf(plan));
}

const built = {
  after: { image: undefined },
  after_unknown: { image: true, effect: true, version: true },
};

test("a built image restarts a service, although the provider cannot know that yet", () => {
  expect(shown([service("web", { instances: 8 }, built)])).toBe(
    "~ change service web: instances are replaced 2 at a time, if its image changes\n      image: known only in the deploy\n\n1 to change.\n",
  );
});

test("a pause names the services that use the paused one, also by a role's name", () => {
  const volumes = [{ volume: "data", path: "/data" }];
  const users = [service("web", { links: { db: "db--primary" } }), service("other", {})];
  expect(shown([service("db", { volumes }, built), ...users])).toContain(
    "\nservice db pauses until its new instance runs. service web uses it.\n",
  );
  for (const values of [{ volumes, instances: 3 }, { volumes, healthy: 0 }, {}])
    expect(shown([service("db", values, built), ...users])).not.toContain("pauses");
});

test("the lines that take something away come last, and say what happens to data", () => {
  const lines = shown([
    resource("covey_volume", "a", { on_destroy: "delete" }, { after: null }),
    resource("covey_volume", "b", { on_destroy: "keep" }, { after: null }),
    resource(
      "aws_instance",
      "x",
      { ami: "1" },
      { after: { ami: "2" }, actions: ["delete", "create"], replace_paths: [["ami"]] },
    ),
    resource("covey_node", "n", { agent_hash: "1" }, { after: { agent_hash: "2" } }),
    { ...service("moved", {}), previous_address: "covey_service.old" },
  ]);
  expect(lines.split("\n")).toEqual([
    "> move service moved: its address in the state was covey_service.old",
    "~ change node n: its agent restarts, and its tasks keep running",
    "! replace aws_instance.x: a change of ami needs a new one",
    '      ami: "1" -> "2"',
    "- remove volume a: ITS DATA IS DELETED",
    "- remove volume b: its data is kept",
    "",
    "1 to move, 1 to change, 1 to replace, 2 to remove.",
    "",
  ]);
});

test("a plan says that it undoes a change by hand", () => {
  const undone = service("web", { image: "old" }, { after: { image: "new" } });
  const resource_drift = [service("web", { image: "new" }, { after: { image: "old" } })];
  expect(shown([undone], { resource_drift })).toContain(
    'image: "old" -> "new" (it was changed outside this program)',
  );
});

test("a plan names each job that it runs, and each instance that it stops", () => {
  const effect = (text: string, more = {}) => ({ after: { effect: text, ...more } });
  const migrating = { before_update: "migrate", instances: 3 };
  expect(
    shown([
      service("a", migrating, effect("instances are replaced one by one, because env changes")),
      service("b", migrating, effect("nothing restarts", { instances: 1 })),
      service("c", migrating, effect("nothing restarts", { instances: 0 })),
      resource("covey_job", "seed", { image: "a", run_on_deploy: true }, built),
    ]).match(/^~.*/gm),
  ).toEqual([
    "~ change job seed: it runs in this deploy, if its image changes",
    "~ change service a: instances are replaced one by one, because env changes; job migrate runs first",
    "~ change service b: 2 instances stop; nothing restarts",
    "~ change service c: ALL ITS INSTANCES STOP; nothing restarts",
  ]);
});

test("a new thing without an id is in the cluster whose key it has", () => {
  const made = { before: null, actions: ["create"], after: { id: undefined, cluster: "key" } };
  const resource_changes = [
    resource("covey_volume", "data", {}, made),
    service("web", { cluster: "key" }),
    resource("aws_instance", "x", {}),
  ];
  expect(thingsOf({ resource_changes }).map(({ cluster }) => cluster)).toEqual([
    "shop",
    "shop",
    undefined,
  ]);
});

test.each([
  ["new voters", {}, { after_unknown: { address: true, data_dir: true }, after: {} }, false],
  ["a first id of its server", { machine_id: null }, { after: { machine_id: "a" } }, false],
  [
    "a server that is still to be rented",
    {},
    { after_unknown: { machine_id: true }, after: {} },
    true,
  ],
  ["another address", {}, { after: { address: "10.0.0.2" } }, true],
])("a node is installed anew only in another place: %s", (...[, own, change, isAnew]) => {
  const values = { address: "10.0.0.1", data_dir: "/data", machine_id: "a", ...own };
  const lines = shown([resource("covey_node", "n", values, change)]);
  expect(lines.includes("installed anew")).toBe(isAnew);
});

test("a replacement does not hide that it takes an imported thing", () => {
  const change = { after: {}, actions: ["delete", "create"], importing: {} };
  expect(shown([resource("aws_instance", "x", {}, change)])).toContain(
    "! replace aws_instance.x: it exists already, and is imported\n",
  );
});

test("a user's text forges no line", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "\n", "\r", "\x1b", "\u202e", "\u009b") });
  const property = fc.property(text, text, text, (name, key, value) => {
    const lines = shown([service(name, {}, { after: { env: { [key]: value }, effect: value } })]);
    expect(lines.split("\n")).toHaveLength(5);
    expect(lines.replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  });
  await fc.assert(property, { numRuns: someOf(500) });
});

/** A value in which each text below a marked place is a secret, with Terraform's marks for it. */
const { marked } = fc.letrec<{ marked: { value: unknown; marks: unknown } }>((tie) => ({
  marked: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(1, "a", null).map((value) => ({ value, marks: false })),
    fc.constantFrom("SECRET", ["SECRET"], { SECRET: 1 }).map((value) => ({ value, marks: true })),
    fc.array(tie("marked"), { maxLength: 3 }).map((all) => ({
      value: all.map(({ value }) => value),
      marks: all.map(({ marks }) => marks),
    })),
    fc.dictionary(fc.constantFrom("x", "y", "constructor"), tie("marked")).map((all) => {
      const part = (name: "value" | "marks") =>
        Object.fromEntries(Object.entries(all).map(([key, one]) => [key, one[name]]));
      return { value: part("value"), marks: part("marks") };
    }),
  ),
}));

test("each change has a line, and no line has a secret", async () => {
  const property = fc.property(marked, marked, (before, after) => {
    const differences = differencesOf({
      before: before.value,
      before_sensitive: before.marks,
      after: after.value,
      after_sensitive: after.marks,
    });
    expect(JSON.stringify(differences)).not.toContain("SECRET");
    expect(differences.length === 0).toBe(isDeepStrictEqual(before.value, after.value));
  });
  await fc.assert(property, { numRuns: someOf(5000) });
});
