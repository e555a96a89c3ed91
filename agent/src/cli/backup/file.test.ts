import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Piece, withBackupFolder, writeSealed } from "./file";

jest.setTimeout(120_000);

const root = fs.mkdtempSync(join(tmpdir(), "covey-sealed-"));
const [good, other] = [join(root, "good"), join(root, "other")];
const piece = (text: string, name = "cluster.backup"): Piece => [name, Buffer.from(text)];
const read = (path: string, password = "é") =>
  withBackupFolder(path, { terminal: { env: { COVEY_BACKUP_PASSWORD: password } } }, (folder) =>
    Promise.resolve({ folder, text: fs.readFileSync(join(folder, "cluster.backup"), "utf8") }),
  );

beforeAll(() => writeSealed(good, "é", [piece("secret\n"), piece("second")]));
afterAll(() => fs.rmSync(root, { recursive: true }));

it("opens with its password however that is composed, and leaves no clear text", async () => {
  const { folder, text } = await read(good, "e\u0301");
  expect(text).toBe("secret\nsecond");
  expect(fs.existsSync(folder)).toBe(false);
  expect(fs.readFileSync(good).includes("secret")).toBe(false);
  await expect(read(good, "e")).rejects.toThrow("does not open");
  await expect(read(good, "")).rejects.toThrow("set COVEY_BACKUP_PASSWORD");
});

it.each<[string, (file: Buffer) => Buffer, string]>([
  ["lacks its last frame", (file) => file.subarray(0, -20), "cut short"],
  ["has changed bytes", (file) => file.fill(0, file.length - 50, file.length - 40), "damaged"],
  ["is empty", () => Buffer.alloc(0), "not a backup"],
])("refuses a file that %s", async (_, damage, why) => {
  fs.writeFileSync(other, damage(fs.readFileSync(good)));
  await expect(read(other)).rejects.toThrow(why);
});

it("keeps the earlier file if the new one does not read back, as with a part of another name", async () => {
  const before = fs.readFileSync(good);
  await expect(writeSealed(good, "é", [piece("x", "../x")])).rejects.toThrow("damaged");
  expect(fs.readFileSync(good)).toEqual(before);
  expect(fs.readdirSync(root).filter((name) => name.endsWith(".part"))).toEqual([]);
});

it("takes a voter's file, and the folder that restic has filled", async () => {
  const [path, text] = [join(root, "data/cluster.backup"), '{"format":"covey-backup-1"}'];
  await expect(read(root)).rejects.toThrow("has no file cluster.backup");
  fs.mkdirSync(join(root, "data"));
  fs.writeFileSync(path, text);
  expect([await read(root, ""), await read(path, "")]).toMatchObject([{ text }, { text }]);
});
