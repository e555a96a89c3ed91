import type { VolumeView } from "@covey/agent/contract";
import type { LostServers } from "../plan/record";
import { ofData, ofMajority } from "./lost-servers";

const voters = ["n1", "n2", "n3"];

interface Plan extends Partial<Record<"replaced" | "moved" | "removed" | "dead", string[]>> {
  readonly volumes?: VolumeView[];
}

function lostBy({ replaced, moved, removed, dead = [], volumes = [] }: Plan): LostServers {
  const members = [...voters, "n4"].map((name) => ({
    ...{ name, address: "" },
    status: dead.includes(name) ? ("dead" as const) : ("alive" as const),
  }));
  const sets = { replaced: new Set(replaced), moved: new Set(moved), removed: new Set(removed) };
  return { members, volumes, voters, ...sets };
}

function volume(nodes: string[], spec: object = {}, first: object = {}): VolumeView {
  const members = nodes.map((node, member) => ({ node, member, state: "claimed", ...first }));
  return {
    declared: true,
    spec: { name: "data", members: nodes.length, ...spec },
    members,
  } as never;
}

it.each<[string, Plan, boolean]>([
  ["one voter and a worker", { replaced: ["n1", "n4"] }, false],
  ["two voters", { replaced: ["n1", "n2"] }, true],
  ["a voter, and moves another", { replaced: ["n1"], moved: ["n2"] }, true],
  ["a voter, and removes another", { replaced: ["n1"], removed: ["n2"] }, true],
  ["a voter while another is dead", { replaced: ["n1"], dead: ["n2"] }, true],
  ["dead voters only", { replaced: ["n1", "n2"], dead: ["n1", "n2"] }, false],
  ["nothing, and destroys all", { removed: voters }, false],
])("a plan that replaces %s", (_, plan, isRefused) => {
  expect(ofMajority(lostBy(plan), plan.removed ?? []).length > 0).toBe(isRefused);
});

const copyOn = (node: string) => ({ standby: { copy: { node } } });
const dead = ["n1"];

describe.each(["replaced", "removed"])("a server that is %s", (how) => {
  it.each<[string, Plan, string]>([
    ["lives, with a volume", { volumes: [volume(["n1"], {}, copyOn("n2"))] }, "--move-volumes"],
    ["lives, without one", { volumes: [volume(["n2"], {}, copyOn("n1"))] }, ""],
    ["mounts a storage", { volumes: [volume(["n1"], {}, { storage: "ceph" })] }, ""],
    ["is dead, with the only copy", { dead, volumes: [volume(["n1"])] }, "covey forget n1"],
    ["is forgotten", { dead, volumes: [volume(["n1"], {}, { state: "lost" })] }, ""],
    ["is dead, with a standby copy", { dead, volumes: [volume(["n1"], {}, copyOn("n2"))] }, ""],
    [
      "is dead, and that of the standby copy goes too",
      { dead, [how]: ["n1", "n4"], volumes: [volume(["n1"], {}, copyOn("n4"))] },
      "covey forget n1",
    ],
    ["is dead, with a replica", { dead, volumes: [volume(voters)] }, ""],
    ["is dead, with a shard", { dead, volumes: [volume(voters, { essential: true })] }, "forget"],
  ])("and %s", (_, plan, way) => {
    const found = ofData(lostBy({ [how]: ["n1"], ...plan }), () => 3);
    expect(found.map(({ detail }) => detail)).toEqual(way ? [expect.stringContaining(way)] : []);
  });
});

it("lets a server go together with its volume", () => {
  expect(ofData(lostBy({ removed: ["n1"], volumes: [volume(["n1"])] }), () => 0)).toEqual([]);
});
