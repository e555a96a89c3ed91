import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { noteIn, recoveryFileName } from "@covey/agent/contract";
import { findState } from "@covey/agent/files";
import { makeAuthority } from "../../src/connection";
import type { OperationContext } from "../../src/plugin";
import { RecoveryFiles } from "../../src/resources";
import { decodeJoinKey, encodeJoinKey } from "../../src/resources/keys/join-key";
import { clusterName, joinKey } from "./driver";

const name = recoveryFileName(clusterName);
const voters = { a: "10.0.0.1" };
let folder: string;
let said: string[];
const context = {
  diagnostics: { warn: (summary: string) => said.push(summary) },
} as unknown as OperationContext;

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), "covey-files-"));
  said = [];
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

const files = (below = "") => new RecoveryFiles(findState(join(folder, below), { env: {} }));
const text = (file = name): string => fs.readFileSync(join(folder, file), "utf8");
const modeOf = (file: string): number => fs.statSync(join(folder, file)).mode & 0o777;
function put(file: string, content: string): void {
  fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
  fs.writeFileSync(join(folder, file), content, { mode: 0o644 });
}

test("the file is private, unseen by git, announced once, and follows the key only forwards", () => {
  const git = (word: string) =>
    execFileSync("git", [word], { cwd: folder, stdio: "pipe" }).toString();
  git("init");
  const first = joinKey(voters);
  const second = encodeJoinKey({ ...decodeJoinKey(first), secretsVersion: 2 });
  files().keep(context, first);
  files().keep(context, first);
  files().follow(context, second);
  files().follow(context, first);
  expect(said).toEqual(["Keep a copy of the recovery file", "The recovery file has changed"]);
  expect(text()).toContain(second);
  expect(modeOf(name)).toBe(0o600);
  expect(git("status")).not.toContain(name);
  files().remove(second);
  expect(fs.readdirSync(folder)).toEqual([".git"]);
});

test("another cluster of the same name never costs the file's key", async () => {
  const [ours, other] = [
    joinKey(voters),
    joinKey(voters, await makeAuthority("other", new Date())),
  ];
  files().keep(context, ours);
  files().follow(context, other);
  files().keepIfMissing(context, other);
  files().remove(other);
  expect(text()).toContain(ours);
  files().keep(context, other);
  expect(text()).toContain(other);
  expect(text(fs.readdirSync(folder).find((one) => one.endsWith(".old")))).toContain(ours);
});

test("with a remote state, a plan writes nothing, and a deploy writes into the project", () => {
  const root = "cdktf.out/stacks/shop";
  put("cdktf.json", "{}");
  put(`${root}/.terraform/terraform.tfstate`, '{"backend":{"type":"s3"}}');
  files(root).keepIfMissing(context, joinKey(voters));
  expect(said).toEqual([]);
  files(root).keep(context, joinKey(voters));
  expect(text()).toContain(joinKey(voters));
});

test("a folder that cannot be written is a warning", () => {
  files("missing").keep(context, joinKey(voters));
  expect(said).toEqual(["The recovery file could not be written"]);
});

test("a workspace's state and its backups become private, also the one that comes next", () => {
  const state = "terraform.tfstate.d/prod/terraform.tfstate";
  put(".terraform/environment", "prod");
  put(state, "{}");
  put(`${state}.17.backup`, "{}");
  files().protectState(context);
  expect(["", ".backup", ".17.backup"].map((end) => modeOf(state + end))).toEqual([
    0o600, 0o600, 0o600,
  ]);
});

test("the file names its state, and says so until the first deploy has seen a master", () => {
  const root = "cdktf.out/stacks/shop";
  put("cdktf.json", "{}");
  put(`${root}/.terraform/terraform.tfstate`, '{"backend":{"type":"s3"}}');
  const key = joinKey(voters);
  files(root).keepBeforeInstall(context, key);
  files(root).follow(context, key);
  const state = { stack: "shop", workspace: "default" };
  expect(noteIn(text())).toEqual({ state, isUnfinished: true });
  files(root).keep(context, key);
  files(root).keepBeforeInstall(context, key);
  expect(noteIn(text())).toEqual({ state, isUnfinished: false });
  expect(said).toEqual(["Keep a copy of the recovery file"]);
});
