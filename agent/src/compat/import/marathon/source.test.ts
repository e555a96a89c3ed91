import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { readSource } from "./source";

let answer: RequestListener;
let address: string;
const server = createServer((request, response) => answer(request, response));

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

const echo: RequestListener = ({ url, headers }, response) =>
  response.end(JSON.stringify([url, headers.authorization]));
const tree = "/v2/groups?embed=group.groups&embed=group.apps&embed=group.pods";

it.each([
  ["", tree],
  ["/ui/#/apps", tree],
  ["/service/marathon/", `/service/marathon${tree}`],
  ["/v2/apps?label=team==a", "/v2/apps?label=team==a"],
])("asks a Marathon at '%s' for %s", async (path, asked) => {
  answer = echo;
  expect((await readSource(`http://${address}${path}`, {})).json).toEqual([asked, null]);
});

it.each([
  ["ops:p%40ss@", {}, `Basic ${btoa("ops:p@ss")}`],
  ["", { MARATHON_USER: "ops", MARATHON_PASSWORD: "p@ss" }, `Basic ${btoa("ops:p@ss")}`],
  ["", { MARATHON_TOKEN: "abc\n" }, "token=abc"],
])("logs in with '%s' and %j", async (login, variables, header) => {
  answer = echo;
  expect(await readSource(`http://${login}${address}`, variables)).toEqual({
    name: `http://${address}/v2/groups`,
    json: [tree, header],
  });
});

it.each<[string, RequestListener, RegExp]>([
  ["wants a login", (_, to) => to.writeHead(401).end("hunter"), /401: set MARATHON_USER/],
  ["sends a page", (_, to) => to.end("<html>"), /is not JSON: invalid character '<' at 1:1/],
  ["sends too much", (_, to) => to.end(Buffer.alloc(17 << 20, " ")), /larger than 16 MiB/],
  ["breaks off", (_, to) => to.destroy(), /cannot read http/],
  ["redirects in a circle", (_, to) => to.writeHead(307, { location: "/" }).end(), /more than 5/],
  [
    "redirects to another server",
    (_, to) => to.writeHead(307, { location: `https://a:hunter@${address}/` }).end(),
    /redirects to https:.*if you trust it/,
  ],
])("says so, without the password, if the server %s", async (_, listener, message) => {
  answer = listener;
  const said = await readSource(`http://ops:hunter@${address}/v2/apps?a=hunter`, {}).catch(String);
  expect(said).toMatch(message);
  expect(said).not.toContain("hunter");
});

it("gives up on an answer that never ends", async () => {
  answer = (_, response) => response.write("{");
  await expect(readSource(`http://${address}`, {}, 100)).rejects.toThrow("in full within 0.1 s");
});

it("does not repeat a malformed URL or token", async () => {
  expect(await readSource("http://ops:hunter@", {}).catch(String)).toMatch(
    /^(?!.*hunter).*the form/,
  );
  const said = await readSource(`http://${address}`, { MARATHON_TOKEN: "a\nhunter" }).catch(String);
  expect(said).toMatch(/^(?!.*hunter).*one line/);
});
