/** Chooses the nodes that build an image. They keep the state of a build, so a new master can go on. */
import type { RecipeInput } from "../../contract/image";
import { errorMessage } from "../../model/error-message";
import type { Built } from "../../model/image/build";
import { runsOn } from "../../model/image/platform";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import type { OrderBuild } from "../../ports/images";

/** The image for each platform, or what it waits for. Throws ControlError if a build has failed. */
export async function buildOnNodes(
  host: Pick<FrameworkHost, "desired" | "master">,
  order: OrderBuild,
  { platforms, files, args, freshAs }: RecipeInput,
): Promise<Built[] | string> {
  const results = await Promise.all(
    [...new Set(platforms)].map(async (platform) => {
      const node = builderOf(host, platform);
      if (node === undefined) return `no node of ${platform} is available`;
      const report = await order(node, { files, args, freshAs }).catch(errorMessage);
      if (typeof report === "string") return `node ${node} does not answer: ${report}`;
      if (report.kind === "failed")
        throw new ControlError("conflict", `the build on node ${node} failed. ${report.why}`);
      return report.kind === "built" ? report : `node ${node} builds: ${report.step}`;
    }),
  );
  const waits = results.filter((one) => typeof one === "string");
  return waits.length > 0 ? waits.join("; ") : results.filter((one) => typeof one !== "string");
}

/** It is the same one each time, because that one remembers its builds. */
function builderOf(
  { desired, master }: Pick<FrameworkHost, "desired" | "master">,
  platform: string,
): string | undefined {
  return Object.keys(desired().nodes)
    .sort()
    .find((node) => {
      const { platform: own, unhealthy } = master?.infoOf(node) ?? {};
      return own && !unhealthy && master?.isAttached(node) && runsOn([platform], own);
    });
}
