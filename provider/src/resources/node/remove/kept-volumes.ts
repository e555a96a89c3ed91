import type { VolumeView } from "@covey/agent/contract";
import type { Connection, NodePaths } from "../../../connection";
import { PluginError } from "../../../plugin";
import { clusterClient, othersOf } from "../node-access";
import type { NodeAccess } from "../node-access";
import type { Removal } from "./removal";

/**
 * A cluster that does not answer is being destroyed. Its volumes then stay on the machine's disk.
 * @throws PluginError if a declared volume is on the node
 */
export async function refuseWithVolumes(access: NodeAccess | undefined): Promise<void> {
  if (!access) return;
  const client = clusterClient(access, [access.api, ...othersOf(access)], 2000);
  const volumes = await client.volumes().catch(() => []);
  client.close();
  const { node } = access;
  const names = volumesOn(node, volumes);
  if (names.length > 0)
    throw new PluginError(
      `Node '${node}' still has volumes`,
      `The data of ${names.join(", ")} is there, so nothing was removed. Run 'covey drain ${node} --move-volumes' first. If the machine is lost for good, run 'covey forget ${node}'.`,
    );
}

/** Names of the declared volumes that have data on the node. */
export function volumesOn(node: string, volumes: readonly VolumeView[]): string[] {
  return volumes
    .filter(
      ({ declared, spec, members }) =>
        declared &&
        members
          .slice(0, spec.members)
          .some((one) => one.node === node && one.storage === undefined && one.state !== "lost"),
    )
    .map(({ spec }) => spec.name);
}

/** The agent keeps volumes beside its directory, so they outlive the node. */
export async function warnOfKeptData(
  { name, warn }: Removal,
  connection: Connection,
  paths: NodePaths,
): Promise<void> {
  const folder = `${paths.directory.replace(/\/+$/, "")}.volumes`;
  const { code, stdout } = await connection.run("ls", [folder]);
  if (code === 0 && stdout.trim() !== "")
    warn(
      `The data of volumes stays on the machine of node '${name.node}'`,
      `It is in ${folder} on ${connection.description}. A node with the same data_dir finds it again. If you do not need the data, delete that folder by hand.`,
    );
}
