import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { dockerSocket } from "../../../scripts/paths";
import { fromDebian } from "../../../scripts/program-checks/tools";
import { findProgram } from "../../../scripts/programs";

export const probeImage = "covey-link-probe:1";

const needed = { go: "golang-go", gcc: "gcc", "musl-gcc": "musl-tools", wrk: "wrk" };

/** Busybox, `probe` in Go, and `ask.c` as `ask-glibc` and `ask-musl`. */
export async function buildProbeImage(): Promise<void> {
  for (const [name, from] of Object.entries(needed)) await fromDebian(name, from);
  const folder = mkdtempSync(join(tmpdir(), "covey-probe-"));
  const [tree, archive] = [join(folder, "tree"), join(folder, "tree.tar")];
  const bin = (name: string): string => join(tree, "bin", name);
  const slow = { deadlineMs: 240_000, env: { ...process.env, CGO_ENABLED: "0" } };
  try {
    for (const one of ["bin", "etc", "tmp"]) mkdirSync(join(tree, one), { recursive: true });
    copyFileSync(findProgram("busybox") ?? "busybox", bin("busybox"));
    for (const applet of ["cat", "nslookup", "sh", "sleep"]) symlinkSync("busybox", bin(applet));
    await run("go", ["build", "-o", bin("probe"), join(__dirname, "probe.go")], slow);
    await run("gcc", ["-static", "-o", bin("ask-glibc"), join(__dirname, "ask.c")], slow);
    await run("musl-gcc", ["-static", "-o", bin("ask-musl"), join(__dirname, "ask.c")], slow);
    await run("tar", ["-C", tree, "-cf", archive, "."]);
    const changes = ["--change", "ENV PATH=/bin", "--change", 'CMD ["probe", "serve"]'];
    await run("docker", [
      "-H",
      `unix://${dockerSocket}`,
      "import",
      ...changes,
      archive,
      probeImage,
    ]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
