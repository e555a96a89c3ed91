import { attempt } from "../command";
import { installPackages } from "../setup-steps/debian-package";

/**
 * mmdebstrap builds a Debian system from packages. It is installed where that is permitted, like
 * the programs of `scripts/setup`.
 */
export async function ensureMmdebstrap(say: (line: string) => void): Promise<void> {
  if ((await attempt("mmdebstrap", ["--version"])).code === 0) return;
  await installPackages(["mmdebstrap"], say);
}
