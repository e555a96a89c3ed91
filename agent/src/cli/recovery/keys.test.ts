import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { recoveryText } from "../../contract/index";
import { processTerminal } from "../terminal";
import { readKey } from "./keys";

const folder = mkdtempSync(join(tmpdir(), "covey-keys-"));
afterAll(() => rmSync(folder, { recursive: true }));

const facts = { cluster: "shop", authority: { certificate: "PEM" } };
const key = `covey1j.${Buffer.from(JSON.stringify(facts)).toString("base64url")}`;
const text = recoveryText("shop", key);

function read(content: string | Buffer) {
  writeFileSync(join(folder, "copy"), content);
  return readKey(join(folder, "copy"), { terminal: processTerminal });
}

test.each([
  ["as written", text],
  ["from Windows", `\uFEFF${text.replaceAll("\n", "\r\n")}`],
  ["from PowerShell", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["with wrapped lines", text.replaceAll(/.{20}/g, "$&\n  ")],
  ["on one line", text.replaceAll("\n", " ")],
  ["with a note below", `${text}\nsaved by Ann\n`],
  ["from 'terraform output'", `"${key}"\n`],
])("a recovery file is read %s", async (_how, content) => {
  expect(await read(content)).toEqual({ text: key, cluster: "shop", ca: "PEM" });
});

test.each([
  ["is damaged", text.slice(0, -30)],
  ["neither a backup nor a recovery file", ""],
  ["neither a backup nor a recovery file", key.replace("covey1j", "covey1a")],
  ["lacks the cluster's keys", '{"format":"covey-backup-1"}\n'],
])("a refusal says: %s", async (why, content) => {
  await expect(read(content)).rejects.toThrow(why);
});
