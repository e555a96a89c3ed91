/** `subpath` and `copyFromImage` with a real engine, on every kind of local volume. */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findNamedVolume } from "../../src/adapters/docker/volumes/named-volumes";
import scripts from "../../src/adapters/docker/volumes/parts/generated.json";
import { VolumeParts } from "../../src/adapters/docker/volumes/parts/volume-parts";
import { LocalDriver } from "../../src/adapters/volumes/local-driver";
import type { VolumeMount } from "../../src/model/volume/mount";
import type { LocalCopy, MakeOrder } from "../../src/model/volume/order";
import { partOf } from "../../src/node/volume-keeper/task-mounts";
import type { Mount } from "../../src/ports/containers";
import { describeWith, imageProbe } from "../needs";
import { buildTestImage, docker, engineProbe, TestEngine, testImage } from "./engine";

jest.setTimeout(180_000);

const engine = new TestEngine("parts", "127.77.3.43");
const containers = engine.connect();
const [image, named] = [`${engine.cluster}:1`, `${engine.cluster}-data`];
const id = "0".repeat(16);
const imageFiles =
  "mkdir -p /app/sub /bare && echo a > /app/sub/a && echo h > /app/.h && ln -s sub/a /app/l && ln -s /app /link && chown -R 70:71 /app /bare && chmod 750 /app && chmod 640 /app/.h && chmod 700 /bare";

type Wish = Omit<VolumeMount, "volume">;

let root: string;
let driver: LocalDriver;
let source: string;
let data: string;
let count = 0;

async function make(more: Partial<MakeOrder> = {}): Promise<LocalCopy> {
  const wish = { volume: "data", uid: "u", member: 0, sizeMiB: 16, ...more };
  if (more.adopted) docker("volume", "create", "--label", `covey.cluster=${engine.cluster}`, named);
  const form = await driver.make(id, { form: "directory", ...wish, kind: "make" });
  const unused = { role: "current", claims: [], hooks: {}, paused: [] } as const;
  const copy: LocalCopy = { ...wish, ...unused, id, form, mark: "m", epoch: 0 };
  source = await driver.mount(copy);
  data = (await findNamedVolume(engine.options(), named)) ?? source;
  return copy;
}

function mountsOf(task: string, wishes: readonly Wish[]): Mount[] {
  return wishes.map((wish) => ({
    source,
    target: wish.target,
    readOnly: wish.readOnly ?? false,
    part: partOf(task, { ...wish, volume: "data" }),
  }));
}

/** Resolves to a function that starts the container, and resolves to its lines. */
async function create(script: string, ...wishes: Wish[]): Promise<() => Promise<string[]>> {
  const spec = engine.task(`t${count++}`, {
    image,
    network: "host",
    command: ["sh", "-c", script],
  });
  const mounts = mountsOf(spec.id, wishes);
  const container = await containers.create(spec, mounts);
  return async () => {
    await containers.start(container, mounts);
    docker("wait", container);
    return docker("logs", container).split("\n");
  };
}

const output = async (script: string, ...wishes: Wish[]) => (await create(script, ...wishes))();
const inVolume = (script: string): string =>
  execFileSync("sh", ["-ec", script], { cwd: data, encoding: "utf8" }).trim();
const app = { target: "/app", copyFromImage: true };
const appFiles = [".h", "l", "sub"];

function expectNoMounts(): void {
  expect(fs.readFileSync("/proc/self/mountinfo", "utf8")).not.toContain(`${engine.cluster}+`);
}

