/** Garage's scrub in plain containers: what it leaves in a copy's files, and the members that start on that copy. */
import { createHash, randomBytes } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zstdDecompressSync } from "node:zlib";
import { ensureGarageImage } from "../../../scripts/images/garage-image";
import { waitToPass } from "../../../scripts/wait";
import { GarageContainers } from "./garage-containers";
import { ask, digestOf, ensureUploadsImage, type Site, sizes, Uploader } from "./uploads";

jest.setTimeout(300_000);

const garage = new GarageContainers();
const [former, production, staging] = ["a1".repeat(32), "b2".repeat(32), "c3".repeat(32)];
const idOf = (secret: string) => createHash("sha256").update(secret).digest("hex").slice(0, 24);
const ofProduction = [former, production, idOf(former), idOf(production), "old.test", "shop.test"];
const deleted = ["deleted name", "deleted text", "overwritten text"];
const personal = ["passports/", "small passport", "large passport", "passport in parts"];
const all = [...ofProduction, ...deleted, ...personal];
let app: Site;
const user = new Uploader(() => [app]);

const textOf = (text: string, bytes: number) => Buffer.alloc(bytes, text);
const shared = randomBytes(70_000);

async function put(name: string, body: Buffer): Promise<void> {
  expect((await user.ask("PUT", name, body)).status).toBe(200);
  user.confirmed.set(name, digestOf(body));
}

/** The texts of `all` that some file of the volume has, also in a compressed block. */
function foundIn(volume: string): string[] {
  const contents = readdirSync(garage.volume(volume), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => {
      const content = readFileSync(join(parentPath, name));
      return name.endsWith(".zst") ? zstdDecompressSync(content) : content;
    });
  return all.filter((text) => contents.some((content) => content.includes(text)));
}

async function backUp(): Promise<void> {
  const before = await garage.exec(0, "python3", "-B", "/program/backup.py", "before");
  expect(before).toMatchObject({ code: 0, stderr: "" });
  await garage.paused(0, () => garage.copy(0, "backup"));
}

async function scrub(...words: string[]) {
  await garage.copy("backup", "copy");
  return garage.alone("copy", "scrub_copy.py", ...words);
}

beforeAll(async () => {
  const quiet = () => undefined;
  garage.images = { garage: await ensureGarageImage(quiet), app: await ensureUploadsImage() };
  garage.env = { MEMBERS: "1" };
  await garage.start(0);
  await garage.ready(0);
  await garage.keep([former], "old.test");
  await garage.keep([production], "shop.test");
  app = await garage.app(0, production);
  expect(await user.uploadEachSize()).toEqual(sizes.map(() => 200));
  await put("logo", textOf("overwritten text", 70_000));
  for (const name of ["logo", "same as the logo", "passports/same"]) await put(name, shared);
  await put("passports/small", textOf("small passport", 100));
  await put("passports/large", textOf("large passport", 2_200_000));
  await put("passports/parts", textOf("passport in parts", 5_500_000));
  await put("deleted name", textOf("deleted text", 70_000));
  await user.ask("DELETE", "deleted name");
  user.confirmed.delete("deleted name");
  await backUp();
  writeFileSync(join(garage.volume("backup"), "notes"), production);
}, 1_800_000);
afterAll(() => garage.down());

it.each([
  [["rm", "-rf", "/data"], /^covey: Garage has no scrub .* set refreshFrom.scrub to/],
  [["remove-objects"], /^covey: Garage has no scrub/],
  [["remove-objects", "media/logo", "media/pasports/"], /^covey: .* 'media\/pasports\/': correct/],
  [["remove-objects", "med"], /^covey: .* 'med\/': correct .* these buckets: media/],
])("refuses the scrub %j", async (words, refusal) => {
  const { code, stderr } = await scrub(...words);
  expect([code, stderr]).toEqual([1, expect.stringMatching(refusal)]);
});

it("refuses the backup of another system", async () => {
  mkdirSync(garage.volume("other"));
  const { code, stderr } = await garage.alone("other", "scrub_copy.py");
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^covey: .* name a Garage/)]);
});

it("removes keys, domains and former objects from the files, also without the user's scrub", async () => {
  expect(foundIn("backup")).toEqual(all);
  expect(await scrub()).toMatchObject({ code: 0, stderr: "" });
  expect(foundIn("copy")).toEqual(personal);
});

it("gives three members the objects that stay, under staging's key and domain", async () => {
  garage.env = { MEMBERS: "3" };
  expect(await scrub("remove-objects", "media/passports/")).toMatchObject({ code: 0, stderr: "" });
  expect(foundIn("copy")).toEqual([]);
  for (const name of user.confirmed.keys())
    if (name.startsWith("passports/")) user.confirmed.delete(name);
  await garage.kill("keeper");
  await garage.restore("copy", "first", [0, 1, 2]);
  await garage.keep([staging], "staging.test");
  expect((await user.ask("GET", "logo")).status).toBe(403);
  // Each byte must come from the members that started empty.
  await garage.kill(0);
  app = await garage.app(2, staging);
  expect(await user.stored()).toEqual(user.confirmed);
  const visit = (domain: string) => ask(garage.web(1, domain), "GET", "/logo");
  expect(digestOf((await visit("staging.test")).body)).toBe(digestOf(shared));
  expect((await visit("shop.test")).status).toBe(404);
  await garage.start(0);
  await garage.ready(0);
});

it("gives one member the objects of three, and its keeper sets the bucket up again", async () => {
  await backUp();
  garage.env = { MEMBERS: "1" };
  expect(await scrub()).toMatchObject({ code: 0, stderr: "" });
  await garage.restore("copy", "second", [0]);
  app = await garage.app(0, staging);
  await waitToPass("the key and the domain", garage.patience, async () => {
    expect(await user.stored()).toEqual(user.confirmed);
    expect((await ask(garage.web(0, "staging.test"), "GET", "/logo")).status).toBe(200);
  });
});

it("counts the objects, and the references to a block that two of them share", async () => {
  await user.ask("DELETE", "logo");
  const block = createHash("blake2b512").update(shared).digest("hex").slice(0, 64);
  const info = async (...words: string[]) => (await garage.exec(0, "garage", ...words)).stdout;
  await waitToPass("the counts", garage.patience, async () => {
    expect(await info("block", "info", block)).toMatch(/Refcount:\s+1\n/);
    const objects = new RegExp(`Objects:\\s+${user.confirmed.size - 1}\n`);
    expect(await info("bucket", "info", "media")).toMatch(objects);
  });
});
