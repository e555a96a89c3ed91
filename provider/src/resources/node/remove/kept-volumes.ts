import { PluginError } from "../../../plugin";
import { clusterClient, othersOf } from "../node-access";
import type { NodeAccess } from "../node-access";

/**
 * A cluster that does not answer is being destroyed. Its volumes then stay on the machine's disk.
 * @throws PluginError if a declared volume lies on the node
 */
export async function refuseWithVolumes(access: NodeAccess | undefined): Promise<void> {
  if (!access) return;
  const client = clusterClient(access, [access.api, ...othersOf(access)], 2000);
  const volumes = await client.volumes().catch(() => []);
  client.close();
  const { node } = access;
  const names = volumes
    .filter(
      ({ declared, spec, members }) =>
        declared &&
        members.slice(0, spec.members).some((one) => one.node === node && one.state !== "lost"),
    )
    .map(({ spec }) => spec.name);
  if (names.length > 0)
    throw new PluginError(
      `Node '${node}' still has volumes`,
      `The data of ${names.join(", ")} lies there, so nothing was removed. Run 'covey drain ${node} --move-volumes' first. If the machine is lost for good, run 'covey forget ${node}'.`,
    );
}
