import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer, type Server } from "node:tls";
import { TestAuthority } from "../../../test/fakes/certificates";
import { hearKnocks, knocker } from "./knock";

const [voter, newcomer] = ["127.77.93.1", "127.77.93.2"];
let ours: TestAuthority;
let theirs: TestAuthority;
let server: Server;
let port: number;
let admitted: string[];
const removed = () => undefined;

beforeAll(async () => {
  // Both have one name, so only the signature tells them apart.
  [ours, theirs] = await Promise.all([TestAuthority.make(), TestAuthority.make()]);
  const { cert, key } = await ours.issue("voter", voter);
  server = createServer({ cert, key, requestCert: true, rejectUnauthorized: false });
  server.on(
    "secureConnection",
    hearKnocks(
      ours,
      (address) => admitted.push(address),
      (name) => name === "removed",
    ),
  );
  server.on("secureConnection", (socket) => socket.on("error", () => undefined).end());
  await once(server.listen(0, voter), "listening");
  ({ port } = server.address() as AddressInfo);
});
beforeEach(() => {
  admitted = [];
});
afterAll(() => {
  server.close();
});

it("tells each of two nodes the other's address", async () => {
  const tls = await ours.issue("new", newcomer);
  const heard = once(server, "secureConnection");
  expect(await knocker({ tls, address: newcomer, port, removed })(voter)).toBe(voter);
  await heard;
  expect(admitted).toEqual([newcomer]);
});

it("admits neither a node of another cluster nor a client without a certificate", async () => {
  for (const shown of [await theirs.issue("new", newcomer), {}]) {
    const heard = once(server, "secureConnection");
    const client = connect({ ...shown, ca: ours.ca, host: voter, port }).resume();
    await Promise.all([heard, once(client, "close")]);
  }
  expect(admitted).toEqual([]);
});

it("tells a removed node so, and does not admit it", async () => {
  const tls = await ours.issue("removed", newcomer);
  await new Promise<void>(
    (removed) => void knocker({ tls, address: newcomer, port, removed })(voter),
  );
  expect(admitted).toEqual([]);
});

it("does not trust a server of another cluster", async () => {
  const tls = await theirs.issue("new", newcomer);
  await expect(knocker({ tls, address: newcomer, port, removed })(voter)).rejects.toThrow(
    /certificate/,
  );
});