describeWith(
  "docker",
  () => engineProbe() ?? imageProbe(),
  "a mount of a volume",
  () => {
    beforeAll(() => {
      buildTestImage();
      const input = `FROM ${testImage}\nRUN ${imageFiles}\n`;
      execFileSync("docker", ["build", "--quiet", "--tag", image, "-"], { input, stdio: "pipe" });
    });
    afterAll(() => docker("rmi", image));
    beforeEach(() => {
      root = fs.mkdtempSync(join(tmpdir(), "covey-parts-"));
      driver = new LocalDriver({
        cluster: engine.cluster,
        services: {} as never,
        root: join(root, "volumes"),
        findNamed: (name) => findNamedVolume(engine.options(), name),
        dial: {} as never,
        openArchive: {} as never,
      });
    });
    afterEach(async () => {
      engine.cleanUp();
      docker("volume", "rm", "--force", named);
      await driver.remove(id);
      fs.rmSync(root, { recursive: true });
    });

    describe.each<Partial<MakeOrder>>([
      { form: "directory" },
      { form: "image" },
      { adopted: named },
    ])("with %j", (kind) => {
      it("shows folders and files, also twice, nested and read-only", async () => {
        await make(kind);
        inVolume("chown 5:6 .; chmod 2770 .; echo old > './-a $file'");
        const lines = await output(
          "echo new >> /file; echo x > /all/a/b/x; cat /again/b/x; touch /again/y || echo no; stat -c '%u:%g %a' /again /again/b",
          { target: "/all/a/b", subpath: "a//b" },
          { target: "/all", subpath: ".", readOnly: true },
          { target: "/again", subpath: "./a/", readOnly: true },
          { target: "/file", subpath: "-a $file" },
        );
        expect(lines).toEqual(["x", "no", "5:6 2770", "5:6 2770"]);
        expect(inVolume("cat ./-a* a/b/x")).toBe("old\nnew\nx");
        expectNoMounts();
      });

      it("gets the image's files once, also if it is read-only and two tasks start at once", async () => {
        await make(kind);
        const look = () =>
          output("cat /app/l; stat -c '%u:%g %a' /app /app/.h", { ...app, readOnly: true });
        const lines = ["a", "70:71 750", "70:71 640"];
        expect(await Promise.all([look(), look()])).toEqual([lines, lines]);
        expect(engine.ids()).toHaveLength(2);
        inVolume("rm -r l sub; chmod 755 .");
        expect(await output("ls -A /app; stat -c %a /app", app)).toEqual([".h", "755"]);
        expectNoMounts();
      });
    });

    it("copies an empty folder's owner, follows the image's links, and ignores a missing path", async () => {
      await make();
      const wishes = ["bare", "link", "none"].map((name) => ({
        ...app,
        target: `/${name}`,
        subpath: name,
      }));
      await output("true", ...wishes);
      expect(inVolume("stat -c '%u %a' bare link none")).toBe("70 700\n70 750\n0 777");
      expect(inVolume("find bare none -mindepth 1; cat link/l")).toBe("a");
    });

    it("fills the volume before it makes a subpath", async () => {
      await make();
      expect(await output("ls /other", { ...app, target: "/other", subpath: "sub" }, app)).toEqual([
        "a",
      ]);
    });

    it("completes the work of an agent that was killed", async () => {
      await make();
      const pin = `/run/covey-subpaths/${engine.cluster}+n1+killed`;
      execFileSync("sh", ["-c", scripts.draft, "sh", "begin", pin, "n1", data, "half"]);
      fs.writeFileSync(join(pin, "torn"), "");
      await engine.connect().list();
      expectNoMounts();
      expect(await output("ls -A /app", { ...app, subpath: "half" })).toEqual(appFiles);
      inVolume(
        "f=late/.covey-image.complete/files; mkdir -p $f; echo image | tee $f/a $f/b; echo own > late/a; mkdir -m 0 new",
      );
      const wishes = [
        { ...app, subpath: "late" },
        { target: "/new", subpath: "new" },
      ];
      expect(await output("ls -A /app; cat /app/*; stat -c %a /new", ...wishes)).toEqual([
        "a",
        "b",
        "own",
        "image",
        "777",
      ]);
    });

    it("is filled completely when two nodes share it", async () => {
      await make();
      const fill = (node: string) =>
        new VolumeParts({ ...engine.options(), node }).copyFrom(image, mountsOf(node, [app]));
      // The task of the node that loses may fail, and starts again.
      await Promise.all(["n2", "n3"].map((node) => fill(node).catch(() => fill(node))));
      expect(fs.readdirSync(data)).toEqual(appFiles);
      expect(inVolume("cat l")).toBe("a");
    });

    it("changes no snapshot, and shows a missing subpath of it as empty", async () => {
      const copy = await make();
      inVolume("mkdir a; echo then > a/x");
      await driver.snapshot(copy, "s", (work) => work());
      inVolume("echo later > a/x");
      source = await driver.mount(copy, "s");
      const wishes = ["a", "b"].map((name) => ({
        target: `/${name}`,
        subpath: name,
        snapshot: true,
        readOnly: true,
      }));
      expect(await output("ls /b && cat /a/x", ...wishes)).toEqual(["then"]);
      expect(fs.readdirSync(source)).toEqual(["a"]);
    });

    describe("with a symbolic link", () => {
      let outside: string;
      beforeEach(async () => {
        await make();
        outside = join(root, "outside");
        inVolume(`mkdir ${outside} a; echo outside > ${outside}/x; echo inside > a/x`);
      });
      const swap = () => inVolume(`mv a b; ln -s ${outside} a`);

      it.each(["a", "a/x", "a/new", "dangling"])("refuses the subpath %s", async (subpath) => {
        swap();
        inVolume(`ln -s ${outside}/new dangling`);
        for (const copyFromImage of [false, true])
          await expect(create("true", { target: "/app", subpath, copyFromImage })).rejects.toThrow(
            /^volume 'data' at \/app: '\w+' is a symbolic link/,
          );
        expect(fs.readdirSync(outside)).toEqual(["x"]);
      });

      it("follows those that stay in the volume, anew at each start", async () => {
        inVolume("mkdir live '* b'; ln -s ../a/x live/x; ln -s live now; ln -s '* b' odd");
        const file = { target: "/x", subpath: "now/x" };
        expect(await output("cat /x /app/l", file, { ...app, subpath: "odd/new" })).toEqual([
          "inside",
          "a",
        ]);
        inVolume("ln -sf '../* b/new/.h' live/x");
        expect(await output("cat /x", file)).toEqual(["h"]);
      });

      it.each(["..", "../$(basename $PWD)2", "l", "missing"])("refuses one to %s", async (to) => {
        inVolume(`mkdir "$PWD"2; ln -s ${to} l`);
        await expect(create("true", { target: "/l", subpath: "l" })).rejects.toThrow(
          "'l' is a symbolic link",
        );
      });

      it("refuses one that appears between creation and start", async () => {
        const start = await create("true", { target: "/a", subpath: "a" });
        swap();
        await expect(start()).rejects.toThrow("symbolic link");
        expectNoMounts();
      });

      it("refuses one that appears just before the bind mount", async () => {
        const late = `mount() { ln -sf ${outside}/x x; command mount "$@"; }\n${scripts.pin}`;
        const pin = `/run/covey-subpaths/${engine.cluster}+n1+late`;
        const words = ["-c", late, "sh", pin, "", data, "a", "x"];
        expect(() => execFileSync("sh", words, { stdio: "pipe" })).toThrow(
          "'x' is a symbolic link",
        );
        expect(fs.existsSync(pin)).toBe(false);
        inVolume("rm a/x; touch a/x");
        expect(() => execFileSync("sh", words, { stdio: "pipe" })).toThrow("exist");
        expect(inVolume(`cat ${outside}/x`)).toBe("outside");
        await engine.connect().list();
      });

      it("keeps the checked folder if one appears after the check", async () => {
        const mounts = mountsOf("t", [{ target: "/a", subpath: "a" }]);
        const read = await new VolumeParts(engine.options()).pinned(mounts, ([one]) => {
          swap();
          return Promise.resolve(
            docker("run", "--rm", "-v", `${one?.source}:/a`, image, "cat", "/a/x"),
          );
        });
        expect(read).toBe("inside");
      });
    });
  },
);
