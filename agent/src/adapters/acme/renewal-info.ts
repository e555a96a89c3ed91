/** ACME Renewal Information (RFC 9773). */
import type { RenewalQuestion, RenewalWindow } from "../../ports/authority";
import { certificateId } from "./certificate-id";
import { Exchange, retryAfterMs } from "./exchange";

/** Authorities ask their clients to name themselves (RFC 8555, 6.1). */
const get = { method: "GET", headers: { "user-agent": "covey" }, body: undefined };

/**
 * The certificate's id, and the URL of its renewal information. undefined: the authority has none.
 */
export async function renewalInfoOf(
  exchange: Exchange,
  directory: string,
  chain: string,
): Promise<{ readonly id: string; readonly url: string } | undefined> {
  const { renewalInfo } = fieldsOf(jsonIn((await exchange.ask(directory, get)).text));
  if (typeof renewalInfo !== "string") return undefined;
  const id = certificateId(chain);
  return id === undefined ? undefined : { id, url: `${renewalInfo.replace(/\/$/, "")}/${id}` };
}

export async function askRenewalWindow({
  directory,
  directoryCa,
  chain,
}: RenewalQuestion): Promise<RenewalWindow | undefined> {
  const exchange = new Exchange(directoryCa);
  const info = await renewalInfoOf(exchange, directory, chain);
  if (!info) return undefined;
  const answer = await exchange.ask(info.url, get);
  const { start, end } = fieldsOf(fieldsOf(jsonIn(answer.text))["suggestedWindow"]);
  const [startMs, endMs] = [Date.parse(String(start)), Date.parse(String(end))];
  // The comparison is also false for a time that cannot be read.
  if (!(startMs < endMs)) return undefined;
  return { startMs, endMs, retryAfterMs: retryAfterMs(answer, Date.now()) };
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? { ...value } : {};
}
