import { FakeControl } from "../../../test/fakes/control";
import { knownPrincipals, samplePrincipal } from "../../../test/fakes/principals";
import { consoleActions, mayExec } from "../../contract/console";
import { builtInFrameworks } from "../../frameworks/built-in";
import type { Principal } from "../../model/principal";
import { ControlError } from "../../ports/control";
import { principalAccess, wholeAccess } from "./access";
import { guardedMaster } from "./guarded-master";
import { identityOf } from "./identity";

const accessWith = (rights: Principal["rights"]) =>
  principalAccess("ann", knownPrincipals(samplePrincipal("ann", rights)));

/** Whether the guard lets the call through to a master that has every command. */
async function reaches(call: (reached: () => void) => unknown): Promise<boolean> {
  let isReached = false;
  try {
    await call(() => (isReached = true));
  } catch (error) {
    if (!(error instanceof ControlError) || error.fault !== "forbidden") throw error;
  }
  return isReached;
}

test.each<Principal["rights"]>([
  {},
  { read: ["/"] },
  { read: ["services"], launch: ["jobs"] },
  { launch: ["services", "volumes"] },
  { operate: ["services"] },
  { operate: ["/"] },
])("with the rights %j, the identity promises exactly what the guard allows", async (rights) => {
  const access = accessWith(rights);
  const allowed: Record<string, boolean> = {};
  for (const [role, names] of Object.entries(consoleActions))
    for (const name of names)
      allowed[name] = await reaches((reached) => {
        const master = Object.assign(new FakeControl(), {
          commandsOf: () => ({ [name]: reached }),
        });
        const framework = builtInFrameworks.find((one) => one.name === role)!;
        const commands = guardedMaster(master, access).commandsOf(framework);
        return Reflect.apply(Reflect.get(commands, name) as () => unknown, commands, [
          "web",
          { args: [], env: {} },
        ]);
      });
  allowed["drain"] = await reaches(async (reached) => {
    await guardedMaster(new FakeControl(), access).drain("n1", 0);
    reached();
  });
  expect(identityOf(access, builtInFrameworks).may).toEqual(allowed);
});

test("the cluster's token may do everything", () => {
  const identity = identityOf(wholeAccess(), builtInFrameworks);
  expect(new Set(Object.values(identity.may))).toEqual(new Set([true]));
  expect(mayExec(identity, "eng")).toBe(true);
});

test("a terminal needs the right to launch in the task's role", () => {
  const identity = identityOf(accessWith({ read: ["/"], launch: ["eng"] }), builtInFrameworks);
  expect([mayExec(identity, "eng/spark"), mayExec(identity, "services")]).toEqual([true, false]);
});

test("only an operator of all roles gets more of the cluster's backups than their list", async () => {
  const framework = builtInFrameworks.find(({ name }) => name === "backups")!;
  const access = accessWith({ read: ["/"], launch: ["/"], operate: ["backups"] });
  const allowed: string[] = [];
  for (const name of Object.keys(framework.rules))
    await reaches(() => {
      const master = Object.assign(new FakeControl(), {
        commandsOf: () => ({ [name]: () => allowed.push(name) }),
      });
      const commands = guardedMaster(master, access).commandsOf(framework);
      return Reflect.apply(Reflect.get(commands, name) as () => unknown, commands, [{}]);
    });
  expect(allowed).toEqual(["backup", "backups", "backupProblems"]);
});
