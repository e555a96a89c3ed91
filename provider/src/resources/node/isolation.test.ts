import { balancerEnv } from "@covey/agent/contract";
import { PluginError } from "../../plugin";
import { hostDefaults } from "./defaults";
import { type Living, refuseUnreportedIsolation } from "./isolation";
import type { NodeModel } from "./schema/schema";

/** undefined: the node has no block `network`. null: the block has no mode. */
function node(isolation?: string | null): NodeModel {
  const network = isolation === undefined ? null : { range: null, isolation };
  const unset = { firewall: null, encryption: null, without: null, prepare: null };
  return { ...unset, status: "alive", ssh: { user: "root" }, network } as unknown as NodeModel;
}

/** Each is `NAME STACK` or `NAME STACK SCOPE`. */
function cluster(...services: string[]): Living {
  const rows = services.map((one) => one.split(" "));
  return {
    services: rows.map(([name = "", , scope]) => ({
      name,
      scope,
      env: name === "front" ? balancerEnv() : {},
    })),
    jobs: [{ name: "covey-backup", env: {} }],
    owners: Object.fromEntries(
      rows.map(([name, stack = ""]) => [`service/${name}`, { id: name ?? "", stack }]),
    ),
  };
}

function refusalOf(config: NodeModel, prior: NodeModel | undefined, living: Living | undefined) {
  const plan = { ...config, ...hostDefaults(config, config.ssh) };
  return refuseUnreportedIsolation({ config, plan, prior }, () => Promise.resolve(living)).then(
    () => "",
    (error: unknown) => (error instanceof PluginError ? error.detail : String(error)),
  );
}

const stages = cluster("web acme prod", "test acme staging");

it("plans the isolation of scopes for a server that names none", () => {
  for (const config of [node(), node(null)])
    expect(hostDefaults(config, config.ssh).network).toMatchObject({ isolation: "scopes" });
});

it.each([
  ["nothing", cluster()],
  ["one stack without scopes", cluster("web acme", "db acme")],
  ["one scope behind a load balancer", cluster("web acme prod", "front acme")],
])("flips a living cluster that has %s", async (_, living) => {
  expect(await refusalOf(node(), node(null), living)).toBe("");
});

it.each([
  ["has 2: scope 'prod', scope 'staging'", stages],
  ["has 2: scope 'prod', stack 'acme'", cluster("web acme prod", "db acme")],
  ["has 2: stack 'acme', stack 'blog'", cluster("web acme", "posts blog")],
  ["has no master that answers", undefined],
])("refuses one that %s, and takes each line that it offers", async (words, living) => {
  for (const prior of [node(), node(null), node("off")]) {
    const refusal = await refusalOf(node(), prior, living);
    expect(refusal).toContain(words);
    const offered = [...refusal.matchAll(/isolation: "(\w+)"/g)].map(([, mode]) => mode);
    expect(offered).toEqual(["report", "scopes", "off"]);
    for (const mode of offered) expect(await refusalOf(node(mode), prior, living)).toBe("");
  }
});

it("flips after a report, and has nothing to ask of a new node", async () => {
  for (const prior of [node("report"), node("scopes"), node("enforce"), undefined])
    expect(await refusalOf(node(), prior, stages)).toBe("");
});
