import { TestAuthority } from "../../../test/fakes/certificates";
import { silentLog } from "../../../test/fakes/silent-log";
import type { CopyPiece, CopyState } from "../../ports/output-copies";
import type { Tls } from "../../ports/tls";
import { copyService } from "./copy-service";
import { type GrpcServer, startGrpc } from "./gate";
import { PeerClient } from "./peer-client";
import { serve } from "./peer-server";

const [keeping, sending] = ["127.79.1.30", "127.79.1.31"];

const piece: CopyPiece = {
  task: "nightly.20260101T020000Z.0.1",
  container: "0123456789ab",
  keepBytes: 16 * 1024 * 1024,
  runs: 50,
  offset: 2 ** 40,
  data: Buffer.from([0, 255, 10]),
};
const state: CopyState = {
  end: 2 ** 40 + 3,
  last: [{ time: "2026-01-01T02:00:00.123456789Z", lines: 2 }],
  isComplete: true,
};

describe("copies on their way to another node", () => {
  let server: GrpcServer;
  const own = { Keep: jest.fn(), Find: jest.fn() };
  const clientOf = (tls: Tls) =>
    new PeerClient(copyService, { tls, log: silentLog }, () => [keeping, server.port]);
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
      services: [serve(copyService, own)],
    });
    client = clientOf(await authority.issue("n3", sending));
  });
  afterAll(async () => {
    client.close();
    await server.close();
  });

  it("arrive as they were sent, with the name that the sender's certificate has", async () => {
    const received: unknown[] = [];
    own.Keep.mockImplementation((given: CopyPiece, from: string) => {
      received.push([from, { ...given, data: Buffer.from(given.data) }]);
      return state;
    });
    own.Find.mockImplementation(({ task }) => (task === piece.task ? state : undefined));
    expect(await client.call("n2", "Keep", piece)).toEqual(state);
    const question = { ...piece, offset: undefined, data: Buffer.alloc(0) };
    await client.call("n2", "Keep", question);
    expect(received).toEqual([
      ["n3", piece],
      ["n3", question],
    ]);
    expect(await client.call("n2", "Find", { task: piece.task })).toEqual(state);
    expect(await client.call("n2", "Find", { task: "other.r.0.1" })).toBeUndefined();
  });

  it("that cannot be kept are refused with the reason", async () => {
    const full = () => Promise.reject(new Error("no space left on device"));
    for (const handler of Object.values(own)) handler.mockImplementation(full);
    await expect(client.call("n2", "Keep", piece)).rejects.toThrow(/no space left/);
    await expect(client.call("n2", "Find", { task: piece.task })).rejects.toThrow(/no space left/);
  });

  it("are not taken from a machine of another cluster", async () => {
    const foreign = await (await TestAuthority.make("other")).issue("n3", sending);
    const stranger = clientOf({ ...foreign, ca: authority.ca });
    await expect(stranger.call("n2", "Keep", piece)).rejects.toThrow();
    stranger.close();
  });
});
