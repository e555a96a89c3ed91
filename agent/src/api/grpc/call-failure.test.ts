import { once } from "node:events";
import { TestAuthority } from "../../../test/fakes/certificates";
import { silentLog as log } from "../../../test/fakes/silent-log";
import type { DataSource } from "../../model/volume/order";
import { isUnknownCall } from "./call-failure";
import { createMasterDialer, type DialerOptions } from "./dialer";
import { type GrpcServer, startGrpc } from "./gate";
import { PeerClient } from "./peer-client";
import { serve } from "./peer-server";
import { jsonCall } from "./peer-service";
import { stopService } from "./route-service";
import { volumeService } from "./volume-service";

const [address, nobody] = ["127.79.1.70", "127.79.1.71"];
const failed = (at: string): string => `the call to the agent at ${at} failed: `;
let server: GrpcServer;
let options: DialerOptions;

const endpointOf = (at: string) => [at, server.port] as const;

function failure(caller: DialerOptions, at: string, name = "Order", workMs = 0): Promise<unknown> {
  const service = {
    name: volumeService.name,
    calls: { [name]: { ...jsonCall, workMs: () => workMs } },
  };
  const client = new PeerClient<Record<string, [object, object]>, unknown>(
    service,
    caller,
    endpointOf,
  );
  return client
    .call(at, name, {})
    .catch((error: unknown) => (error as Error).message)
    .finally(() => client.close());
}

beforeAll(async () => {
  options = { tls: await (await TestAuthority.make()).issue("n1", address), log };
  const served = serve(volumeService, {
    Order: () => {
      throw new Error("its disk is full");
    },
    Ask: () => new Promise<never>(() => undefined),
    Round: () => Promise.resolve({ changes: [] }),
  });
  server = await startGrpc({ address, port: 0, services: [served], ...options });
});
afterAll(() => server.close());

test("an agent that lacks a whole service is told from one that is down", async () => {
  const client = new PeerClient(stopService, options, endpointOf);
  const lacksIt = (at: string) =>
    client.call(at, "OpenRequests", { service: "web", servers: [] }).catch(isUnknownCall);
  expect([await lacksIt(address), await lacksIt(nobody)]).toEqual([true, false]);
  client.close();
});

describe("a failed call to another agent says in plain words", () => {
  test("that nobody listens, for each kind of call", async () => {
    const refused = `${failed(nobody)}nothing listens on its port (connect ECONNREFUSED ${nobody}:${server.port})`;
    expect(await failure(options, nobody)).toBe(refused);
    await expect(createMasterDialer(options).askKeys(nobody, server.port)).rejects.toThrow(refused);
    const stream = new PeerClient(volumeService, options, endpointOf).stream(
      nobody,
      "Read",
      {} as DataSource,
    );
    expect(await once(stream, "error")).toMatchObject([{ message: refused }]);
    stream.destroy();
  });

  test("why that agent refused", async () => {
    expect(await failure(options, address)).toBe(`${failed(address)}its disk is full`);
  });

  test("that it does not know the request", async () => {
    expect(await failure(options, address, "Later")).toMatch(/^the agent .* too old/);
  });

  test("that its certificate is not trusted", async () => {
    const tls = await (await TestAuthority.make("other")).issue("n2", address);
    expect(await failure({ tls, log }, address)).toMatch(/failed: the TLS handshake/);
  });

  test("that it was too slow", async () => {
    expect(await failure(options, address, "Ask", -9900)).toBe(
      `the agent at ${address} did not answer within 0.1 s`,
    );
  });
});
