import { allKnown } from "../known";
import { type Finding, warning } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";
import { mountsOf } from "../replacements/whole-plan";

/**
 * Several instances look as if one would outlive a server, but a volume on a node's disk ties them all
 * to that node. The warning comes once, with the change that does so.
 */
export function ofInstancesOnOneDisk(service: Declared, record: PlanRecord): Finding[] {
  const { type, model, prior, name = "" } = service;
  const { instances, survives } = model;
  if (type !== "covey_service" || !allKnown(instances) || Number(instances) < 2) return [];
  return mountsOf(service).flatMap((mounted) => {
    const volume = record.around(service).find("covey_volume", mounted);
    if (!volume || !isOnOneDisk(volume.model)) return [];
    if (survives === false || volume.model["survives"] === false) return [];
    const wasTied =
      Number(prior?.model["instances"]) > 1 && prior && mountsOf(prior).includes(mounted);
    if (wasTied && volume.prior && isOnOneDisk(volume.prior.model)) return [];
    return warning(
      `The ${Number(instances)} instances of service '${name}' cannot survive a server`,
      `Its volume '${mounted}' is on one node's disk, so they all run on that node. If it dies, they are down until 'covey forget' lets the volume's standby copy take over, or a backup is restored. To stay up, give the volume a shared 'storage' such as Ceph, or keep the files in a database or a bucket. To accept it, set 'survives: false' on the service.`,
    );
  });
}

function isOnOneDisk({ storage, members, access }: Declared["model"]): boolean {
  return storage === null && members === 1 && access !== "single";
}
