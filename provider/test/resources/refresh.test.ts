import { makeAuthority } from "../../src/connection";
import { decodeAccessKey, encodeAccessKey } from "../../src/resources/keys/access-key";
import { accessKey, Driver } from "./driver";
import { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let key: string;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  cluster.things = new FakeThings();
  key = accessKey([await cluster.listen()]);
});
afterEach(() => cluster.close());

const configs = {
  covey_service: { image: "demo" },
  covey_job: { image: "demo" },
  covey_volume: { size_mib: 64 },
  covey_role: { weight: 2 },
  covey_framework: { roles: ["batch"] },
};

async function deployed(type: keyof typeof configs, count: number, to = key) {
  const all = [];
  for (let index = 0; index < count; index++) {
    const made = await new Driver(type).apply({ ...configs[type], name: `n${index}`, cluster: to });
    expect(made.error).toBe("");
    all.push([type, made] as const);
  }
  cluster.requests.length = 0;
  return all;
}

describe("a refresh", () => {
  it.each(Object.keys(configs) as (keyof typeof configs)[])(
    "asks once for 30 of %s, and finds what a question by name finds",
    async (type) => {
      const all = await deployed(type, 30);
      const found = await new Driver(type).refresh(all);
      expect(cluster.requests.filter((one) => one !== "GET /v1/owners")).toHaveLength(1);
      expect(found.map(({ state }) => state)).toEqual(all.map(([, { state }]) => state));
    },
  );

  it("asks by name for what the list lacks, and drops what is gone or retired", async () => {
    const all = await deployed("covey_service", 3);
    cluster.services.delete("n0");
    cluster.retired.add("n1");
    const found = await new Driver("").refresh(all);
    expect(found.map(({ state }) => state?.["name"])).toEqual([undefined, undefined, "n2"]);
    expect(cluster.requests.filter((one) => one.startsWith("GET /v1/services"))).toEqual(
      ["", "/n0", "/n1"].map((name) => `GET /v1/services${name}`),
    );
  });

  it.each([
    ["refused", () => (cluster.problems = [{ status: 403, code: "forbidden", detail: "no" }])],
    ["too slow", () => (cluster.slow = { requests: /^GET \/v1\/services$/, ms: 4000 })],
  ])("does without a list that is %s, and does not ask for it again", async (_, spoil) => {
    cluster.things = undefined;
    const all = await deployed("covey_service", 3);
    spoil();
    const found = await new Driver("").refresh(all);
    expect(found).toMatchObject(all.map(([, { state }]) => ({ state, error: "", warnings: [] })));
    expect(cluster.requests.filter((one) => one === "GET /v1/services")).toHaveLength(1);
  });

  it("keeps the lists of two clusters apart", async () => {
    const signer = await makeAuthority("other", new Date());
    const other = await FakeCluster.make(signer);
    try {
      const access = {
        ...decodeAccessKey(accessKey([await other.listen()])),
        ca: signer.certificate,
      };
      const here = await deployed("covey_service", 1);
      const there = await deployed("covey_service", 1, encodeAccessKey(access));
      other.services.clear();
      const found = await new Driver("").refresh([...here, ...there]);
      expect(found.map(({ state }) => state?.["name"])).toEqual(["n0", undefined]);
    } finally {
      await other.close();
    }
  });

  it("shares its connection with the questions of a plan", async () => {
    cluster.things = undefined;
    await new Driver("covey_service").apply({ ...configs.covey_service, name: "a", cluster: key });
    expect(cluster.dryRuns).not.toEqual([]);
    expect(cluster.connections).toBe(1);
  });
});
