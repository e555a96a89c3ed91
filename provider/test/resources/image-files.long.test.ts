/**
 * An image holds exactly the files that the plan hashed, with BuildKit and with the legacy builder:
 * seeded folders, ignore files and edits, judged by what BuildKit itself takes from the folder.
 */
import { createHash, randomBytes } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { extract } from "tar-stream";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { someOf } from "../../../agent/test/share";
import { attempt, run } from "../../../scripts/command";
import { ensureNewDocker } from "../../../scripts/lab/current-docker";
import { buildAndSave } from "../../src/resources/image/docker-build";
import { readSaved, type SavedImage, tarOf } from "../../src/resources/image/saved-image";
import type { ImageModel } from "../../src/resources/image/schema";
import { takeSnapshot } from "../../src/resources/image/snapshot";
import { filesOf } from "../../src/resources/image/source-files";
import { sourceHash } from "../../src/resources/image/source-hash";
import { deadlineIn } from "../../src/resources/waiting";
import { RandomFolder } from "./random-folder";

/** The type, mode and content of each path. */
type Tree = Record<string, string>;

const builders = [
  ["BuildKit", "1"],
  ["the legacy builder", "0"],
] as const;
const seeds = Array.from({ length: someOf(15) }, (_, index) => index + 1);
const editsOfSeed = 4;
const slowMs = 600_000;

async function treeOf(tar: Readable): Promise<Tree> {
  const tree: Tree = {};
  const entries = extract();
  tar.pipe(entries);
  for await (const entry of entries) {
    const { name, type, mode, linkname, uid } = entry.header;
    const content = (await buffer(entry as AsyncIterable<Buffer>)).toString();
    tree[name.replace(/\/$/, "")] =
      `${type} ${uid} ${type === "symlink" ? linkname : (mode & 0o7777).toString(8)}\n${content}`;
  }
  return tree;
}

/** Where Covey must switch the rules off, the image's `.dockerignore` has them as comments. */
function withRulesOn(tree: Tree): Tree {
  const [, head, rules] =
    /^(.*\n)([^]*)\n\.covey\.Dockerfile\n$/.exec(tree[".dockerignore"] ?? "") ?? [];
  if (!rules) return tree;
  return { ...tree, ".dockerignore": `${head}${rules.replaceAll(/(^|\n)# /g, "$1")}` };
}

/** The tree as a checkout with the umask 022 has it. */
function withoutUmask(tree: Tree, ofDockerfile: number): Tree {
  const modes = ofDockerfile & 0o044 ? ["664", "775"] : ["664", "775", "600", "700"];
  const usual = (mode: string): string => ["644", "755"][modes.indexOf(mode) % 2] ?? mode;
  const entries = Object.entries(tree).map(([path, text]) => [
    path,
    text.replace(/(?<=^(file|directory) 0 )\d+/, usual),
  ]);
  return Object.fromEntries(entries) as Tree;
}

