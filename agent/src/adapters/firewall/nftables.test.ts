import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { firewall } from "../../model/node/firewall";
import { nftTable } from "./nftables";

describe("a table of nftables", () => {
  const usualPath = process.env["PATH"];
  /** The machine's only folder of programs. It has no `setpriv`, which the firewall must not need. */
  let path: string;
  const installNft = (line: string): void =>
    writeFileSync(join(path, "nft"), `#!/bin/sh\n${line}\n`, { mode: 0o755 });

  beforeEach(() => {
    path = mkdtempSync(join(tmpdir(), "covey-nft-"));
    for (const name of ["sh", "cat", "timeout"]) {
      const program = execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" });
      symlinkSync(program.trim(), join(path, name));
    }
    process.env["PATH"] = path;
    jest.replaceProperty<{ path: string }, "path">(firewall, "path", path);
  });
  afterEach(() => {
    process.env["PATH"] = usualPath;
    jest.restoreAllMocks();
    rmSync(path, { recursive: true });
  });

  it("feeds all its rules to an nft that reads only files and pipes, as 1.0.9 does", async () => {
    installNft('[ -p /dev/stdin ] || [ -f /dev/stdin ] && cat >"$0.input"');
    const rules = "# $HOME `id`\n".repeat(50_000);
    await nftTable("t").replace(rules);
    expect(readFileSync(join(path, "nft.input"), "utf8")).toBe(
      `add table inet t\ndelete table inet t\ntable inet t {\n${rules}}\n`,
    );
  });

  it("passes on why nft refused", async () => {
    installNft("echo Operation not permitted >&2; exit 1");
    await expect(nftTable("t").remove()).rejects.toThrow(
      "nft says 'Operation not permitted'; run the agent as root",
    );
  });

  it.each(["list", "remove"] as const)("names the missing package in %s", async (call) => {
    await expect(nftTable("t")[call]()).rejects.toThrow("no program 'nft'; install nftables");
  });
});
