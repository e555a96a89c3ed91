/** A new volume whose repository may have its data. */
import { aService } from "./a-service";
import { Driver, type Model } from "./driver";
import type { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let key: unknown;

beforeEach(async () => {
  const made = await aService();
  [cluster, key] = [made.cluster, made.config["cluster"]];
  cluster.things = new FakeThings();
});
afterEach(() => cluster.close());

const backup = { repository: "s3:example.org/shop", password: "p" };
const line = (id: string, files: number) =>
  `backup ${id} time=2026-06-01T00:00:00Z files=${files} bytes=9 volume=data data=former`;

async function create(backups: readonly string[], more: Model = {}) {
  cluster.fakeJobs.output = [...backups, `backups ${backups.length}`].join("\n");
  const config = { name: "data", cluster: key, size_mib: 64, backup, ...more };
  const { error } = await new Driver("covey_volume").apply(config);
  return { error, isMade: cluster.things?.answer("GET", "/v1/volumes/data", "")?.[0] === 200 };
}

it("is taken back, and the error names the last backup with files", async () => {
  const { error, isMade } = await create([line("aa", 3), line("bb", 4), line("cc", 0)]);
  expect(error).toMatch(/would start empty.*restoreFrom: \{ backup: "bb" \}/s);
  expect(isMade).toBe(false);
});

it.each<[readonly string[], Model]>([
  [[], {}],
  [[line("aa", 0)], {}],
  [[line("aa", 3)], { start_empty: true }],
  [[line("aa", 3)], { restore_from: { ...backup, backup: "aa" } }],
])("is made with the backups %j and %j", async (backups, more) => {
  expect(await create(backups, more)).toEqual({ error: "", isMade: true });
});

it("is taken back while its repository cannot be read, until it has start_empty", async () => {
  cluster.fakeJobs.listings.set("", 77);
  expect(await create([])).toEqual({
    error: expect.stringMatching(/cannot be read.*startEmpty: true/s) as unknown,
    isMade: false,
  });
  expect(await create([], { start_empty: true })).toEqual({ error: "", isMade: true });
});

const [none, some] = ["backups 0", `${line("aa", 3)}\nbackups 1`];

it.each([
  [none, none, /^$/],
  [none, null, /^$/],
  [null, null, /cannot be read/],
  [none, 77, /cannot be read/],
  [some, some, /has started\. To restore/],
  [none, some, /Node n2 has that backup.*copy its \/srv\/backups.*backup: "aa"/s],
  [null, some, /Node n2 has that backup/],
])("judges a folder in which two nodes find %j and %j", async (first, second, said) => {
  cluster.nodes = ["n1", "n2", "dead"].map((name) => ({ name, attached: name !== "dead" }));
  cluster.fakeJobs.listings.set("n1", first).set("n2", second).set("dead", some);
  const { error, isMade } = await create([], { backup: { ...backup, repository: "/srv/backups" } });
  expect([error, isMade]).toEqual([expect.stringMatching(said), error === ""]);
});
