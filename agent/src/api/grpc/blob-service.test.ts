import { randomBytes } from "node:crypto";
import { TestAuthority } from "../../../test/fakes/certificates";
import { digestOf } from "../../../test/fakes/memory-blobs";
import { silentLog } from "../../../test/fakes/silent-log";
import type { Tls } from "../../ports/tls";
import { blobService } from "./blob-service";
import { type GrpcServer, startGrpc } from "./gate";
import { PeerClient } from "./peer-client";
import { serve } from "./peer-server";

const [keeping, asking] = ["127.79.1.60", "127.79.1.61"];
const digest = digestOf("blob");
const full = () => Promise.reject(new Error("no space left on device"));
const own = {
  Order: jest.fn(),
  Read: jest.fn(),
  Doubt: jest.fn(),
  Preload: jest.fn(),
  Build: jest.fn(),
};

describe("blobs between nodes", () => {
  let server: GrpcServer;
  const clientOf = (tls: Tls) =>
    new PeerClient(blobService, { tls, log: silentLog }, (node) => {
      if (node === "n2") return [keeping, server.port];
      throw new Error(`the mesh does not know node '${node}'`);
    });
  let client: ReturnType<typeof clientOf>;
  let authority: TestAuthority;

  beforeAll(async () => {
    authority = await TestAuthority.make();
    const tls = await authority.issue("n2", keeping);
    server = await startGrpc({
      address: keeping,
      port: 0,
      tls,
      log: silentLog,
      services: [serve(blobService, own)],
    });
    client = clientOf(await authority.issue("n3", asking));
  });
  afterAll(async () => {
    client.close();
    await server.close();
  });

  beforeEach(() => {
    for (const handler of Object.values(own)) handler.mockReset().mockImplementation(full);
  });

  it("are ordered by the thousand, in the name that the sender's certificate has", async () => {
    const held = Array.from({ length: 10_000 }, (_, index) => digestOf(String(index)));
    const report = { held, leftBytes: 2 ** 40, refusal: "its disk is full" };
    const obey = own.Order.mockResolvedValue(report);
    const order = { keep: held.map((one) => ({ digest: one, bytes: 2 ** 33 })), spare: held };
    expect(await client.call("n2", "Order", order)).toEqual(report);
    // An absent list of spared blobs forbids the sweep, and an empty one spares nothing.
    await client.call("n2", "Order", { keep: [], spare: undefined });
    await client.call("n2", "Order", { keep: [], spare: [] });
    expect(obey.mock.calls).toEqual([
      [order, "n3"],
      [{ keep: [] }, "n3"],
      [{ keep: [], spare: [] }, "n3"],
    ]);
  });

  it.each([1024 * 1024, 0])("arrive in parts of %d bytes", async (length) => {
    const data = randomBytes(length);
    const read = own.Read.mockResolvedValue({ bytes: 2 ** 40, data });
    const part = await client.call("n2", "Read", { digest, offset: 2 ** 39 });
    expect([part?.bytes, digestOf(part?.data ?? "none")]).toEqual([2 ** 40, digestOf(data)]);
    expect(read.mock.calls).toEqual([[{ digest, offset: 2 ** 39 }, "n3"]]);
  });

  it("may be missing, or be doubted", async () => {
    const doubt = own.Doubt.mockResolvedValue(undefined);
    own.Read.mockResolvedValue(undefined);
    expect(await client.call("n2", "Read", { digest, offset: 0 })).toBeUndefined();
    await client.call("n2", "Doubt", { digest });
    expect(doubt.mock.calls).toEqual([[{ digest }, "n3"]]);
  });

  it("are refused with the disk's reason, or because the node is unknown", async () => {
    await expect(client.call("n2", "Read", { digest, offset: 0 })).rejects.toThrow("no space left");
    await expect(client.call("n2", "Doubt", { digest })).rejects.toThrow("no space left");
    await expect(client.call("n9", "Read", { digest, offset: 0 })).rejects.toThrow("does not know");
  });

  it("are not given to a machine of another cluster", async () => {
    const read = own.Read.mockResolvedValue(undefined);
    const foreign = await (await TestAuthority.make("other")).issue("n3", asking);
    const stranger = clientOf({ ...foreign, ca: authority.ca });
    await expect(stranger.call("n2", "Read", { digest, offset: 0 })).rejects.toThrow();
    stranger.close();
    expect(read).not.toHaveBeenCalled();
  });
});
