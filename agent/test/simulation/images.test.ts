import { gunzipSync } from "node:zlib";
import { jobSchema, toJobSpec } from "../../src/contract/index";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { ImageKeeper } from "../../src/node/images/image-keeper";
import { digestOf } from "../fakes/memory-blobs";
import { sampleLayer, samplePiece } from "../samples/images";
import { serviceSpec } from "../samples/specs";
import { isFull, someOf } from "../share";
import { runImageChaos } from "./image-chaos";
import { hourMs, ImageCluster } from "./image-cluster";

jest.setTimeout(120_000);

const minuteMs = 60_000;

let cluster: ImageCluster;
let world: ImageCluster["world"];
let rules: ImageCluster["rules"];

async function start(nodes = 4, voters = 3): Promise<void> {
  cluster = await new ImageCluster("images", nodes, { voters }).start();
  ({ world, rules } = cluster);
}

/** Resolves to the reference, and to a keeper that is not the master. */
async function deployed(nodes = 4, voters = 3): Promise<[app: string, keeper: string]> {
  await start(nodes, voters);
  const app = await cluster.put("app", ["base", "one"]);
  await cluster.copied();
  return [app, rules.holders(app).find((node) => node !== world.master()) ?? ""];
}

const view = () => cluster.settled(cluster.images.image("app"));
const causes = () => cluster.images.imageProblems().map(({ cause }) => cause);
const run = (image: string) => world.put(serviceSpec("web", { image, instances: 1 }));

async function newMaster(): Promise<void> {
  const old = world.master() ?? "";
  world.killAgent(old);
  await cluster.until("a new master", () => world.masterControl());
  world.startAgent(old);
  await cluster.pass(15_000);
}

describe("an upload", () => {
  it("is preloaded once, and only by the nodes that run another version of it", async () => {
    const [app] = await deployed();
    await run(app);
    await cluster.pass(5000);
    await cluster.put("other", ["base", "other"]);
    const image = await cluster.put("app", ["base", "two"]);
    await cluster.put("app", ["base", "two"]);
    const [task] = world.masterControl().liveTasks();
    expect(cluster.preloads).toEqual([{ node: task?.status.node, image }]);
  });

  it("brings the image to the voters, and any node reads its layers without a master", async () => {
    const [app, keeper] = await deployed();
    await cluster.pass(3000);
    expect(await view()).toMatchObject({ reference: app, copies: world.voters, isLost: false });
    for (const node of world.voters) if (node !== keeper) world.powerOff(node);
    const layer = await cluster.settled(cluster.read("n4", rules.blobsOf(app).at(-1) ?? ""));
    expect(gunzipSync(layer)).toEqual(sampleLayer("one"));
    expect(rules.disk("n4").files.size).toBe(0);
  });

  it("needs one copy in a cluster of one", async () => {
    await start(1);
    expect(rules.holders(await cluster.put("app", ["base"]))).toEqual(["n1"]);
  });

  it("goes on where it was interrupted, also from a laptop that compresses differently", async () => {
    await start();
    await cluster.settled(cluster.images.putPiece(samplePiece("base", 0, 0)));
    const app = await cluster.put("app", ["base"]);
    expect(cluster.pieces).toEqual(["base@300", "base@600"]);
    const layer = await cluster.settled(cluster.read("n4", rules.blobsOf(app).at(-1) ?? ""));
    expect(gunzipSync(layer)).toEqual(sampleLayer("base"));
  });

  it("begins its layer again at a new master", async () => {
    await start();
    await cluster.settled(cluster.images.putPiece(samplePiece("base", 0)));
    await newMaster();
    const answer = await cluster.settled(cluster.images.putPiece(samplePiece("base", 300)));
    expect(answer).toMatchObject({ offset: 0, isWhole: false });
    await cluster.put("app", ["base"]);
    expect(cluster.pieces).toEqual(["base@0", "base@300", "base@600"]);
  });

  it("sends only new layers, and the same build keeps its reference at a new master", async () => {
    const [app] = await deployed();
    await newMaster();
    cluster.pieces.length = 0;
    expect(await cluster.put("app", ["base", "two"], 0)).not.toBe(app);
    expect(await cluster.put("app", ["base", "one"], 0)).toBe(app);
    expect(cluster.pieces).toEqual(["two@0", "two@300", "two@600"]);
  });
});

