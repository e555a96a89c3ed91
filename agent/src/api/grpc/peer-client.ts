import type { Duplex } from "node:stream";
import { type Client, connectivityState, Metadata, type ServiceError, status } from "@grpc/grpc-js";
import { duplexOf, unchanged } from "./byte-stream";
import { explained } from "./call-failure";
import { connect, type DialerOptions } from "./dialer";
import { type CallTypes, pathOf, type PeerService } from "./peer-service";

/** For one call. A node that takes longer is asked again later. */
const deadlineMs = 10_000;
/** A connection without calls is closed after this time. */
const idleMs = 15_000;
/** gRPC's own window of 64 KiB would make each megabyte wait for sixteen round trips. */
const bulk = { "grpc-node.flow_control_window": 4 << 20 };

interface Line {
  readonly client: Client;
  timer: NodeJS.Timeout;
}

/** Calls one service of other agents, with one connection to each agent while it is in use. */
export class PeerClient<Calls extends CallTypes<Calls>, Streams> {
  private readonly lines = new Map<string, Line>();
  /** The calls that wait for their answers. Such a connection is not idle, however long they take. */
  private readonly open = new Set<{ readonly client: Client }>();

  /** @param endpointOf throws if it does not know the node */
  constructor(
    private readonly service: PeerService<Calls, Streams>,
    private readonly options: DialerOptions,
    private readonly endpointOf: (node: string) => readonly [address: string, port: number],
  ) {}

  close(): void {
    for (const name of this.lines.keys()) this.end(name);
  }

  call<Name extends keyof Calls>(
    node: string,
    name: Name,
    request: Calls[Name][0],
  ): Promise<Calls[Name][1]> {
    const call = this.service.calls[name];
    const limitMs = deadlineMs + (call.workMs?.(request) ?? 0);
    return new Promise((resolve, reject) => {
      const [address, port] = this.endpointOf(node);
      const use = { client: this.clientOf(address, port) };
      use.client.makeUnaryRequest(
        pathOf(this.service, name),
        call.request.encode,
        call.answer.decode,
        request,
        { deadline: Date.now() + limitMs },
        (error, answer) => {
          this.open.delete(use);
          const isAnswer = error?.code === status.NOT_FOUND && call.notFound !== undefined;
          if (error && !isAnswer) reject(explained(error, address, limitMs));
          else resolve(answer);
        },
      );
      this.open.add(use);
    });
  }

  /** On a connection of its own, so that no call waits behind the data. */
  stream<Name extends keyof Streams>(node: string, name: Name, request: Streams[Name]): Duplex {
    const { service } = this;
    const [address, port] = this.endpointOf(node);
    const metadata = new Metadata();
    if (service.streams) metadata.set(service.streams[name], JSON.stringify(request));
    const client = connect(this.options, address, port, bulk);
    const stream = client.makeBidiStreamRequest(
      pathOf(service, name),
      unchanged,
      unchanged,
      metadata,
    );
    // This listener is the first, so the reader's own gets the plain message.
    stream.on("error", (error: Error | ServiceError) => {
      if ("details" in error) explained(error, address);
    });
    return duplexOf(stream).on("close", () => {
      stream.cancel();
      client.close();
    });
  }

  private clientOf(address: string, port: number): Client {
    const name = `${address}:${port}`;
    // gRPC would wait for up to two minutes before it retries a node that was unavailable.
    const state = this.lines.get(name)?.client.getChannel().getConnectivityState(false);
    if (state === connectivityState.TRANSIENT_FAILURE) this.end(name);
    const known = this.lines.get(name);
    clearTimeout(known?.timer);
    const client =
      known?.client ?? connect(this.options, address, port, this.service.isBulk ? bulk : {});
    const timer = setTimeout(() => {
      if ([...this.open].some((one) => one.client === client)) timer.refresh();
      else this.end(name);
    }, idleMs);
    timer.unref();
    this.lines.set(name, { client, timer });
    return client;
  }

  private end(name: string): void {
    const line = this.lines.get(name);
    clearTimeout(line?.timer);
    line?.client.close();
    this.lines.delete(name);
  }
}
