/**
 * Every route that is no GET must leave an entry. Marathon's, Chronos' and Mesos' APIs reach the
 * master only through the same commands, and `recorded-master.ts` lets the compiler check the rest.
 */
import { AgentClient } from "../../../test/benches/console-client";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { samplePrincipal } from "../../../test/fakes/principals";
import { unchangedSecrets } from "../../../test/fakes/secrets";
import type { Route } from "../../contract/route";
import { api } from "../../contract/routes";
import { builtInFrameworks } from "../../frameworks/built-in";
import { ruleOf } from "../../ports/control";

type ByRoute<T> = Partial<Record<keyof typeof api, T>>;

const withoutEntry: ByRoute<string> = {
  consoleTicket: "a session has no rights of its own, and its changes have entries",
  dryRun: "it changes nothing",
  judgeSurvival: "it changes nothing",
  planRestore: "it changes nothing",
  runSelfTest: "it changes nothing, and the node runs the same test by itself",
  callBack: "it changes nothing",
  uploadBackup: "a file has no effect before the restore",
  putPiece: "a layer has no effect before putImage",
  continueImport: "beginImport has the entry",
  putOwner: "the create that follows has the entry",
  deleteOwner: "the removal before it has the entry",
  reportAudit: "it writes entries",
};

const task = { name: "x", image: "web:1", cpus: 1, memMiB: 32, env: { PASSWORD: "hunter2" } };

/** A valid body for each route that needs one. */
const bodies: ByRoute<object> = {
  putShutdown: { nodes: ["n1"] },
  putVoters: { names: ["n1"] },
  putFence: { cloud: "hetzner", secret: "hunter2", servers: [{ node: "n1", id: "1" }] },
  putSurvival: { servers: 1 },
  putService: { ...task, provision: { secrets: { password: "hunter2" } } },
  putJob: task,
  startOneOff: { command: ["login", "hunter2"], env: { PASSWORD: "hunter2" }, key: "a" },
  startServiceOneOff: { command: ["login", "hunter2"], env: { PASSWORD: "hunter2" }, key: "a" },
  backfill: { from: "2026-01-01T00:00:00Z", to: "2026-01-02T00:00:00Z" },
  putImage: { name: "x", source: "a".repeat(64), configs: ["{}"] },
  revokeNode: { beforeMs: 1 },
  buildImage: { source: "a", platforms: ["linux/amd64"], files: {}, args: { A: "hunter2" } },
  putVolume: { name: "x", sizeMiB: 64 },
  actOnVolume: { action: "snapshot" },
  beginImport: {},
  putRepository: { repository: "s3:example.test/backups", password: "hunter2", joinKey: "hunter2" },
  restore: { backup: `sha256:${"a".repeat(64)}`, mark: "a", key: "a" },
  putNotify: { receivers: [{ url: "https://example.test/hunter2" }] },
  putRole: { name: "x" },
  putPrincipal: { name: "x", tokens: ["a".repeat(64)] },
};

let agents: ThreeAgents;

beforeAll(async () => {
  agents = await ThreeAgents.start({ secrets: unchangedSecrets });
  agents.principals.take([samplePrincipal("ann", { operate: ["/"] })]);
  // The entry comes before the command, so the commands need not work.
  const commands = new Proxy({}, { get: () => () => ({}) });
  agents.at("n1").control.commandsOf = () => commands as never;
});

afterAll(() => agents.close());

const changing = Object.entries<Route>(api).filter(
  ([name, { method }]) => method !== "GET" && !(name in withoutEntry),
);

test.each(changing)("%s leaves an entry with its caller, and no secret", async (name, route) => {
  const { url, control } = agents.at("n1");
  control.noted = [];
  const path = route.url.replace(":run", "1").replaceAll(/:\w+/g, "x");
  const { body } = await AgentClient.withToken(url, agents.ca, "token-of-ann").ask(path, {
    method: route.method,
    body: bodies[name as keyof typeof api],
  });
  expect(control.noted[0]?.by ?? `no entry, and the answer ${JSON.stringify(body)}`).toBe("ann");
  expect(JSON.stringify(control.noted)).not.toContain("hunter2");
});

test("each command that needs more than the right to read describes its entry", () => {
  const silent = builtInFrameworks.flatMap((framework) =>
    Object.keys(framework.rules).filter((command) => {
      const rule = ruleOf(framework, command);
      return rule?.right !== "read" && !rule?.done;
    }),
  );
  expect(silent.sort()).toEqual([
    "claim",
    "continueImport",
    "download",
    "oneOff",
    "planRestore",
    "prepareChange",
    "putPiece",
    "routes",
    "scopes",
    "setImageOwner",
    "setJobOwner",
    "setServiceOwner",
    "setSettingOwner",
    "setVolumeOwner",
    "upload",
  ]);
});
