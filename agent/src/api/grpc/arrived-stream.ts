import { Metadata, status, type ServerDuplexStream, type ServerUnaryCall } from "@grpc/grpc-js";
import type { Log } from "../../ports/log";
import type {
  AgentConnection,
  AgentGateHandlers,
  AgentMessage,
  MasterMessage,
} from "../../ports/master-link";
import { PacedQueue } from "../paced-queue";
import { attachMethod, type Received } from "./link-service";
import { UnknownKind, WireError } from "./wire";

/** One for the process, as its event loop is. */
const arrivals = new PacedQueue();

export interface ArrivedStreamOptions {
  /** undefined: this agent is not the master. */
  readonly handlers: AgentGateHandlers | undefined;
  readonly log: Log;
  readonly attachTimeoutMs: number;
  readonly maxQueued: number;
  /** Called once. */
  ended(): void;
}

/**
 * The master's end of one agent's stream. INVARIANTS: the handlers first hear of the stream with
 * its `attach`; they get only messages that speak for the node in the agent's certificate; they
 * hear of the end once, and never from within `send` or `close`.
 */
export class ArrivedStream implements AgentConnection {
  readonly node: string;
  readonly certifiedMs: number;
  #attached = false;
  #ended = false;
  #attachTimer: NodeJS.Timeout | undefined;
  readonly #source = {
    pause: () => this.call.pause(),
    resume: () => this.call.resume(),
    mustWait: () => this.options.handlers?.isResting?.() ?? false,
  };

  constructor(
    private readonly call: ServerDuplexStream<Buffer, MasterMessage>,
    private readonly options: ArrivedStreamOptions,
  ) {
    this.node = certifiedName(call);
    this.certifiedMs = Date.parse(call.getAuthContext().sslPeerCertificate?.valid_from ?? "");
    call.on("error", () => undefined);
    call.on("cancelled", () => this.#end("the agent closed the stream, or vanished"));
    // The agent's last message may still wait in the queue.
    call.on("end", () =>
      arrivals.run(
        () => this.refuse(status.OK, "the agent closed the stream, or vanished"),
        this.#source,
      ),
    );
  }

  /** Accepts the stream, or refuses it with a reason. */
  open(): void {
    const { handlers, attachTimeoutMs } = this.options;
    if (this.node === "") {
      this.refuse(status.UNAUTHENTICATED, "the agent's certificate names no node (common name)");
      return;
    }
    if (!handlers) {
      this.refuse(status.FAILED_PRECONDITION, "this agent is not the master");
      return;
    }
    this.#attachTimer = setTimeout(() => {
      this.refuse(status.DEADLINE_EXCEEDED, `no attach within ${attachTimeoutMs} ms`);
    }, attachTimeoutMs);
    this.call.sendMetadata(new Metadata());
    this.call.on("data", (bytes: Buffer) => {
      clearTimeout(this.#attachTimer);
      arrivals.run(() => {
        const received = attachMethod.requestDeserialize(bytes);
        // An attach with hundreds of tasks uses up a slice by its parsing alone.
        arrivals.run(() => this.#receive(received, handlers), this.#source);
      }, this.#source);
    });
  }

  send(message: MasterMessage): void {
    if (this.#ended) return;
    const { maxQueued } = this.options;
    if (this.call.writableLength >= maxQueued) {
      const reason = `the agent does not read: ${maxQueued} messages are waiting for it`;
      this.refuse(status.RESOURCE_EXHAUSTED, reason);
      return;
    }
    this.call.write(message);
  }

  close(reason: string): void {
    this.refuse(status.ABORTED, reason);
  }

  /**
   * Ends the stream; the agent receives `reason`. Earlier messages are still sent if the agent
   * reads them.
   */
  refuse(code: status, reason: string): void {
    if (this.#ended) return;
    if (code === status.OK) this.call.end();
    else this.call.emit("error", { code, details: reason });
    this.#end(reason);
  }

  #receive(received: Received<AgentMessage>, handlers: AgentGateHandlers): void {
    if (this.#ended || (this.#attached && received instanceof UnknownKind)) return;
    const fault = this.#faultOf(received);
    if (fault !== undefined || received instanceof WireError) {
      const reason = fault ?? "unreadable";
      this.options.log.warn("agent refused", { node: this.node, reason });
      this.refuse(status.PERMISSION_DENIED, reason);
      return;
    }
    this.#attached = true;
    handlers.message(this, received);
  }

  #faultOf(received: Received<AgentMessage>): string | undefined {
    if (received instanceof WireError) return `sent what cannot be read: ${received.message}`;
    if (!this.#attached && received.kind !== "attach")
      return `the first message must be attach, not ${received.kind}`;
    const other = namesIn(received).find((name) => name !== this.node);
    if (other === undefined) return undefined;
    return `speaks for node '${other}', but its certificate is of '${this.node}'`;
  }

  #end(reason: string): void {
    if (this.#ended) return;
    this.#ended = true;
    clearTimeout(this.#attachTimer);
    this.options.ended();
    if (this.#attached)
      queueMicrotask(() => {
        this.options.handlers?.closed(this, reason);
      });
  }
}

/** The nodes for which a message speaks. */
function namesIn(message: AgentMessage): string[] {
  switch (message.kind) {
    case "attach":
      return [message.node.name, ...message.tasks.map((task) => task.status.node)];
    case "status":
      return [message.status.node];
    case "health":
    case "kept":
    case "keys-taken":
      return [];
  }
}

/** The node's name, certified by the CA; '' where the certificate has no single common name. */
export function certifiedName(
  call: Pick<ServerUnaryCall<unknown, unknown>, "getAuthContext">,
): string {
  // Looser than its type: without a certificate this is an empty object.
  const certificate: { readonly subject?: { readonly CN?: unknown } } | undefined =
    call.getAuthContext().sslPeerCertificate;
  const name = certificate?.subject?.CN;
  return typeof name === "string" ? name : "";
}
