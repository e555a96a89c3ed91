import type { MemberAnswer, MemberQuestion } from "../../model/task/stop";
import type { ImportPiece, NodeSource } from "../../model/volume/import";
import type { DataSource, VolumeAnswer, VolumeOrder } from "../../model/volume/order";
import { type RoundAnswer, type RoundRequest, roundStepMs } from "../../model/volume/standby";
import { json, jsonCall, type PeerService } from "./peer-service";

/** Orders for volumes, questions to their members, and the volumes' data. */
export const volumeService: PeerService<
  {
    Order: [VolumeOrder, VolumeAnswer];
    Ask: [MemberQuestion, MemberAnswer];
    Round: [RoundRequest, RoundAnswer];
  },
  { Read: DataSource }
> = {
  name: "covey.volumes.v1.Volumes",
  calls: {
    Order: jsonCall,
    Ask: { ...jsonCall, workMs: ({ timeoutMs }) => timeoutMs },
    Round: { ...jsonCall, workMs: () => roundStepMs },
  },
  streams: { Read: "source" },
};

/** A line of JSON, and then the data. */
const piece = {
  encode: ({ data, ...head }: ImportPiece): Buffer =>
    Buffer.concat([json.encode(head), Buffer.from("\n"), data]),
  decode: (bytes: Buffer): ImportPiece => {
    const end = bytes.indexOf("\n");
    const head: Omit<ImportPiece, "data"> = json.decode(bytes.subarray(0, end));
    return { ...head, data: bytes.subarray(end + 1) };
  },
};

/** The master's `ImportCalls`, and the files that a node offers. */
export const importService: PeerService<
  {
    Offer: [{ readonly key: string; readonly source: NodeSource }, unknown];
    Send: [ImportPiece, boolean];
  },
  { Read: { readonly key: string } }
> = {
  name: "covey.volumes.v1.Imports",
  calls: { Offer: jsonCall, Send: { request: piece, answer: json } },
  streams: { Read: "offer" },
};
