/** The lines of HAProxy's configuration for HTTPS. */
import { secretsDirectory } from "@covey/agent/contract";
import { variables } from "./balancing";
import type { Https, Listener } from "./balancing";
import { requestedHost } from "./config-words";
import { certificatesOption } from "./domains";
import { ownCertificateSecret } from "./own-certificates";

/** TLS 1.2 only with forward secrecy and authenticated encryption, as TLS 1.3 always has. */
const ciphers = ["AES128-GCM-SHA256", "AES256-GCM-SHA384", "CHACHA20-POLY1305"].flatMap(
  (cipher) => [`ECDHE-ECDSA-${cipher}`, `ECDHE-RSA-${cipher}`],
);

export const tlsGlobalLines = [
  "  ssl-default-bind-options ssl-min-ver TLSv1.2",
  `  ssl-default-bind-ciphers ${ciphers.join(":")}`,
];

/** Options of a `bind` line. The client's host name chooses the certificate, or else the first. */
function tlsOptions({ mode, http2 }: Listener, certificates: readonly string[]): string {
  const alpn = mode === "http" ? ["alpn h2,http/1.1"] : http2 ? ["alpn h2"] : [];
  return ["ssl", ...alpn, ...certificates].join(" ");
}

/**
 * The first must not be one of a service's domain. Strangers would be shown it, and HAProxy would
 * refuse to remove it after its renewal.
 */
function certificateOptions({ domains, certificates }: Https, routed: string[]): string[] {
  const issued = domains ? [`"\${${variables.issued}[*]}"`] : [];
  if (!certificates) return [...issued, ...routed];
  const own = certificates.map(
    (_, index) => `crt ${secretsDirectory}/${ownCertificateSecret(index)}`,
  );
  // The issued one may be missing here, and the line ends at an empty word.
  return [...own, ...routed, ...issued];
}

/** The section of a listener with TLS, by the options of its `bind` line. */
export function tlsSection(
  https: Https,
  listener: Listener,
  servesDomains: boolean,
  linesWith: (options: string) => string[],
): string[] {
  const routed = servesDomains ? [certificatesOption] : [];
  const usual = linesWith(tlsOptions(listener, certificateOptions(https, routed)));
  if (!servesDomains) return withCertificate(https, usual);
  // Without a certificate of its own, a stranger would be shown that of some app.
  return withCertificate(https, usual, linesWith(tlsOptions(listener, [...routed, "strict-sni"])));
}

/** Chooses between lines when the instance starts. HAProxy refuses TLS without a certificate. */
export function withCertificate(
  { certificates }: Https,
  lines: readonly string[],
  otherwise: readonly string[] = [],
): string[] {
  if (certificates) return [...lines];
  const rest = otherwise.length > 0 ? [".else", ...otherwise] : [];
  return [`.if defined(${variables.issued})`, ...lines, ...rest, ".endif"];
}

/**
 * Answers the authority's challenge (RFC 8555, 8.3). The answer follows from the path and the
 * cluster's account, so every instance can give it without knowing of the order.
 */
export const challengeLine = `  http-request return status 200 content-type text/plain lf-string "%[path,field(-1,/)].\${${variables.thumbprint}}" if { path_reg '^/[.]well-known/acme-challenge/[-_A-Za-z0-9]+$' }`;

/** 308 keeps the method and the body of the request. */
export function redirectLine({ port }: Https): string {
  const place = `%[${requestedHost}]${port === 443 ? "" : `:${port}`}`;
  return `  http-request redirect code 308 location https://${place}%[pathq]`;
}
