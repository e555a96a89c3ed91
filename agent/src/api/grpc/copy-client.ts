import { status } from "@grpc/grpc-js";
import type { CopyKeeper } from "../../ports/output-copies";
import { findMethod, keepMethod } from "./copy-service";
import { PeerClient } from "./peer-client";

/** Calls to other agents' copies of output. */
export class CopyClient extends PeerClient {
  readonly dial = (address: string, port: number): CopyKeeper => ({
    keep: (piece) => this.call(address, port, keepMethod, piece),
    find: (task) => this.call(address, port, findMethod, { task }).catch(unlessMissing),
  });
}

function unlessMissing(error: unknown): undefined {
  if ((error as { readonly code?: status }).code !== status.NOT_FOUND) throw error;
}
