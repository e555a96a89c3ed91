import { timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { principalAccess, wholeAccess, type Access } from "../access/access";
import { RateLimiter } from "../access/rate-limiter";
import type { Principal } from "../../model/principal";
import type { Log } from "../../ports/log";
import type { KnownPrincipals } from "../access/access";
import {
  certificateDigest,
  credentialsOf,
  digestOf,
  type Credentials,
  type Scheme,
} from "./credentials";
import { refuse, type ProblemError } from "./problems";

/**
 * The delay before a wrong token is refused and its connection closed. Together with the limit on
 * connections it bounds guessing.
 */
const refusalDelayMs = 200;
/** Wrong tokens cause at most one warning in this time, so that guessing cannot flood the log. */
const warnEveryMs = 10_000;

/**
 * Identifies the sender of a request: by the cluster's token, a principal's token, or a principal's
 * client certificate.
 */
export class Guard {
  readonly #digest: Buffer;
  readonly #admitted = new WeakMap<IncomingMessage, Access>();
  readonly #paces = new WeakMap<Principal, RateLimiter>();
  #refused = 0;
  #warnedAtMs = -Infinity;

  constructor(
    token: string,
    private readonly principals: KnownPrincipals,
    private readonly log: Log,
    /** The cluster's new token during a rotation. */
    private readonly nextToken: () => string | undefined = () => undefined,
  ) {
    this.#digest = digestOf(token);
  }

  /**
   * Resolves when it is the request's turn. Throws ProblemError, after a delay, where the sender is
   * unknown. `schemes` are the accepted forms of a token; by default only Bearer.
   */
  async admit(request: IncomingMessage, schemes: readonly Scheme[] = ["Bearer"]): Promise<Access> {
    const { authorization } = request.headers;
    const given = credentialsOf(authorization);
    const taken = given && schemes.includes(given.scheme) ? given : undefined;
    const access = this.#ofCluster(taken) ?? (await this.#ofPrincipal(request, taken));
    if (!access) throw unauthorized(authorization === undefined, schemes);
    this.#admitted.set(request, access);
    return access;
  }

  /**
   * Admits a token that did not come in a header. undefined, after the same delay as in `admit`: it
   * does not belong to this cluster.
   */
  async admitToken(request: IncomingMessage, token: string): Promise<Access | undefined> {
    const given = bearer(token);
    const access = this.#ofCluster(given) ?? (await this.#ofPrincipal(request, given));
    if (access) this.#admitted.set(request, access);
    return access;
  }

  /** The present rights of a token that was admitted earlier. undefined: it has been removed. */
  accessOfToken(token: string): Access | undefined {
    const principal = this.principals.withToken(digestOf(token).toString("hex"));
    return (
      this.#ofCluster(bearer(token)) ??
      (principal && principalAccess(principal.name, this.principals))
    );
  }

  /** Whether the token or certificate of an admitted request still belongs to its sender. */
  stillAdmits(request: IncomingMessage): boolean {
    const { whole, principal } = this.accessOf(request);
    const given = credentialsOf(request.headers.authorization);
    return whole || this.#find(request, given)?.name === principal;
  }

  /** The rights of an admitted request. */
  accessOf(request: IncomingMessage): Access {
    const access = this.#admitted.get(request);
    if (access) return access;
    throw new Error("this request was never admitted");
  }

  /** undefined: the cluster's token was sent without a name, or the request was not admitted. */
  principalOf(request: IncomingMessage): string | undefined {
    return this.#admitted.get(request)?.principal;
  }

  #ofCluster(given: Credentials | undefined): Access | undefined {
    if (!given) return undefined;
    const next = this.nextToken();
    const accepted = next === undefined ? [this.#digest] : [this.#digest, digestOf(next)];
    // Digests have equal lengths, so the comparison reveals nothing about the token's length.
    if (!accepted.some((one) => timingSafeEqual(digestOf(given.token), one))) return undefined;
    return wholeAccess(given.principal);
  }

  async #ofPrincipal(
    request: IncomingMessage,
    given: Credentials | undefined,
  ): Promise<Access | undefined> {
    let principal = this.#find(request, given);
    if (!principal) {
      await sleep(refusalDelayMs);
      // Another agent may have created the principal a moment ago.
      principal = this.#find(request, given);
    }
    if (!principal) {
      this.#warn(request.socket.remoteAddress ?? "");
      return undefined;
    }
    await this.#turnOf(principal);
    return principalAccess(principal.name, this.principals);
  }

  #find(request: IncomingMessage, given: Credentials | undefined): Principal | undefined {
    if (given) {
      const found = this.principals.withToken(digestOf(given.token).toString("hex"));
      return given.principal === undefined || given.principal === found?.name ? found : undefined;
    }
    if (request.headers.authorization !== undefined) return undefined;
    const digest = certificateDigest(request);
    return digest === undefined ? undefined : this.principals.withCertificate(digest);
  }

  async #turnOf(principal: Principal): Promise<void> {
    const { name, rate } = principal;
    if (!rate) return;
    const pace = this.#paces.get(principal) ?? new RateLimiter();
    this.#paces.set(principal, pace);
    const turn = pace.take(rate, performance.now());
    if (turn.kind === "refused") throw tooFast(name, rate.callsPerSecond, turn.retryMs);
    if (turn.waitMs > 0) await sleep(turn.waitMs);
  }

  #warn(from: string): void {
    this.#refused += 1;
    const nowMs = performance.now();
    if (nowMs - this.#warnedAtMs < warnEveryMs) return;
    this.log.warn("refused a request of an unknown sender", { from, refusedSoFar: this.#refused });
    this.#warnedAtMs = nowMs;
  }
}

function bearer(token: string): Credentials {
  return { scheme: "Bearer", token, principal: undefined };
}

function unauthorized(missing: boolean, schemes: readonly Scheme[]): ProblemError {
  return refuse(
    401,
    "unauthorized",
    missing
      ? "the request has no token: send the header 'Authorization: Bearer TOKEN' with the cluster's API token or your own"
      : "the token does not belong to this cluster: send 'Authorization: Bearer TOKEN' with its API token (`token` of covey_cluster, or of the agent's configuration) or with a principal's token",
    {
      headers: {
        "www-authenticate": schemes.map((scheme) => `${scheme} realm="covey"`).join(", "),
        connection: "close",
      },
    },
  );
}

function tooFast(name: string, callsPerSecond: number, retryMs: number): ProblemError {
  return refuse(
    429,
    "too-fast",
    `principal '${name}' may send this agent ${callsPerSecond} requests a second, and its queue is full: try again in ${Math.ceil(retryMs / 1000)} s, or raise its rate`,
    { headers: { "retry-after": String(Math.ceil(retryMs / 1000)) } },
  );
}
