import type { experimental } from "@grpc/grpc-js";
import type { Tls } from "../../ports/tls";

/** Gives gRPC the node's current texts, for a server and for each reconnect of a channel. */
export function liveCertificates(tls: Tls): experimental.CertificateProvider {
  const ends = new Map<unknown, (() => void) | undefined>();
  const add = <Update>(listener: (update: Update) => void, read: () => Update): void => {
    const tell = (): void => listener(read());
    ends.set(listener, tls.follow?.(tell));
    // A server of gRPC adds its listener before it is ready to hear it.
    process.nextTick(tell);
  };
  const remove = (listener: unknown): void => {
    ends.get(listener)?.();
    ends.delete(listener);
  };
  return {
    addCaCertificateListener: (listener) =>
      add(listener, () => ({ caCertificate: Buffer.from(tls.ca) })),
    addIdentityCertificateListener: (listener) =>
      add(listener, () => ({
        certificate: Buffer.from(tls.cert),
        privateKey: Buffer.from(tls.key),
      })),
    removeCaCertificateListener: remove,
    removeIdentityCertificateListener: remove,
  };
}
