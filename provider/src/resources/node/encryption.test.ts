import { nodePaths } from "../../connection";
import type { Connection } from "../../connection";
import scripts from "../../connection/prepare/generated.json";
import { UNKNOWN } from "../../plugin";
import { planEncryption } from "./encryption";
import { PlanRecord } from "../plan/record";
import type { Context } from "./engine-of";
import { rulesLeftBy } from "./firewall";
import { checkMachine, prepareMachine } from "./machine-needs";
import type { NodeModel } from "./schema/schema";

const ssh = { host: "server.invalid", port: 22, jump: null };
const usual = {
  id: "prod/n1",
  name: "n1",
  ssh,
  docker: null,
  firewall: {},
  encryption: {},
  network: null,
  status: "alive",
  data_dir: "/data",
};
const node = (changes: object = {}) => ({ ...usual, ...changes }) as unknown as NodeModel;
const debian = "user=0\ninstaller=apt\nidentity=one\n";
const deviceOf = (owner: string) => `7: covey-wg: <UP> alias covey_${owner}_encryption`;
const socket = "  12: 0100007F:1D13 00000000:0000 07";

type Answers = Partial<Record<"survey" | "trial" | "link" | "cat" | "file", string>>;

/** Each installation takes the machine to its next answers. */
function machine(...stages: Answers[]) {
  const [installed, commands, warnings]: [string[], string[], string[]] = [[], [], []];
  const answer = (words: string[]): string | undefined => {
    const { survey = debian, trial, link, cat } = stages[installed.length] ?? {};
    commands.push(words.slice(2).join(" "));
    if (words.includes(scripts.detached)) installed.push(words.slice(4).join(" "));
    if (words.includes(scripts.survey)) return survey;
    if (words.includes(scripts.wireguard)) return trial;
    return words.includes("link") ? link : cat;
  };
  const connection = {
    platform: () => Promise.resolve(),
    readFile: () => Promise.resolve(stages[0]?.file),
    run: (_: string, words: string[]) => Promise.resolve({ code: 0, stdout: answer(words) ?? "" }),
  } as unknown as Connection;
  const use = (_target: unknown, _operation: unknown, act: (one: unknown) => unknown) =>
    act(connection);
  const context = {
    log: { info: () => undefined },
    diagnostics: { warn: (summary: string) => warnings.push(summary) },
    providerData: { machines: { use }, plan: new PlanRecord() },
  } as unknown as Context;
  const plan = async (changes?: object, prior?: NodeModel) => {
    planEncryption(context, node(changes), prior);
    await checkMachine(context, node(changes), prior);
  };
  const apply = (changes?: object) => prepareMachine(context, connection, node(changes), false);
  return { connection, installed, commands, warnings, plan, apply };
}

const refusal = (text: string) => ({
  path: ["encryption"],
  detail: expect.stringContaining(text) as string,
});

it.each([
  ["Host.ssh", { ssh: null }],
  ["in a container", { ssh: null, docker: {} }],
  ["out of 'without'", { firewall: null }],
])("refuses a node's settings with '%s'", async (text, changes) => {
  await expect(machine().plan(changes)).rejects.toMatchObject(refusal(text));
});

it.each([
  ["install -y wireguard-tools iproute2\n", { survey: `${debian}missing=wg\nmissing=ip` }, false],
  ["Linux 5.6", { survey: "user=0\ninstaller=dnf", trial: "missing=wireguard-go" }, true],
  ["/dev/net/tun", { survey: `${debian}missing=wg`, trial: "lacks=tun" }, true],
  ["does not start", { trial: "lacks=start" }, true],
  ["route by port", { trial: "lacks=rules" }, true],
  ["node 'n1' of cluster 'test'", { link: deviceOf("test_n1") }, true],
  ["UDP port 7443", { cat: socket }, true],
])("refuses a machine with %j in plan and apply", async (text, answers, prepare) => {
  const { plan, apply, installed } = machine(answers);
  await expect(plan({ prepare })).rejects.toMatchObject(refusal(text));
  await expect(apply({ prepare })).rejects.toThrow(text);
  expect(installed).toEqual([]);
});

