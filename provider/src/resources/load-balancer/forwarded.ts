/** The headers that name the client or the host. They come from us, or from a trusted proxy. */
import type { Balancing, Listener } from "./balancing";
import { addressLines, sinceVersion3 } from "./config-words";

/** HAProxy cannot loop, so it looks behind at most this many proxies. */
const hops = [1, 2, 3, 4];

const protocolHeader = "x-forwarded-proto";

/** A condition: the client has used HTTPS, at least as far as a trusted proxy. */
export const usedHttps = "{ var(txn.protocol) -m str https }";

/** Some servers read `_` in a header's name as `-`. */
const naming = [
  "forwarded",
  "x-forwarded(-.*)?",
  "x-(real|client|cluster-client)-ip",
  "(true-client|cf-connecting|fastly-client)-ip",
  "x-(host|original-host|original-url|rewrite-url)",
].map((name) => name.replaceAll("-", "[-_]"));

/** Only a proxy on the same machine reaches a listener on loopback. */
function trustOf({ trust_proxy: trusted, loopback }: Listener): Listener["trust_proxy"] {
  return trusted ?? (loopback ? { from: ["127.0.0.0/8"], header: "x-forwarded-for" } : null);
}

/** Tells the service who the client is, and whether it has used HTTPS. */
export function forwardedLines(listener: Listener): string[] {
  const { header } = trustOf(listener) ?? {};
  const addresses = new Set(["x-forwarded-for", "x-real-ip", header?.toLowerCase() ?? []].flat());
  return [
    `  http-request del-header '^(${naming.join("|")})$' -m reg${header ? " unless { var(txn.hop) -m found }" : ""}`,
    ...[...addresses].map((name) => `  http-request set-header ${name} %[src]`),
    `  http-request set-header ${protocolHeader} %[var(txn.protocol)]`,
  ];
}

/**
 * Goes back from the header's last value for as long as the sender is trusted, because the client may
 * have written the earlier values. From then on `src` is the client, for this request only.
 */
export function trustLines(listener: Listener): string[] {
  const trusted = trustOf(listener);
  const own = "  http-request set-var(txn.protocol) ssl_fc,iif(https,http)";
  if (!trusted) return [own];
  const header = trusted.header.toLowerCase();
  const protocol = `req.hdr(${protocolHeader},-1),lower`;
  return [
    ...addressLines("trusted", trusted.from),
    own,
    `  http-request set-var(txn.protocol) ${protocol} if trusted { ${protocol} -m str http https }`,
    "  http-request set-var(txn.hop) int(0) if trusted",
    ...hops.flatMap((hop) =>
      addressesAt(header, hop).flatMap((value) => [
        `  http-request set-var(txn.hop) int(${hop}) if trusted { var(txn.hop) -m int ${hop - 1} } { ${value} -m found }`,
        `  http-request set-src ${value} if { var(txn.hop) -m int ${hop} }`,
      ]),
    ),
  ];
}

/** `hdr_ip` reads `ADDRESS:PORT` only for IPv4. The mask keeps all bits, and refuses other text. */
function addressesAt(header: string, hop: number): string[] {
  const inBrackets = `req.hdr(${header},-${hop}),field(2,[),field(1,]),ipmask(32,128)`;
  return [`req.hdr_ip(${header},-${hop})`, inBrackets];
}

/** Cloudflare reuses a connection for 900 s (developers.cloudflare.com, "Connection limits"). */
const proxyKeepAliveMs = 905_000;

/** A request that meets a closing connection fails, and a proxy does not repeat it as browsers do. */
export function keepAliveLines(listener: Listener, balancing: Balancing): string[] {
  const { keep_alive_timeout_ms: given, client_timeout_ms: clientMs } = balancing;
  const keepAliveMs = given ?? (listener.trust_proxy ? proxyKeepAliveMs : 10_000);
  return [
    `  timeout http-keep-alive ${keepAliveMs}ms`,
    // HAProxy applies the limit for silent clients between requests too.
    ...(keepAliveMs > clientMs
      ? sinceVersion3([
          `  timeout client ${keepAliveMs}ms`,
          `  http-request set-timeout client ${clientMs}ms`,
        ])
      : []),
  ];
}
