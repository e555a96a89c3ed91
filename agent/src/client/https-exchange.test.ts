import { once } from "node:events";
import { Duplex, PassThrough } from "node:stream";
import { httpsExchange } from "./https-exchange";

describe("a stream that somebody else gives for a request", () => {
  const url = new URL("https://10.0.0.1:7440/v1/status");
  let sent: PassThrough;
  let stream: Duplex;
  let closed: Promise<unknown>;
  let patience: AbortController;

  beforeEach(() => {
    // A stream like one through a Docker engine. It has two halves, and Node.js reports an error if
    // they are destroyed before they end.
    sent = new PassThrough();
    stream = Duplex.from({ readable: new PassThrough(), writable: sent } as never);
    closed = new Promise((resolve) => stream.once("close", resolve));
    patience = new AbortController();
  });
  afterEach(async () => {
    // An error without a listener would end the process. Here it fails the test.
    await closed;
    await new Promise((resolve) => setImmediate(resolve));
  });

  it("ends without a stray error where the request is given up before it is there", async () => {
    let give: (given: Duplex) => void = () => undefined;
    const exchange = httpsExchange("", () => new Promise((resolve) => (give = resolve)));
    const { signal } = patience;
    const answer = exchange.send({ url, method: "GET", headers: {}, body: undefined, signal });
    patience.abort();
    give(stream);
    await expect(answer).rejects.toThrow();
  });

  it("ends so where the request is given up before the other side has answered", async () => {
    const exchange = httpsExchange("", () => Promise.resolve(stream));
    const { signal } = patience;
    const answer = exchange.send({ url, method: "GET", headers: {}, body: undefined, signal });
    await once(sent, "data");
    patience.abort();
    await expect(answer).rejects.toThrow();
  });
});
