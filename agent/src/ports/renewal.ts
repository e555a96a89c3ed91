import type { CertificateEnds } from "../model/node/tls";

/** PEM. */
export interface RenewalRequest {
  /** The node's present certificate, which may have ended. The node has proven that it has its key. */
  readonly certificate: string;
  readonly publicKey: string;
}

/** Resolves to the new certificate. Throws RenewalRefusal. */
export type SignRenewal = (request: RenewalRequest) => Promise<string>;

export class RenewalRefusal extends Error {
  /** `unable`: the fault lies with this signer, and another may sign. */
  constructor(
    readonly fault: "stranger" | "bad-key" | "unable",
    message: string,
  ) {
    super(message);
  }
}

/** A new key with its certificate, which the node does not use yet. */
export interface RenewedCertificate {
  readonly endsAtMs: number;
  use(): Promise<void>;
}

export interface OwnCertificate {
  ends(): CertificateEnds;
  /** Asks the agent at this address or DNS name to sign a new key. */
  renewAt(host: string): Promise<RenewedCertificate>;
  /** Resolves when all parts of the node use the present certificate. */
  spread(): Promise<void>;
}
