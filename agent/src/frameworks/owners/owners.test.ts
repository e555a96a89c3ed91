/** The routes for owners, through a real API server and its checks of rights. */
import { AgentClient } from "../../../test/benches/console-client";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { samplePrincipal } from "../../../test/fakes/principals";
import { systemClock } from "../../adapters/system/clock";
import type { FrameworkHost } from "../../ports/framework";
import { OwnersFramework } from "./owners";

const owner = { id: "1", stack: "shop" };
const records = new Map<string, string>();
let agents: ThreeAgents;

beforeAll(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([
    samplePrincipal("operator", { operate: ["/"] }),
    samplePrincipal("ann", { launch: ["services"], read: ["services"] }),
  ]);
  const host = {
    clock: systemClock,
    after: () => undefined,
    desired: () => ({}),
    records: {
      read: () => Promise.resolve(records),
      write(changes: ReadonlyMap<string, string | undefined>) {
        for (const [key, text] of changes)
          if (text === undefined) records.delete(key);
          else records.set(key, text);
        return Promise.resolve();
      },
    },
  };
  const { commands } = new OwnersFramework(host as unknown as FrameworkHost);
  agents.at("n1").control.commandsOf = () => commands as never;
});
beforeEach(() => records.clear());
afterAll(() => agents.close());

function ask(caller: string, method: "GET" | "PUT" | "DELETE", path = "") {
  const client = AgentClient.withToken(agents.at("n1").url, agents.ca, `token-of-${caller}`);
  return client.ask(`/v1/owners${path}`, { method, body: method === "PUT" ? owner : undefined });
}

it.each(["service/web", "role/eng%2Fweb.v2", "notify/notify"])(
  "keeps the owner of %s until it is removed",
  async (thing) => {
    expect((await ask("operator", "PUT", `/${thing}`)).status).toBe(204);
    expect((await ask("ann", "GET")).body).toEqual({ [decodeURIComponent(thing)]: owner });
    expect((await ask("operator", "DELETE", `/${thing}`)).status).toBe(204);
    expect((await ask("ann", "GET")).body).toEqual({});
  },
);

it.each([
  ["service", 204],
  ...["job", "volume", "image", "role", "framework", "notify", "backup"].map(
    (kind) => [kind, 403] as const,
  ),
  ["constructor", 400],
])("answers a principal who may launch only services, for the kind %s, with %d", async (...row) => {
  const [kind, status] = row;
  for (const method of ["PUT", "DELETE"] as const)
    expect((await ask("ann", method, `/${kind}/web`)).status).toBe(status);
});

it("lists the others beside a damaged record", async () => {
  await ask("operator", "PUT", "/service/web");
  records.set("of/service/api", "{");
  expect((await ask("ann", "GET")).body).toEqual({ "service/web": owner });
});
