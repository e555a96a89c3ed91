import { attempt, run } from "../command";
import { findProgram } from "../programs";

const options = {
  env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
  deadlineMs: 600_000,
};

/** Installs Debian's packages where that is permitted, like `scripts/setup`. */
export async function installPackages(names: readonly string[]): Promise<void> {
  const list = names.join(" ");
  if (process.getuid?.() !== 0 || findProgram("apt-get") === undefined)
    throw new Error(`this machine lacks ${list} (Debian: apt-get install ${list})`);
  process.stderr.write(`installing ${list} (apt-get)\n`);
  const install = ["install", "-y", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=300"];
  if ((await attempt("apt-get", [...install, ...names], options)).code === 0) return;
  await run("apt-get", ["update"], options);
  await run("apt-get", [...install, ...names], options);
}
