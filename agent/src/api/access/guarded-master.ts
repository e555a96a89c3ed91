import { reservedRole } from "../../model/sharing/portion";
import { everyRole } from "../../model/principal";
import type { CommandedFramework, CommandRule, MasterControl } from "../../ports/control";
import { ControlError } from "../../ports/control";
import type { MaintenanceControl } from "../../ports/control/operators";
import type { WatchControl } from "../../ports/control/watch";
import { demandReserving, maySee, operating, type Access } from "./access";
import type { KeepReport } from "./audited";
import { guardedSubscription } from "./guarded-subscription";
import { recordedMaster } from "./recorded-master";

/**
 * The master as one principal may use it: forbidden actions are refused, and hidden things are left
 * out. All routes to the master go through this, so none can forget a check or the audit log.
 * Every authenticated client may see the machines.
 */
export function guardedMaster(
  bare: MasterControl,
  access: Access,
  keep?: KeepReport,
): MasterControl {
  const master = recordedMaster(bare, access.principal, keep);
  if (access.whole) return master;
  return {
    ...guardedNodes(master, access),
    commandsOf: (framework) => guardedCommands(framework, master.commandsOf(framework), access),
    ...guardedFrameworks(master, access),
    ...guardedRoles(master, access),
    ...guardedReservations(master, access),
    ...guardedMaintenance(master, access),
    ...guardedPrincipals(master, access),
    ...guardedWatch(master, access),
  };
}

type FrameworkView = ReturnType<MasterControl["frameworks"]>[number];
type Part<K extends keyof MasterControl> = Pick<MasterControl, K>;

function operator(access: Access, what: string): void {
  access.demand(operating.right, operating.role, what);
}

function guardedNodes(
  master: MasterControl,
  access: Access,
): Part<
  | ("placeOf" | "nodes" | "drain" | "undrain" | "transfer" | "voters" | "setVoters")
  | ("keys" | "rotateKeys" | "forget" | "tasks" | "masterFigures" | "inventory")
> {
  const sees = (role: string): boolean => access.may("read", role);
  return {
    nodes: () => master.nodes(),
    placeOf: (task) => master.placeOf(task),
    voters: () => master.voters(),
    drain: async (node, ...how) => {
      operator(access, `drain node '${node}'`);
      return master.drain(node, ...how);
    },
    undrain: async (node) => {
      operator(access, `end the drain of node '${node}'`);
      return master.undrain(node);
    },
    transfer: async (to) => {
      operator(access, "hand over the office of the master");
      return master.transfer(to);
    },
    setVoters: async (...wish) => {
      operator(access, "change the voters");
      return master.setVoters(...wish);
    },
    keys: () => master.keys(),
    rotateKeys: async () => {
      operator(access, "give the mesh new keys");
      return master.rotateKeys();
    },
    forget: async (node) => {
      operator(access, `forget node '${node}'`);
      return master.forget(node);
    },
    tasks: () => master.tasks().filter(({ role }) => sees(role)),
    masterFigures: () => {
      access.demand("read", everyRole, "see the figures of the whole cluster");
      return master.masterFigures();
    },
    inventory: () => {
      const all = master.inventory();
      const frameworks = all.frameworks.filter(({ info }) => info.roles.some(sees));
      const seen = <T extends { readonly role: string }>(list: readonly T[]): readonly T[] =>
        list.filter(({ role }) => sees(role));
      const { tasks, past, changes } = all;
      return { ...all, frameworks, tasks: seen(tasks), past: seen(past), changes: seen(changes) };
    },
  };
}

/** Offers only commands that have a rule. */
function guardedCommands<Commands extends object>(
  { name: own, rules }: CommandedFramework<Commands>,
  commands: Commands,
  access: Access,
): Commands {
  const guarded = Object.entries<CommandRule<unknown[], unknown>>(rules).map(([name, rule]) => [
    name,
    (...given: unknown[]): unknown => {
      const { right, role = own } = rule;
      if (rule.unseen && !access.may(right, role)) return rule.unseen();
      access.demand(right, role, rule.doing(...given));
      return (commands as Readonly<Record<string, (...given: unknown[]) => unknown>>)[name]?.(
        ...given,
      );
    },
  ]);
  return Object.fromEntries(guarded) as Commands;
}

function guardedFrameworks(
  master: MasterControl,
  access: Access,
): Part<
  | ("subscribe" | "teardown" | "frameworks" | "whyFramework" | "supplyOf")
  | ("offers" | "allocations" | "operations")
