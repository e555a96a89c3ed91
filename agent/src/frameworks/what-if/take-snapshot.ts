import type { DomainAddress } from "../../contract/domain";
import { claimsOf } from "../../contract/domain";
import type { Supply, VolumeView } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import { servicesRole } from "../../model/sharing/role";
import type { FrameworkHost } from "../../ports/framework";
import type { LiveTask, MasterAccess } from "../../ports/master-access";
import { type NodeFacts, remembering } from "../kit/node-facts";
import type { Volumes } from "../kit/volume-places";
import { type Instance, launched } from "../services/state/instance";
import type { Snapshot } from "./snapshot";

/** The other frameworks, as far as a prediction reads them. */
export interface Sources {
  readonly facts: NodeFacts;
  /** The free resources for services. */
  readonly supply: () => Supply;
  readonly jobs: () => readonly JobSpec[];
  readonly volumes: () => Volumes;
  readonly volumeViews: () => readonly VolumeView[];
  readonly holdersOf: (image: string) => readonly string[] | undefined;
  readonly addressesOf: (domain: string) => readonly DomainAddress[] | undefined;
  readonly fence: () => NonNullable<Snapshot["fenceMsOf"]>;
}

/** Copies in one turn all that changes in place. Definitions never do, so it shares them. */
export function takeSnapshot(host: FrameworkHost, master: MasterAccess, from: Sources): Snapshot {
  const { services, nodes: admitted } = host.desired();
  const nodes = Object.keys(admitted).sort();
  const jobs = from.jobs();
  const specs = Object.values(services);
  const views = new Map(from.volumeViews().map((view) => [view.spec.name, view]));
  const domains = specs.flatMap(claimsOf).map(({ domain }) => domain);
  const images = [...specs, ...jobs].map(({ image }) => image);
  return {
    ...master.offices(),
    atMs: host.clock.wallMs(),
    nodes,
    away: nodes.filter((node) => !master.isAttached(node)),
    services,
    jobs,
    volumes: from.volumes(),
    tasks: nodes
      .flatMap((node) => master.tasksOn(node))
      .flatMap(({ id }) => master.task(id) ?? [])
      .map(asInstance),
    supply: from.supply(),
    facts: remembering(from.facts),
    standbys: known(views.keys(), (name) => views.get(name)?.members[0]?.standby),
    backupsMs: known(views.keys(), (name) => views.get(name)?.lastBackupMs),
    imageHolders: known(images, from.holdersOf),
    fenceMsOf: from.fence(),
    addresses: known(domains, from.addressesOf),
  };
}

function known<T>(keys: Iterable<string>, find: (key: string) => T | undefined): Map<string, T> {
  const found = new Map<string, T>();
  for (const key of new Set(keys)) {
    const value = find(key);
    if (value !== undefined) found.set(key, value);
  }
  return found;
}

/** An outside framework may give its tasks the label of a service. */
function asInstance({ spec, status, node, isBeingKilled }: LiveTask): Instance {
  return Object.assign(launched(spec, node, 0), {
    state: status.state,
    healthy: status.healthy,
    killAskedMs: isBeingKilled ? 0 : undefined,
    ...(spec.framework !== servicesRole && { service: "" }),
  });
}
