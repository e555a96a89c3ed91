/** The plan of servers that another provider replaces, while their cluster does not answer. */
import { UNKNOWN } from "../../src/plugin";
import { Driver, joinKey, type Model, type Outcome } from "./driver";

const voters = { n1: "127.77.9.1", n2: "127.77.9.2", n3: "127.77.9.3" };

function config(name: keyof typeof voters, more: Model = {}): Model {
  const ssh = { host: voters[name], port: 1 };
  return { name, cluster: joinKey(voters), address: voters[name], ssh, ...more };
}

/** No machine is needed: a plan without unknown values is the state that its apply would leave. */
async function installed(name: keyof typeof voters, more: Model): Promise<Outcome> {
  const own = config(name, more);
  const { planned } = await new Driver("covey_node").plan({
    ...own,
    ssh: { host: UNKNOWN, port: 1 },
  });
  const { ssh } = planned as { ssh: Model };
  const hashes = { config_hash: "0", runtime_hash: "0" };
  const state = { ...(planned as Model), ...hashes, ssh: { ...ssh, host: voters[name] } };
  return { prior: { state } } as unknown as Outcome;
}

async function refusalOf(before: Model, after: Model, names: (keyof typeof voters)[]) {
  const terraform = new Driver("covey_node");
  const errors: string[] = [];
  for (const name of names) {
    const { diagnostics } = await terraform.plan(
      config(name, after),
      await installed(name, before),
    );
    for (const { severity, summary } of diagnostics) if (severity === "error") errors.push(summary);
  }
  return errors;
}

const newHost = { ssh: { host: UNKNOWN, port: 1 } };
const refused = ["The plan would replace the servers of too many voters"];

it.each<[string, Model, Model]>([
  ["an id", { machine_id: "i-1" }, { machine_id: UNKNOWN, ...newHost }],
  ["an SSH host", {}, newHost],
  ["an address, and so the cluster's key", {}, { address: UNKNOWN, cluster: UNKNOWN, ...newHost }],
])("notices new servers by %s that is not known yet", async (_, before, after) => {
  expect(await refusalOf(before, after, ["n1"])).toEqual([]);
  expect(await refusalOf(before, after, ["n1", "n2", "n3"])).toEqual(refused);
});

it("lets all servers get new addresses if their ids stay, as its advice says", async () => {
  expect(await refusalOf({}, { machine_id: "i-1", ...newHost }, ["n1", "n2", "n3"])).toEqual([]);
});
