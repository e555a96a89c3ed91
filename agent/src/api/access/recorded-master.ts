import { everyRole } from "../../model/principal";
import { ruleOf, type CommandedFramework, type MasterControl } from "../../ports/control";
import { doerOf, type Deed } from "../../ports/control/watch";

type Describe = (...given: never[]) => Deed;

type Descriptions = {
  readonly [Name in keyof MasterControl]?: (...given: Parameters<MasterControl[Name]>) => Deed;
};

/** The words for each change. They name things, and repeat no value that could be a secret. */
const descriptions: Descriptions = {
  drain: (name) => ofNode(name, "drained"),
  undrain: (name) => ofNode(name, "ended the drain of"),
  forget: (name) => ofNode(name, "forgot"),
  deactivate: (name) => ofNode(name, "deactivated"),
  reactivate: (name) => ofNode(name, "reactivated"),
  changeReserved: (name) => ofNode(name, "changed the reservations on"),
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

/** The master as before, but each change that succeeds is noted in the activity log. */
export function recordedMaster(
  master: MasterControl,
  principal: string | undefined,
): MasterControl {
  const note = (deed: Deed): void => master.note(deed, doerOf(principal));
  const special: Partial<MasterControl> = {
    commandsOf: (framework) =>
      replacing(master.commandsOf(framework), (commands, name) =>
        noting(commands, name, descriptionOf(framework, name), note),
      ),
    // Noted before it happens, because this master cannot note anything afterwards.
    transfer: (to) => {
      note(ofCluster(`asked the master to hand over${to === undefined ? "" : ` to ${to}`}`));
      return master.transfer(to);
    },
  };
  return replacing(
    master,
    (_master, name) =>
      special[name as keyof MasterControl] ??
      noting(master, name, descriptions[name as keyof MasterControl], note),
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
  note: (deed: Deed) => void,
): unknown {
  const method: unknown = Reflect.get(target, name);
  if (typeof method !== "function") return method;
  if (!describe) return method.bind(target);
  return async (...given: never[]): Promise<unknown> => {
    const answer: unknown = await Reflect.apply(method, target, given);
    note(describe(...given));
    return answer;
  };
}

function ofNode(name: string, done: string): Deed {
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
