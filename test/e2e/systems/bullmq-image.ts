import { join } from "node:path";
import { condaPrefix, ensureSystemImage } from "../../../scripts/images/system-image";
import { ensureNpmPackages } from "./npm-packages";

const packages = ["bullmq@6.9.0", "ioredis@6.2.0"];

/** An image whose command `produce` adds jobs to a queue of BullMQ, and whose `work` does them. */
export async function ensureBullMqImage(): Promise<string> {
  // The packages are installed outside the build, which lacks this machine's settings for mirrors.
  const modules = await ensureNpmPackages(packages);
  const image = {
    name: "covey-bullmq:1",
    describedIn: [__filename],
    users: [],
    condaPackages: ["nodejs=26"],
    files: { [modules]: "/node_modules", [join(__dirname, "bullmq-app.cjs")]: "/app.cjs" },
    instructions: [`ENTRYPOINT ["${condaPrefix}/bin/node", "/app.cjs"]`],
  };
  return ensureSystemImage(image, () => undefined);
}
