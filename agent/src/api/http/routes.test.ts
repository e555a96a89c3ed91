import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { FastifyInstance } from "fastify";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { unchangedSecrets } from "../../../test/fakes/secrets";
import { httpsExchange } from "../../client/index";
import { Rounds } from "../../contract/client/rounds";
import * as requests from "../../contract/requests";
import type { Route } from "../../contract/route";
import { api } from "../../contract/routes";

const table = Object.entries<Route>(api);
const served = new Set<string>();
let agents: ThreeAgents;
let rounds: Rounds;

function noteRoutes(message: unknown): void {
  (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", ({ method, url }) => {
    if (method !== "HEAD" && url.startsWith("/v1/")) served.add(`${String(method)} ${url}`);
  });
}

beforeAll(async () => {
  subscribe("fastify.initialization", noteRoutes);
  agents = await ThreeAgents.start({ secrets: unchangedSecrets });
  unsubscribe("fastify.initialization", noteRoutes);
  const { token, ca } = agents;
  const endpoints = [agents.at("n1").url];
  rounds = new Rounds({ endpoints, token, exchange: httpsExchange(ca), timeoutMs: 10_000 });
});
afterEach(() => jest.restoreAllMocks());
afterAll(() => {
  rounds.close();
  return agents.close();
});

it("serves the routes of the table below /v1, and no others", () => {
  expect([...served].sort()).toEqual(table.map(([, one]) => `${one.method} ${one.url}`).sort());
});

it.each(table.filter(([, { body, query }]) => body ?? query))(
  "%s refuses input by the schema that the table names",
  async (_name, { method, url, body, query }) => {
    const spies = Object.entries(requests).map(([name, schema]) => ({
      name,
      spy: jest.spyOn(schema, "safeParse"),
    }));
    const path = url.replaceAll(/:\w+/g, "web") + (query ? "?unknown=1" : "");
    const call = { method, path, body: body && { unknown: 1 }, of: "agent", once: true } as const;
    await expect(rounds.call(call, undefined)).rejects.toMatchObject({ problem: { status: 400 } });
    const used = spies.filter(({ spy }) => spy.mock.calls.length > 0);
    expect(used.map(({ name }) => name)).toEqual([body ?? query]);
  },
);