> {
  const isOwn = ({ info }: FrameworkView): boolean => info.principal === access.principal;
  const isSeen = (one: FrameworkView): boolean =>
    isOwn(one) || one.info.roles.some((role) => access.may("read", role));
  const isSeenPart = (): ((part: { framework: string; role: string }) => boolean) => {
    const own = master.frameworks().filter(isOwn);
    const ids = new Set(own.map(({ id }) => id));
    return ({ framework, role }) => ids.has(framework) || access.may("read", role);
  };
  const demandSight = (id: string): void => {
    const found = master.frameworks().find((one) => one.id === id);
    if (found && !isOwn(found))
      for (const role of found.info.roles) access.demand("read", role, `see framework '${id}'`);
  };
  return {
    whyFramework: (id) => {
      demandSight(id);
      return master.whyFramework(id);
    },
    // Reservations for other roles are shown only to principals that may see those roles.
    supplyOf: (id, role) => {
      demandSight(id);
      const { nodes, ...others } = master.supplyOf(id, role);
      const seen = nodes.map(({ reservedFor, ...node }) => ({
        ...node,
        reservedFor: reservedFor.filter((one) => access.may("read", one)),
      }));
      return { nodes: seen, ...others };
    },
    subscribe: (request, listener) => guardedSubscription(master, access, { request, listener }),
    // A principal may always end its own frameworks, as a scheduler may in Mesos.
    teardown: async (id) => {
      const found = master.frameworks().find((one) => one.id === id);
      if (found && found.info.principal !== access.principal)
        for (const role of found.info.roles)
          access.demand("teardown", role, `tear down framework '${id}'`);
      return master.teardown(id);
    },
    frameworks: () => master.frameworks().filter(isSeen),
    operations: () => {
      const seen = new Set(
        master
          .frameworks()
          .filter(isSeen)
          .map(({ id }) => id),
      );
      return master.operations().filter(({ framework }) => seen.has(framework));
    },
    offers: () => master.offers().filter(isSeenPart()),
    allocations: () => {
      const { offers, held, nodes } = master.allocations();
      const isSeen = isSeenPart();
      return { offers: offers.filter(isSeen), held: held.filter(isSeen), nodes };
    },
  };
}

function guardedRoles(
  master: MasterControl,
  access: Access,
): Part<"roles" | "role" | "putRole" | "changeRoles" | "deleteRole"> {
  return {
    roles: () => master.roles().filter(({ name }) => access.may("read", name)),
    role: (name) => {
      access.demand("read", name, `see role '${name}'`);
      return master.role(name);
    },
    putRole: async (role) => {
      access.demand("operate", role.name, `change role '${role.name}'`);
      return master.putRole(role);
    },
    changeRoles: async (changes, options) => {
      for (const { name } of changes) access.demand("operate", name, `change role '${name}'`);
      return master.changeRoles(changes, options);
    },
    deleteRole: async (name) => {
      access.demand("operate", name, `change role '${name}'`);
      return master.deleteRole(name);
    },
  };
}

function guardedReservations(
  master: MasterControl,
  access: Access,
): Part<"reserved" | "changeReserved"> {
  return {
    reserved: () =>
      master.reserved().flatMap(({ node, portions }) => {
        const seen = portions.filter((one) => access.may("read", reservedRole(one) ?? "*"));
        return seen.length > 0 ? [{ node, portions: seen }] : [];
      }),
    changeReserved: async (node, change) => {
      demandReserving(access, change);
      return master.changeReserved(node, change);
    },
  };
}

function guardedMaintenance(master: MasterControl, access: Access): Part<keyof MaintenanceControl> {
  const demand = (): void => operator(access, "plan, begin or end the maintenance of nodes");
  return {
    maintenance: () => master.maintenance(),
    scheduleMaintenance: async (windows) => {
      demand();
      return master.scheduleMaintenance(windows);
    },
    startMaintenance: async (nodes) => {
      demand();
      return master.startMaintenance(nodes);
    },
    stopMaintenance: async (nodes) => {
      demand();
      return master.stopMaintenance(nodes);
    },
    deactivate: async (node) => {
      demand();
      return master.deactivate(node);
    },
    reactivate: async (node) => {
      demand();
      return master.reactivate(node);
    },
  };
}

function guardedWatch(master: MasterControl, access: Access): WatchControl {
  return {
    revision: () => master.revision(),
    liveTasks: () => master.liveTasks().filter(({ role }) => maySee(access, role)),
    endedTasks: () => master.endedTasks().filter(({ role }) => maySee(access, role)),
    activity: () => master.activity().filter(({ role }) => maySee(access, role)),
    audit: async (query) => {
      access.demand("read", everyRole, "read the audit log");
      return master.audit(query);
    },
    storeProblems: () => master.storeProblems().filter(({ role }) => maySee(access, role)),
    record: () =>
      Promise.reject(
        new ControlError(
          "forbidden",
          "only agents write to the audit log, with the cluster's token",
        ),
      ),
  };
}

function guardedPrincipals(
  master: MasterControl,
  access: Access,
): Part<"principals" | "putPrincipal" | "deletePrincipal"> {
  return {
    principals: () => {
      operator(access, "see who may do what");
      return master.principals();
    },
    putPrincipal: async (principal) => {
      operator(access, "say who may do what");
      return master.putPrincipal(principal);
    },
    deletePrincipal: async (name) => {
      operator(access, "say who may do what");
      return master.deletePrincipal(name);
    },
  };
}
