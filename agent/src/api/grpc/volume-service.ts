/**
 * Orders for volumes, as JSON, and their data, as bytes. Both ends have shown a certificate of the
 * cluster's CA.
 */
import { Duplex } from "node:stream";
import {
  Metadata,
  type MethodDefinition,
  type sendUnaryData,
  type ServerDuplexStream,
  type ServerUnaryCall,
  status,
} from "@grpc/grpc-js";
import { errorMessage } from "../../model/error-message";
import type { DataSource, VolumeAnswer, VolumeOrder } from "../../model/volume/order";
import { certifiedName } from "./arrived-stream";
import { connect } from "./dialer";
import { PeerClient } from "./peer-client";

const toJson = (value: object): Buffer => Buffer.from(JSON.stringify(value));
const fromJson = (bytes: Buffer | string): never => JSON.parse(bytes.toString()) as never;
const same = (bytes: Buffer): Buffer => bytes;

const orderMethod: MethodDefinition<VolumeOrder, VolumeAnswer> = {
  path: "/covey.volumes.v1.Volumes/Order",
  requestStream: false,
  responseStream: false,
  requestSerialize: toJson,
  requestDeserialize: fromJson,
  responseSerialize: toJson,
  responseDeserialize: fromJson,
};

const readMethod: MethodDefinition<Buffer, Buffer> = {
  path: "/covey.volumes.v1.Volumes/Read",
  requestStream: true,
  responseStream: true,
  requestSerialize: same,
  requestDeserialize: same,
  responseSerialize: same,
  responseDeserialize: same,
};

interface OwnVolumes {
  /** `from`: the node that calls. */
  obey(from: string, order: VolumeOrder): Promise<VolumeAnswer>;
  send(source: DataSource, peer: Duplex): Promise<void>;
}

const starting = (): Promise<never> => Promise.reject(new Error("this agent is still starting"));
const refusal = (error: unknown) => ({ code: status.UNAVAILABLE, details: errorMessage(error) });

/** The library's streams are Node's, but their types do not say so. */
function duplexOf(stream: object): Duplex {
  if (stream instanceof Duplex) return stream;
  throw new Error("the call is not a stream");
}

export class VolumeDoor {
  #volumes: OwnVolumes = { obey: starting, send: starting };

  readonly service = { Order: orderMethod, Read: readMethod };
  readonly handlers = {
    Order: (
      call: ServerUnaryCall<VolumeOrder, VolumeAnswer>,
      answer: sendUnaryData<VolumeAnswer>,
    ): void => {
      this.#volumes.obey(certifiedName(call), call.request).then(
        (result) => answer(null, result),
        (error: unknown) => answer(refusal(error)),
      );
    },
    Read: (call: ServerDuplexStream<Buffer, Buffer>): void => {
      const send = async (): Promise<void> =>
        this.#volumes.send(fromJson(call.metadata.get("source")[0] ?? ""), duplexOf(call));
      send().catch((error: unknown) => call.emit("error", refusal(error)));
    },
  };

  serve(volumes: OwnVolumes): void {
    this.#volumes = volumes;
  }
}

export class VolumeClient extends PeerClient {
  order(address: string, port: number, order: VolumeOrder): Promise<VolumeAnswer> {
    return this.call(address, port, orderMethod, order);
  }

  /** On a connection of its own, so that no order waits behind the data. */
  read(address: string, port: number, source: DataSource): Duplex {
    const client = connect(this.options, address, port, {
      "grpc-node.flow_control_window": 4 << 20,
    });
    const metadata = new Metadata();
    metadata.set("source", JSON.stringify(source));
    const stream = client.makeBidiStreamRequest(readMethod.path, same, same, metadata);
    return duplexOf(stream).on("close", () => {
      stream.cancel();
      client.close();
    });
  }
}
