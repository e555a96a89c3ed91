import { AsyncLocalStorage } from "node:async_hooks";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type * as acmeClient from "acme-client";
import type { Authorization, Client, Order } from "acme-client";
import { backOffMs } from "../../model/back-off";
import {
  AuthorityError,
  type CertificateOrder,
  type IssuedCertificate,
  type Proof,
} from "../../ports/authority";
import { ControlError } from "../../ports/control";
import { Exchange, hostOf } from "./exchange";
import { objectionSentence, objectionsOf, refusalOf } from "./refusal";
import { renewalInfoOf } from "./renewal-info";

type Library = typeof acmeClient;

/** How often the authority is asked how far it is: for five minutes altogether. */
const polls = { backoffMin: 500, backoffMax: 5000, backoffAttempts: 62 } as const;
/** How often an order is continued after an internal error of the authority. */
const tryAgain = { firstMs: 200, maxMs: 2000, most: 3 } as const;
/** The longest common name that X.509 allows (RFC 5280, A.1). */
const commonNameMost = 64;

/** The library has one HTTP client for all orders. This says whose turn it is. */
const exchanges = new AsyncLocalStorage<Exchange>();

/**
 * Rejects with AuthorityError, or with what `order.placed` throws.
 *
 * Each domain has its own order, so an account may have several at once. Caddy's authority can then
 * answer any step with 500. The master's pause of a minute would outlast the deploy that waits for it.
 */
export async function placeOrder(
  library: Library,
  order: CertificateOrder,
): Promise<IssuedCertificate> {
  useExchanges(library);
  let { url } = order;
  const placed: CertificateOrder["placed"] = (given) => order.placed((url = given));
  for (let failures = 0; ; failures++) {
    const exchange = new Exchange(order.directoryCa);
    try {
      return await attempt(library, { ...order, url, placed }, exchange);
    } catch (error) {
      // A refused domain stays refused, and the authority limits how often it checks one in vain.
      const mayPass =
        error instanceof AuthorityError && !error.endsOrder && error.retryAfterMs === undefined;
      if (!mayPass || !exchange.hadInternalError || failures === tryAgain.most) throw error;
      await sleep(backOffMs(tryAgain, failures));
    }
  }
}

async function attempt(
  library: Library,
  order: CertificateOrder,
  exchange: Exchange,
): Promise<IssuedCertificate> {
  const { directory, accountKey } = order;
  const client = new library.Client({ directoryUrl: directory, accountKey, ...polls });
  try {
    return readCertificate(
      await exchanges.run(exchange, () => issue(library, client, order, exchange)),
      order,
    );
  } catch (error) {
    if (error instanceof AuthorityError || error instanceof ControlError) throw error;
    const who = hostOf(directory);
    if (exchange.refusal) throw refusalOf(who, exchange.refusal, Date.now());
    // Of the library's errors only the message is passed on: the rest may have what was signed.
    throw new AuthorityError(
      `${who} issued nothing: ${error instanceof Error ? error.message : ""}`,
    );
  }
}

/**
 * Sends the library's requests. Its own client cannot trust another authority for one order only,
 * and would try again by itself, past the pauses that the master keeps.
 */
function useExchanges({ axios }: Library): void {
  axios.defaults.adapter = async (config) => {
    const exchange = exchanges.getStore();
    if (!exchange) throw new Error("a request outside of an order");
    const { url = "", method = "get", headers } = config;
    const data: unknown = config.data;
    const { status, text, ...answer } = await exchange.ask(url, {
      method: method.toUpperCase(),
      headers: Object.fromEntries(Object.entries(headers.toJSON()).map(([k, v]) => [k, String(v)])),
      body: typeof data === "string" ? data : undefined,
    });
    return { ...answer, status, statusText: "", data: text, config } as never;
  };
}

/** Resolves to the chain. */
async function issue(
  library: Library,
  client: Client,
  order: CertificateOrder,
  exchange: Exchange,
): Promise<string> {
  const { domains, emails, certificateKey } = order;
  await client.createAccount({
    termsOfServiceAgreed: true,
    // The library updates an existing account with this, and some authorities refuse an empty update.
    contact: emails.map((email) => `mailto:${email}`),
  });
  const placed = (await findOrder(client, order)) ?? (await newOrder(client, order, exchange));
  await proveDomains(client, placed, order);
  const proven = await client.getOrder(placed);
  if (proven.status === "ready") {
    const [commonName = ""] = domains;
    const names = {
      altNames: [...domains],
      ...(commonName.length <= commonNameMost && { commonName }),
    };
    const [, csr] = await library.crypto.createCsr(names, certificateKey);
    await client.finalizeOrder(proven, csr).catch(async (error: unknown) => {
      // The master before has asked for it in the same moment, with the same key.
      if ((await client.getOrder(placed)).status === "ready") throw error;
    });
  }
  return client.getCertificate(await client.waitForValidStatus(await client.getOrder(placed)));
}

