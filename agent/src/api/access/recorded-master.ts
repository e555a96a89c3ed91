import { everyRole } from "../../model/principal";
import {
  RecordsForbidden,
  ruleOf,
  type CommandedFramework,
  type MasterControl,
} from "../../ports/control";
import { doerOf, type Deed } from "../../ports/control/watch";
import { audited, type AuditTrail, type KeepReport } from "./audited";

type Describe = (...given: never[]) => Deed;

type Asynchronous = {
  [Name in keyof MasterControl]: ReturnType<MasterControl[Name]> extends Promise<unknown>
    ? Name
    : never;
}[keyof MasterControl];

/** Every change is asynchronous, so a new one does not compile until it has a description. */
type Change = Exclude<Asynchronous, "audit" | "record" | "subscribe">;

type Descriptions = {
  readonly [Name in Change]: (...given: Parameters<MasterControl[Name]>) => Deed;
};

/** The words for each change. They name things, and repeat no value that could be a secret. */
const descriptions: Descriptions = {
  drain: (name, _deadlineMs, end) => ({
    ...ofNode(name, "drained"),
    // A reboot drains in steps, and the machine drains itself once more when it goes down.
    hasChanged: (began) => end !== "restart" || began !== false,
  }),
  undrain: (name) => ofNode(name, "ended the drain of"),
  forget: (name) => ofNode(name, "forgot"),
  revoke: (name) => ofNode(name, "revoked the certificate of"),
  deactivate: (name) => ofNode(name, "deactivated"),
  reactivate: (name) => ofNode(name, "reactivated"),
  changeReserved: (name) => ofNode(name, "changed the reservations on"),
  transfer: (to) => ({
    ...ofCluster(`asked the master to hand over${to === undefined ? "" : ` to ${to}`}`),
    isUrgent: true,
  }),
  setVoters: (names) => ofCluster(`set the voters to ${names.join(", ")}`),
  rotateKeys: () => ofCluster("rotated the keys of the mesh"),
  scheduleMaintenance: () => ofCluster("changed the schedule of maintenance"),
  startMaintenance: (names) => ofCluster(`began the maintenance of ${names.join(", ")}`),
  stopMaintenance: (names) => ofCluster(`ended the maintenance of ${names.join(", ")}`),
  putRole: ({ name }) => ofRole(name, "set"),
  deleteRole: (name) => ofRole(name, "reset"),
  changeRoles: (changes) => ({
    ...ofCluster(`changed the roles ${changes.map(({ name }) => name).join(", ")}`),
    role: everyRole,
  }),
  teardown: (name) => ({
    kind: "framework",
    name,
    text: `tore down framework '${name}'`,
    role: everyRole,
  }),
  putPrincipal: ({ name }) => ofPrincipal(name, "set"),
  deletePrincipal: (name) => ofPrincipal(name, "removed"),
};

/**
 * The master as before, but each change is in the audit log before it takes effect. Without `keep`,
 * the reports that the master cannot store are dropped.
 */
export function recordedMaster(
  master: MasterControl,
  principal: string | undefined,
  keep: KeepReport = (report) => master.record(report).catch(() => undefined),
): MasterControl {
  const trail: AuditTrail = {
    keep,
    doer: doerOf(principal),
    announce: (report) =>
      master.record(report).catch((error: unknown) => {
        if (error instanceof RecordsForbidden) return keep(report);
        throw error;
      }),
  };
  const commandsOf: MasterControl["commandsOf"] = (framework) =>
    replacing(master.commandsOf(framework), (commands, name) =>
      noting(commands, name, descriptionOf(framework, name), trail),
    );
  return replacing(master, (_master, name) =>
    name === "commandsOf" ? commandsOf : noting(master, name, descriptions[name as Change], trail),
  );
}

function descriptionOf(
  framework: CommandedFramework<object>,
  command: string,
): Describe | undefined {
  const done = ruleOf(framework, command)?.done;
  return done && ((...given) => ({ ...done(...given), role: framework.name }));
}

/** The object with other methods, which are made when they are asked for. */
function replacing<T extends object>(target: T, method: (target: T, name: string) => unknown): T {
  return new Proxy(target, { get: (_target, name) => method(target, String(name)) });
}

function noting(
  target: object,
  name: string,
  describe: Describe | undefined,
  trail: AuditTrail,
): unknown {
  const method: unknown = Reflect.get(target, name);
  if (typeof method !== "function") return method;
  if (!describe) return method.bind(target);
  return async (...given: never[]) =>
    audited(trail, describe(...given), (): unknown => Reflect.apply(method, target, given));
}

export function ofNode(name: string, done: string): Deed {
  return { kind: "node", name, text: `${done} node '${name}'` };
}

function ofRole(name: string, done: string): Deed {
  return { kind: "role", name, text: `${done} role '${name}'`, role: name };
}

function ofPrincipal(name: string, done: string): Deed {
  return { kind: "principal", name, text: `${done} principal '${name}'`, role: everyRole };
}

function ofCluster(text: string): Deed {
  return { kind: "cluster", name: "", text };
}
