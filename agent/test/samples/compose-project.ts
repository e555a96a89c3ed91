/** Imports a compose project named `shop` from a temporary folder, beside a Docker of the test's. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { processTerminal } from "../../src/cli/terminal";
import {
  type ComposeOptions,
  importCompose,
  type ImportedCompose,
} from "../../src/compat/import/compose/import-compose";

export const image = "own:1";
/** `images` has the `Config` of each image that Docker has, and `answers` the output of its other commands. */
export const machine = {
  folder: "",
  images: {} as Record<string, object>,
  answers: {} as Record<string, string>,
  /** As `--network` and `--no-network`. */
  options: {} as ComposeOptions,
};

beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), "covey-compose-"));
  Object.assign(machine, { folder, images: {}, answers: {}, options: {} });
});
afterEach(() => rmSync(machine.folder, { recursive: true }));

function outputOf(_program: string, words: readonly string[]): string {
  if (words[0] !== "image") return machine.answers[words[0] ?? ""] ?? "";
  const config = machine.images[words.at(-1) ?? ""];
  if (!config) throw new Error("No such image");
  return JSON.stringify(config);
}

interface Result extends ImportedCompose {
  readonly flat: string;
  readonly of: (name: string) => string;
  readonly todos: (key: string) => string[];
}

export function imported(
  services: object,
  top: object = {},
  files: Record<string, string | Buffer> = {},
): Result {
  const { folder } = machine;
  const compose = stringify({ name: "shop", services, ...top }, { aliasDuplicateObjects: false });
  for (const [name, text] of Object.entries({ "compose.yaml": compose, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const result = importCompose([], machine.options, {
    ...processTerminal,
    env: {},
    folder,
    outputOf,
  });
  const flat = result.program.replaceAll(/\n\s*(?:\/\/ )?/g, " ");
  /** The statement that adds the service or job, on one line. */
  const of = (name: string): string =>
    new RegExp(`add(?:Service|Job)\\("shop-${name}", .*? \\}\\);`).exec(flat)?.[0] ?? "";
  /** The TODOs on a key, such as `port` or `volumes`. */
  const todos = (key: string): string[] =>
    result.summary.filter((line) => new RegExp(`^TODO [^:]+: ${key}\\b`).test(line));
  return { ...result, flat, of, todos };
}
