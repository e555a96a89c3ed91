import type { SharedBackup } from "../inherited-backup";
import type { Job, JobProps } from "../job";
import type { Node } from "../node";
import type { Service, ServiceProps } from "../service";
import type { DataVolume, DataVolumeProps } from "../volume";

/** The cluster's methods that a system is built with. A user's own system can use them, too. */
export interface Ground {
  /** The system's scope, if it has one. The system's name has the prefix already. */
  readonly scopeName?: string;
  /** The nodes that were added so far. Count them in a validation, when all are there. */
  readonly nodes: readonly Node[];
  /** The settings that a volume inherits, unless its `backup` is false or has a repository. */
  readonly backup?: SharedBackup | false | undefined;
  addVolume(name: string, props: DataVolumeProps): DataVolume;
  addService(name: string, props: ServiceProps): Service;
  addJob(name: string, props: JobProps): Job;
  /** A secret that is the same in every deploy of this cluster. */
  secretFor(purpose: string): string;
  /** As `secretFor`, but a higher `secretsVersion` changes it. */
  passwordFor(purpose: string): string;
  /** Refuses a system without passwords, unless the cluster has `firewall` or `trustedNetwork`. `why` replaces "has no passwords" in the error. */
  requireFirewall(title: string, why?: string): void;
}

/**
 * The ground as a system gets it. A system mounts its data where it wants it, so the other folders that
 * its images declare are scratch, also in an image that the user has chosen.
 */
export function forSystems(ground: Ground): Ground {
  return {
    ...(ground.scopeName !== undefined && { scopeName: ground.scopeName }),
    backup: ground.backup,
    get nodes() {
      return ground.nodes;
    },
    addService: (name, props) => ground.addService(name, { scratch: ["/"], ...props }),
    addJob: (name, props) => ground.addJob(name, props),
    addVolume: (name, props) => ground.addVolume(name, props),
    secretFor: (purpose) => ground.secretFor(purpose),
    passwordFor: (purpose) => ground.passwordFor(purpose),
    requireFirewall: (title, why) => ground.requireFirewall(title, why),
  };
}

/** The part of `Ground` with which release 0.2.0 began. It is enough for a `MemberSet`. */
export type BasicGround = Omit<Ground, "nodes" | "requireFirewall">;

/**
 * The service's name as a reference, for the variables of its clients. Terraform then deploys a
 * client when the service is ready, and destroys it first.
 */
export function nameForClients(service: Service): string {
  return service.resource.name;
}
