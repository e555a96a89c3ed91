import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { VolumeKeeper } from "../../src/node/volume-keeper/volume-keeper";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let home: string;
let to: string;

beforeEach(async () => {
  cluster = await new VolumeCluster("moves").start();
  const constraints = [{ attribute: "node", operator: "LIKE", value: "n[23]" }] as const;
  await cluster.declare("data", { constraints });
  await cluster.world.put(mounting("db", ["data"]));
  await cluster.settled();
  await cluster.declare("data");
  home = cluster.member("data").node ?? "";
  to = home === "n2" ? "n3" : "n2";
});
afterEach(() => jest.restoreAllMocks());

const copiesOn = (node: string): number => cluster.world.machine(node).volumes.records.size;

/** From now on, no node says that it has compared a copy. */
function withholdProof(): void {
  const obey = Reflect.get(VolumeKeeper.prototype, "obey");
  jest.spyOn(VolumeKeeper.prototype, "obey").mockImplementation(async function (
    this: VolumeKeeper,
    order,
  ) {
    const answer = await obey.call(this, order);
    if (answer.kind !== "done" || !answer.copy) return answer;
    return { ...answer, copy: { ...answer.copy, compared: false } };
  });
}

it("a move deletes its source once the target is compared and its service works", async () => {
  await cluster.act("data", { action: "move", to });
  await cluster.until("the source to go", () => copiesOn(home) === 0);
  expect(cluster.member("data")).toMatchObject({ node: to, oldCopies: [] });
});

it("a move does not switch to a copy that was not compared", async () => {
  withholdProof();
  await cluster.act("data", { action: "move", to });
  await cluster.until("the way back", () => cluster.member("data").givenUp !== undefined);
  expect(cluster.member("data").givenUp).toContain("was not compared with its source");
  await cluster.settled();
  expect([cluster.member("data").node, cluster.rules.broken]).toEqual([home, []]);
});

it("a move that has switched without a comparison keeps its source", async () => {
  await cluster.act("data", { action: "move", to });
  await cluster.until("the switch", () => cluster.member("data").node === to);
  withholdProof();
  await cluster.until("its end", () => cluster.member("data").move === undefined);
  await cluster.pass(10_000);
  expect([cluster.member("data").oldCopies, copiesOn(home)]).toMatchObject([[{ node: home }], 1]);
});

it("a volume without a free inode shows as full", async () => {
  cluster.world.machine(home).volumes.shortage = "inodes";
  await cluster.until("the report", () => cluster.member("data").full !== undefined);
  expect(cluster.volumes.volumes().flatMap(volumeProblems)).toMatchObject([
    { cause: "full", message: expect.stringContaining("no inode left for another file") as string },
  ]);
});
