import { createHash } from "node:crypto";
import type {
  Authority,
  CertificateOrder,
  IssuedCertificate,
  RenewalQuestion,
  RenewalWindow,
} from "../../src/ports/authority";
import type { Clock } from "../../src/ports/clock";

const day = 86_400_000;

/** An authority in memory, which all masters of a test share. It issues unless a test says otherwise. */
export class ScriptedAuthority implements Authority {
  /** Domains of each new order. Continued ones are not among them. */
  readonly orders: (readonly string[])[] = [];
  /** The last order. */
  last: CertificateOrder | undefined;
  /** Called when an order is placed. What it throws is the authority's answer. */
  answer: (order: CertificateOrder) => void | Promise<void> = () => undefined;
  renewalWindow: (question: RenewalQuestion) => Promise<RenewalWindow | undefined> = () =>
    Promise.resolve(undefined);
  lifetimeMs = 90 * day;
  private keys = 0;
  private readonly issued = new Map<string, IssuedCertificate>();

  constructor(private readonly clock: Clock) {}

  newKey(): Promise<string> {
    return Promise.resolve(`PRIVATE KEY ${++this.keys}\n`);
  }

  expiryOf(): undefined {
    return undefined;
  }

  /** A text that stands for a brought certificate is its host names. */
  namesOf(pem: string): string[] {
    return pem.split(" ");
  }

  thumbprint(accountKey: string): string {
    return `thumbprint-${accountKey.trim().split(" ").at(-1) ?? ""}`;
  }

  async order(order: CertificateOrder): Promise<IssuedCertificate> {
    this.last = order;
    let { url } = order;
    if (url === undefined) {
      url = `order-${this.orders.push(order.domains)}`;
      await order.placed(url);
    }
    await this.answer(order);
    const known = this.issued.get(url);
    if (known) return known;
    const notBeforeMs = this.clock.wallMs();
    const chain = `CERTIFICATE ${url} for ${order.domains.join(" ")}\n`;
    const fingerprint = createHash("sha256").update(chain).digest("hex");
    const made = { chain, fingerprint, notBeforeMs, notAfterMs: notBeforeMs + this.lifetimeMs };
    this.issued.set(url, made);
    return made;
  }
}
