import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { timeHandshake } from "../../scripts/bench/handshake";
import { bundleProvider } from "../../scripts/bundle";
import { createCertificate } from "../src/plugin/handshake/certificate";

describe("a start of the provider", () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-start-"));
  const program = join(directory, "terraform-provider-covey");
  const cache = join(directory, "cache");
  const { pem } = createCertificate(new Date());

  beforeAll(() => bundleProvider(program), 60_000);
  afterAll(() => {
    rmSync(directory, { recursive: true, force: true });
  });

  /** The file with V8's compiled code. Another inode means that it was written again. */
  async function started(): Promise<{ inode: number; mode: number; runs: number }> {
    await timeHandshake(program, pem, { XDG_CACHE_HOME: cache });
    const folder = join(cache, "covey/compiled");
    const [file, ...more] = readdirSync(folder);
    expect(more).toEqual([]);
    const { ino: inode, mode } = statSync(join(folder, file ?? ""));
    return { inode, mode: mode & 0o777, runs: readFileSync(join(folder, file ?? "")).readUInt8() };
  }

  it("stores compiled code for later starts of the same user", async () => {
    const first = await started();
    expect(first).toMatchObject({ mode: 0o600, runs: 1 });
    let last = first;
    while (last.runs < 12) {
      const next = await started();
      expect(next.runs).toBe(last.runs + 1);
      last = next;
    }
    expect(await started()).toEqual(last);
  }, 60_000);

  it("uses no compiled code that another user could have written", async () => {
    await started();
    chmodSync(
      join(cache, "covey/compiled", readdirSync(join(cache, "covey/compiled"))[0] ?? ""),
      0o666,
    );
    expect(await started()).toMatchObject({ mode: 0o600, runs: 1 });
  });

  it.each<[string, (whole: Buffer) => Buffer]>([
    ["has a block of zeros", (whole) => whole.fill(0, 8192, 12_288)],
    ["is cut off", (whole) => whole.subarray(0, 8192)],
    ["is empty", () => Buffer.alloc(0)],
  ])("replaces a file that %s", async (_, damaged) => {
    await started();
    const folder = join(cache, "covey/compiled");
    const file = join(folder, readdirSync(folder)[0] ?? "");
    writeFileSync(file, damaged(readFileSync(file)));
    expect(await started()).toMatchObject({ runs: 1 });
    expect(await started()).toMatchObject({ runs: 2 });
  });

  it("works without a place to store it", async () => {
    for (const nowhere of ["/dev/null", undefined])
      expect(
        await timeHandshake(program, pem, { XDG_CACHE_HOME: nowhere, HOME: nowhere }),
      ).toBeGreaterThan(0);
  });
});
