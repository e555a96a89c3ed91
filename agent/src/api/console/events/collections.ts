/** Where each collection of the stream comes from, and who may see its items. */
import { keyOf } from "../../../contract/console";
import type { Collection, LiveItems, LiveTask, ReservationView } from "../../../contract/console";
import { builtInFrameworks } from "../../../frameworks/built-in";
import { domainsFramework } from "../../../frameworks/domains/domains";
import { jobsFramework } from "../../../frameworks/jobs/jobs";
import { servicesFramework } from "../../../frameworks/services/services";
import { volumesFramework } from "../../../frameworks/volumes/volumes";
import { grouped } from "../../../model/groups";
import { reservedRole } from "../../../model/sharing/portion";
import { sumResources } from "../../../model/sharing/resources";
import type { Clock } from "../../../ports/clock";
import type { MasterControl } from "../../../ports/control";
import type { ReservedOnNode } from "../../../ports/control/operators";
import { standingProblems } from "../../../master/problems/standing-problems";
import type { Steps } from "../../../ports/slices";
import { JobResults } from "./job-results";
import { LiveTasks } from "./live-tasks";
import { Mirror, type Entry, type Shape } from "./mirror";

export interface Mirrored {
  readonly name: Collection;
  /** Reads the collection, and returns what has changed. Throws ControlError. */
  update(master: MasterControl): Steps<Entry[]>;
  entries(): Entry[];
}

const ofTasks: Omit<Shape<LiveTask>, "key"> = {
  role: ({ role }) => role,
  thing: ({ id }) => id,
  service: ({ service }) => service,
};

const ofNamed: Omit<Shape<LiveItems["activity" | "problems"]>, "key"> = {
  role: ({ role }) => role,
  thing: ({ name }) => name,
};

const ofDomains: Omit<Shape<LiveItems["domains"]>, "key"> = {
  role: () => servicesFramework.name,
  thing: ({ service }) => service,
};

function ofFramework(framework: {
  readonly name: string;
}): Omit<Shape<LiveItems["services" | "jobs" | "volumes"]>, "key"> {
  return { role: () => framework.name, thing: ({ spec }) => spec.name };
}

/**
 * The collections for one term. `tasks` comes first, because it refuses while agents are still
 * reporting. `changed` is called when something has arrived from outside the master.
 * `consul` tells why Consul does not answer.
 */
export function mirroredCollections(
  clock: Clock,
  changed: () => void,
  consul: () => string | undefined,
): readonly Mirrored[] {
  const tasks = new LiveTasks();
  const results = new JobResults(clock, changed);
  return [
    mirrored("tasks", ofTasks, (master) => master.liveTasks().map((one) => tasks.viewOf(one))),
    mirrored("ended", ofTasks, (master) => master.endedTasks().map((one) => tasks.viewOf(one))),
    mirrored("nodes", { role: () => undefined }, (master) => master.nodes()),
    mirrored("reservations", { role: ({ role }) => role }, (master) =>
      master.reserved().flatMap(reservationsOn),
    ),
    mirrored("services", ofFramework(servicesFramework), (master) =>
      master.commandsOf(servicesFramework).services(),
    ),
    mirrored("domains", ofDomains, (master) => master.commandsOf(domainsFramework).domains()),
    mirrored("jobs", ofFramework(jobsFramework), (master) =>
      results.jobs(master.commandsOf(jobsFramework)),
    ),
    mirrored("volumes", ofFramework(volumesFramework), (master) =>
      master.commandsOf(volumesFramework).volumes(),
    ),
    mirrored("roles", { role: ({ name }) => name }, (master) => master.roles()),
    mirrored("activity", ofNamed, (master) => master.activity()),
    mirroredProblems(consul),
  ];
}

function mirrored<Name extends Collection>(
  name: Name,
  shape: Omit<Shape<LiveItems[Name]>, "key">,
  read: (master: MasterControl) => Iterable<LiveItems[Name]>,
): Mirrored {
  const mirror = new Mirror<LiveItems[Name]>({ ...shape, key: keyOf[name] });
  return { name, update: (master) => mirror.update(read(master)), entries: () => mirror.entries() };
}

function mirroredProblems(consul: () => string | undefined): Mirrored {
  const mirror = new Mirror<LiveItems["problems"]>({ ...ofNamed, key: keyOf.problems });
  return {
    name: "problems",
    *update(master) {
      const sources = { master, frameworks: builtInFrameworks, consul: consul() };
      return yield* mirror.update(yield* standingProblems(sources));
    },
    entries: () => mirror.entries(),
  };
}

function reservationsOn({ node, portions }: ReservedOnNode): ReservationView[] {
  const byRole = grouped(portions, (portion) => reservedRole(portion) ?? "*");
  return Array.from(byRole, ([role, own]) => {
    const { cpus, memMiB, diskMiB } = sumResources(own);
    return { node, role, cpus, memMiB, diskMiB };
  });
}
