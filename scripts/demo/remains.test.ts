import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt } from "../command";
import { removeCluster } from "./remains";

jest.mock("../command");

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "covey-remains-"))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A Docker that has the first of `ids`, and creates the next whenever one is removed. */
function dockerWith(kind: string, ids: string[]): void {
  (attempt as jest.Mock).mockImplementation((_program, words: string[]) => {
    const isOfKind = words.includes("network") === (kind === "network");
    if (isOfKind && words.includes("rm") && words.at(-1) === ids[0]) ids.shift();
    return Promise.resolve({ stdout: isOfKind ? (ids[0] ?? "") : "" });
  });
}

describe.each(["container", "network"])("a %s", (kind) => {
  test("that Docker creates during the removal is removed too", async () => {
    const ids = ["a", "b", "c"];
    dockerWith(kind, ids);
    await removeCluster("big", folder);
    expect([ids, existsSync(folder)]).toEqual([[], false]);
  });

  test("that Docker keeps is named", async () => {
    dockerWith(kind, Array<string>(100).fill("a"));
    await expect(removeCluster("big", folder)).rejects.toThrow(`keeps ${kind} a of cluster big`);
  });
});
