/** Released agents send and expect these paths and bytes. */
import { once } from "node:events";
import { type Client, Metadata, status } from "@grpc/grpc-js";
import { TestAuthority } from "../../../test/fakes/certificates";
import { silentLog as log } from "../../../test/fakes/silent-log";
import { backupService } from "./backup-service";
import { blobService } from "./blob-service";
import { unchanged } from "./byte-stream";
import { copyService } from "./copy-service";
import { connect } from "./dialer";
import { type GrpcServer, startGrpc } from "./gate";
import { historyService } from "./history-service";
import { instanceService } from "./log-service";
import { serve } from "./peer-server";
import { volumeService } from "./volume-service";

const address = "127.0.0.1";
const own = jest.fn();
let server: GrpcServer;
let client: Client;

beforeAll(async () => {
  const tls = await (await TestAuthority.make()).issue("n1", address);
  const services = [
    serve(backupService, { List: own, Fetch: own, Read: own }),
    serve(blobService, { Order: own, Read: own, Doubt: own, Preload: own, Build: own }),
    serve(copyService, { Keep: own, Find: own }),
    serve(instanceService, { keepOutput: own, listOutput: own, readOutput: own }),
    serve(historyService, {
      keepUsage: own,
      readUsage: own,
      keepRequests: own,
      recentRequests: own,
      taskStats: own,
    }),
    serve(volumeService, { Order: own, Ask: own, Round: own }, { Read: own }),
  ];
  server = await startGrpc({ address, port: 0, tls, log, services });
  client = connect({ tls, log }, address, server.port);
});
afterAll(async () => {
  client.close();
  await server.close();
});

/** The answer's bytes, or the status of a failure. */
function send(path: string, request: string): Promise<unknown> {
  return new Promise((resolve) => {
    client.makeUnaryRequest(
      `/covey.${path}`,
      unchanged,
      unchanged,
      Buffer.from(request),
      (error, answer) => resolve(error?.code ?? answer?.toString("latin1")),
    );
  });
}

const part = { bytes: 2, data: Buffer.from("ab") };

it.each([
  ["backups.v1.Backups/List", [], "[]"],
  ["backups.v1.Backups/Fetch", undefined, "{}"],
  ["backups.v1.Backups/Read", part, "@\0\0\0\0\0\0\0ab"],
  ["images.v1.Blobs/Order", { held: [] }, '{"held":[]}'],
  ["images.v1.Blobs/Read", part, "@\0\0\0\0\0\0\0ab"],
  ["images.v1.Blobs/Read", undefined, ""],
  ["images.v1.Blobs/Doubt", undefined, "{}"],
  ["history.v1.History/keepOutput", {}, "{}"],
  ["history.v1.History/listOutput", {}, "{}"],
  ["history.v1.History/readOutput", {}, "{}"],
  ["history.v1.History/keepUsage", { lastMs: 1 }, '{"lastMs":1}'],
  ["history.v1.History/readUsage", {}, "{}"],
  ["volumes.v1.Volumes/Order", {}, "{}"],
  ["volumes.v1.Volumes/Ask", {}, "{}"],
])("%s takes JSON, answers %j, and fails as UNAVAILABLE", async (path, answer, bytes) => {
  own.mockResolvedValueOnce(answer).mockRejectedValueOnce(new Error("no"));
  expect(await send(path, '{"id":"a"}')).toBe(bytes);
  expect(own).toHaveBeenLastCalledWith({ id: "a" }, "n1");
  expect(await send(path, "{}")).toBe(status.UNAVAILABLE);
});

it("copies of output use protobuf, NOT_FOUND and INTERNAL", async () => {
  const find = () => send("copies.v1.OutputCopies/Find", "\n\x01t");
  own.mockResolvedValueOnce({ end: 5, last: [], isComplete: true });
  expect(await find()).toBe("\x08\x05\x18\x01");
  expect(own).toHaveBeenLastCalledWith({ task: "t" }, "n1");
  own.mockResolvedValueOnce(undefined).mockRejectedValueOnce(new Error("no"));
  expect([await find(), await find()]).toEqual([status.NOT_FOUND, status.INTERNAL]);
});

it("a volume's stream names its source in a header", async () => {
  own.mockRejectedValueOnce(new Error("no such copy"));
  const metadata = new Metadata();
  metadata.set("source", '{"copy":"c"}');
  const stream = client.makeBidiStreamRequest(
    "/covey.volumes.v1.Volumes/Read",
    unchanged,
    unchanged,
    metadata,
  );
  expect(await once(stream.resume(), "error")).toMatchObject([
    { code: status.UNAVAILABLE, details: "no such copy" },
  ]);
  expect(own).toHaveBeenLastCalledWith({ copy: "c" }, expect.anything());
});
