import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { filesOf, type Source } from "./source-files";
import { sourceHash } from "./source-hash";

let folder: string;

function write(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true });
    fs.writeFileSync(join(folder, path), text);
  }
}

const none = { dockerfile: null, target: null, args: null, platforms: null, revision: null };

function hash(more: Partial<Source> = {}): Promise<string> {
  return sourceHash({ name: "app", folder, ...none, ...more });
}

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), "covey-hash-"));
  write({
    Dockerfile: "FROM scratch\n",
    "src/main.js": "1",
    ".dockerignore": "logs\nDockerfile\n",
  });
});

afterEach(() => fs.rmSync(folder, { recursive: true, force: true }));

it.each<[string, () => void]>([
  ["a content", () => write({ "src/main.js": "2" })],
  ["a name", () => fs.renameSync(join(folder, "src/main.js"), join(folder, "src/other.js"))],
  ["an executable bit", () => fs.chmodSync(join(folder, "src/main.js"), 0o755)],
  ["a private file", () => fs.chmodSync(join(folder, "src/main.js"), 0o600)],
  ["a folder that all may write", () => fs.chmodSync(join(folder, "src"), 0o777)],
  ["an empty folder", () => fs.mkdirSync(join(folder, "empty"))],
  ["a link that leads nowhere", () => fs.symlinkSync("/nowhere", join(folder, "link"))],
  ["the Dockerfile, although it is ignored", () => write({ Dockerfile: "FROM other\n" })],
])("%s changes the hash", async (_what, change) => {
  const before = await hash();
  change();
  expect(await hash()).not.toBe(before);
});

it.each([0o002, 0o027, 0o077])("a checkout with the umask %d has the same hash", async (umask) => {
  const before = await hash();
  for (const path of fs.readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    const isFolder = fs.statSync(join(folder, path)).isDirectory();
    fs.chmodSync(join(folder, path), (isFolder ? 0o777 : 0o666) & ~umask);
  }
  expect(await hash()).toBe(before);
});

it("times, the group's right to write, ignored files and the folder's place do not", async () => {
  const before = await hash({ args: { A: "1", B: "2" } });
  fs.utimesSync(join(folder, "src/main.js"), 1, 1);
  fs.chmodSync(join(folder, "src/main.js"), 0o664);
  write({ "logs/today": "x" });
  fs.renameSync(folder, (folder += "-moved"));
  expect(await hash({ args: { B: "2", A: "1" } })).toBe(before);
});

it("each option of the build changes the hash", async () => {
  const options = [
    {},
    { target: "a" },
    { revision: "a" },
    { args: { A: "" } },
    { platforms: ["linux/arm64"] },
  ];
  expect(new Set(await Promise.all(options.map(hash))).size).toBe(options.length);
});

it("the Dockerfile's own ignore file wins over the folder's", async () => {
  write({ "Dockerfile.dockerignore": "src\n" });
  const before = await hash();
  write({ "src/main.js": "2" });
  expect(await hash()).toBe(before);
  write({ "logs/today": "x" });
  expect(await hash()).not.toBe(before);
});

it.each([
  ["a", "B.md b.md c/a/f c/d.md"],
  ["\uFEFFa\r\nc\r\n", "B.md b.md"],
  ["b.md\n# a\n/c/", "B.md a/f a/g.md"],
  ["*\n!a/f", "a/f"],
  ["*\n!**/*.md", "B.md a/g.md b.md c/d.md"],
  ["c\n!c/*/f\n*.md\na", "c/a/f"],
  ["**\n!**.md", "B.md a/g.md b.md c/d.md"],
  ["**.m?\na**", "B.md b.md c/a/f c/d.md"],
  ["[[:upper:]].md\n[^a]/[a-c]\n\\!\n(a|b).md\nb+.md", "a/f a/g.md b.md c/d.md"],
  // Docker skips the last rule for the folder, so it does not hold for the folder's files.
  ["*\n!**/*.md\nc", "B.md a/g.md b.md c/d.md"],
  ["**/f\n!a", "B.md a/g.md b.md c/d.md"],
])("the rules %j leave %s", (rules, left) => {
  fs.rmSync(folder, { recursive: true });
  write({ "a/f": "", "a/g.md": "", "b.md": "", "B.md": "", "c/a/f": "", "c/d.md": "" });
  write({ Dockerfile: "", ".dockerignore": rules });
  const { entries } = filesOf({ name: "app", folder, ...none });
  const files = entries.filter(({ kind, path }) => kind === "file" && !/docker/i.test(path));
  expect(files.map(({ path }) => path).join(" ")).toBe(left);
});

