/** One stack with two clusters, and plans that ask a cluster which does not answer. */
import { makeAuthority } from "../../src/connection";
import { UNKNOWN } from "../../src/plugin";
import { encodeAccessKey } from "../../src/resources/keys/access-key";
import { aService } from "./a-service";
import { Driver, type Model, type Outcome, token } from "./driver";
import type { FakeCluster } from "./fake-cluster";

jest.setTimeout(60_000);

let cluster: FakeCluster;
let service: Model;
/** The keys of two clusters that have the same name. */
let first: string;
let second: string;

beforeAll(async () => {
  const { certificate: ca } = await makeAuthority("Covey other", new Date());
  second = encodeAccessKey({
    cluster: `test${process.pid}`,
    endpoints: ["https://127.0.0.1:1"],
    ca,
    token,
  });
});
beforeEach(async () => {
  ({ cluster, config: service } = await aService());
  first = service["cluster"] as string;
});
afterEach(() => cluster.close());

type Step = readonly [type: string, config: Model | null, prior?: Outcome];

const volume = (key: unknown, name: string, more: Model = {}): Model => ({
  cluster: key,
  name,
  size_mib: 64,
  ...more,
});
const heir = (key: unknown): Step => [
  "covey_volume",
  volume(key, "orders", { renamed_from: "data" }),
];
const atOnce = { on_destroy: "delete", delete_after_ms: 0 };

async function stateOf(config: Model): Promise<Outcome> {
  const { planned } = await new Driver("covey_volume").plan(config);
  const state = { ...(planned as Model), id: "id", uid: "uid", nodes: ["n1"] };
  return { state, prior: { state }, error: "", warnings: [] };
}

async function kept(key: string, name: string, nextKey: unknown = key): Promise<Step> {
  return ["covey_volume", volume(nextKey, name), await stateOf(volume(key, name))];
}

async function destroyed(key: string, more: Model = {}): Promise<Step> {
  return ["covey_volume", null, await stateOf(volume(key, "data", more))];
}

function ordersOf<T>(steps: readonly T[]): T[][] {
  if (steps.length === 0) return [[]];
  return steps.flatMap((one, at) => ordersOf(steps.toSpliced(at, 1)).map((rest) => [one, ...rest]));
}

async function said(steps: readonly Step[], severity: string): Promise<string> {
  const planner = new Driver("");
  const lines: string[] = [];
  for (const step of steps)
    for (const one of (await planner.planOf(...step)).diagnostics)
      if (one.severity === severity) lines.push(`${one.summary}: ${one.detail}`);
  return lines.join("\n");
}

describe("two clusters with equal volume names", () => {
  const [declares, deletes, nothing] = [/still declares 'data'/, /deleted 0 ms later/, /^$/];

  it.each<[string, RegExp, () => Promise<Step[]>]>([
    [
      "the heir's cluster keeps the former volume",
      declares,
      async () => [
        heir(first),
        await kept(first, "data"),
        await kept(second, "data"),
        await kept(second, "orders"),
      ],
    ],
    [
      "the heir's cluster deletes the former data at once",
      deletes,
      async () => [
        heir(first),
        await destroyed(first, atOnce),
        await destroyed(second),
        await kept(second, "orders"),
      ],
    ],
    [
      "only the other cluster keeps the former volume",
      nothing,
      async () => [heir(first), await destroyed(first), await kept(second, "data")],
    ],
    [
      "only the other cluster deletes its data at once",
      nothing,
      async () => [heir(first), await destroyed(first), await destroyed(second, atOnce)],
    ],
    [
      "the heir's cluster gets a new key and keeps the former volume",
      declares,
      async () => [heir(UNKNOWN), await kept(first, "data", UNKNOWN), await kept(second, "data")],
    ],
    [
      "the heir's cluster gets a new key and deletes the former data at once",
      deletes,
      async () => [heir(UNKNOWN), await destroyed(first, atOnce), await destroyed(second)],
    ],
    [
      "the heir is in a new cluster",
      nothing,
      async () => [heir(UNKNOWN), await kept(second, "data")],
    ],
  ])("get the right refusal in every order: %s", async (_, refusal, steps) => {
    for (const order of ordersOf(await steps()))
      expect(await said(order, "error")).toMatch(refusal);
  });

  it("get the warnings about their own volumes", async () => {
    const backup = { repository: "/backups", password: "p" };
    const volumes: Step[] = [
      ["covey_volume", volume(first, "data")],
      ["covey_volume", volume(second, "data", { backup })],
    ];
    const mounts = [{ volume: "data", target: "/data" }];
    const databases = Object.entries({ first, second }).map(([name, key]): Step => [
      "covey_service",
      { name, cluster: key, image: "postgres", instances: 1, volumes: mounts },
    ]);
    for (const order of ordersOf(volumes))
      expect(await said([...order, ...databases], "warning")).toMatch(
        /^Database 'first' has no backup.*$/,
      );
  });
});

it("finds no cycle among the jobs of two clusters", async () => {
  const job = (key: string, name: string, parent: string): Step => [
    "covey_job",
    { cluster: key, name, image: "job", after: [parent] },
  ];
  expect(await said([job(first, "a", "b"), job(second, "b", "a")], "error")).toBe("");
  expect(await said([job(first, "a", "b"), job(first, "b", "a")], "error")).toMatch(/for itself/);
});

const questions: Readonly<Record<string, Model>> = {
  "its places": {},
  "its nodes' processors": { image: "apache/hadoop:3.4.2", former_images: ["old:1"] },
  "a volume's data": {
    former_images: ["old:1"],
    instances: 1,
    volumes: [{ volume: "data", target: "/data" }],
  },
};

it.each(Object.keys(questions))("a cluster that is silent about %s is asked once", async (name) => {
  cluster.unanswered = [];
  const all = [questions[name], ...Object.values(questions)];
  const steps = all.map((more, n): Step => [
    "covey_service",
    { ...service, ...more, name: `s${n}` },
  ]);
  expect(await said(steps, "error")).toBe("");
  expect(cluster.unanswered).toHaveLength(1);
});
