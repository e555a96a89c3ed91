import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { run } from "../../../scripts/command";
import { dockerSocket } from "../../../scripts/paths";
import { fromDebian } from "../../../scripts/program-checks/tools";
import { findProgram } from "../../../scripts/programs";

export const probeImage = "covey-link-probe:1";

const needed = { gcc: "gcc", "musl-gcc": "musl-tools", wrk: "wrk" };
const slow = { deadlineMs: 240_000, env: { ...process.env, CGO_ENABLED: "0" } };

/** Busybox, `probe` in Go, and `ask.c` as `ask-glibc` and `ask-musl`. */
export async function buildProbeImage(): Promise<void> {
  for (const [name, from] of Object.entries(needed)) await fromDebian(name, from);
  await buildGoImage(probeImage, join(__dirname, "probe.go"), async (bin) => {
    await run("gcc", ["-static", "-o", join(bin, "ask-glibc"), join(__dirname, "ask.c")], slow);
    await run("musl-gcc", ["-static", "-o", join(bin, "ask-musl"), join(__dirname, "ask.c")], slow);
  });
}

/**
 * An image with Busybox and a program in Go, which has its file's name and knows the mode `serve`.
 * @param addMore puts further programs into this folder
 */
export async function buildGoImage(
  image: string,
  source: string,
  addMore?: (bin: string) => Promise<void>,
): Promise<void> {
  await fromDebian("go", "golang-go");
  const folder = mkdtempSync(join(tmpdir(), "covey-probe-"));
  const [tree, archive] = [join(folder, "tree"), join(folder, "tree.tar")];
  const [bin, program] = [join(tree, "bin"), basename(source, ".go")];
  try {
    for (const one of ["bin", "etc", "tmp"]) mkdirSync(join(tree, one), { recursive: true });
    copyFileSync(findProgram("busybox") ?? "busybox", join(bin, "busybox"));
    for (const applet of ["cat", "nslookup", "sh", "sleep"])
      symlinkSync("busybox", join(bin, applet));
    await run("go", ["build", "-o", join(bin, program), source], slow);
    await addMore?.(bin);
    await run("tar", ["-C", tree, "-cf", archive, "."]);
    const changes = ["--change", "ENV PATH=/bin", "--change", `CMD ["${program}", "serve"]`];
    await run("docker", ["-H", `unix://${dockerSocket}`, "import", ...changes, archive, image]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
