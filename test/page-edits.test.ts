/** Only long tests follow these pages on servers. This one finds an edit that misses its file. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { typedHost } from "../agent/src/cli/init/machine";
import { programOf } from "../agent/src/cli/init/program";
import { repository } from "../scripts/paths";
import { sectionOf, stepsOf } from "./e2e/page-steps";

const read = (page: string): string => readFileSync(join(repository, "docs", page), "utf8");
const [tutorial, servers] = [read("start/tutorial.md"), read("operations/servers.md")];

/** The program of the tutorial's `covey init`. */
function firstProgram(hosts: readonly number[]): string {
  const machines = hosts
    .map((number) => `203.0.113.${number}`)
    .map((host) => ({
      ...{ typed: typedHost(host), user: "root", host, port: 22, dialed: host, address: host },
      ...{ jump: undefined, typedJump: undefined, isConfirmed: true },
    }));
  const ports = [{ port: 8000, protocol: "tcp" as const }];
  const app = { folder: "./app", ports, kept: [], scratch: [], installsPackages: false, notes: [] };
  const domain = "shop.example.org";
  return programOf({ name: "shop", engine: "cdktn", machines, taken: [], domain, app });
}

/** Returns `main.ts` as the reader has it after these texts. */
function follow(program: string, ...texts: string[]): string {
  const files = new Map([["main.ts", program]]);
  for (const step of texts.flatMap(stepsOf)) {
    if (step.kind === "write") files.set(step.file, step.text);
    if (step.kind !== "edit") continue;
    const text = files.get(step.file) ?? "";
    expect(text).toContain(step.from);
    files.set(step.file, text.split(step.from).join(step.to));
  }
  return files.get("main.ts") ?? "";
}

it("each edit of the tutorial fits the file that the reader has by then", () => {
  expect(follow(firstProgram([1, 2, 3]), tutorial)).toContain('domains: ["outlet.example.org"]');
});

it("growing from one server leads to the tutorial's program, in which a server is replaced", () => {
  const alone = tutorial.replaceAll(/(voters|members): 3/g, "$1: 1");
  const grown = follow(firstProgram([1]), alone, sectionOf(servers, "one server to three"));
  const withoutComments = (program: string): string => program.replaceAll(/^\/\/.*\n/gm, "");
  expect(withoutComments(grown)).toBe(withoutComments(follow(firstProgram([1, 2, 3]), tutorial)));
  expect(follow(grown, sectionOf(servers, "Replace a dead server"))).not.toContain("203.0.113.1");
});
