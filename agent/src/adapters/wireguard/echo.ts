import { randomUUID } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { errorMessage } from "../../model/error-message";
import { wireguard } from "../../model/node/wireguard";

const { probePort } = wireguard;
const answerWithinMs = 4000;
/** IP and UDP add these headers. */
const headerBytes = 28;
const idBytes = 36;

/** A probe is an id with padding, and its answer is the id alone. */
export class Echo {
  private socket: Socket | undefined;
  private readonly awaited = new Map<string, (isAnswered: boolean) => void>();

  constructor(private readonly address: string) {}

  async open(): Promise<void> {
    if (this.socket) return;
    const socket = createSocket("udp4", (packet, from) => {
      const id = packet.subarray(0, idBytes);
      if (packet.length > idBytes) void this.send(id, from.address);
      else this.awaited.get(id.toString())?.(true);
    });
    try {
      await once(socket.bind(probePort, this.address), "listening");
    } catch (error) {
      socket.close();
      throw new Error(
        `UDP port ${probePort} is not free (${errorMessage(error)}); stop the program that uses it`,
        { cause: error },
      );
    }
    this.socket = socket.on("error", () => undefined).unref();
  }

  close(): void {
    this.socket?.close();
    this.socket = undefined;
  }

  ask(peer: string, bytes: number): Promise<boolean> {
    const id = randomUUID();
    return new Promise((resolve) => {
      const end = (isAnswered: boolean): void => {
        clearTimeout(timer);
        this.awaited.delete(id);
        resolve(isAnswered);
      };
      // A starved process runs its timers first, though the answer may have arrived long ago.
      const timer = setTimeout(() => setImmediate(end, false), answerWithinMs).unref();
      this.awaited.set(id, end);
      void this.send(id.padEnd(bytes - headerBytes), peer).then((fault) => {
        if (fault !== undefined) end(false);
      });
    });
  }

  /** The kernel answers EPERM when a packet rule drops an outgoing datagram. */
  async isOwnProbeDropped(): Promise<boolean> {
    return (await this.send("", this.address)) === "EPERM";
  }

  /** Resolves with the code of the error, if any. */
  private send(packet: Buffer | string, to: string): Promise<string | undefined> {
    return new Promise((resolve) => {
      if (!this.socket) resolve("EBADF");
      this.socket?.send(packet, probePort, to, (error: NodeJS.ErrnoException | null) =>
        resolve(error?.code),
      );
    });
  }
}
