/**
 * A program that follows the manual of the last release keeps working. `npm run check` compiles
 * released/manual.ts. Defaults may change, so no test compares the attributes of resources.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { coveyDir } from "../../scripts/paths";
import { lastRelease, unpackRelease } from "../../scripts/released";
import * as covey from "../src/index";
import { manual } from "./released/manual";
import recorded from "./released/resources.json";
import { resourcesOf } from "./released/surroundings";

/** By program and address: the image of a resource that has volumes, and otherwise "". */
const released: Readonly<Record<string, Readonly<Record<string, string>>>> = recorded;

it.each(Object.entries(manual))(
  "the program in %s keeps its resources, and the images of its data",
  (title, program) => {
    const today = resourcesOf(program, covey);
    const before = Object.entries(released[title]!);
    // Terraform would destroy a resource whose address is missing.
    expect(before.filter(([address]) => !today.has(address))).toEqual([]);
    // A changed default belongs into `former` of default-images.ts, unless it only brings fixes.
    const seriesOf = (image: unknown) => String(image).replace(/(:\d+\.\d+)\.\d+/, "$1");
    const moved = before.filter(([address, old]) => {
      const { image, former_images: former = [] } = today.get(address) ?? {};
      return old !== "" && ![image, former].flat().map(seriesOf).includes(seriesOf(old));
    });
    expect(moved).toEqual([]);
  },
);

it("the examples of the last release compile", async () => {
  // In the repository, so that the imports find its packages.
  mkdirSync(coveyDir, { recursive: true });
  const folder = mkdtempSync(join(coveyDir, "released-examples-"));
  try {
    await unpackRelease(lastRelease, folder, ["examples"]);
    const files = ts.sys.readDirectory(folder, [".ts"]);
    const program = ts.createProgram(files, {
      strict: true,
      noUncheckedIndexedAccess: true,
      exactOptionalPropertyTypes: true,
      module: ts.ModuleKind.Node20,
      lib: ["lib.es2025.d.ts"],
      types: ["node"],
      paths: { "@covey/constructs": [join(__dirname, "../src/index.ts")] },
    });
    const errors = files.flatMap((file) =>
      program
        .getSemanticDiagnostics(program.getSourceFile(file))
        .map(({ messageText }) => `${file}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`),
    );
    expect(files.length).toBeGreaterThan(1);
    expect(errors).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}, 240_000);
