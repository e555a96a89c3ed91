import * as fc from "fast-check";
import { runningMaster, servicesOf } from "../../test/benches/master-bench";
import { serviceSpec } from "../../test/samples/specs";
import type { ServiceSpec } from "../model/service";

const health: NonNullable<ServiceSpec["health"]> = {
  kind: "http",
  port: "http",
  path: "/",
  intervalMs: 1000,
  timeoutMs: 1000,
  graceMs: 0,
  maxFailures: 3,
};
const password = (value: string) => ({ value, digest: `digest of ${value}` });
const auth = (value: string) => ({ username: "u", password: password(value) });
const web = serviceSpec("web", {
  instances: 3,
  ports: [{ name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" }],
  health,
  provision: { registryAuth: auth("a"), secrets: [{ name: "db", ...password("s") }] },
});

const one = fc.constantFrom;
/** Changes to a service that do not concern its containers. */
const harmless: fc.Arbitrary<Partial<ServiceSpec>> = fc.record(
  {
    killGraceMs: fc.nat(60_000),
    tags: one(undefined, ["v1"], ["v1", "v2"]),
    constraints: one(
      [],
      [{ attribute: "node", operator: "UNIQUE", value: undefined } as const],
      [{ attribute: "node", operator: "MAX_PER", value: "2" } as const],
      [{ attribute: "node", operator: "GROUP_BY", value: "3" } as const],
    ),
    health: fc
      .record({ intervalMs: fc.nat(9000), timeoutMs: fc.nat(9000), maxFailures: fc.nat(9) })
      .map((pace) => ({ ...health, ...pace, minFailures: 2 })),
    provision: fc.record({ registryAuth: one("a", "b", "c").map(auth) }).map((changed) => ({
      ...changed,
      // The digest as it is after a rotation of the cluster's token.
      secrets: [{ name: "db", value: "s", digest: "another" }],
      pull: "always" as const,
    })),
  },
  { requiredKeys: [] },
);

test("changes that do not concern containers apply without a restart, on every agent", async () => {
  await fc.assert(
    fc.property(fc.array(harmless, { minLength: 1, maxLength: 4 }), async (changes) => {
      const { bench, master } = await runningMaster(web);
      const before = bench.tasks();
      const { version } = servicesOf(master.control).services()[0] ?? {};
      for (const change of changes)
        await bench.settled(servicesOf(master.control).putService({ ...web, ...change }));
      expect(bench.tasks()).toEqual(before);
      expect(servicesOf(master.control).services()).toMatchObject([
        { phase: "running", updated: 3, version },
      ]);
      const last = { ...web, ...changes.at(-1) };
      for (const agent of bench.agents.values())
        for (const { spec } of agent.tasks.values())
          expect(spec).toMatchObject({
            killGraceMs: last.killGraceMs,
            health: last.health,
            labels: last.tags ? { "covey.tags": last.tags.join(",") } : {},
          });
    }),
    { numRuns: 30 },
  );
});

test.each<[string, Partial<ServiceSpec>]>([
  ["an image", { image: "web:2" }],
  ["a secret", { provision: { secrets: [{ name: "db", ...password("t") }] } }],
  ["another revision", { revision: "2" }],
  ["what a check asks", { health: { ...health, path: "/other" } }],
  [
    "a constraint that an instance does not meet",
    { constraints: [{ attribute: "node", operator: "UNLIKE", value: "n2" }] },
  ],
])("another is run for %s", async (_what, change) => {
  const { bench, master } = await runningMaster(web);
  const before = bench.tasks();
  await bench.settled(servicesOf(master.control).putService({ ...web, ...change }), 1000);
  expect(bench.tasks().filter((id) => before.includes(id))).toEqual([]);
});

test("an agent that was unavailable while terms changed is told when it returns, also by a new master", async () => {
  const { bench, master } = await runningMaster(web);
  const before = bench.tasks();
  bench.links.isolate("n3", true);
  await bench.settled(servicesOf(master.control).putService({ ...web, killGraceMs: 77 }));
  bench.links.isolate("n3", false);
  bench.agent("n3").attach("10.0.0.1");
  await bench.clock.advanceSettled(100);
  expect(bench.tasks()).toEqual(before);
  const graces = () => [...bench.agent("n3").tasks.values()].map(({ spec }) => spec.killGraceMs);
  expect(graces()).toEqual([77]);
  const [id = "", found] = [...bench.agent("n3").tasks][0] ?? [];
  // The agent was restarted and reads the specification from the container's label.
  if (found) bench.agent("n3").tasks.set(id, { ...found, spec: { ...found.spec, killGraceMs: 1 } });
  master.stop("killed");
  const next = bench.master("n2");
  next.start(2);
  bench.attachAll("n2");
  await bench.clock.advanceSettled(1000);
  expect(bench.tasks()).toEqual(before);
  expect(graces()).toEqual([77]);
});

test("a restart replaces every instance once, and putting the same service again replaces none", async () => {
  const { bench, master } = await runningMaster(web);
  const before = bench.tasks();
  await bench.settled(servicesOf(master.control).restartService("web"), 1000);
  const after = bench.tasks();
  expect(after).toHaveLength(3);
  expect(after.filter((id) => before.includes(id))).toEqual([]);
  await bench.settled(servicesOf(master.control).putService({ ...web, tags: ["v1"] }), 1000);
  await bench.settled(servicesOf(master.control).putService(web), 1000);
  expect(bench.tasks()).toEqual(after);
  await expect(servicesOf(master.control).restartService("api")).rejects.toThrow(
    "there is no service 'api'",
  );
});

test("all instances of a version run the build that the first one found under the tag, and a new version resolves the tag anew", async () => {
  const always = { ...web, instances: 2, provision: { pull: "always" as const } };
  const { bench, master } = await runningMaster({ ...always, instances: 0 });
  const built = (digest: string) => {
    for (const agent of bench.agents.values()) agent.builds = digest;
  };
  const images = () =>
    [...bench.agents.values()].flatMap(({ tasks }) =>
      [...tasks.values()].map(({ spec }) => spec.image),
    );
  built("sha256:1");
  await bench.settled(servicesOf(master.control).putService({ ...always, instances: 1 }));
  built("sha256:2");
  await bench.settled(servicesOf(master.control).putService(always));
  expect(images().sort()).toEqual(["web:1", "web@sha256:1"]);
  master.stop("killed");
  const next = bench.master("n2");
  next.start(2);
  bench.attachAll("n2");
  await bench.clock.advanceSettled(1000);
  await bench.settled(servicesOf(next.control).putService({ ...always, instances: 3 }), 1000);
  expect(images().sort()).toEqual(["web:1", "web@sha256:1", "web@sha256:1"]);
  await bench.settled(servicesOf(next.control).restartService("web"), 2000);
  expect(images()).toContain("web:1");
  expect(images().join()).not.toContain("sha256:1");
});