it.each([
  ["a\n!", "line 2, '!', is no pattern"],
  ["[a", "line 1, '[a', is no pattern"],
  ["a[]", "line 1, 'a[]', is no pattern"],
  ["obj\\Release", "Separate folders by /"],
  [Buffer.from("\uFEFF.env\r\n", "utf16le").toString(), "Save it as UTF-8"],
  [Buffer.from("clé.pem", "latin1").toString(), "Save it as UTF-8"],
  ["# secrets\r.env\r", "Save it with LF"],
])("the rules %j are refused", async (rules, reason) => {
  write({ ".dockerignore": rules });
  await expect(hash()).rejects.toThrow(reason);
});

it("the hash is the one that 0.3.0 stored, so an upgrade builds nothing", async () => {
  write({ "logs/keep": "", ".dockerignore": "logs\n!logs/keep\n" });
  fs.chmodSync(join(folder, "src/main.js"), 0o755);
  fs.symlinkSync("src", join(folder, "link"));
  expect(await hash({ args: { A: "1" } })).toBe("1270457024edadb8a650d4c9ff722ebf");
});

it.each([
  ["terraform.shop.tfstate", ""],
  ["deploy/terraform.tfstate.backup", ""],
  ["deploy/cdktf.out/manifest.json", ""],
  [".terraform/terraform.tfstate", ""],
  ["cdktf.out/manifest.json", "*\n!**/*.json\ncdktf.out\n"],
])("%s is refused until the advised lines ignore it", async (path, rules) => {
  write({ [path]: "{}", ".dockerignore": rules });
  const { detail } = (await hash().catch((error: unknown) => error)) as { detail: string };
  expect(detail).toContain("hold the keys of the cluster");
  write({ ".dockerignore": rules + (detail.split("\n\n")[1] ?? "") });
  await expect(hash()).resolves.toMatch(/^[0-9a-f]{32}$/);
});

it.each([
  [".env", ""],
  ["#api/.env", ""],
  ["secrets.auto.tfvars.json", ""],
  ["src/terraform.tfvars", "*\n!src\n!src/*\n"],
])("%s is refused until a line keeps it out, or names it", async (path, rules) => {
  write({ [path]: "PASSWORD=1", ".dockerignore": rules });
  const { detail } = (await hash().catch((error: unknown) => error)) as { detail: string };
  const [, without, , within] = detail.split("\n\n");
  const isBuiltWith = (lines = ""): boolean => {
    write({ ".dockerignore": rules + lines });
    return filesOf({ name: "app", folder, ...none }).entries.some((one) => one.path === path);
  };
  expect([isBuiltWith(without), isBuiltWith(within)]).toEqual([false, true]);
});

it("a package's .env, an example and a virtual environment are no secrets", async () => {
  write({ "node_modules/psl/.env": "", ".env.example": "", ".env/bin/python": "" });
  await expect(hash()).resolves.toMatch(/^[0-9a-f]{32}$/);
});

it("a missing Dockerfile is named", async () => {
  await expect(hash({ dockerfile: "other" })).rejects.toMatchObject({
    detail: expect.stringContaining(`${folder}/other does not exist`) as string,
  });
});