describeWith("Docker", dockerProbe, "the files of an image", () => {
  const name = `files-${randomBytes(4).toString("hex")}`;
  const built = new Set<string>();
  let scratch = "";
  let environment: NodeJS.ProcessEnv;
  const newFolder = (): string => fs.mkdtempSync(join(scratch, "part-"));

  async function planned(folder: string, more: Partial<ImageModel>): Promise<ImageModel> {
    const unset = { dockerfile: null, target: null, args: null, secrets: null, builder: null };
    const image = {
      ...unset,
      name,
      folder,
      platforms: null,
      revision: null,
      ...more,
    } as ImageModel;
    return { ...image, source_hash: await sourceHash(image) };
  }

  function useBuilder(DOCKER_BUILDKIT: string): void {
    jest.replaceProperty(process, "env", { ...environment, DOCKER_BUILDKIT });
  }

  async function build(image: ImageModel): Promise<SavedImage> {
    const deadline = deadlineIn(slowMs, new AbortController().signal);
    const platform = `linux/${process.arch.replace("x64", "amd64")}`;
    const terms = { image, platform, isFresh: false, deadline, tell: jest.fn() };
    const snapshot = await takeSnapshot(terms, scratch);
    const saved = await buildAndSave({ ...terms, snapshot }, (tar) => readSaved(tar, scratch));
    built.add(createHash("sha256").update(saved.config).digest("hex"));
    return saved;
  }

  function treeIn({ layers }: SavedImage): Promise<Tree> {
    return treeOf(Readable.from(tarOf([...layers.values()].at(-1) ?? "", 0)));
  }

  /** The files that BuildKit takes from the folder without Covey. */
  async function takenByDocker({ folder, dockerfile }: RandomFolder): Promise<Tree> {
    // A new name, because BuildKit would reuse files of the same size and date.
    const fresh = newFolder();
    await run("cp", ["-a", `${folder}/.`, fresh]);
    const words = ["build", `--file=${resolve(folder, dockerfile)}`, fresh];
    await run("docker", [...words, `--output=type=tar,dest=${fresh}.tar`], { env: environment });
    return treeOf(fs.createReadStream(`${fresh}.tar`));
  }

  beforeAll(async () => {
    scratch = fs.mkdtempSync(join(tmpdir(), "covey-files-"));
    const usr = await ensureNewDocker();
    const config = newFolder();
    fs.symlinkSync(join(usr, "libexec/docker/cli-plugins"), join(config, "cli-plugins"));
    fs.symlinkSync(join(usr, "bin/docker"), join(config, "docker"));
    const PATH = `${config}:${process.env["PATH"] ?? ""}`;
    environment = { ...process.env, PATH, DOCKER_CONFIG: config, DOCKER_BUILDKIT: "1" };
  }, slowMs);

  afterAll(async () => {
    jest.restoreAllMocks();
    await attempt("docker", ["rmi", "--force", ...built], { deadlineMs: slowMs });
    fs.rmSync(scratch, { recursive: true, force: true });
  }, slowMs);

  it.each(seeds)(
    "seed %i: list and image are what Docker takes, and the hash changes exactly when that does",
    async (seed) => {
      const app = new RandomFolder(join(newFolder(), "app"), new SeededRandom(seed));
      const pairs: [hash: string | null, input: string][] = [];
      for (let round = 0; round <= editsOfSeed; round++) {
        const edit = round === 0 ? "none" : app.edit();
        const image = await planned(app.folder, { dockerfile: app.dockerfile });
        const tree = await takenByDocker(app);
        const paths = filesOf(image).entries.map(({ path }) => path);
        expect([edit, paths.sort()]).toEqual([edit, Object.keys(tree).sort()]);
        for (const [builder, choice] of builders) {
          useBuilder(choice);
          const got = withRulesOn(await treeIn(await build(image)));
          expect([edit, builder, got]).toEqual([edit, builder, tree]);
        }
        const dockerfile = fs.readFileSync(resolve(app.folder, app.dockerfile), "utf8");
        const { mode } = fs.statSync(resolve(app.folder, app.dockerfile));
        pairs.push([image.source_hash, JSON.stringify([dockerfile, withoutUmask(tree, mode)])]);
      }
      const firstAlike = (part: 0 | 1): number[] =>
        pairs.map((pair) => pairs.findIndex((other) => other[part] === pair[part]));
      expect(firstAlike(0)).toEqual(firstAlike(1));
    },
    slowMs,
  );

  describe.each(builders)("with %s", (_builder, choice) => {
    let folder: string;
    const save = (files: Readonly<Record<string, string>>): void =>
      Object.entries(files).forEach(([path, text]) => fs.writeFileSync(join(folder, path), text));

    beforeEach(() => {
      useBuilder(choice);
      folder = newFolder();
    });

    it(
      "builds of one folder at the same time each get their own arguments",
      async () => {
        const Dockerfile = "FROM scratch\nARG STAGE\nCOPY $STAGE /stage\n";
        for (let round = 0; round < 4; round++) {
          save({ Dockerfile, staging: `staging ${round}`, prod: `prod ${round}` });
          const both = ["staging", "prod"].map(async (STAGE) =>
            treeIn(await build(await planned(folder, { args: { STAGE } }))),
          );
          expect(await Promise.all(both)).toEqual([
            { stage: `file 0 644\nstaging ${round}` },
            { stage: `file 0 644\nprod ${round}` },
          ]);
        }
      },
      slowMs,
    );

    it(
      "the Dockerfile's own ignore file keeps the state out, and an ignored edit keeps the image",
      async () => {
        const rules = "*.tfstate\n.env\nDockerfile*\n";
        save({ Dockerfile: "FROM scratch\nCOPY . /\n", "Dockerfile.dockerignore": rules });
        save({ "terraform.tfstate": "keys", ".env": "password", app: name });
        const first = await build(await planned(folder, {}));
        expect(await treeIn(first)).toEqual({ app: `file 0 644\n${name}` });
        save({ Dockerfile: "# a comment\nFROM scratch\nCOPY . /\n" });
        expect((await build(await planned(folder, {}))).config).toBe(first.config);
      },
      slowMs,
    );
  });
});
