/** The order of the guards, by what users see where two of them meet. */
import { accessKey, clusterName, Driver, joinKey, type Model, type Setting, token } from "./driver";
import { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

const voters = { a: "127.0.0.1" };
const none = (): Promise<false> => Promise.resolve(false);
const emptyState: Setting = {
  stack: { id: "laptop", stack: "staging", recoverCommand: "'covey recover-state'" },
  stored: { addressOf: () => Promise.resolve(undefined), hasResources: none, isInAnyStack: none },
};

let cluster: FakeCluster;
let things: FakeThings;
let role: Model;
let recovering: Setting;

beforeEach(async () => {
  const recovery = { joinKeys: [joinKey(voters)], isRebuild: false, isUnfinished: true };
  recovering = { ...emptyState, isRecovering: true, recovery };
  cluster = await FakeCluster.make();
  things = cluster.things = new FakeThings();
  role = { name: "team", cluster: accessKey([await cluster.listen()]), weight: 2 };
  await new Driver("covey_role").apply(role);
});
afterEach(() => cluster.close());

const stack = (setting: Setting, type = "covey_role"): Driver =>
  new Driver(type, {}, undefined, setting);

async function summariesOf(setting: Setting): Promise<string[]> {
  return (await stack(setting).plan(role)).diagnostics.map(({ summary }) => summary);
}

it("a taken name is explained by its owner, and only without one by a lost state", async () => {
  expect(await summariesOf(emptyState)).toEqual([expect.not.stringContaining("state is empty")]);
  things.owners?.clear();
  expect(await summariesOf(emptyState)).toEqual([expect.stringContaining("state is empty")]);
});

it("a recovery's plan sees past the owner and the lost state", async () => {
  expect(await summariesOf({ ...emptyState, isRecovering: true })).toEqual([]);
});

it("a recovery reads a thing in place of its create, and then refuses each change", async () => {
  cluster.requests.length = 0;
  const found = await stack(recovering).apply(role);
  expect(found).toMatchObject({ error: "", state: { name: "team" } });
  const changed = await stack(recovering).apply({ ...role, weight: 3 }, found);
  const destroyed = await stack(recovering).destroy(found);
  for (const { error } of [changed, destroyed]) expect(error).toContain("changes nothing");
  expect(cluster.requests.filter((one) => !one.startsWith("GET"))).toEqual([]);
  // The reading has passed the owners' guard, which has noted the former owner.
  expect((await stack(emptyState).read(found)).state).toBeDefined();
});

it("a recovery gives the cluster its former keys", async () => {
  const consul = { mode: "external", address: "http://127.0.0.1:8500" };
  const config = { name: clusterName, voters, consul };
  const found = await stack(recovering, "covey_cluster").apply(config);
  expect(found).toMatchObject({ error: "", state: { token } });
});
