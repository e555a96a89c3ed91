import { execFileSync, execSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { StatePlace } from "@covey/agent/files";
import type { PluginError } from "../../plugin";
import { RecoveryFiles } from "./recovery-files";

let root: string;
let place: StatePlace & { readonly file: string };
const warn = jest.fn();

const git = (...words: string[]) => execFileSync("git", words, { cwd: root, encoding: "utf8" });
const put = (name: string, text = "{}") => writeFileSync(join(place.folder, name), text);
const configure = () => new RecoveryFiles(place).protectState({ diagnostics: { warn } as never });

function added(): string[] {
  git("add", ".");
  return git("ls-files", "-z").split("\0").filter(Boolean);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "covey-git-"));
  const folder = join(root, "Bo's [shop]");
  mkdirSync(folder);
  place = { folder, file: join(folder, "shop.state"), stack: "shop", workspace: "default" };
  for (const name of ["main.ts", "shop.state", "shop.state.backup"]) put(name);
});

afterEach(() => {
  rmSync(root, { recursive: true });
  expect(warn).not.toHaveBeenCalled();
});

test("a project without git needs nothing", () => {
  expect(configure).not.toThrow();
});

test.each(["", "*.state\n"])("with the .gitignore %j, 'git add .' takes no state", (text) => {
  git("init", "--quiet");
  put(".gitignore", text);
  configure();
  const list = readFileSync(join(root, ".git/info/exclude"), "utf8");
  configure();
  expect(readFileSync(join(root, ".git/info/exclude"), "utf8")).toBe(list);
  expect(added()).toEqual(["Bo's [shop]/.gitignore", "Bo's [shop]/main.ts"]);
});

test("a tracked state is refused, and the error's command takes it out and keeps it", () => {
  git("init", "--quiet");
  put("terraform.shop.tfstate.recovery");
  added();
  put("shop.state", '{"serial":2}');
  let detail = "";
  try {
    configure();
  } catch (error) {
    ({ detail } = error as PluginError);
  }
  execSync(/git rm .*/.exec(detail)![0], { cwd: root });
  configure();
  expect(added()).toEqual(["Bo's [shop]/main.ts"]);
  expect(readFileSync(place.file, "utf8")).toBe('{"serial":2}');
});

test.each([
  ["OpenTofu", "shop.state", '{"meta":{},"encrypted_data":"AAAA","encryption_version":"v0"}'],
  ["git-crypt", ".gitattributes", "*.state filter=git-crypt\n"],
])("a state that %s encrypts may be tracked", (_, name, text) => {
  git("init", "--quiet");
  rmSync(`${place.file}.backup`);
  put(name, text);
  added();
  expect(configure).not.toThrow();
});
