import { once } from "node:events";
import { Readable } from "node:stream";
import { connect } from "node:tls";
import { digestOf } from "../../../../test/fakes/memory-blobs";
import { type LoopbackRegistry, serveImages } from "./loopback-registry";

const mediaType = "application/vnd.oci.image.index.v1+json";
const manifest = JSON.stringify({ mediaType });
const layer = "0123456789";
const damaged = "a layer whose end does not come";
const blobPath = (text: string) => `/v2/app/blobs/${digestOf(text)}`;

let registry: LoopbackRegistry;
/** The texts whose data was read. */
let read: string[];

function* partsOf(text: string, offset: number): Generator<Buffer> {
  read.push(text);
  yield Buffer.from(text.slice(offset, offset + 2));
  if (text === damaged) throw new Error("it is damaged on n2");
  yield Buffer.from(text.slice(offset + 2));
}

beforeEach(async () => {
  read = [];
  registry = await serveImages((digest, offset) => {
    const text = [manifest, layer, damaged].find((one) => digestOf(one) === digest);
    if (text === undefined) return Promise.resolve(undefined);
    return Promise.resolve({ bytes: text.length, data: Readable.from(partsOf(text, offset)) });
  });
});
afterEach(() => registry.close());

function ask(path: string, headers: Record<string, string> = {}, method = "GET") {
  const { username, password } = registry.auth;
  const authorization = `Basic ${btoa(`${username}:${password}`)}`;
  return fetch(`http://${registry.host}${path}`, {
    method,
    headers: { authorization, ...headers },
  });
}

const headersOf = (answer: Response) => Object.fromEntries(answer.headers);

describe("the registry on the loopback interface", () => {
  it("demands its own login", async () => {
    const other = await serveImages(() => Promise.resolve(undefined));
    other.close();
    for (const authorization of ["", `Basic ${btoa(`covey:${other.auth.password}`)}`])
      for (const path of ["/v2/", blobPath(layer)]) {
        const { status, headers } = await ask(path, { authorization });
        expect([status, headers.get("www-authenticate")]).toEqual([401, 'Basic realm="covey"']);
      }
    expect((await ask("/v2/")).status).toBe(200);
    expect(registry.host).toMatch(/^127\.0\.0\.1:\d+$/);
  });

  it.each(["GET", "HEAD"])("describes a manifest by its own type to %s", async (method) => {
    const answer = await ask(`/v2/app/manifests/${digestOf(manifest)}?ns=x`, {}, method);
    expect(headersOf(answer)).toMatchObject({
      "content-type": mediaType,
      "content-length": String(manifest.length),
      "docker-content-digest": digestOf(manifest),
    });
    expect(await answer.text()).toBe(method === "GET" ? manifest : "");
  });

  it.each([
    ["", 200, layer, null],
    ["bytes=0-", 200, layer, null],
    ["bytes=4-", 206, "456789", "bytes 4-9/10"],
    ["bytes=2-3", 200, layer, null],
    ["bytes=10-", 416, "", null],
  ])("answers the range '%s' with %d", async (range, ...expected) => {
    const answer = await ask(blobPath(layer), { range });
    const { status, headers } = answer;
    expect([status, await answer.text(), headers.get("content-range")]).toEqual(expected);
  });

  it("tells a blob's size to HEAD without reading it", async () => {
    const answer = await ask(blobPath(layer), {}, "HEAD");
    expect(headersOf(answer)).toMatchObject({ "content-length": "10" });
    expect(read).toEqual([]);
  });

  it("has no tags and no catalog, and remembers which blob was missing", async () => {
    for (const path of ["/v2/app/manifests/latest", "/v2/_catalog", "/"])
      expect((await ask(path)).status).toBe(404);
    expect(registry.fault).toBeUndefined();
    expect((await ask(blobPath("other"))).status).toBe(404);
    expect(registry.fault).toBe(`no available node has ${digestOf("other")}`);
  });

  it("does not give a layer as a manifest", async () => {
    expect((await ask(`/v2/app/manifests/${digestOf(layer)}`)).status).toBe(404);
  });

  it("breaks the connection when a blob fails on its way, and remembers why", async () => {
    await expect(ask(blobPath(damaged)).then((answer) => answer.text())).rejects.toThrow();
    expect((await ask("/v2/")).status).toBe(200);
    expect(registry.fault).toBe("it is damaged on n2");
  });

  it("ends a TLS greeting, so that Docker goes on with plain HTTP", async () => {
    const socket = connect({ host: "127.0.0.1", port: Number(registry.host.split(":")[1]) });
    await expect(once(socket, "secureConnect")).rejects.toThrow();
  });
});