describe("a keeper", () => {
  it("that is away is replaced after 10 minutes, and the fourth copy goes when it is back", async () => {
    const [app, keeper] = await deployed();
    world.powerOff(keeper);
    await cluster.pass(9 * minuteMs);
    expect(rules.holders(app)).not.toContain("n4");
    await cluster.until("a copy on n4", () => rules.holders(app).includes("n4"));
    world.powerOn(keeper);
    await cluster.tidied();
    expect(rules.holders(app)).toEqual(world.voters);
  });

  it("that is drained is replaced at once", async () => {
    const [app, keeper] = await deployed();
    await cluster.settled(world.masterControl().drain(keeper, 3000));
    await cluster.pass(10_000);
    expect(rules.holders(app)).toContain("n4");
  });

  it("that is forgotten is replaced at once", async () => {
    const [app, keeper] = await deployed(4, 1);
    world.powerOff(keeper);
    await cluster.pass(40_000);
    expect(rules.holders(app)).toHaveLength(3);
    await cluster.settled(world.masterControl().forget(keeper));
    await cluster.until("another copy", () => rules.holders(app).length === 4, 10_000);
  });

  it("finds a damaged blob by itself, behind one that it cannot read, and copies it again", async () => {
    const [app, keeper] = await deployed();
    const disk = rules.disk(keeper);
    const [first = "", second = "", third = ""] = disk.files.keys();
    disk.unreadable.add(first);
    disk.rot(second, "flipped");
    disk.rot(third, "cut");
    expect(rules.holders(app)).not.toContain(keeper);
    await cluster.copied(3 * minuteMs);
  });

  it("loses a damaged blob to the first reader, and the next one gets it whole", async () => {
    const [app, keeper] = await deployed();
    rules.disk(keeper).rot(rules.blobsOf(app).at(-1) ?? "");
    await expect(cluster.settled(cluster.pull(keeper, app))).rejects.toThrow(
      `damaged on ${keeper}`,
    );
    await cluster.settled(cluster.pull(keeper, app));
  });

  it("may die while a node reads from it", async () => {
    const [app] = await deployed();
    const digest = rules.blobsOf(app).at(-1) ?? "";
    const reads = world.voters.map((node) => jest.spyOn(cluster.keeper(node).own, "read"));
    const reading = cluster.read("n4", digest);
    await world.until(() => reads.some(({ mock }) => mock.calls.length > 0), 1000);
    await cluster.pass(30);
    world.powerOff(world.voters[reads.findIndex(({ mock }) => mock.calls.length > 0)] ?? "");
    expect(digestOf(await cluster.settled(reading))).toBe(digest);
    expect(reads.filter(({ mock }) => mock.calls.length > 0)).toHaveLength(2);
  });

  it("that misses a new master's first question is asked again soon", async () => {
    await deployed();
    const silence = jest.spyOn(ImageKeeper.prototype, "obey").mockRejectedValue(new Error("busy"));
    await newMaster();
    const early = await view().finally(() => silence.mockRestore());
    expect(early).toMatchObject({ isLost: false, copies: undefined });
    await cluster.pass(3000);
    expect((await view()).copies).toEqual(world.voters);
  });
});

describe("a full disk", () => {
  it("on a keeper sends the copy to another node", async () => {
    const [, keeper] = await deployed();
    rules.disk(keeper).isFull = true;
    const next = await cluster.put("app", ["base", "two"]);
    await cluster.copied(20_000);
    expect(rules.holders(next)).toContain("n4");
  });

  it("on the master refuses the upload and names the way out", async () => {
    await start();
    rules.disk(world.master() ?? "").isFull = true;
    await expect(cluster.put("app", ["base"])).rejects.toThrow(/has 0 KiB free.*master transfer/);
  });

  it("on all other nodes refuses the image, until any of them has room", async () => {
    await start(5);
    const others = world.names.filter((node) => node !== world.master());
    for (const node of others) rules.disk(node).isFull = true;
    for (const freed of ["n4", "n5"]) {
      await expect(cluster.put("app", [freed])).rejects.toThrow("Free space there, or add a node");
      rules.disk(freed).isFull = false;
      expect(rules.holders(await cluster.put("app", [freed]))).toContain(freed);
      rules.disk(freed).isFull = true;
    }
  });

  it("that nobody can stand in for becomes a warning, and the master does not insist", async () => {
    const [, keeper] = await deployed(3);
    rules.disk(keeper).isFull = true;
    await cluster.put("app", ["base", "two"]);
    const asked = cluster.orders.length;
    await cluster.until("the warning", () => causes().length > 0, 17 * minuteMs);
    expect(cluster.images.imageProblems()).toMatchObject([
      { cause: "few-copies", message: expect.stringContaining(`${keeper}: its disk`) as string },
    ]);
    expect(cluster.orders.length - asked).toBeLessThan(100);
    rules.disk(keeper).isFull = false;
    await cluster.until("the end of the warning", () => causes().length === 0);
  });
});

it("an image without copies is lost and a standing problem, until it is put again", async () => {
  const [app] = await deployed();
  for (const node of world.names) rules.disk(node).wipe();
  await cluster.until("the problem", () => causes().includes("lost"));
  expect(await view()).toMatchObject({ isLost: true, copies: [] });
  expect(await cluster.put("app", ["base", "one"])).toBe(app);
  await cluster.copied();
  expect(causes()).toEqual([]);
});

