import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { createRepeatableCall } from "./http";

const server = createServer((...all) => answer(...all));
let answer: RequestListener;
let asked: (number | undefined)[];
let ask: (deadlineMs?: number) => Promise<unknown>;

beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => server.close().closeAllConnections());

beforeEach(async () => {
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const call = createRepeatableCall({ address });
  ask = (deadlineMs = 30_000) => call({ method: "GET", path: "/", deadlineMs });
  asked = [];
  answer = ({ socket }, response) => response.end(String(asked.push(socket.remotePort)));
  await ask();
});

it("keeps the connection of a repeatable call", async () => {
  await ask();
  expect(asked).toEqual([asked[0], asked[0]]);
});

it("repeats a call whose kept connection Consul has closed, but only once", async () => {
  answer = ({ socket }) => {
    asked.push(socket.remotePort);
    socket.destroy();
  };
  await expect(ask()).rejects.toMatchObject({ code: "unreachable" });
  expect(asked.map((port) => port === asked[0])).toEqual([true, true, false]);
});

it("answers after Consul's restart", async () => {
  server.closeAllConnections();
  expect(await ask()).toMatchObject({ status: 200, text: "2" });
});

it("answers a burst of calls over few connections", async () => {
  let [open, most] = [0, 0];
  server.on("connection", (socket) => {
    most = Math.max(most, ++open);
    socket.on("close", () => open--);
  });
  const answers = await Promise.all(Array.from({ length: 300 }, () => ask()));
  expect(answers).toMatchObject(Array(300).fill({ status: 200 }));
  expect(most).toBeLessThanOrEqual(32);
});
