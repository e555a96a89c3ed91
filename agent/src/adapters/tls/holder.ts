import { createPrivateKey, X509Certificate } from "node:crypto";
import { errorMessage } from "../../model/error-message";
import { certificatesIn, type StoredTls, storedTlsName, storedUnder } from "../../model/node/tls";
import { Semaphore } from "../../model/semaphore";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";
import type { Tls, TlsTexts } from "../../ports/tls";

/**
 * The node's trusted authorities, certificate and key: those of agent.json, or what replaced them.
 *
 * INVARIANTS. A change is on disk before anything uses it. Trust only grows while an agent runs. An
 * authority is dropped by a new agent.json, whose restart of agent and Consul ends all connections.
 */
export class TlsHolder implements Tls {
  readonly #declared: TlsTexts;
  readonly #disk: Disk;
  readonly #followers = new Set<() => void | Promise<void>>();
  readonly #changes = new Semaphore(1);
  #texts: TlsTexts;

  constructor(declared: TlsTexts, disk: Disk, log: Log) {
    this.#texts = this.#declared = declared;
    this.#disk = disk;
    try {
      const found = disk.read(storedTlsName);
      const stored = storedUnder(declared.ca, found);
      if (stored) this.#texts = checked(chosen(declared, stored));
      else if (found) disk.write(storedTlsName, null);
    } catch (error) {
      log.warn("the stored certificate is unusable, so the agent uses that of its configuration", {
        reason: errorMessage(error),
      });
    }
  }

  get ca(): string {
    return this.#texts.ca;
  }

  get cert(): string {
    return this.#texts.cert;
  }

  get key(): string {
    return this.#texts.key;
  }

  follow(changed: () => void | Promise<void>): () => void {
    this.#followers.add(changed);
    return () => this.#followers.delete(changed);
  }

  /**
   * Resolves when every follower uses the change. If the texts do not fit together or cannot be
   * stored, it rejects and changes nothing. If a follower fails, it rejects and keeps the change;
   * the same call may then be repeated.
   */
  async set(change: Partial<TlsTexts>): Promise<void> {
    const { ca = this.ca, cert = this.cert, key = this.key } = change;
    const trusted = certificatesIn(ca);
    if (!certificatesIn(this.ca).every((one) => trusted.includes(one)))
      throw new Error("a running agent drops no authority: change tls.ca and restart the agent");
    const texts = checked({ ca, cert, key });
    const under = { ca: this.#declared.ca, cert: this.#declared.cert };
    this.#disk.write(storedTlsName, { ...texts, under } satisfies StoredTls);
    this.#texts = texts;
    await this.#changes.run(() => Promise.all([...this.#followers].map(async (tell) => tell())));
  }
}

/** The authority in the bundle that signed the certificate, whatever the dates say. */
export function issuerOf(certificate: X509Certificate, ca: string): X509Certificate | undefined {
  return certificatesIn(ca)
    .map((text) => new X509Certificate(text))
    .find(({ publicKey }) => certificate.verify(publicKey));
}

export function hasSameNames(a: X509Certificate, b: X509Certificate): boolean {
  return a.subject === b.subject && a.subjectAltName === b.subjectAltName;
}

/** A certificate that came with a later agent.json wins if it has other names or lasts longer. */
function chosen(declared: TlsTexts, stored: StoredTls): TlsTexts {
  if (declared.cert === stored.under.cert) return stored;
  const deployed = new X509Certificate(declared.cert);
  const own = new X509Certificate(stored.cert);
  const lastsLonger =
    issuerOf(own, declared.ca) && Date.parse(deployed.validTo) > Date.parse(own.validTo);
  return !hasSameNames(deployed, own) || lastsLonger ? { ...declared, ca: stored.ca } : stored;
}

function checked(texts: TlsTexts): TlsTexts {
  const certificate = new X509Certificate(texts.cert);
  if (!certificate.checkPrivateKey(createPrivateKey(texts.key)))
    throw new Error("the private key does not belong to the certificate");
  if (!issuerOf(certificate, texts.ca))
    throw new Error(`no trusted authority has signed the certificate of ${certificate.subject}`);
  return texts;
}
