import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { taskSpec } from "../../../../test/samples/specs";
import { artifactId } from "../../../model/task/provision";
import type { Artifact } from "../../../model/task/provision";
import { ArtifactFiles } from "./artifact-files";
import type { ArtifactOptions } from "./artifact-files";

const mebibyte = 1024 * 1024;

describe("an artifact", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-served-"));
  const directory = join(folder, "kept");
  const asked: string[] = [];
  const server = createServer(({ url = "" }, answer) => {
    asked.push(url);
    if (url === "/moved") answer.writeHead(302, { location: "/tool" }).end();
    else if (url === "/missing") answer.writeHead(404).end();
    else if (url !== "/silent") answer.end(readFileSync(join(folder, url.replace(/\?.*/, ""))));
  });
  let host = "";

  beforeAll(async () => {
    writeFileSync(join(folder, "tool"), "a tool");
    writeFileSync(join(folder, "word"), "packed");
    execFileSync("tar", ["--create", "--gzip", "--file", "site.tgz", "word"], { cwd: folder });
    // Three MiB of nothing, packed into some KiB.
    writeFileSync(join(folder, "zeros"), Buffer.alloc(3 * mebibyte));
    execFileSync("tar", ["--create", "--gzip", "--file", "bomb.tgz", "word", "zeros"], {
      cwd: folder,
    });
    const zip = ["-m", "zipfile", "-c", "bomb.zip", "word", "zeros"];
    execFileSync("python3", zip, { cwd: folder });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    host = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  beforeEach(() => void asked.splice(0));
  afterEach(() => rmSync(directory, { recursive: true, force: true }));
  afterAll(async () => {
    rmSync(folder, { recursive: true, force: true });
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });

  function filesOf(more: Partial<ArtifactOptions> = {}): ArtifactFiles {
    return new ArtifactFiles({ node: "n1", directory, ...more });
  }

  function artifact(file: string, more: Partial<Artifact> = {}): Artifact {
    const content = readFileSync(join(folder, file));
    const sha256 = createHash("sha256").update(content).digest("hex");
    return { url: `${host}/${file}`, sha256, path: "/x", extract: false, mode: "644", ...more };
  }

  function refusal(asked: Artifact, more?: Partial<ArtifactOptions>): Promise<string> {
    return filesOf(more)
      .ensure(asked, () => undefined)
      .then(
        () => "none",
        (error: unknown) => String(error),
      );
  }

  it("is fetched once for all who want it, follows a redirect, and has its mode", async () => {
    const files = filesOf();
    const tool = artifact("tool", { url: `${host}/moved`, mode: "755" });
    const heard: string[] = [];
    const told = (said: string): void => void heard.push(said);
    expect(await Promise.all([files.ensure(tool, told), files.ensure(tool, told)])).toEqual([
      true,
      true,
    ]);
    expect(await filesOf().ensure(tool, told)).toBe(false);
    expect(asked).toEqual(["/moved", "/tool"]);
    expect(heard).toEqual([`fetching ${host}/moved`, `fetching ${host}/moved`]);
    const path = files.pathOf(artifactId(tool));
    expect(readFileSync(path, "utf8")).toBe("a tool");
    expect(statSync(path).mode & 0o777).toBe(0o755);
    expect(files.idAt(path)).toBe(artifactId(tool));
    await files.remove(artifactId(tool));
    expect(readdirSync(directory)).toEqual([]);
  });

  it("that is an archive is there as what is in it", async () => {
    const site = artifact("site.tgz", { extract: true });
    const files = filesOf();
    await files.ensure(site, () => undefined);
    expect(readdirSync(files.pathOf(artifactId(site)))).toEqual(["word"]);
    expect(readdirSync(directory)).toHaveLength(1);
  });

  it.each(["bomb.tgz", "bomb.zip"])(
    "that is the archive %s is not unpacked beyond what a node takes",
    async (file) => {
      const bomb = artifact(file, { extract: true });
      const tooLarge = refusal(bomb, { maxUnpackedBytes: 2 * mebibyte });
      expect(await tooLarge).toContain(
        "the files in its archive are larger than 2 MiB; put it into the image or a volume",
      );
      expect(await refusal(bomb, { maxEntries: 1 })).toContain(
        "its archive has more than 1 files; put it into the image or a volume",
      );
      expect(readdirSync(directory)).toEqual([]);
      expect(await refusal(bomb)).toBe("none");
    },
  );

  it("without a digest is taken as it comes, and kept by its key; what is in it lies beside others", async () => {
    const files = filesOf();
    const loose = (key: string, more: Partial<Artifact>): Artifact => ({
      ...artifact("tool"),
      sha256: "",
      key,
      path: "/box/tool",
      ...more,
    });
    const site = { url: `${host}/site.tgz`, path: "/box", extract: true, beside: true } as const;
    const artifacts = [loose("a", {}), loose("b", site)];
    for (const one of artifacts) await files.ensure(one, () => undefined);
    const mounts = await files.mountsOf(taskSpec("t", { provision: { artifacts } }));
    expect(mounts.map(({ target }) => target)).toEqual(["/box/tool", "/box/word"]);
    expect(mounts.map(({ source }) => readFileSync(source, "utf8"))).toEqual(["a tool", "packed"]);
    expect(mounts.map(({ source }) => files.idAt(source))).toEqual(artifacts.map(artifactId));
    expect(files.idAt("/elsewhere")).toBeUndefined();
    expect(await files.ensure(loose("a", {}), () => undefined)).toBe(false);
    expect(await files.ensure(loose("c", {}), () => undefined)).toBe(true);
  });

  it("that is another than was meant is not kept, and says what was found and expected, but no query", async () => {
    const expected = "0".repeat(64);
    const wrong = artifact("word", { sha256: expected, url: `${host}/word?key=s3cret` });
    expect(await refusal(wrong)).toBe(
      `ContainerError: artifact ${host}/word could not be fetched to node n1: its SHA-256 is ${artifact("word").sha256}, ` +
        `expected was ${expected}; correct sha256, or publish the file that was meant`,
    );
    expect(readdirSync(directory)).toEqual([]);
  });

  it("that cannot be had says why", async () => {
    const word = artifact("word");
    expect(await refusal({ ...word, url: `${host}/missing` })).toContain("answered 404 Not Found");
    expect(await refusal({ ...word, url: "http://127.0.0.1:1/" })).toMatch(/bad port|ECONNREFUSED/);
    expect(await refusal({ ...word, extract: true })).toContain("the file is not an archive");
    expect(await refusal(word, { maxBytes: 5 })).toContain("it is larger than");
    const silent = refusal({ ...word, url: `${host}/silent` }, { deadlineMs: 100 });
    expect(await silent).toContain("it took too long");
  });
});
