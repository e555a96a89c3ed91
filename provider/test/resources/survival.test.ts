/** The promise to survive a server, against the real master of four simulated nodes with 8 GiB each. */
import {
  type SimulatedCluster,
  startSimulatedCluster,
} from "../../../agent/test/benches/simulated-cluster";
import { encodeAccessKey } from "../../src/resources/keys/access-key";
import { Driver, type Model, type Outcome } from "./driver";

jest.setTimeout(60_000);

let simulated: SimulatedCluster;
let cluster: string;

beforeEach(async () => {
  simulated = await startSimulatedCluster({ size: "disks" });
  const { url, ca, token } = simulated;
  cluster = encodeAccessKey({ cluster: "sim", endpoints: [url], ca, token });
});
afterEach(() => simulated.close());

type Step = readonly [type: string, config: Model | null, prior?: Outcome];

const nodes = ["n1", "n2", "n3", "n4"];
const promise = (more: Model = {}): Model => ({ cluster, servers: 1, nodes, ...more });
/** A node holds one instance. */
const web = (instances: number, more: Model = {}): Model => ({
  ...{ cluster, name: "web", image: "web:1", memory_mib: 5000, instances },
  ...more,
});
const apply = (type: string, config: Model, prior?: Outcome) =>
  new Driver(`covey_${type}`).apply(config, prior);

async function planned(severity: "error" | "warning", ...steps: Step[]): Promise<string> {
  const planner = new Driver("");
  const lines: string[] = [];
  for (const [type, ...rest] of steps)
    for (const one of (await planner.planOf(`covey_${type}`, ...rest)).diagnostics)
      if (one.severity === severity) lines.push(`${one.summary}: ${one.detail}`);
  return lines.join("\n");
}

it("warns at the end of a deploy that leaves the cluster too full, unless it has survives: 0", async () => {
  const three = await apply("service", web(3));
  expect([three.error, three.warnings]).toEqual(["", []]);
  const four = await apply("service", web(4), three);
  expect(four.warnings).toMatchObject([
    {
      summary: "Cluster 'sim' would not survive one server, because of service 'web'",
      detail: expect.stringContaining("To mend it, add a node with") as string,
    },
  ]);
  await apply("survival", promise({ servers: 0 }));
  expect((await apply("service", web(4, { tags: ["a"] }), four)).warnings).toEqual([]);
});

it("refuses the plan that breaks survives: 1, and takes it with the line that it names", async () => {
  const service = await apply("service", web(3));
  const setting = await apply("survival", promise());
  const refusal = (config: Model, more: Model = {}) =>
    planned("error", ["service", config, service], ["survival", promise(more), setting]);
  expect(await refusal(web(3))).toBe("");
  expect(await refusal(web(4))).toMatch(
    /^Cluster 'sim' has 'survives: 1'.*Service 'web' would not survive .* set 'survives: false' on it\.\n\nNothing was changed\.$/s,
  );
  expect(await refusal(web(4, { survives: false }))).toBe("");
  expect(await refusal(web(3), { nodes: nodes.slice(0, 3) })).toContain("Service 'web'");
  expect(simulated.world.store.state.services["web"]?.instances).toBe(3);
});

it("refuses planned volumes and load balancers that would break it", async () => {
  const setting = await apply("survival", promise());
  const refusal = (...steps: Step[]) =>
    planned("error", ...steps, ["survival", promise(), setting]);
  const files: Step = ["service", web(1, { volumes: [{ volume: "data", target: "/data" }] })];
  const volume = (more: Model): Step => [
    "volume",
    { cluster, name: "data", size_mib: 64, ...more },
  ];
  expect(await refusal(volume({}), files)).toBe("");
  expect(await refusal(volume({ standby: false }), files)).toContain("remove 'standby: false'");
  const ports = [{ name: "http", container_port: 80 }];
  const site: Step = ["service", web(2, { ports, domains: ["shop.example.org"] })];
  const door = {
    cluster,
    name: "front",
    serves_domains: true,
    listeners: [{ port: 80, mode: "http" }],
  };
  expect(await refusal(site, ["load_balancer", door])).toBe("");
  expect(await refusal(site, ["load_balancer", { ...door, instances: 1 }])).toContain(
    "set 'everywhere: true' on load balancer 'front'",
  );
});

it("refuses to begin the promise while it is broken, but lets a drifted cluster deploy", async () => {
  const setting = await apply("survival", promise());
  const service = await apply("service", web(4));
  const other: Step = ["service", web(2, { name: "other", memory_mib: 64 })];
  expect(await planned("error", other, ["survival", promise(), setting])).toBe("");
  expect(await planned("error", ["survival", promise()])).toContain("Service 'web'");
  expect(await planned("error", ["service", null, service], ["survival", promise()])).toBe("");
});

it("is read, imported and removed", async () => {
  const terraform = new Driver("covey_survival", { accessKey: cluster });
  const made = await terraform.apply(promise());
  expect(await terraform.isSettled(promise(), await terraform.read(made))).toBe(true);
  expect((await terraform.import("survival")).state).toMatchObject({ servers: 1 });
  await terraform.destroy(made);
  expect((await terraform.read(made)).state).toBeUndefined();
  expect(JSON.stringify(await terraform.validate(promise({ nodes: ["n1"] })))).toContain(
    "Add 2 more",
  );
});

it("is read if it promises nothing", async () => {
  const terraform = new Driver("covey_survival", { accessKey: cluster });
  const made = await terraform.apply(promise({ servers: 0 }));
  expect((await terraform.read(made)).state).toMatchObject({ servers: 0 });
  await terraform.destroy(made);
});

it("says in the plan that instances on one shared disk cannot survive a server", async () => {
  const said = (volume: Model, service: Model = {}) =>
    planned(
      "warning",
      ["volume", { cluster, name: "data", size_mib: 64, access: "shared", ...volume }],
      [
        "service",
        web(2, { memory_mib: 64, volumes: [{ volume: "data", target: "/a" }], ...service }),
      ],
    );
  expect(await said({})).toContain("The 2 instances of service 'web' cannot survive a server");
  expect(await said({ storage: "ceph" })).toBe("");
  expect(await said({}, { survives: false })).toBe("");
});
