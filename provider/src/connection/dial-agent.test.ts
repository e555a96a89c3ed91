import { once } from "node:events";
import { request } from "node:http";
import type { ClientRequest } from "node:http";
import { Duplex, PassThrough } from "node:stream";
import { dialAgent } from "./engine";

describe("a stream that is dialled for a request to an engine", () => {
  let sent: PassThrough;
  let stream: Duplex;
  let closed: Promise<unknown>;

  beforeEach(() => {
    // Node.js reports an error if the halves of a stream are destroyed before they end.
    sent = new PassThrough();
    stream = Duplex.from({ readable: new PassThrough(), writable: sent } as never);
    closed = new Promise((resolve) => stream.once("close", resolve));
  });
  afterEach(async () => {
    // An error without a listener would end the process. Here it fails the test.
    await closed;
    await new Promise((resolve) => setImmediate(resolve));
  });

  function ping(dial: () => Promise<Duplex>): ClientRequest {
    return request({ host: "docker", path: "/_ping", agent: dialAgent(dial) }).end();
  }

  /** Resolves with what the request says of its end. */
  function giveUp(asked: ClientRequest): Promise<unknown> {
    const said = new Promise((resolve) => asked.once("error", resolve));
    asked.destroy(new Error("given up"));
    return said;
  }

  it("ends without a stray error where the request is given up before it is there", async () => {
    let give: (given: Duplex) => void = () => undefined;
    const said = giveUp(ping(() => new Promise((resolve) => (give = resolve))));
    give(stream);
    await expect(said).resolves.toThrow("given up");
  });

  it("ends so where the request is given up before the engine has answered", async () => {
    const asked = ping(() => Promise.resolve(stream));
    await once(sent, "data");
    await expect(giveUp(asked)).resolves.toThrow("given up");
  });
});
