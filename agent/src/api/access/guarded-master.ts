import { reservedRole } from "../../model/sharing/portion";
import { everyRole } from "../../model/principal";
import type { MasterControl } from "../../ports/control";
import { ControlError } from "../../ports/control";
import type { ListedTask } from "../../ports/control/figures";
import type { MaintenanceControl, PrincipalsControl } from "../../ports/control/operators";
import type { WatchControl } from "../../ports/control/watch";
import { demandReserving, maySee, operating, type Access } from "./access";
import { admissionOf, refuseMisleadingName } from "./admission";
import type { KeepReport } from "./audited";
import { guardedCommands } from "./guarded-commands";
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
  const admission = admissionOf(access, () => {
    // A copy from the disk may lack what would refuse a principal.
    if (!access.whole) master.principals();
    return master.declarations();
  });
  const admitting: Part<"commandsOf" | keyof PrincipalsControl> = {
    commandsOf: (framework) =>
      guardedCommands(framework, master.commandsOf(framework), { access, admission }),
    ...guardedPrincipals(master, access),
  };
  if (access.whole)
    return new Proxy(master, {
      get: (_master, name): unknown => Reflect.get(name in admitting ? admitting : master, name),
    });
  return {
    ...admitting,
    ...guardedNodes(master, access),
    ...guardedFrameworks(master, access),
    ...guardedRoles(master, access),
    ...guardedReservations(master, access),
    ...guardedMaintenance(master, access),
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
  | ("keys" | "rotateKeys" | "forget" | "revoke" | "tasks" | "masterFigures" | "inventory")
> {
  const sees = (role: string, task?: string): boolean => access.may("read", role, task);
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
    revoke: async (node, beforeMs) => {
      operator(access, `revoke the certificate of node '${node}'`);
      return master.revoke(node, beforeMs);
    },
    tasks: () => master.tasks().filter(({ role, id }) => sees(role, id)),
    masterFigures: () => {
      access.demand("read", everyRole, "see the figures of the whole cluster");
      return master.masterFigures();
    },
    inventory: () => {
      const all = master.inventory();
      const frameworks = all.frameworks.filter(({ info }) => info.roles.some((role) => sees(role)));
      const seen = <T extends ListedTask>(list: readonly T[]): readonly T[] =>
        list.filter(({ role, spec }) => sees(role, spec.id));
      const { tasks, past, changes } = all;
      return { ...all, frameworks, tasks: seen(tasks), past: seen(past), changes: seen(changes) };
    },
  };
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
    liveTasks: () => master.liveTasks().filter(({ role, spec }) => maySee(access, role, spec.id)),
    endedTasks: () => master.endedTasks().filter(({ role, spec }) => maySee(access, role, spec.id)),
    activity: () => master.activity().filter(({ role, name }) => maySee(access, role, name)),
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

function guardedPrincipals(master: MasterControl, access: Access): PrincipalsControl {
  return {
    principals: () => {
      operator(access, "see who may do what");
      return master.principals();
    },
    declarations: () => {
      operator(access, "see all definitions with their secrets");
      return master.declarations();
    },
    putPrincipal: async (principal) => {
      operator(access, "say who may do what");
      if (principal.limits) {
        master.principals();
        for (const one of master.declarations().things()) refuseMisleadingName(principal, one);
      }
      return master.putPrincipal(principal);
    },
    deletePrincipal: async (name) => {
      operator(access, "say who may do what");
      return master.deletePrincipal(name);
    },
  };
}
