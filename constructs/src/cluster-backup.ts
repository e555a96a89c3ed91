import { type Constraint, constraintsConfig } from "./constraint";
import { dependOn } from "./depend-on";
import { Aspects, type Construct, TerraformResource } from "./engine";
import { Backup as BackupResource } from "./generated/backup";
import type { Cluster as ClusterResource } from "./generated/cluster";
import { readable } from "./literal";
import { type Backup, backupConfig } from "./volume-backup";

/** Where and when the cluster backs itself up, and each volume that has no repository of its own. */
export interface ClusterBackup extends Omit<
  Backup,
  "check" | "before" | "after" | "drill" | "pointInTime"
> {
  /** Which nodes may run restic for the cluster's own state. Such a node sees the join key. @default any node */
  readonly constraints?: readonly Constraint[];
}

/** It is deployed after all other parts of the cluster, so that its first backup has them. */
export function declareBackup(
  scope: Construct,
  cluster: ClusterResource,
  backup: ClusterBackup,
): void {
  const config = {
    ...backupConfig(backup),
    ...constraintsConfig(backup.constraints ?? []),
    cluster: cluster.accessKey,
    joinKey: cluster.joinKey,
  };
  const own = new BackupResource(scope, "backup", readable("the cluster's backup", config));
  Aspects.of(scope).add({
    visit(resource) {
      if (resource !== own && TerraformResource.isTerraformResource(resource))
        dependOn(own, { resource });
    },
  });
}
