/** Takes the client's address and protocol from the headers of a trusted proxy. */
import type { Listener } from "./balancing";
import { addressLines } from "./config-words";

/** HAProxy cannot loop, so it looks behind at most this many proxies. */
const hops = [1, 2, 3, 4];

const protocolHeader = "x-forwarded-proto";

/** A condition: the client has used HTTPS, at least as far as a trusted proxy. */
export const usedHttps = "{ var(txn.protocol) -m str https }";

/** Tells the service whether the client has used HTTPS. */
export function protocolLines({ trust_proxy: trusted }: Listener, hasHttps: boolean): string[] {
  if (trusted) return [`  http-request set-header ${protocolHeader} %[var(txn.protocol)]`];
  return hasHttps ? [`  http-request set-header ${protocolHeader} %[ssl_fc,iif(https,http)]`] : [];
}

/**
 * Goes back from the header's last value for as long as the sender is trusted, because the client may
 * have written the earlier values. From then on `src` is the client, for this request only. The app
 * gets no value that was not checked.
 */
export function trustLines({ trust_proxy: trusted }: Listener): string[] {
  if (!trusted) return [];
  const header = trusted.header.toLowerCase();
  const protocol = `req.hdr(${protocolHeader},-1),lower`;
  return [
    ...addressLines("trusted", trusted.from),
    "  http-request set-var(txn.protocol) ssl_fc,iif(https,http)",
    `  http-request set-var(txn.protocol) ${protocol} if trusted { ${protocol} -m str http https }`,
    "  http-request set-var(txn.hop) int(0) if trusted",
    ...hops.flatMap((hop) =>
      addressesAt(header, hop).flatMap((value) => [
        `  http-request set-var(txn.hop) int(${hop}) if trusted { var(txn.hop) -m int ${hop - 1} } { ${value} -m found }`,
        `  http-request set-src ${value} if { var(txn.hop) -m int ${hop} }`,
      ]),
    ),
    "  http-request del-header x-forwarded-for",
    ...(header === "x-forwarded-for" ? [] : [`  http-request set-header ${header} %[src]`]),
  ];
}

/** `hdr_ip` reads `ADDRESS:PORT` only for IPv4. The mask keeps all bits, and refuses other text. */
function addressesAt(header: string, hop: number): string[] {
  const inBrackets = `req.hdr(${header},-${hop}),field(2,[),field(1,]),ipmask(32,128)`;
  return [`req.hdr_ip(${header},-${hop})`, inBrackets];
}
