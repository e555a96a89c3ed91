import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { MakeOrder } from "../../model/volume/order";
import { forms } from "./forms";
import { LocalDriver } from "./local-driver";

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "covey-auto-form-"));
  jest.spyOn(forms.btrfs, "lack").mockResolvedValue("it is not on btrfs");
  jest.spyOn(forms.image, "lack").mockResolvedValue("it needs root and loop devices");
});
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(root, { recursive: true });
});

function make(enforcesSizes: boolean, more: Partial<MakeOrder> = {}): Promise<string> {
  const unused = (): never => {
    throw new Error("it is not used");
  };
  const driver = new LocalDriver({
    ...{ cluster: "c", services: {} as never, root, enforcesSizes },
    ...{ findNamed: unused, openArchive: unused, dial: unused },
  });
  const order = { volume: "data", uid: "u", member: 0, sizeMiB: 16, form: "auto" } as const;
  return driver.make("0".repeat(16), { ...order, ...more, kind: "make" });
}

describe("a server that can only make directories", () => {
  it("refuses a new volume, and makes it with the line that the refusal names", async () => {
    await expect(make(true)).rejects.toThrow(
      /needs root and loop devices.*add 'form: "directory"' to volume 'data'/,
    );
    expect(await make(true, { form: "directory" })).toBe("directory");
  });

  it("takes a volume that is a directory already", async () => {
    expect(await make(true, { wasDirectory: true })).toBe("directory");
  });
});

it("falls back to a directory on one's own machine", async () => {
  expect(await make(false)).toBe("directory");
});
