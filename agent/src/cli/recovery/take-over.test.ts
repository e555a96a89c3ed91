import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { UsageError } from "../usage-error";
import { changes, isOfCovey, strayClusters, takeOver } from "./take-over";
import type { Change } from "./plans";

const recovery = { joinKeys: [], isRebuild: false };
const values = { name: "shop", ca_certificate: "ours" };
const change = (action: string, type: string): Change => ({
  action,
  type,
  address: `${type}.a`,
  values,
});

/** The changes that Terraform makes. Targets bring the `needed` resources into a plan. */
async function applied(all: readonly Change[], needed: readonly Change[] = []) {
  let saved: Change[] = [];
  const made: Change[] = [];
  const terraform: Parameters<typeof takeOver>[0] = {
    plan: (_recovery, targets) =>
      Promise.resolve(
        (saved = all.filter((one) => [...(targets ?? all), ...needed].includes(one))),
      ),
    apply() {
      made.push(...saved.filter(changes));
      return Promise.resolve([]);
    },
  };
  await takeOver(terraform, recovery, isOfCovey);
  return made;
}

test("a recovery adds all of Covey's missing resources and does nothing else, or refuses", async () => {
  const actions = fc.constantFrom(
    "create",
    "create",
    "no-op",
    "update",
    "delete",
    "delete and create",
  );
  const types = fc.constantFrom("covey_cluster", "covey_node", "covey_service", "hcloud_server");
  const property = fc.property(
    fc.array(fc.tuple(actions, types, fc.boolean()), { maxLength: 5 }),
    async (rows) => {
      const all = rows.map(([action, type]) => change(action, type));
      const needed = all.filter((_, index) => rows[index]?.[2]);
      try {
        expect(await applied(all, needed)).toEqual(
          all.filter((one) => isOfCovey(one) && one.action === "create"),
        );
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
      }
    },
  );
  await fc.assert(property, { numRuns: someOf(1000) });
});

test("another provider's resource is left out, and named if Covey's depend on it", async () => {
  const [server, node] = [change("create", "hcloud_server"), change("create", "covey_node")];
  expect(await applied([server, node])).toEqual([node]);
  await expect(applied([server, node], [server])).rejects.toThrow("create hcloud_server.a");
});

test("a restored service is added while its load balancer differs, unless it depends on a change", async () => {
  const [service, balancer] = [
    change("create", "covey_service"),
    change("update", "covey_load_balancer"),
  ];
  expect(await applied([service, balancer])).toEqual([service]);
  await expect(applied([service, balancer], [balancer])).rejects.toThrow(
    "update covey_load_balancer.a",
  );
  await expect(applied([change("create", "covey_node"), balancer])).rejects.toThrow(
    "a state exists",
  );
});

test("a provider that plans new keys is not applied", async () => {
  const cluster = { ...change("create", "covey_cluster"), values: { name: "shop" } };
  await expect(applied([cluster])).rejects.toThrow("would make a new cluster");
});

test("other keys leave the state only if the program has nodes and the state has none", () => {
  const cluster = change("no-op", "covey_cluster");
  const strays = (ca: string, ...more: Change[]) =>
    strayClusters([cluster, ...more], [{ text: "", cluster: "shop", ca }]);
  expect(strays("other", change("create", "covey_node"))).toEqual([cluster]);
  expect(strays("ours", change("create", "covey_node"))).toEqual([]);
  expect(() => strays("other", change("no-op", "covey_node"))).toThrow("a state exists");
  expect(() => strays("other", change("delete and create", "covey_node"))).toThrow(
    "a state exists",
  );
  expect(() => strays("other")).toThrow("a state exists");
});
