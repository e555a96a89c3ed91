import { copyFileSync, existsSync, readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { cacheDir } from "../../../scripts/paths";
import { unpackNode } from "../../../scripts/release/node-package";
import { downloadPackage, inScratch } from "../../../scripts/setup-steps/debian-package";

export const armRoot = join(cacheDir, "arm");
export const armNode = join(armRoot, "arm-node.sh");

const libraries = ["libc6", "libstdc++6", "libgcc-s1", "libatomic1"].map(
  (name) => `${name}-arm64-cross`,
);

/** Only unpacks the packages: installing qemu would register it with this machine's kernel. */
export async function ensureArmRoot(): Promise<void> {
  if (!existsSync(armRoot))
    await inScratch("arm", async (folder) => {
      for (const name of ["qemu-user-static", ...libraries]) await downloadPackage(folder, name);
      for (const file of readdirSync(folder))
        await run("dpkg-deb", ["-x", file, "root"], { cwd: folder, deadlineMs: 300_000 });
      renameSync(join(folder, "root"), armRoot);
    });
  await unpackNode("linux_arm64", armRoot);
  for (const name of ["arm-node.sh", "emulated.cjs"])
    copyFileSync(join(__dirname, name), join(armRoot, name));
}
