/** Remains of ended tasks on a real engine. The test sees and removes only its own. */
import { failFast, waitFor } from "../../../scripts/wait";
import type { PulledImage } from "../../src/ports/containers";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe, testImage } from "./engine";
import { TestRegistry, registryProbe } from "./registry";

jest.setTimeout(120_000);

describeWith(
  "docker-registry",
  () => engineProbe() ?? registryProbe(),
  "what ended tasks leave",
  () => {
    const engine = new TestEngine("garbage", "127.77.3.23");
    const containers = engine.connect();
    const registry = new TestRegistry("127.77.3.23", 31825);
    const made: string[] = [];

    beforeAll(async () => {
      buildTestImage();
      await registry.start();
    });
    afterEach(() => {
      engine.cleanUp();
      for (const image of made.splice(0)) docker("rmi", "--force", image);
    });
    afterAll(() => registry.stop());

    async function ended(id: string, image = testImage): Promise<string> {
      const spec = engine.task(id, { image, command: ["echo", "last words"], network: "host" });
      const container = await containers.create(spec);
      await containers.start(container);
      await waitFor(
        "its end",
        failFast(10_000),
        async () => (await containers.look(spec.id))?.state === "exited",
      );
      return container;
    }

    async function pulled(name: string, file: string): Promise<PulledImage> {
      const image = await registry.pushFresh(name, file);
      const id = await containers.ensureImage({ image, always: true });
      if (id === undefined) throw new Error(`${image} was there already`);
      return { image, id };
    }

    it("is a container with its log, which is no task's any more", async () => {
      const before = Date.now();
      const id = await ended("log");
      await containers.retire(id);
      await containers.retire(id);
      const taskId = engine.task("log").id;
      expect(await containers.list()).toEqual([]);
      expect(await containers.look(taskId)).toBeUndefined();
      const query = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
      const log = await engine.output().logs(taskId, query, new AbortController().signal);
      const words: Uint8Array[] = [];
      for await (const part of log ?? []) words.push(part);
      expect(Buffer.concat(words).toString()).toBe("last words\n");
      const stock = await containers.stock([], []);
      expect(stock.ended).toMatchObject([{ id, taskId, owner: undefined }]);
      expect(stock.ended[0]?.endedAtMs).toBeGreaterThan(before - 1000);
      expect(stock.disk?.usedBytes).toBeGreaterThan(0);
      expect(await engine.connect({ node: "n2" }).stock([], [])).toMatchObject({ ended: [] });
      expect(await engine.output().usage(taskId)).toBeUndefined();
      const again = await ended("log");
      await containers.retire(again);
      expect((await containers.stock([], [])).ended).toMatchObject([{ id: again, taskId }]);
      await containers.remove(again);
      expect(engine.ids()).toEqual([]);
    });

    it("is an image, of use while a container is made of it or a task wants it; then it can go", async () => {
      const one = await pulled("spent:1", "spent");
      expect(await containers.ensureImage({ image: one.image, always: true })).toBeUndefined();
      const inUse = async (wanted: string[]): Promise<unknown> =>
        (await containers.stock([one], wanted)).images.map((image) => image.inUse);
      expect(await inUse([])).toEqual([false]);
      expect(await inUse([one.image])).toEqual([true]);
      const id = await ended("spent", one.image);
      await containers.retire(id);
      expect(await inUse([])).toEqual([true]);
      await expect(containers.removeImage(one)).rejects.toThrow(/removing image .*spent:1/);
      await containers.remove(id);
      await containers.removeImage(one);
      await containers.removeImage(one);
      expect(docker("images", "--quiet", one.image)).toBe("");
      expect(await inUse([])).toEqual([]);
    });

    it("is never an image that somebody else has named", async () => {
      const named = `covey-test-somebodys-${process.pid}:1`;
      const first = await pulled("moving:1", "first");
      made.push(first.image, named);
      docker("tag", first.image, named);
      await containers.removeImage(first);
      expect(docker("images", "--quiet", "--no-trunc", named)).toBe(first.id);
      docker("tag", testImage, first.image);
      expect((await containers.stock([first], [])).images).toEqual([]);
      await containers.removeImage(first);
      expect(docker("images", "--quiet", first.image)).not.toBe("");
      expect(docker("images", "--quiet", "--no-trunc", named)).toBe(first.id);
    });
  },
);
