import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { constructsPages } from "./constructs-pages";

const sources = {
  "index.ts": `
    export type { Base, Props } from "./job";
    export { Disk } from "./volume";
    export { Resource } from "./generated/resource";`,
  "generated/resource.ts": "export class Resource {}",
  "job.ts": `
    import type { Disk } from "./volume";
    type Labels = Readonly<Record<string, string>>;
    interface Limits {
      /** Seconds. @default 3 */
      readonly timeout?: number;
      readonly other: 1;
    }
    /** Common props. */
    export interface Base { readonly image: string }
    export interface Props extends Base, Pick<Limits, "timeout"> {
      /** Its disks. */
      readonly disks: readonly (Disk | string)[];
      readonly labels?: Labels;
    }`,
  "volume.ts": `
    /** Storage. */
    export class Disk {
      readonly name = "disk";
      private readonly secret = 1;
      readonly #hidden = 1;
      private constructor() {}
      /**
       * Makes one.
       * @param size in bytes
       * @throws RangeError if it is negative
       */
      static of(size: number = 1): Disk { return new Disk(); }
    }`,
};

let folder: string;
let pages: ReadonlyMap<string, string>;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-reference-"));
  mkdirSync(join(folder, "generated"));
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(folder, name), text);
  pages = constructsPages(folder);
});

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const sectionIn = (page: string, name: string) =>
  pages.get(`reference/constructs/${page}`)?.split(`## ${name}\n\n`)[1]?.split("\n");

it("lists props with type and default, and links to an exported base in place of its props", () => {
  expect(sectionIn("services.md", "Props")).toEqual([
    "Also has the props of [Base](services.md#base).",
    "",
    "| prop | type | default | description |",
    "| - | - | - | - |",
    "| `disks` | ([Disk](volumes.md#disk) \\| string)[] | **required** | Its disks. |",
    "| `labels` | Record\\<string, string> |  |  |",
    "| `timeout` | number | 3 | Seconds. |",
  ]);
});

it("lists only the public members of a class", () => {
  expect(sectionIn("volumes.md", "Disk")).toEqual([
    "Storage.",
    "",
    "| member | description |",
    "| - | - |",
    "| `Disk.of`(size?: number): [Disk](volumes.md#disk) | Makes one. `size`: in bytes. Throws RangeError if it is negative. |",
    "",
    "Other properties: `name`.",
  ]);
});

it("names neither generated classes nor the folder of the sources", () => {
  const all = [...pages.values()].join("\n");
  expect(all).not.toContain("Resource");
  expect(all).not.toContain(folder);
});
