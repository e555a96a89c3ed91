/** An instance runs the build that its version had when it became good, whatever its tag names. */
import { connectDocker } from "../../src/adapters/docker/docker";
import type { ImageBuild, TaskSpec } from "../../src/model/task/task";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe, testImage } from "./engine";
import { TestRegistry, registryProbe } from "./registry";

jest.setTimeout(120_000);

describeWith(
  "docker-registry",
  () => engineProbe() ?? registryProbe(),
  "the image of a good version",
  () => {
    const engine = new TestEngine("build", "127.77.3.47");
    const containers = connectDocker(engine.options());
    const registry = new TestRegistry("127.77.3.47", 31847);
    const local = `${engine.cluster}:latest`;
    const made = new Set<string>();
    let tasks = 0;

    beforeAll(async () => {
      buildTestImage();
      await registry.start();
    });
    afterEach(() => {
      engine.cleanUp();
      for (const id of made) remove(id);
    });
    afterAll(() => registry.stop());

    function remove(id: string): void {
      const present = docker("images", "--quiet", "--no-trunc", "--all").split("\n");
      if (present.includes(id)) docker("rmi", "--force", id);
      made.delete(id);
    }

    /** Gives the local tag to a new image, which no registry has. Returns its id. */
    function buildLocal(): string {
      const label = `covey.cluster=${engine.cluster}`;
      const container = docker("create", "--label", label, testImage, "true");
      const id = docker("commit", container, local);
      docker("rm", container);
      made.add(id);
      return id;
    }

    /** Creates an instance as the worker does. Returns the image that its agent reports. */
    async function create(more: Partial<TaskSpec>): Promise<ImageBuild> {
      const task = engine.task(`t${++tasks}`, { labels: { "covey.service": "web" }, ...more });
      const always = task.provision?.pull === "always";
      await containers.ensureImage({ image: task.image, build: task.imageBuild, always });
      await containers.create(task);
      const { labels = {} } = (await containers.look(task.id))?.spec ?? {};
      const id = labels["covey.image-id"] ?? "";
      expect(engine.inspect(task, ".Image")).toBe(id);
      made.add(id);
      return { ids: [id], digest: labels["covey.digest"], atMs: Date.now() };
    }

    it("is found on the node after a local tag has moved", async () => {
      const first = buildLocal();
      const imageBuild = await create({ image: local });
      const second = buildLocal();
      expect((await create({ image: local, imageBuild })).ids).toEqual([first]);
      expect((await create({ image: local })).ids).toEqual([second]);
    });

    it("is not replaced by a later local build on a node that lacks it", async () => {
      const first = buildLocal();
      const imageBuild = await create({ image: local });
      engine.cleanUp();
      remove(first);
      buildLocal();
      await expect(create({ image: local, imageBuild })).rejects.toMatchObject({
        fault: "image-not-found",
        message: expect.stringMatching(/has changed since .* 'covey restart SERVICE'/) as string,
      });
    });

    it("may be the node's own build, if that had the tag all along", async () => {
      const own = buildLocal();
      const imageBuild = { ids: [`sha256:${"0".repeat(64)}`], atMs: Date.now() };
      expect((await create({ image: local, imageBuild })).ids).toEqual([own]);
    });

    it("has the digest that its name has beside the tag, and none of another repository", async () => {
      const image = await registry.pushFresh("both:1", "first");
      const { ids, digest = "" } = await create({ image });
      const imageBuild = await create({ image: `${image}@${digest}` });
      expect(imageBuild).toMatchObject({ ids, digest });
      expect((await create({ image: `${image}@${digest}`, imageBuild })).ids).toEqual(ids);
      docker("tag", image, local);
      // containerd's store gives each name a digest in its own repository, which is the image's id.
      const store = docker("info", "--format", "{{.DriverStatus}}");
      const own = store.includes("io.containerd.snapshotter") ? ids[0] : undefined;
      expect(await create({ image: local })).toMatchObject({ ids, digest: own });
    });

    it("is pulled by its digest on a node that lacks it, and then needs no registry", async () => {
      const image = await registry.pushFresh("moved:1", "first");
      const imageBuild = await create({ image });
      engine.cleanUp();
      for (const id of imageBuild.ids) remove(id);
      await registry.pushFresh("moved:1", "second");
      expect((await create({ image })).ids).not.toEqual(imageBuild.ids);
      expect((await create({ image, imageBuild })).ids).toEqual(imageBuild.ids);
      await registry.refuse();
      const provision = { pull: "always" } as const;
      expect((await create({ image, imageBuild, provision })).ids).toEqual(imageBuild.ids);
      await registry.listen();
    });
  },
);
