import { join } from "node:path";
import { parseObject } from "../look";
import { UsageError } from "../usage-error";
import type { Step, Surroundings } from "./surroundings";
import { additionOf, hostsOf, nodesOf, programOf, votersAmong, type Wish } from "./program";

const usual = "main.ts";
/** Used where main.ts is another program. */
const instead = "cluster.ts";

/** Writes the program, or tells the user what to add to an existing one. */
export function planProgram(around: Surroundings, wish: Wish): Step & { readonly file: string } {
  const file = fileOf(around);
  if (file === undefined) return { ...advise("the program that cdktf.json runs", wish), file: "" };
  const text = around.read(file);
  if (text === undefined)
    return {
      file,
      files: { [file]: programOf(wish) },
      lines: [`wrote ${file}: ${describe(wish)}`],
    };
  if (!imports(text, "covey")) return { file, ...advise(file, wish) };
  const missing =
    wish.machines.length === 0 ? [] : hostsOf(wish).filter((one) => !text.includes(one));
  if (missing.length === 0) return { file, files: {}, lines: [`${file} is unchanged`] };
  const list = missing.map((host) => `  ${host},\n`).join("");
  return {
    file,
    files: {},
    lines: [
      `${file} is unchanged; to include these hosts, add them to its nodes, each with a new number:\n\n${list}`,
    ],
  };
}

/** Whether the program builds an image, or will once the user has followed the advice. */
export function willBuild({ read }: Surroundings, file: string): boolean {
  const text = (file === "" ? undefined : read(file)) ?? "";
  return !imports(text, "covey") || text.includes("Image.build(");
}

function advise(where: string, wish: Wish): Step {
  const code = additionOf(wish)
    .trimEnd()
    .replaceAll(/^(?=.)/gm, "  ");
  const line = `${where} is unchanged; to create ${describe(wish)}, add this, where 'stack' is your stack:\n\n${code}\n`;
  return { files: {}, lines: [line] };
}

/** The program that cdktf.json runs; undefined: it does not run a single TypeScript file. */
function fileOf({ folder, read }: Surroundings): string | undefined {
  const settings = read("cdktf.json");
  if (settings === undefined) {
    const free = [usual, instead].find((name) => {
      const text = read(name);
      return text === undefined || ["cdktf", "cdktn", "covey"].some((one) => imports(text, one));
    });
    if (free !== undefined) return free;
    throw new UsageError(
      `${usual} and ${instead} in ${folder} are other programs: run covey init in a folder of their own`,
    );
  }
  const { app } = (parseObject(settings) ?? {}) as { readonly app?: unknown };
  if (typeof app !== "string")
    throw new UsageError(
      `${join(folder, "cdktf.json")} is not JSON or has no "app" that says what to run: correct the file, or remove it and covey init writes a new one`,
    );
  return /(?:^|\s)([\w./-]+\.[cm]?ts)(?=\s|$)/.exec(app)?.[1];
}

function imports(text: string, name: string): boolean {
  return new RegExp(`["']${name}["']`).test(text);
}

function describe(wish: Wish): string {
  const nodes = nodesOf(wish);
  const voters = votersAmong(nodes);
  const where = wish.machines.length === 0 ? " on this machine" : "";
  const from = wish.app ? ` from ${wish.app.folder}/Dockerfile` : "";
  const services = wish.isCompose ? "the services of compose.ts" : `a web service${from}`;
  return `a cluster of ${nodes === 1 ? "one node" : `${nodes} nodes`}${where} and ${services}${remarkOn(nodes, voters)}`;
}

/** Why not all nodes vote. */
function remarkOn(nodes: number, voters: number): string {
  if (nodes === voters) return "";
  const why =
    nodes > 7 ? "more than 7 bring no benefit" : "an even number survives no more failures";
  return ` (${voters === 1 ? "one node elects" : `${voters} of them elect`} the master: voters are 1, 3, 5 or 7, and ${why})`;
}
