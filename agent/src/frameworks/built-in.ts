/** The only file that knows all built-in frameworks, and which of them calls which. */
import type { Authority } from "../ports/authority";
import type { BackupsWorld } from "../ports/backups";
import type { Catalog } from "../ports/catalog";
import type { OpenCloud } from "../ports/cloud";
import type {
  BeginFrameworks,
  BuiltInFramework,
  Framework,
  FrameworkHost,
  ReadAhead,
} from "../ports/framework";
import type { AskRecentCounts } from "../ports/history";
import type { Resolver } from "../ports/resolver";
import type { AskFolders } from "../ports/image-folders";
import type { AskSelfTest } from "../ports/self-test";
import type { AskMember, ImportCalls, OrderVolume } from "../ports/volumes";
import { BackupsFramework, backupsFramework } from "./backups/backups";
import { AlertsFramework } from "./alerts/alerts";
import { alertsFramework } from "./alerts/commands";
import type { AlertsWorld } from "./alerts/watch";
import { CertificatesFramework, certificatesFramework } from "./certificates/certificates";
import { DnsFramework, dnsFramework, type DnsWorld } from "./dns/dns";
import { DomainsFramework, domainsFramework } from "./domains/domains";
import { fenceFramework } from "./fence/commands";
import { FenceFramework } from "./fence/fence";
import { ImagesFramework, imagesFramework, type ImagesWorld } from "./images/images";
import { JobsFramework, jobsFramework } from "./jobs/jobs";
import { eitherOwner } from "./kit/job-owner";
import { factsOf, type NodeFacts } from "./kit/node-facts";
import { maintenanceFramework } from "./maintenance/commands";
import { MaintenanceFramework } from "./maintenance/maintenance";
import { NetworkFramework, networkFramework } from "./network/network";
import { OwnersFramework, ownersFramework } from "./owners/owners";
import { RequestsFramework, requestsFramework } from "./requests/requests";
import { ServicesFramework, servicesFramework, type ServicesWorld } from "./services/services";
import { refuseRemoval } from "./volumes/storages";
import { VolumesFramework, volumesFramework } from "./volumes/volumes";
import { whatIfFramework } from "./what-if/commands";
import { WhatIfFramework } from "./what-if/what-if";

export const builtInFrameworks: readonly BuiltInFramework[] = [
  servicesFramework,
  certificatesFramework,
  alertsFramework,
  jobsFramework,
  volumesFramework,
  imagesFramework,
  backupsFramework,
  maintenanceFramework,
  ownersFramework,
  networkFramework,
  domainsFramework,
  requestsFramework,
  dnsFramework,
  whatIfFramework,
  fenceFramework,
];

export const readAhead: ReadAhead = function* (state) {
  for (const framework of builtInFrameworks)
    if (framework.readAhead) yield* framework.readAhead(state);
};

/** The adapters that the frameworks use. The master does not know them. */
export interface FrameworkAdapters {
  readonly catalog: Catalog;
  readonly authority: Authority;
  readonly resolver: Resolver;
  readonly dns: DnsWorld;
  readonly openCloud: OpenCloud;
  readonly alerts: AlertsWorld;
  readonly orderVolume: OrderVolume;
  readonly importCalls: ImportCalls;
  readonly askMember: AskMember;
  readonly askSelfTest?: AskSelfTest | undefined;
  readonly askFolders?: AskFolders | undefined;
  readonly recentCounts: AskRecentCounts;
  readonly images: ImagesWorld;
  readonly backups: BackupsWorld;
}

type ImageUsers = ConstructorParameters<typeof ImagesFramework>[2];

