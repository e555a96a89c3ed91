/** The only file that knows all built-in frameworks, and which of them calls which. */
import type { Authority } from "../ports/authority";
import type { Catalog } from "../ports/catalog";
import type { BeginFrameworks, BuiltInFramework, Framework } from "../ports/framework";
import type { Resolver } from "../ports/resolver";
import type { AskMember, OrderVolume } from "../ports/volumes";
import { CertificatesFramework, certificatesFramework } from "./certificates/certificates";
import { ImagesFramework, imagesFramework, type ImagesWorld } from "./images/images";
import { JobsFramework, jobsFramework } from "./jobs/jobs";
import { factsOf } from "./kit/node-facts";
import { ServicesFramework, servicesFramework } from "./services/services";
import { VolumesFramework, volumesFramework } from "./volumes/volumes";

export const builtInFrameworks: readonly BuiltInFramework[] = [
  servicesFramework,
  certificatesFramework,
  jobsFramework,
  volumesFramework,
  imagesFramework,
];

/** The adapters that the frameworks use. The master does not know them. */
export interface FrameworkAdapters {
  readonly catalog: Catalog;
  readonly authority: Authority;
  readonly resolver: Resolver;
  readonly orderVolume: OrderVolume;
  readonly askMember: AskMember;
  readonly images: ImagesWorld;
}

/** A framework that calls a later one gets a function, which it must not call in its constructor. */
export function frameworksWith(adapters: FrameworkAdapters): BeginFrameworks {
  return (hostOf) => {
    const images: ImagesFramework = new ImagesFramework(
      hostOf(imagesFramework.name),
      adapters.images,
      () => [services, jobs],
    );
    const servicesHost = hostOf(servicesFramework.name);
    const facts = factsOf(servicesHost, {
      explainImage: (image, node) => images.explain(image, node),
      heldOn: (node) => jobs.heldOn(node),
    });
    const certificates = new CertificatesFramework(
      // Version 0.2.0 stored certificates among the records of services.
      { ...hostOf(certificatesFramework.name), records: servicesHost.records },
      adapters,
      () => services,
    );
    const services: ServicesFramework = new ServicesFramework(servicesHost, {
      catalog: adapters.catalog,
      askMember: adapters.askMember,
      certificates,
      facts,
      step: (step, at) => jobs.step(step, at),
    });
    const jobs: JobsFramework = new JobsFramework(
      hostOf(jobsFramework.name),
      () => volumes.backups,
      facts,
    );
    const volumes = new VolumesFramework(hostOf(volumesFramework.name), {
      orderVolume: adapters.orderVolume,
      catalog: adapters.catalog,
      reportsOf: (name) => services.reportsOf(name),
      jobs: jobs.commands,
    });
    return new Map<string, Framework>([
      [servicesFramework.name, services],
      [jobsFramework.name, jobs],
      [volumesFramework.name, volumes],
      [certificatesFramework.name, certificates],
      [imagesFramework.name, images],
    ]);
  };
}
