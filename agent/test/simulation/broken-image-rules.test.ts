/** Each test puts one fault into the cluster, and expects a rule for images to notice it. */
import { Copies } from "../../src/frameworks/images/copies";
import { Marks } from "../../src/frameworks/images/marks";
import { OwnBlobs } from "../../src/node/images/own-blobs";
import { instantCodec } from "../fakes/memory-blobs";
import { serviceSpec } from "../samples/specs";
import { hourMs, ImageCluster } from "./image-cluster";

jest.setTimeout(120_000);

let cluster: ImageCluster;
let app: string;

beforeEach(async () => {
  cluster = await new ImageCluster("broken").start();
  app = await cluster.put("app", ["one"]);
  await cluster.copied();
  await cluster.pass(5000);
});

afterEach(() => jest.restoreAllMocks());

/** Damages a layer on these nodes, and makes every hash agree with its digest. */
function hiddenDamage(nodes: readonly string[]): string {
  const digest = cluster.rules.blobsOf(app).at(-1) ?? "";
  for (const node of nodes) cluster.rules.disk(node).rot(digest);
  const agreeing = { update: () => undefined, digest: () => digest };
  jest.spyOn(instantCodec, "sha256").mockReturnValue(agreeing);
  return digest;
}

describe("the simulation notices", () => {
  it("an image that is stored with one copy", async () => {
    jest.spyOn(Copies.prototype, "spread").mockResolvedValue(undefined);
    await expect(cluster.put("app", ["two"])).rejects.toThrow(/rule 1: .* stored with 1 copies/);
  });

  it("a lost copy that nobody replaces", async () => {
    jest.spyOn(Copies.prototype, "round").mockResolvedValue(false);
    cluster.rules.disk("n1").wipe();
    await expect(cluster.copied(90_000)).rejects.toThrow(/rule 1: .* is only on \[n2,n3\]/);
  });

  it("the removal of a version that a rollback needs", async () => {
    for (const image of [app, await cluster.put("app", ["two"])])
      await cluster.world.put(serviceSpec("web", { image, instances: 1 }));
    jest.spyOn(Marks.prototype, "earlier").mockResolvedValue([]);
    cluster.age();
    await expect(cluster.pass(hourMs + 60_000)).rejects.toThrow(/rule 2: the record of the needed/);
  });

  it("a sweep that takes a needed blob", async () => {
    jest.spyOn(Copies.prototype, "round").mockResolvedValue(false);
    cluster.age();
    await cluster.pass(hourMs + 1000);
    const sweep = cluster.keeper("n1").obey({ keep: [], spare: [] });
    await expect(cluster.settled(sweep)).rejects.toThrow(/rule 2: n1 removes the needed/);
  });

  it("blobs that stay for ever", async () => {
    jest.spyOn(OwnBlobs.prototype, "sweep").mockResolvedValue();
    await cluster.settled(cluster.images.deleteImage("app"));
    await expect(cluster.tidied(3 * hourMs)).rejects.toThrow(/rule 2: .* on n1 stays without need/);
  });

  it("a damaged blob that is copied", async () => {
    const digest = hiddenDamage(["n1", "n2", "n3"]);
    const copy = cluster.keeper("n4").obey({ keep: [{ digest, bytes: 1 }] });
    await expect(cluster.settled(copy)).rejects.toThrow("rule 3: n4 keeps a wrong");
  });

  it("a damaged blob that a reader gets whole", async () => {
    const reading = cluster.read("n1", hiddenDamage(["n1"]));
    await expect(cluster.settled(reading)).rejects.toThrow("rule 3: a reader on n1 got a wrong");
  });
});
