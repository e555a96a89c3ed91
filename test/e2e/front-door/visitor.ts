/**
 * A program that visits a site by IPv4 and by IPv6 until its input ends, and prints a line for each
 * visit. It keeps an answer of DNS for its whole TTL, takes the addresses in turn, and retries nothing.
 * Arguments: the name server, the domain, and the file with the root certificate.
 */
import { Resolver } from "node:dns/promises";
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { errorMessage } from "../../../agent/src/model/error-message";

export interface Visit {
  /** When it began, in calendar time. */
  readonly atMs: number;
  readonly family: 4 | 6;
  readonly address?: string;
  /** The status, or the error. */
  readonly said: string;
}

const everyMs = 200;
const [server = "", domain = "", rootFile = ""] = process.argv.slice(2);
const ca = readFileSync(rootFile);
const known = new Map<4 | 6, { readonly addresses: string[]; readonly untilMs: number }>();
let turn = 0;

async function addressesOf(family: 4 | 6): Promise<string[]> {
  const kept = known.get(family);
  if (kept && Date.now() < kept.untilMs) return kept.addresses;
  // A resolver has a cache of its own.
  const resolver = new Resolver();
  resolver.setServers([server]);
  const found = await resolver[`resolve${family}`](domain, { ttl: true });
  const addresses = found.map(({ address }) => address);
  known.set(family, { addresses, untilMs: Date.now() + (found[0]?.ttl ?? 0) * 1000 });
  return addresses;
}

function statusAt(host: string): Promise<string> {
  const options = { host, servername: domain, headers: { host: domain }, ca, agent: false };
  return new Promise((resolve) => {
    get({ ...options, signal: AbortSignal.timeout(20_000) }, (answer) =>
      answer
        .on("close", () => resolve(answer.complete ? String(answer.statusCode) : "cut"))
        .resume(),
    ).on("error", (error) => resolve(errorMessage(error)));
  });
}

async function visit(family: 4 | 6, index: number): Promise<Visit> {
  const atMs = Date.now();
  try {
    const addresses = await addressesOf(family);
    const address = addresses[index % addresses.length]!;
    return { atMs, family, address, said: await statusAt(address) };
  } catch (error) {
    return { atMs, family, said: errorMessage(error) };
  }
}

const timer = setInterval(() => {
  turn++;
  for (const family of [4, 6] as const)
    void visit(family, turn).then((one) => process.stdout.write(`${JSON.stringify(one)}\n`));
}, everyMs);
process.stdin.on("end", () => clearInterval(timer)).resume();