it("names the one line that a user without root needs, and accepts it", async () => {
  const { plan, apply } = machine({ survey: "user=1000" });
  const advice = /'sudo: true'.*set 'firewall: false'/;
  await expect(plan()).rejects.toMatchObject({ detail: expect.stringMatching(advice) as string });
  await expect(apply()).rejects.toThrow(advice);
  await expect(plan({ firewall: null, encryption: null })).resolves.toBeUndefined();
});

it.each([
  { id: "prod/n2", name: "n2" },
  { id: UNKNOWN, name: "n2" },
  { id: "live/n1", name: "n1" },
])("tells a renamed node to keep its names, and accepts those: %j", async (renamed) => {
  const answers = { link: deviceOf("prod_n1") };
  await expect(machine(answers).plan(renamed)).rejects.toMatchObject(
    refusal("node 'n1' of cluster 'prod'. If you have renamed that node or its cluster, keep"),
  );
  await expect(machine(answers).plan({ id: "prod/n1", name: "n1" })).resolves.toBeUndefined();
});

it("accepts the node's own device and ports", async () => {
  for (const id of ["prod/n1", UNKNOWN])
    await expect(
      machine({ link: deviceOf("prod_n1"), cat: socket }).plan({ id }),
    ).resolves.toBeUndefined();
  await expect(
    machine({ file: '{"encryption": {}}', cat: socket }).apply(),
  ).resolves.toBeUndefined();
});

it.each([ssh.host, "alias.invalid"])(
  "refuses a second node on the machine, as %s",
  async (host) => {
    const { plan } = machine();
    await plan();
    await plan();
    await expect(plan({ id: "prod/n2", name: "n2", ssh: { ...ssh, host } })).rejects.toMatchObject(
      refusal("'prod/n1' is on the same machine"),
    );
  },
);

it.each([
  ["", []],
  ["missing=wireguard-go", ["wireguard-go"]],
])("installs the tools, and after the trial %j also %j", async (trial, more) => {
  const { plan, apply, installed } = machine(
    { survey: `${debian}missing=ss\nmissing=wg\nmissing=ip` },
    { trial },
  );
  await plan({ prepare: true });
  await apply({ prepare: true });
  expect(installed).toEqual(["iproute2 wireguard-tools", ...more]);
});

it("does not look for WireGuard without encryption", async () => {
  const { apply, commands } = machine();
  await apply({ prepare: true, encryption: null });
  expect(commands.join()).not.toMatch(/\bwg\b|wireguard/);
});

it("warns if the firewall goes with the encryption", async () => {
  const { plan, warnings } = machine();
  await plan({ encryption: null, firewall: null }, node());
  expect(warnings).toContain("The deploy removes the firewall too");
});

it("warns only of a living node's switch", async () => {
  const { plan, warnings } = machine();
  await plan();
  await plan({}, node());
  await plan({}, node({ encryption: null }));
  await plan({ encryption: null }, node());
  expect(warnings).toEqual(["on", "off"].map((one) => `The deploy switches encryption ${one}`));
});

it.each([
  [{}, {}, true],
  [null, { file: "{}" }, true],
  [null, {}, false],
])(
  "with %j in the state and %j, removes table and device: %s",
  async (encryption, found, removes) => {
    const { connection, commands } = machine({ ...found, link: deviceOf("prod_n1") });
    const left = await rulesLeftBy(node({ encryption }), connection, nodePaths("/data"));
    await left.removeTunnel?.();
    expect(left.tables.some(({ table }) => table === "covey_prod_n1_encryption")).toBe(removes);
    expect(commands.includes("ip link del covey-wg")).toBe(removes);
  },
);