describe("the sweep", () => {
  it("spares what is named, in a history or in a job, and takes the rest after a day", async () => {
    const [first] = await deployed();
    await run(first);
    const unused = await cluster.put("app", ["base", "unused"]);
    const ofJob = await cluster.put("app", ["base", "job"]);
    const jobs = world.masterControl().commandsOf(jobsFramework);
    const job = toJobSpec(jobSchema.parse({ name: "job", image: ofJob }), () => "digest");
    await cluster.settled(jobs.putJob(job));
    const current = await cluster.put("app", ["base", "two"]);
    await run(current);
    const named = await cluster.put("app", ["base", "named"]);
    await cluster.pass(hourMs + 2 * minuteMs);
    expect(rules.kept()).toContain(unused);
    await newMaster();
    await cluster.tidied();
    expect(rules.kept()).toEqual([first, ofJob, current, named]);
    await cluster.settled(world.services().deleteService("web"));
    await cluster.settled(world.masterControl().commandsOf(jobsFramework).deleteJob("job"));
    await cluster.settled(cluster.images.deleteImage("app"));
    await cluster.tidied();
    expect(world.names.map((node) => rules.disk(node).files.size)).toEqual([0, 0, 0, 0]);
  });

  it("spares the image of a task that has not ended, although its service is gone", async () => {
    const [app] = await deployed();
    await run(app);
    await cluster.pass(5000);
    await newMaster();
    for (const { engine } of world.machines.values()) engine.fault = "hanging";
    await cluster.settled(world.services().deleteService("web"));
    await cluster.settled(cluster.images.deleteImage("app"));
    cluster.age();
    await cluster.pass(hourMs + 2 * minuteMs);
    expect(await cluster.settled(cluster.images.images())).toMatchObject([
      { reference: app, users: ["tasks of 'services'"] },
    ]);
  });

  it("rests while a record cannot be read", async () => {
    const [old] = await deployed();
    await cluster.put("app", ["base", "two"]);
    world.store.records.set("images/versions/other/0", "{");
    await newMaster();
    await expect(cluster.tidied(2 * hourMs + minuteMs)).rejects.toThrow("stays without need");
    expect(rules.holders(old)).toHaveLength(3);
    expect(rules.kept()).toContain(old);
    expect(world.masterControl().storeProblems()).toMatchObject([
      { kind: "image", name: "other", cause: "unreadable" },
    ]);
    world.store.records.delete("images/versions/other/0");
    await cluster.tidied();
  });

  it.each(["services/good/gone", "services/history/gone/1", "jobs/state/report"])(
    "rests while %s cannot be read, which may name the image",
    async (key) => {
      const [old] = await deployed();
      const job = toJobSpec(jobSchema.parse({ name: "report", image: "report:1" }), () => "");
      await cluster.settled(world.masterControl().commandsOf(jobsFramework).putJob(job));
      await cluster.put("app", ["base", "two"]);
      world.store.records.set(key, "{}");
      await newMaster();
      cluster.age();
      await cluster.pass(hourMs + minuteMs);
      expect(rules.kept()).toContain(old);
    },
  );

  it("takes the layers of an upload that was never finished", async () => {
    await start();
    for (const offset of [0, 300, 600])
      await cluster.settled(cluster.images.putPiece(samplePiece("base", offset)));
    expect(rules.disk(world.master() ?? "").files.size).toBe(1);
    await cluster.tidied();
  });

  it("finds what a late order has brought to a node that keeps nothing", async () => {
    const [app] = await deployed();
    await cluster.pass(5000);
    const keep = cluster.orders.flatMap(({ order }) => order.keep).slice(-5);
    await cluster.settled(cluster.keeper("n4").obey({ keep }));
    expect(rules.holders(app)).toContain("n4");
    await cluster.tidied();
  });

  it("by a late order leaves the old blobs that the master has ordered lately", async () => {
    const [app, keeper] = await deployed();
    cluster.age();
    await cluster.pass(hourMs + minuteMs);
    await cluster.settled(cluster.keeper(keeper).obey({ keep: [], spare: [] }));
    expect(rules.holders(app)).toContain(keeper);
  });
});

it("a service runs only on nodes of its image's platform", async () => {
  cluster = await new ImageCluster("platforms", 4, {
    adjust: (options) => ({
      ...options,
      platform: options.record.name === "n4" ? "linux/amd64" : "linux/arm64",
    }),
  }).start();
  ({ world } = cluster);
  const image = await cluster.put("app", ["base"]);
  await newMaster();
  await world.put(serviceSpec("web", { image, instances: 2 }));
  await cluster.pass(5000);
  expect(world.masterControl().tasks()).toMatchObject([{ node: "n4" }, { node: "n4" }]);
  expect(await view()).toMatchObject({ lacks: ["linux/arm64"], users: ["service 'web'"] });
});

it("a cluster without images sends no order and stores nothing", async () => {
  await start();
  await run("web:1");
  await newMaster();
  expect(await cluster.settled(cluster.images.images())).toEqual([]);
  await cluster.pass(hourMs + minuteMs);
  expect(cluster.orders).toEqual([]);
  expect([...world.store.records.keys()].join()).not.toContain("images/");
});

it.each(Array.from({ length: someOf(5) }, (_, seed) => seed))(
  "images keep their rules in chaos, seed %d",
  async (seed) => {
    expect((await runImageChaos(seed, isFull ? 3 : 1)).broken).toBeUndefined();
  },
);
