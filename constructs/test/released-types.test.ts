/** Programs that compiled against a release compile against today's types. The releases come from git. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import ts from "typescript";
import { exportedTypes } from "../../scripts/exported-types";
import { coveyDir } from "../../scripts/paths";
import { releasedVersions, unpackRelease } from "../../scripts/released";
import { conflicts } from "./released/announced";
import { type Uses, usesOf } from "./released/type-uses";

const index = "constructs/src/index.ts";
const todaysIndex = join(__dirname, "../..", index);
const options: ts.CompilerOptions = {
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  stableTypeOrdering: true,
  module: ts.ModuleKind.Node20,
  lib: ["lib.es2023.d.ts"],
  types: ["node"],
  paths: { "@covey/constructs": [todaysIndex] },
};

/** In the repository, so that the releases' imports find its packages. */
let folder: string;
let program: ts.Program;
let examples: string[];
const uses = new Map<string, Uses>();
const usesFile = (release: string): string => join(folder, release, "uses.ts");

/** Each use is one line, and the names that it needs come last. */
function sourceOf(all: Uses, names: readonly string[]): string {
  const imports = `import type { ${names.join(", ")} } from "@covey/constructs";`;
  return [
    ...all.values(),
    imports,
    'import type { Construct } from "constructs";',
    // Release 0.1.0 did not export the type of this constructor's parameter.
    "type ServiceConfig = ServiceProps & { name: string; accessKey: string };",
  ].join("\n");
}

beforeAll(async () => {
  mkdirSync(coveyDir, { recursive: true });
  folder = mkdtempSync(join(coveyDir, "released-types-"));
  for (const release of releasedVersions)
    await unpackRelease(release, join(folder, release), ["constructs/src", "examples"]);
  const indexes = releasedVersions.map((release) => join(folder, release, index));
  const all = ts.createProgram([todaysIndex, ...indexes], options);
  const today = exportedTypes(all, todaysIndex);
  const names = Object.keys(today).filter((key) => /^\w+$/.test(key));
  for (const release of releasedVersions) {
    const found = usesOf(exportedTypes(all, join(folder, release, index)), today);
    uses.set(release, found);
    writeFileSync(usesFile(release), sourceOf(found, names));
  }
  examples = ts.sys.readDirectory(folder, [".ts"], [], ["*/examples"]);
  const files = [...examples, ...releasedVersions.map(usesFile)];
  program = ts.createProgram(files, options, undefined, all);
}, 240_000);

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

function errorsIn(file: string): { readonly line: number; readonly text: string }[] {
  const source = program.getSourceFile(file);
  if (!source) throw new Error(`${file} was not compiled`);
  const found = [
    ...program.getSyntacticDiagnostics(source),
    ...program.getSemanticDiagnostics(source),
  ];
  return found.map(({ start = 0, code, messageText }) => ({
    line: source.getLineAndCharacterOfPosition(start).line,
    text: `TS${code}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`,
  }));
}

describe.each(releasedVersions)("release %s", (release) => {
  it("has examples that compile", () => {
    const own = examples.filter((file) => relative(folder, file).startsWith(release));
    expect(own.length).toBeGreaterThan(1);
    expect(own.flatMap((file) => errorsIn(file).map((one) => ({ file, ...one })))).toEqual([]);
  });

  it("has types that can be read, written and implemented as before, but for known conflicts", () => {
    const titles = [...(uses.get(release)?.keys() ?? [])];
    const errors = errorsIn(usesFile(release)).map(({ line, text }) => ({
      use: titles[line],
      text,
    }));
    expect(errors.filter(({ use = "" }) => !conflicts[release].includes(use))).toEqual([]);
    expect(conflicts[release].filter((one) => !errors.some(({ use }) => use === one))).toEqual([]);
  });
});
