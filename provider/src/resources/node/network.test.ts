import type { Connection } from "../../connection";
import type { Context } from "./engine-of";
import { checkNetwork, planNetwork } from "./network";
import type { NodeModel } from "./schema/schema";

const usual = { range: null, isolation: null };
const lan = "default via 10.0.0.1 dev eth0\n10.0.0.0/24 dev eth0 proto 2 scope 253 src 10.0.0.5\n";

function machine(answers: Partial<Record<"ip" | "ss" | "uname", string>>): Connection {
  const all: Record<string, string> = { ip: lan, ss: "", uname: "6.1.0-18-amd64\n", ...answers };
  const run = (_: string, words: string[]) =>
    Promise.resolve({ code: 0, stdout: all[words[2] ?? ""] });
  return { description: "root@n1", run } as unknown as Connection;
}

it.each([
  ["its route to 10.217.0.0/24 on eth1", { ip: "10.217.0.0/24 dev eth1 proto 2\n" }],
  ["its route to 10.0.0.0/8 on ens10", { ip: "10.0.0.0/8 via 10.0.0.1 dev ens10 proto 16\n" }],
  ["its route to 10.218.1.1 on tailscale0", { ip: "10.218.1.1 dev tailscale0 table 52\n" }],
  ["its route to 10.216.0.9 on lo", { ip: "2 10.216.0.9 dev lo table 255 proto 2\n" }],
  ["its connection with 10.219.0.7", { ss: "0 0 10.0.0.5:22 10.219.0.7:50112\n" }],
  [
    "its connection with 10.219.0.7",
    { ss: "0 0 [::ffff:10.0.0.5]:22 [::ffff:10.219.0.7]:50112 \n" },
  ],
])(
  "refuses a range that overlaps %s, and takes the one that it suggests",
  async (clash, answers) => {
    const refusal = await checkNetwork(machine(answers), usual, undefined).catch(String);
    expect(refusal).toContain(
      `On root@n1, the cluster network's range 10.216.0.0/14 overlaps ${clash}`,
    );
    const [, range = ""] = /range: "(.*)"/.exec(refusal ?? "") ?? [];
    await checkNetwork(machine(answers), { ...usual, range }, undefined);
    expect(range).not.toBe("");
  },
);

it.each([
  ["a VPN's halves of the default route", { ip: "0.0.0.0/1 via 10.8.0.1 dev tun0\n" }],
  [
    "Covey's own routes and connections",
    {
      ip: "10.216.0.0/14 dev covey-wg proto 74 metric 1\n7 10.216.0.0/14 proto 74\n10.216.4.0/22 dev br-covey-tasks\n",
      ss: "0 0 10.0.0.5:4000 10.216.8.3:80\n",
    },
  ],
])("takes a range beside %s", async (_, answers) => {
  await expect(checkNetwork(machine(answers), usual, undefined)).resolves.toBeUndefined();
});

it.each(["scopes", "enforce"])(
  "refuses %s on a kernel before 5.9, where a report works",
  async (isolation) => {
    const old = machine({ uname: "5.4.0-216-generic\n" });
    await expect(checkNetwork(old, { ...usual, isolation }, usual)).rejects.toThrow(
      'set isolation to "report"',
    );
    await checkNetwork(old, { ...usual, isolation: "report" }, usual);
    await checkNetwork(machine({ uname: "5.10.0\n" }), { ...usual, isolation }, usual);
  },
);

describe("the plan", () => {
  const node = (network: object | null, encryption: object | null = {}) =>
    ({ name: "n1", status: "alive", encryption, network }) as unknown as NodeModel;
  const warningsOf = (plan: NodeModel, prior: NodeModel): string[] => {
    const warnings: string[] = [];
    const context = { diagnostics: { warn: (summary: string) => warnings.push(summary) } };
    planNetwork(context as unknown as Context, plan, prior);
    return warnings;
  };

  it("refuses the network without encryption, and another range without a switch", () => {
    const other = node({ ...usual, range: "10.120.0.0/16" });
    expect(() => warningsOf(node(usual, null), node(null))).toThrow(
      "cannot have this cluster network",
    );
    expect(() => warningsOf(other, node(usual))).toThrow("cannot have this cluster network");
    expect(warningsOf(other, node(null))).toEqual([]);
    expect(warningsOf(node({ ...usual, range: "10.216.0.0/14" }), node(usual))).toEqual([]);
  });

  it("warns of a switch off, which concerns other stacks too", () => {
    expect(warningsOf(node(null), node(usual))).toEqual([
      "The deploy switches the cluster network off",
    ]);
    expect(warningsOf(node(null), node(null))).toEqual([]);
  });

  it("warns of enforcing without a report", () => {
    const enforced = node({ ...usual, isolation: "enforce" });
    expect(warningsOf(enforced, node(usual))).toHaveLength(1);
    expect(warningsOf(enforced, node({ ...usual, isolation: "report" }))).toEqual([]);
  });
});
