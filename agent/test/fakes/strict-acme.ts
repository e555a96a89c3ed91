import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { Server } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: object | string;
}

interface Payload {
  readonly identifiers?: readonly { readonly value: string }[];
  readonly replaces?: string;
  readonly contact?: readonly string[];
  readonly csr?: string;
}

/** Requests a second, and the burst, of one address (letsencrypt.org/docs/rate-limits). */
const limits: Readonly<Record<string, readonly [number, number]>> = {
  directory: [40, 40],
  "new-nonce": [20, 10],
  "new-account": [5, 15],
  "new-order": [300, 200],
  other: [250, 125],
};

export function problem(status: number, type: string, detail: string): Reply {
  return { status, body: { type: `urn:ietf:params:acme:error:${type}`, detail } };
}

/**
 * An ACME server on loopback with the limits of Let's Encrypt, and nonces that are valid once. It
 * holds one account and one order, and does not check signatures.
 */
export class StrictAcme {
  /** The path of each request, such as `authz/shop.test`. */
  readonly asked: string[] = [];
  /** `replaces` of each request for an order. */
  readonly replaced: (string | undefined)[] = [];
  /** A reply of this function takes the place of the usual one. */
  intercept: (path: string, payload: Payload) => Reply | undefined = () => undefined;
  hasRenewalInfo = true;
  /** PEM. It serves TLS, and signs the certificates. */
  readonly ca: string;
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-acme-"));
  readonly #server: Server;
  readonly #nonces = new Set<string>();
  readonly #buckets = new Map<string, { readonly tokens: number; readonly atMs: number }>();
  /** The status of each domain of the order. */
  #domains = new Map<string, string>();
  #chain: string | undefined;
  #hasAccount = false;

  constructor() {
    this.#openssl(
      ...["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"],
      ...["-keyout", "ca.key", "-out", "ca.pem", "-subj", "/CN=ca"],
      ...["-addext", "subjectAltName=IP:127.0.0.1", "-addext", "authorityKeyIdentifier=none"],
      // The key and the serial number are those of the example in RFC 9773, 4.1.
      ...["-addext", "subjectKeyIdentifier=69885B6B87464041E1B37B847BA0AE2CDE01C8D4"],
    );
    this.ca = readFileSync(join(this.#folder, "ca.pem"), "utf8");
    const key = readFileSync(join(this.#folder, "ca.key"));
    this.#server = createServer({ cert: this.ca, key }, (request, response) => {
      void text(request).then((sent) => {
        const { status = 200, headers, body } = this.#reply(request.url?.slice(1) ?? "", sent);
        response.writeHead(status, headers);
        response.end(typeof body === "object" ? JSON.stringify(body) : body);
      });
    });
  }

  async start(): Promise<void> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
  }

  stop(): void {
    this.#server.close().closeAllConnections();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  url(path: string): string {
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}/${path}`;
  }

  #reply(path: string, sent: string): Reply {
    this.asked.push(path);
    if (!this.#admits(path)) return { status: 503, headers: { "retry-after": "1" } };
    if (path === "new-nonce") return this.#withNonce({});
    if (sent === "") return this.intercept(path, {}) ?? this.#directory(path);
    const signed = JSON.parse(sent) as { protected: string; payload: string };
    const decoded = (part: string): string => Buffer.from(part, "base64url").toString() || "{}";
    const { nonce } = JSON.parse(decoded(signed.protected)) as { nonce: string };
    if (!this.#nonces.delete(nonce)) return this.#withNonce(problem(400, "badNonce", "bad nonce"));
    const payload = JSON.parse(decoded(signed.payload)) as Payload;
    if (path === "new-order") this.replaced.push(payload.replaces);
    return this.#withNonce(this.intercept(path, payload) ?? this.#act(path, payload));
  }

  #admits(path: string): boolean {
    const kind = path in limits ? path : "other";
    const [perSecond = 0, burst = 0] = limits[kind] ?? [];
    const atMs = performance.now();
    const before = this.#buckets.get(kind) ?? { tokens: burst, atMs };
    const tokens = Math.min(burst, before.tokens + ((atMs - before.atMs) * perSecond) / 1000);
    if (tokens >= 1) this.#buckets.set(kind, { tokens: tokens - 1, atMs });
    return tokens >= 1;
  }

  #withNonce(reply: Reply): Reply {
    const nonce = randomUUID();
    this.#nonces.add(nonce);
    return { ...reply, headers: { ...reply.headers, "replay-nonce": nonce } };
  }

  #directory(path: string): Reply {
    if (path !== "directory") return problem(404, "malformed", "not found");
    const body = {
      newNonce: this.url("new-nonce"),
      newAccount: this.url("new-account"),
      newOrder: this.url("new-order"),
      ...(this.hasRenewalInfo && { renewalInfo: this.url("renewal-info") }),
    };
    return { body };
  }

  #act(path: string, { identifiers, csr = "", contact }: Payload): Reply {
    const [action, domain = ""] = path.split("/");
    switch (action) {
      case "new-account":
        return this.#account();
      case "account":
        return contact ? { body: {} } : problem(400, "malformed", "the update is empty");
      case "new-order":
        return this.#newOrder(identifiers);
      case "challenge":
        this.#domains.set(domain, "valid");
        return { body: {} };
      case "authz":
        return { body: this.#authorization(domain) };
      case "finalize":
        this.#chain = this.#sign(csr);
        return { body: this.#order() };
      case "certificate":
        return { body: this.#chain ?? "" };
      default:
        return { body: this.#order() };
    }
  }

  #account(): Reply {
    const status = this.#hasAccount ? 200 : 201;
    this.#hasAccount = true;
    return { status, headers: { location: this.url("account") }, body: {} };
  }

  #newOrder(identifiers: Payload["identifiers"] = []): Reply {
    this.#domains = new Map(identifiers.map(({ value }) => [value, "pending"]));
    this.#chain = undefined;
    return { status: 201, headers: { location: this.url("order") }, body: this.#order() };
  }

  #authorization(domain: string): object {
    const status = this.#domains.get(domain);
    const challenge = { type: "http-01", status, url: this.url(`challenge/${domain}`) };
    return { status, identifier: { type: "dns", value: domain }, challenges: [challenge] };
  }

  #order(): object {
    const isProven = [...this.#domains.values()].every((status) => status === "valid");
    return {
      status: this.#chain ? "valid" : isProven ? "ready" : "pending",
      authorizations: [...this.#domains.keys()].map((domain) => this.url(`authz/${domain}`)),
      finalize: this.url("finalize"),
      certificate: this.url("certificate"),
    };
  }

  #sign(csr: string): string {
    writeFileSync(join(this.#folder, "csr"), Buffer.from(csr, "base64url"));
    writeFileSync(join(this.#folder, "extensions"), "authorityKeyIdentifier=keyid\n");
    return this.#openssl(
      ...["x509", "-req", "-in", "csr", "-inform", "DER", "-CA", "ca.pem", "-CAkey", "ca.key"],
      ...["-set_serial", "0x87654321", "-extfile", "extensions", "-copy_extensions", "copy"],
    );
  }

  #openssl(...words: string[]): string {
    return execFileSync("openssl", words, { cwd: this.#folder, encoding: "utf8", stdio: "pipe" });
  }
}
