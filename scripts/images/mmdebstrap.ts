import { attempt } from "../command";
import { installPackage, mayInstall } from "../setup-steps/debian-package";

/**
 * mmdebstrap builds a Debian system from packages. It is installed where that is permitted, like
 * the programs of `scripts/setup`.
 */
export async function ensureMmdebstrap(say: (line: string) => void): Promise<void> {
  if ((await attempt("mmdebstrap", ["--version"])).code === 0) return;
  if (!mayInstall())
    throw new Error(
      "mmdebstrap is missing, which builds the image of a node's container (Debian: apt-get install mmdebstrap)",
    );
  say("installing mmdebstrap (apt-get)");
  await installPackage("mmdebstrap");
}
