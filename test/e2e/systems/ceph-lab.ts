/** A Ceph on the lab in the smallest sizes that work, and ways to look at it. */
import { loadavg } from "node:os";
import { Duration, Size } from "@covey/constructs";
import type { Ceph, CephProps, Cluster } from "@covey/constructs";
import { ensureCephImage, ensureNodeJsImage } from "../../../scripts/images/ceph-image";
import type { LabCluster } from "../lab-cluster";

export interface CephImages {
  readonly ceph: string;
  readonly nodeJs: string;
}

export async function ensureCephImages(): Promise<CephImages> {
  const quiet = (): void => undefined;
  return { ceph: await ensureCephImage(quiet), nodeJs: await ensureNodeJsImage(quiet) };
}

export function addSmallCeph(
  place: LabCluster,
  images: CephImages,
  cluster: Cluster,
  { name = "store", ...props }: CephProps & { readonly name?: string },
): Ceph {
  return cluster.addCeph(name, {
    image: place.image(images.ceph),
    coordinatorImage: place.image(images.nodeJs),
    readOnlyRoot: true,
    allowOldKeys: true,
    form: "directory",
    osdMemory: Size.mebibytes(768),
    metadataMemory: Size.mebibytes(512),
    replaceAfter: Duration.seconds(60),
    ...(!props.disks && { size: Size.gibibytes(2) }),
    ...props,
  });
}

/** Each look at Ceph takes a second of a processor, which its daemons need. */
export const patience = { deadlineMs: 180_000, everyMs: 2000 };

export function report(what: string): void {
  process.stderr.write(`ceph: ${what} (load ${loadavg()[0]?.toFixed(1)})\n`);
}