/** The order that is continued. undefined: the authority does not know it, or it has failed. */
async function findOrder(client: Client, { url }: CertificateOrder): Promise<Order | undefined> {
  if (url === undefined) return undefined;
  try {
    const found = await client.getOrder({ url } as Order);
    return found.status === "invalid" ? undefined : found;
  } catch (error) {
    if (error instanceof AuthorityError) throw error;
    return undefined;
  }
}

/** Names the certificate that it replaces, which exempts the order from rate limits (RFC 9773, 5). */
async function newOrder(
  client: Client,
  { directory, domains, replaces, placed }: CertificateOrder,
  exchange: Exchange,
): Promise<Order> {
  const identifiers = domains.map((value) => ({ type: "dns", value }));
  const old =
    replaces === undefined ? undefined : await renewalInfoOf(exchange, directory, replaces);
  const wanted = { identifiers, ...(old && { replaces: old.id }) };
  const order = await client.createOrder(wanted).catch((error: unknown) => {
    // Another order may replace that certificate already, or another account may own it.
    const status = exchange.refusal?.status ?? Infinity;
    if (!old || status >= 429) throw error;
    return client.createOrder({ identifiers });
  });
  await placed(order.url);
  return order;
}

/** Lets the authority ask each domain, and waits for its verdict. */
async function proveDomains(
  client: Client,
  order: Order,
  { directory, byDns }: CertificateOrder,
): Promise<void> {
  const who = hostOf(directory);
  const open = await unproven(client, order, order.authorizations);
  const chosen = open.map((one) => ({ ...one, challenge: challengeOf(one, who, byDns) }));
  const proofs: Proof[] = [];
  for (const { identifier, challenge } of chosen.filter((one) => one.challenge.type === "dns-01")) {
    const text = await client.getChallengeKeyAuthorization(challenge);
    proofs.push({ name: `_acme-challenge.${identifier.value}`, text });
  }
  const remove = proofs.length > 0 ? await byDns?.publish(proofs) : undefined;
  try {
    for (const { challenge } of chosen)
      if (challenge.status === "pending") await client.completeChallenge(challenge);
    await awaitVerdict(client, order, open, who);
  } finally {
    remove?.();
  }
}

/** The authorization of a wildcard names its domain without the star (RFC 8555, 7.1.4). */
function challengeOf(
  { identifier, wildcard, challenges }: Authorization,
  who: string,
  byDns: CertificateOrder["byDns"],
): Authorization["challenges"][number] {
  const domain = wildcard ? `*.${identifier.value}` : identifier.value;
  const [wanted, way] = byDns?.domains.includes(domain) ? ["dns-01", "DNS"] : ["http-01", "HTTP"];
  const challenge = challenges.find(({ type }) => type === wanted);
  if (challenge) return challenge;
  const message = `${who} does not check ${domain} by ${way}: use another authority`;
  throw new AuthorityError(message, { isFinal: true });
}

async function awaitVerdict(
  client: Client,
  order: Order,
  asked: readonly Authorization[],
  who: string,
): Promise<void> {
  let open = asked;
  for (let poll = 0; poll < polls.backoffAttempts; poll++) {
    open = await unproven(
      client,
      order,
      open.map(({ url }) => url),
    );
    if (open.length === 0) return;
    const objections = objectionsOf(open);
    if (objections.length > 0)
      throw new AuthorityError(objectionSentence(who, objections), { objections });
    await sleep(backOffMs({ firstMs: polls.backoffMin, maxMs: polls.backoffMax }, poll));
  }
  throw new AuthorityError(`${who} has not checked all domains within five minutes`);
}

/** Reads one authorization after the other. The library would read all at once, beyond rate limits. */
async function unproven(
  client: Client,
  order: Order,
  urls: readonly string[],
): Promise<Authorization[]> {
  const found: Authorization[] = [];
  for (const url of urls)
    found.push(...(await client.getAuthorizations({ ...order, authorizations: [url] })));
  return found.filter(({ status }) => status !== "valid");
}

function readCertificate(chain: string, { certificateKey }: CertificateOrder): IssuedCertificate {
  const certificate = new X509Certificate(chain);
  if (!certificate.checkPrivateKey(createPrivateKey(certificateKey)))
    throw new AuthorityError("the authority issued a certificate for another key", {
      isFinal: true,
    });
  return {
    chain,
    fingerprint: certificate.fingerprint256.replaceAll(":", "").toLowerCase(),
    notBeforeMs: Date.parse(certificate.validFrom),
    notAfterMs: Date.parse(certificate.validTo),
  };
}