/** A framework that calls a later one gets a function, which it must not call in its constructor. */
export function frameworksWith(adapters: FrameworkAdapters): BeginFrameworks {
  const { catalog, askMember, askSelfTest, askFolders } = adapters;
  return (hostOf) => {
    const users: ImageUsers = () => [services, jobs, volumes];
    const images = new ImagesFramework(hostOf(imagesFramework.name), adapters.images, users);
    const servicesHost = hostOf(servicesFramework.name);
    const facts = factsOf(servicesHost, {
      explainImage: (image, node) => images.explain(image, node),
      heldOn: (node) => jobs.heldOn(node),
    });
    const dns = new DnsFramework(hostOf(dnsFramework.name), adapters, () => services);
    const certificates = new CertificatesFramework(certificatesHost(hostOf), adapters, {
      services: () => services,
      changed: () => domains.changed(),
      dns,
    });
    const services: ServicesFramework = new ServicesFramework(servicesHost, {
      ...{ catalog, askMember, askSelfTest, askFolders },
      certificates,
      domains: forServices(() => domains),
      dns,
      facts,
      step: (step, at) => jobs.step(step, at),
      renewStep: (step) => jobs.renewStep(step),
      jobs: () => jobs.definitions(),
      refuseRemoval: (service) => refuseRemoval(volumes.registry, service),
    });
    const owners = new OwnersFramework(hostOf(ownersFramework.name));
    const domains: DomainsFramework = new DomainsFramework(hostOf(domainsFramework.name), {
      services,
      certificates: certificates.ofDomains,
      dns,
      owners: () => owners.commands.owners(),
    });
    const jobs: JobsFramework = new JobsFramework(hostOf(jobsFramework.name), () => owner, facts);
    const volumes = volumesOn(hostOf(volumesFramework.name), adapters, { images, services, jobs });
    const backups = backupsOn(hostOf(backupsFramework.name), adapters, { jobs, volumes });
    const owner = eitherOwner(volumes.backups, backups.repository);
    const fence = new FenceFramework(hostOf(fenceFramework.name), adapters.openCloud);
    const known = { facts, images, jobs, volumes, dns, fence };
    const [maintenance, network] = [maintenanceFramework.name, networkFramework.name];
    return new Map<string, Framework>([
      [servicesFramework.name, services],
      [jobsFramework.name, jobs],
      [volumesFramework.name, volumes],
      [alertsFramework.name, new AlertsFramework(hostOf(alertsFramework.name), adapters.alerts)],
      [certificatesFramework.name, certificates],
      [imagesFramework.name, images],
      [backupsFramework.name, backups],
      [maintenance, new MaintenanceFramework(hostOf(maintenance), askMember)],
      [ownersFramework.name, owners],
      [domainsFramework.name, domains],
      [dnsFramework.name, dns],
      [requestsFramework.name, requestsOn(hostOf(requestsFramework.name), adapters, services)],
      [network, new NetworkFramework(hostOf(network), () => jobs.definitions())],
      [whatIfFramework.name, whatIfOn(hostOf(whatIfFramework.name), servicesHost, known)],
      [fenceFramework.name, fence],
    ]);
  };
}

/** Version 0.2.0 stored certificates among the records of services. */
function certificatesHost(hostOf: (name: string) => FrameworkHost): FrameworkHost {
  return { ...hostOf(certificatesFramework.name), records: hostOf(servicesFramework.name).records };
}

function forServices(domains: () => DomainsFramework): NonNullable<ServicesWorld["domains"]> {
  return {
    claim: (spec, store) => domains().claims.claim(spec, store),
    view: (spec) => domains().view(spec),
    expectHeir: (spec) => domains().successions.expect(spec),
    inheritsMaintenance: (spec) => domains().successions.inheritsMaintenance(spec),
    usersOf: (spec) => domains().successions.usersOf(spec),
  };
}

function backupsOn(
  host: FrameworkHost,
  { backups, catalog }: FrameworkAdapters,
  { jobs, volumes }: { jobs: JobsFramework; volumes: VolumesFramework },
): BackupsFramework {
  return new BackupsFramework(host, backups, { jobs: jobs.commands, volumes, catalog });
}

function requestsOn(
  host: FrameworkHost,
  { recentCounts }: FrameworkAdapters,
  services: ServicesFramework,
): RequestsFramework {
  return new RequestsFramework(host, {
    recentCounts,
    readyOn: (name) => services.readyOn(name),
    versionsOf: (name) => services.commands.serviceHistory(name),
  });
}

function whatIfOn(
  host: FrameworkHost,
  servicesHost: FrameworkHost,
  others: {
    facts: NodeFacts;
    images: ImagesFramework;
    jobs: JobsFramework;
    volumes: VolumesFramework;
    dns: DnsFramework;
    fence: FenceFramework;
  },
): WhatIfFramework {
  const { facts, images, jobs, volumes, dns, fence } = others;
  return new WhatIfFramework(host, {
    facts,
    supply: () => servicesHost.supply(),
    jobs: () => jobs.declared().flatMap((one) => (one.kind === "job" ? one.spec : [])),
    volumes: () => volumes.registry.volumes,
    volumeViews: () => volumes.commands.volumes(),
    holdersOf: (image) => images.holdersOf(image),
    addressesOf: (domain) => dns.addressesOf(domain),
    fence: () => fence.outlook(),
  });
}

function volumesOn(
  host: FrameworkHost,
  { orderVolume, askMember, catalog, importCalls }: FrameworkAdapters,
  others: { images: ImagesFramework; services: ServicesFramework; jobs: JobsFramework },
): VolumesFramework {
  return new VolumesFramework(host, {
    orderVolume,
    askMember,
    catalog,
    importCalls,
    layerOf: (image) => others.images.layerOf(image),
    reportsOf: (name) => others.services.reportsOf(name),
    jobDefinitions: () => others.jobs.definitions(),
    jobs: others.jobs.commands,
  });
}
