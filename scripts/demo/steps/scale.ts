import { waitFor } from "../../wait";
import { cdktf } from "../example";
import { firstInstances, runningContainers, serviceHost } from "../scene";
import type { Scene } from "../scene";
import { show } from "../show";
import { waitForNames } from "./names";

/** Deploys one more instance, which the new master handles. */
export async function scaleUp(scene: Scene): Promise<{ scaleMs: number }> {
  const { stage, signal, deployed, server } = scene;
  stage.act("One instance more");
  // On a busy machine the killed agent may have been unavailable for so long that its tasks were
  // replaced.
  const what = `${firstInstances} containers, and none in excess`;
  const before = await waitFor({ what, deadlineMs: 60_000, signal }, async () => {
    const running = await runningContainers(deployed.cluster);
    return running.length === firstInstances ? running : undefined;
  });
  const env = { WEB_INSTANCES: String(firstInstances + 1) };
  const { tookMs } = await cdktf("deploy", { stage, signal, env });
  await waitForNames(scene, firstInstances + 1);
  const after = new Set((await runningContainers(deployed.cluster)).map(({ id }) => id));
  const lost = before.find(({ id }) => !after.has(id));
  if (lost)
    throw new Error(
      `container ${lost.id.slice(0, 12)} was replaced, though only the number of instances changed`,
    );
  await show(["dig", `@${server}`, serviceHost, "SRV", "+short"], scene);
  stage.fact(`${after.size} instances; those of before run on`);
  return { scaleMs: tookMs };
}
