import type { IncomingMessage } from "node:http";
import { clip, refuse } from "../../http/problems";

/**
 * Throws ProblemError unless the console's own page has sent the request. `SameSite` alone is not
 * enough: to a browser, a service on another port of this node is the same site.
 */
export function demandOwnPage({ method, headers }: IncomingMessage): void {
  const { origin, host, upgrade, "sec-fetch-site": site = "same-origin" } = headers;
  // Browsers name the origin in every request that can change something, and for every WebSocket.
  const onlyReads = method === "GET" && upgrade === undefined;
  const isOwnOrigin =
    origin === undefined ? onlyReads : URL.canParse(origin) && new URL(origin).host === host;
  // `none`: the user has typed the address.
  const isOwnSite = site === "same-origin" || (site === "none" && onlyReads);
  if (isOwnOrigin && isOwnSite) return;
  const from = origin === undefined ? "another page or a program" : `'${clip(origin)}'`;
  throw refuse(
    403,
    "forbidden",
    `the request comes from ${from}, and only the console's page at ${clip(host ?? "")} may use a session: programs send a token to /v1. A proxy must pass on the header Host`,
  );
}
