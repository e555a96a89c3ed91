/** Makes a server distant. This stands in for `tc netem`, which many small kernels lack. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface DistantPort {
  /** A port on loopback. */
  readonly port: number;
  close(): void;
}

/** Relays connections to a server, with the delay of a network in both directions. */
export async function distantPort(
  target: { readonly host: string; readonly port: number },
  roundTripMs: number,
): Promise<DistantPort> {
  const open = new Set<Socket>();
  const later = (act: () => unknown): unknown => setTimeout(act, roundTripMs / 2);
  const relay = (from: Socket, to: Socket): void => {
    open.add(from.setNoDelay());
    from.on("data", (chunk) => later(() => to.write(chunk)));
    from
      .on("error", () => undefined)
      .once("close", () => later(() => open.delete(from) && to.end()));
  };
  const server = createServer({ pauseOnConnect: true }, (near) => {
    // TCP's own handshake takes a round trip.
    setTimeout(() => {
      const far = connect(target);
      relay(near.resume(), far);
      relay(far, near);
    }, roundTripMs);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      server.close();
      for (const socket of open) socket.destroy();
    },
  };
}
