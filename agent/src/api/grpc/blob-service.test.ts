import { randomBytes } from "node:crypto";
import { TestAuthority } from "../../../test/fakes/certificates";
import { digestOf } from "../../../test/fakes/memory-blobs";
import { silentLog } from "../../../test/fakes/silent-log";
import { BlobClient } from "./blob-service";
import { type GrpcServer, startGrpc } from "./gate";

const [keeping, asking] = ["127.79.1.60", "127.79.1.61"];
const digest = digestOf("blob");
const full = () => Promise.reject(new Error("no space left on device"));
const failing = { obey: full, read: full, doubt: full };

describe("blobs between nodes", () => {
  let server: GrpcServer;
  let client: BlobClient;
  let authority: TestAuthority;

  beforeAll(async () => {
    authority = await TestAuthority.make();
    const tls = await authority.issue("n2", keeping);
    server = await startGrpc({ address: keeping, port: 0, tls, log: silentLog });
    client = new BlobClient({ tls: await authority.issue("n3", asking), log: silentLog });
  });
  afterAll(async () => {
    client.close();
    await server.close();
  });

  const holder = (of = client) => of.holder(() => [keeping, server.port]);

  it("are refused while the other agent starts", async () => {
    await expect(holder().read(digest, 0)).rejects.toThrow("still starting");
    await expect(client.order(keeping, server.port, { keep: [] })).rejects.toThrow("starting");
  });

  it("are ordered by the thousand, in the name that the sender's certificate has", async () => {
    const held = Array.from({ length: 10_000 }, (_, index) => digestOf(String(index)));
    const report = { held, leftBytes: 2 ** 40, refusal: "its disk is full" };
    const obey = jest.fn().mockResolvedValue(report);
    server.blobs.serve({ ...failing, obey });
    const order = { keep: held.map((one) => ({ digest: one, bytes: 2 ** 33 })), spare: held };
    expect(await client.order(keeping, server.port, order)).toEqual(report);
    // An absent list of spared blobs forbids the sweep, and an empty one spares nothing.
    await client.order(keeping, server.port, { keep: [], spare: undefined });
    await client.order(keeping, server.port, { keep: [], spare: [] });
    expect(obey.mock.calls).toEqual([
      ["n3", order],
      ["n3", { keep: [] }],
      ["n3", { keep: [], spare: [] }],
    ]);
  });

  it.each([1024 * 1024, 0])("arrive in parts of %d bytes", async (length) => {
    const data = randomBytes(length);
    const read = jest.fn().mockResolvedValue({ bytes: 2 ** 40, data });
    server.blobs.serve({ ...failing, read });
    const part = await holder().read(digest, 2 ** 39);
    expect([part?.bytes, digestOf(part?.data ?? "none")]).toEqual([2 ** 40, digestOf(data)]);
    expect(read.mock.calls).toEqual([[digest, 2 ** 39]]);
  });

  it("may be missing, or be doubted", async () => {
    const doubt = jest.fn().mockResolvedValue(undefined);
    server.blobs.serve({ ...failing, read: () => Promise.resolve(undefined), doubt });
    expect(await holder().read(digest, 0)).toBeUndefined();
    await holder().doubt(digest);
    expect(doubt.mock.calls).toEqual([[digest]]);
  });

  it("are refused with the disk's reason, or because the node is unknown", async () => {
    server.blobs.serve(failing);
    await expect(holder().read(digest, 0)).rejects.toThrow("no space left");
    await expect(holder().doubt(digest)).rejects.toThrow("no space left");
    const unknown = client.holder(() => {
      throw new Error("the mesh does not know node 'n9'");
    });
    await expect(unknown.read(digest, 0)).rejects.toThrow("does not know");
  });

  it("are not given to a machine of another cluster", async () => {
    const read = jest.fn().mockResolvedValue(undefined);
    server.blobs.serve({ ...failing, read });
    const foreign = await (await TestAuthority.make("other")).issue("n3", asking);
    const stranger = new BlobClient({ tls: { ...foreign, ca: authority.ca }, log: silentLog });
    await expect(holder(stranger).read(digest, 0)).rejects.toThrow();
    stranger.close();
    expect(read).not.toHaveBeenCalled();
  });
});
