import { UNKNOWN } from "../../plugin";
import { PlanRecord } from "../plan/record";
import type { Context } from "./engine-of";
import { checkMachine } from "./machine-needs";
import type { NodeModel, NodePlan } from "./schema/schema";

const ssh = { host: "server.invalid", port: 22, jump: { host: "jump.invalid", port: 22 } };
const node = {
  name: "n1",
  ssh,
  docker: null,
  firewall: null,
  encryption: null,
  network: null,
  docker_socket: "/run/docker.sock",
  config_hash: "a",
};
const bare =
  "user=0\ninstaller=apt\nmissing=libatomic.so.1\nmissing=nft\nmissing=rsync\nfirewall=ufw\n";

/** @returns the plan's warnings about a machine without Docker */
async function plan(changes: object, prior?: object, login = Promise.resolve()): Promise<string> {
  const connection = {
    platform: () => login,
    run: () => Promise.resolve({ stdout: bare }),
    engine: () => ({ whyDown: () => Promise.resolve("no such socket") }),
  };
  const use = (_target: unknown, _operation: unknown, act: (one: unknown) => unknown) =>
    act(connection);
  const warnings: string[] = [];
  const diagnostics = { warn: (_summary: string, detail: string) => warnings.push(detail) };
  const context = {
    diagnostics,
    providerData: { machines: { use }, plan: new PlanRecord() },
  } as unknown as Context;
  await checkMachine(context, { ...node, ...changes } as NodePlan, prior as NodeModel | undefined);
  return warnings.join();
}

it("names all that a new node's machine lacks in one warning", async () => {
  expect(await plan({})).toMatch(
    /docker.io ca-certificates libatomic1 nftables rsync\n.*ufw allow in on docker0/s,
  );
});

it("accepts a firewall without nft, and says nothing, if the apply prepares the machine", async () => {
  expect(await plan({ prepare: true, firewall: {} })).toBe("");
});

it("warns an existing node only when it changes, and not of its firewall", async () => {
  expect(await plan({}, node)).toBe("");
  const warning = await plan({ config_hash: "b" }, node);
  expect(warning).toContain("rsync is missing");
  expect(warning).not.toContain("ufw");
});

it("passes over a machine that is not known yet, or never answers", async () => {
  expect(await plan({ ssh: { ...ssh, host: UNKNOWN } })).toBe("");
  expect(await plan({}, undefined, new Promise(() => undefined))).toBe("");
});

it("refuses to prepare the machine that deploys", async () => {
  await expect(plan({ ssh: null, prepare: true })).rejects.toThrow("cannot be prepared");
});
