import { waitFor } from "../../../../scripts/wait";
import { AgentClient } from "../../../test/benches/console-client";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { samplePrincipal, sha256 } from "../../../test/fakes/principals";
import { ControlError } from "../../ports/control";
import type { ActivityView } from "../../contract/console";

let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([
    samplePrincipal("ann", { operate: ["/"] }),
    samplePrincipal("bob", { launch: ["services"], read: ["services"] }),
    samplePrincipal("eve", {}),
  ]);
});

afterEach(() => agents.close());

const as = (principal?: string) =>
  AgentClient.withToken(
    agents.at("n1").url,
    agents.ca,
    principal ? `token-of-${principal}` : agents.token,
  );

async function activityFor(principal: string): Promise<string[]> {
  const { body } = await as(principal).ask("/v1/activity");
  return (body as ActivityView[]).map(({ by, cause, text }) => `${by ?? cause}: ${text}`);
}

test("changes are listed with who made them, for those who may see the thing, without secrets", async () => {
  const web = { name: "web", image: "web:1", cpus: 1, memMiB: 32, env: { PASSWORD: "hunter2" } };
  await as("bob").ask("/v1/services/web", { method: "PUT", body: web });
  await as().ask("/v1/nodes/n2/drain", { method: "POST" });
  const tokens = [sha256("secret")];
  await as("ann").ask("/v1/principals/ci", { method: "PUT", body: { name: "ci", tokens } });

  const ofNode = "token: drained node 'n2'";
  const ofService = "bob: deployed service 'web'";
  expect(await activityFor("ann")).toEqual(["ann: set principal 'ci'", ofNode, ofService]);
  expect(await activityFor("bob")).toEqual([ofNode, ofService]);
  expect(await activityFor("eve")).toEqual([ofNode]);
  const stored = JSON.stringify(agents.at("n1").control.noted);
  expect([stored.includes("hunter2"), stored.includes(tokens[0]!)]).toEqual([false, false]);
});

test("reads, refusals and failures are no activity", async () => {
  await as("bob").ask("/v1/services");
  await as("bob").ask("/v1/master/transfer", { method: "POST" });
  await as("bob").ask("/v1/services/none/restart", { method: "POST" });
  expect(await activityFor("ann")).toEqual([]);
  expect((await as("ann").ask("/v1/audit")).body).toMatchObject({
    entries: [{ by: "bob", text: "restarted service 'none'", outcome: "failed" }],
  });
  expect(await as("bob").ask("/v1/audit")).toMatchObject({ status: 403 });
});

test("not even an operator can write an entry in another's name", async () => {
  const report = { kind: "task", name: "web.1", text: "ran a command", by: "bob" };
  const body = { reports: [{ ...report, key: "k", cause: "principal", outcome: "done" }] };
  expect(await as("ann").ask("/v1/audit", { method: "POST", body })).toMatchObject({
    status: 403,
  });
  expect(await activityFor("ann")).toEqual([]);
});

test("without the store, a change is refused, but an urgent one is made and reported later", async () => {
  const master = agents.at("n1");
  const { control } = master;
  control.recordFails = new ControlError("store-unavailable", "No cluster leader");
  const post = async (path: string) => (await as("ann").ask(path, { method: "POST" })).status;
  expect(await post("/v1/nodes/n2/drain")).toBe(503);
  expect(control.calls.join()).not.toContain("drain");
  expect([await post("/v1/master/transfer"), await post("/v1/agent/recover-consul")]).toEqual([
    200, 200,
  ]);

  await master.restart();
  agents.elect("n3");
  await waitFor("the entries", () => agents.at("n3").control.noted[1]);
  expect(agents.at("n3").control.noted).toMatchObject([
    { by: "ann", text: "recovered Consul on node 'n1'", outcome: "done" },
    { by: "ann", text: "asked the master to hand over", outcome: "done" },
  ]);
});
