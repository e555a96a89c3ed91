/** Certificate authorities that speak ACME (RFC 8555). */
export interface Authority {
  /** A new key for an account or a certificate, as PEM. */
  newKey(): Promise<string>;
  /** The thumbprint of an account's key (RFC 8555, 8.1), which is public. */
  thumbprint(accountKey: string): string;
  /** When the first certificate in the PEM text expires, in calendar time. undefined: it has none. */
  expiryOf(pem: string): number | undefined;
  /** The host names of the first certificate in the PEM text, also those such as `*.example.org`. */
  namesOf(pem: string): readonly string[];
  /**
   * Gets a certificate. The authority checks each domain that `byDns` does not name by HTTP
   * (`http-01`), and whoever serves the domain must answer. Rejects with AuthorityError.
   */
  order(order: CertificateOrder): Promise<IssuedCertificate>;
  /**
   * When the authority wants a certificate to be renewed (RFC 9773). undefined: it does not say.
   * Rejects if it cannot be reached.
   */
  renewalWindow(question: RenewalQuestion): Promise<RenewalWindow | undefined>;
}

export interface RenewalQuestion extends Pick<CertificateOrder, "directory" | "directoryCa"> {
  readonly chain: string;
}

/** Calendar times. They lie in the past if the certificate is revoked. */
export interface RenewalWindow {
  readonly startMs: number;
  readonly endMs: number;
  /** The pause that the authority wants before the next question. */
  readonly retryAfterMs: number | undefined;
}

export interface CertificateOrder {
  /** URL of the authority's directory. */
  readonly directory: string;
  /** PEM. Signs the certificate of the directory's server, beside the authorities known to all. */
  readonly directoryCa: string | undefined;
  readonly domains: readonly string[];
  /** Where the authority may write to. */
  readonly emails: readonly string[];
  readonly accountKey: string;
  readonly certificateKey: string;
  /** The chain of the certificate that is renewed. undefined: this is the first. */
  readonly replaces: string | undefined;
  /** An order that was placed with the same keys, perhaps by another agent. It is continued. */
  readonly url: string | undefined;
  /**
   * Called with the URL of a new order. The order waits for it, so that whoever continues gets the
   * same certificate instead of another one. If it rejects, nothing is issued.
   */
  readonly placed: (url: string) => Promise<void>;
  /** The domains that are proven by TXT records (`dns-01`), as every wildcard must be. */
  readonly byDns?: ProofByDns | undefined;
}

export interface ProofByDns {
  readonly domains: readonly string[];
  /** Resolves when all name servers have the records, to the call that removes them. */
  publish(proofs: readonly Proof[]): Promise<() => void>;
}

/** A TXT record. A name and its wildcard have two texts under one name. */
export interface Proof {
  readonly name: string;
  readonly text: string;
}

export interface IssuedCertificate {
  /** PEM, the certificate first. */
  readonly chain: string;
  /** SHA-256 of the certificate, in hex. */
  readonly fingerprint: string;
  /** Calendar time. */
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
}

export interface Objection {
  readonly domain: string;
  /** In the authority's words. */
  readonly reason: string;
}

interface Refusal {
  /** Domains that the authority did not accept. */
  readonly objections?: readonly Objection[];
  /** The same order will be refused again: somebody must change something first. */
  readonly isFinal?: boolean;
  /** The authority named a time before which it will not answer otherwise. */
  readonly retryAfterMs?: number | undefined;
}

/** There is no certificate. The message is a part of a sentence and contains no secret. */
export class AuthorityError extends Error {
  readonly objections: readonly Objection[];
  readonly isFinal: boolean;
  readonly retryAfterMs: number | undefined;

  constructor(message: string, { objections = [], isFinal = false, retryAfterMs }: Refusal = {}) {
    super(message);
    this.name = "AuthorityError";
    this.objections = objections;
    this.isFinal = isFinal;
    this.retryAfterMs = retryAfterMs;
  }

  /** The order is void. Otherwise it can be continued. */
  get endsOrder(): boolean {
    return this.isFinal || this.objections.length > 0;
  }
}
