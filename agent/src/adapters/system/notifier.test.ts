import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { inspect } from "node:util";
import { notifier, notifierWithin } from "./notifier";

const address = "127.79.2.1";
const secret = "T0PSECRET";
const notice = { job: "nightly", event: "failed", message: "exited with 1 – see its output" };

let server: Server;

afterEach(async () => {
  server.closeAllConnections();
  if (server.listening) await new Promise((resolve) => server.close(resolve));
});

/** Serves webhooks, and returns the URL of one whose path has a secret. */
async function serve(answer: RequestListener): Promise<string> {
  server = createServer(answer).listen(0, address);
  await once(server, "listening");
  return `http://${hostOf(server)}/hooks/${secret}?key=${secret}`;
}

function hostOf(one: Server): string {
  return `${address}:${(one.address() as AddressInfo).port}`;
}

/** Everything that a log could show of the error. */
async function failureOf(posted: Promise<void>): Promise<string> {
  const error: unknown = await posted.then(
    () => new Error("nothing failed"),
    (reason: unknown) => reason,
  );
  if (!(error instanceof Error)) throw new Error("rejected with something that is no Error");
  expect(inspect(error)).not.toContain(secret);
  return error.message;
}

test("the server gets the notice as JSON, at the whole URL", async () => {
  const got: { request: IncomingMessage; body: string }[] = [];
  const url = await serve((request, response) => {
    void text(request).then((body) => {
      got.push({ request, body });
      response.writeHead(204).end();
    });
  });
  await notifier.post(url, notice);
  expect(got).toHaveLength(1);
  const { request, body } = got[0]!;
  expect([request.method, request.url]).toEqual(["POST", `/hooks/${secret}?key=${secret}`]);
  expect(request.headers["content-type"]).toBe("application/json");
  expect(request.headers.authorization).toBeUndefined();
  expect(JSON.parse(body)).toEqual(notice);
});

test("a password in the URL is sent as a header", async () => {
  let authorization: string | undefined;
  const url = await serve((request, response) => {
    ({ authorization } = request.headers);
    response.end("ok");
  });
  await notifier.post(url.replace("//", `//covey:p%40${secret}@`), notice);
  expect(authorization).toBe(`Basic ${Buffer.from(`covey:p@${secret}`).toString("base64")}`);
});

test.each([404, 500])(
  "an answer of %d is a failure, and is shown without the URL",
  async (status) => {
    const url = await serve(({ url: path }, response) =>
      response.writeHead(status).end(`Cannot\r\n\u001bPOST ${path ?? ""}`),
    );
    expect(await failureOf(notifier.post(url, notice))).toBe(
      `${hostOf(server)} answered ${status}: Cannot POST /…/…?…=…`,
    );
  },
);

test.each([
  [301, "refused"],
  [302, "refused"],
  [303, "taken"],
  [307, "taken by POST"],
  [308, "taken by POST"],
])("after a redirect with %d a notice is %s", async (status, expected) => {
  let arrived = "";
  const url = await serve(({ url: path, method = "" }, response) => {
    if (path === "/moved") arrived = ` by ${method}`;
    response.writeHead(path === "/moved" ? 200 : status, { location: "/moved" }).end();
  });
  const outcome = await notifier.post(url, notice).then(
    () => "taken",
    () => "refused",
  );
  expect(outcome + arrived).toBe(expected);
});

test("only the start of a long answer is shown", async () => {
  const url = await serve((_, response) =>
    response.writeHead(400).end("x".repeat(195) + secret.repeat(9000)),
  );
  expect(await failureOf(notifier.post(url, notice))).toMatch(/400: x{195}…{6}$/);
});

test("a server that is not there is named without the rest of its URL", async () => {
  const url = await serve(() => undefined);
  const host = hostOf(server);
  await new Promise((resolve) => server.close(resolve));
  const failure = await failureOf(notifier.post(url, notice));
  expect(failure).toBe(`${host} cannot be reached: ECONNREFUSED`);
});

test("a server that hangs up, and one that never answers", async () => {
  const silent = await serve((request) => {
    if (request.headers["content-length"] !== "2") request.socket.destroy();
  });
  const host = hostOf(server);
  expect(await failureOf(notifier.post(silent, notice))).toMatch(/cannot be reached: [A-Z_]+$/);
  const failure = await failureOf(notifierWithin(50).post(silent, {}));
  expect(failure).toBe(`${host} does not answer within 0.05 s`);
});

test("a text that is no URL is refused without being shown", async () => {
  const failure = await failureOf(notifier.post(`http://[${secret}]/`, notice));
  expect(failure).toBe("the URL has no valid host or port");
});

test("a text is read with its headers, unless it is too long or refused", async () => {
  const url = await serve(({ headers }, response) => {
    const { size, authorization = "" } = headers;
    if (authorization === "") response.writeHead(403).end();
    else response.end(authorization.repeat(Number(size)));
  });
  const read = (size: string) => notifier.read(url, { authorization: "Bearer a", size });
  await expect(read("2")).resolves.toBe("Bearer aBearer a");
  expect(await failureOf(read("200000").then(() => undefined))).toMatch(/more than 1 MiB$/);
  expect(await failureOf(notifier.read(url).then(() => undefined))).toMatch(/answered 403$/);
});
