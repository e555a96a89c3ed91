import { balancerStatus, routeNames } from "@covey/agent/contract";
import { backendName } from "./backends";
import { statusPath, statusPort, variables } from "./balancing";
import type { Balancing, Https, Listener, Stats } from "./balancing";
import { addressLines } from "./config-words";
import { domainListeners, hasRoute } from "./domains";
import { guardLines } from "./guards";
import { frontendsOf } from "./ports";
import type { Frontend } from "./ports";
import { protocolLines, trustLines, usedHttps } from "./trust-proxy";
import { requestLogLines } from "./request-log";
import { matchLines, routeLines } from "./rules";
import { frontendStreamLines } from "./streams";
import { challengeLine, redirectLine, tlsSection, withCertificate } from "./tls";

const { figuresPath } = balancerStatus;

/** Other types are compressed already, or are streams that must not wait in a buffer. */
const compressedTypes = [
  ...["text/html", "text/plain", "text/css", "text/csv", "text/xml", "text/javascript"],
  ...["application/javascript", "application/json", "application/xml", "image/svg+xml"],
];

/** Clients never take these, so a full load balancer still answers its health check. */
const ownConnections = { status: 100, stats: 20 };

/** The sum of all frontends' limits. A lower limit of the process would let one starve another. */
export function allConnections(balancing: Balancing): number {
  const { status, stats } = ownConnections;
  return frontendsOf(balancing).length * balancing.max_connections + status + stats;
}

/** Name of the backend for unmatched requests. Backends of services have a dot in their names. */
const noRule = "no-rule";

/**
 * Sections that accept connections: the listeners, Covey's health check and the statistics page.
 */
export function frontendSections(balancing: Balancing): string[][] {
  const { address, listeners, stats, name } = balancing;
  // HAProxy expands environment variables only in double quotes.
  const host = address === "node" ? '"${HOST}"' : "*";
  return [
    ...frontendsOf(balancing).map((frontend) => frontendSection(balancing, frontend, host)),
    [
      `frontend ${statusPort}`,
      `  bind "\${HOST}:\${PORT_${statusPort.toUpperCase()}}"`,
      `  maxconn ${ownConnections.status}`,
      "  mode http",
      "  option dontlog-normal",
      `  monitor-uri ${statusPath}`,
      ...figuresLines,
    ],
    figuresSection,
    ...(stats === null ? [] : [statsSection(stats, host)]),
    ...(listeners.some(({ service }) => service === null) ? [noRuleSection(name)] : []),
    ...(balancing.serves_domains ? [noInstanceSection] : []),
  ];
}

/**
 * Figures for those who know the token. HAProxy compares it in constant time. Free slots for
 * servers are left out.
 */
const figuresLines = [
  `  http-request return status 404 unless { path ${figuresPath} }`,
  `  http-request set-var(txn.token) "str(Bearer \${${variables.statusToken}})"`,
  "  http-request deny deny_status 403 unless { req.hdr(authorization),secure_memcmp(txn.token) }",
  `  http-request set-uri "${figuresPath};csv;no-maint"`,
  "  default_backend figures",
];

/** Makes HAProxy's CSV of all its servers, with their addresses (`show-legends`). */
const figuresSection = [
  "backend figures",
  "  mode http",
  "  stats enable",
  `  stats uri ${figuresPath}`,
  "  stats show-legends",
];

function frontendSection(balancing: Balancing, frontend: Frontend, host: string): string[] {
  const { https } = balancing;
  const { port, listener, kind } = frontend;
  const bind = `${listener.loopback ? "127.0.0.1" : host}:${port}`;
  const serving = servingLines(listener, balancing);
  const trust = trustLines(listener);
  if (!https) return [...headLines(balancing, frontend, bind), ...trust, ...serving];
  const servesDomains = domainListeners(balancing).includes(listener);
  const first = [
    ...(isChallenged(https, frontend, servesDomains) ? [challengeLine] : []),
    ...trust,
  ];
  if (kind === "tls")
    return tlsSection(https, listener, servesDomains, (options) => [
      ...headLines(balancing, frontend, `${bind} ${options}`),
      ...first,
      ...serving,
    ]);
  const rest = kind === "plain" ? serving : redirectLines(https, frontend, balancing);
  return [...headLines(balancing, frontend, bind), ...first, ...rest];
}

/** A proxy in front may redirect the authority to HTTPS, and the authority follows. */
function isChallenged(https: Https, { port, listener }: Frontend, servesDomains: boolean): boolean {
  if (https.domains === null && !servesDomains) return false;
  const mayHaveProxy = servesDomains || Boolean(listener.trust_proxy);
  return port === https.http_port || (port === https.port && mayHaveProxy);
}

function redirectLines(https: Https, { port, listener }: Frontend, balancing: Balancing): string[] {
  const { name } = balancing;
  const servesDomains = domainListeners(balancing).includes(listener);
  const serving = servingLines(listener, balancing);
  // A client that has used HTTPS as far as a proxy would be redirected for ever.
  const [isPlain, proxied] = listener.trust_proxy ? [[`!${usedHttps}`], serving] : [[], []];
  const only = (line: string, ...more: string[]): string =>
    more.length + isPlain.length > 0 ? [line, "if", ...more, ...isPlain].join(" ") : line;
  const redirect = [only(redirectLine(https)), ...proxied];
  if (servesDomains && !https.domains) return redirect;
  const none = `load balancer '${name}' has no certificate yet: see 'covey why ${name}'`;
  return withCertificate(https, redirect, [
    // The domains of services have certificates of their own.
    ...(servesDomains ? [only(redirectLine(https), hasRoute)] : []),
    // A site that has served plain HTTP stays up until its first certificate is there.
    ...(listener.port === port ? serving : [only(answerLine(503, none)), ...proxied]),
  ]);
}

function headLines(
  balancing: Balancing,
  { port, kind, listener }: Frontend,
  bind: string,
): string[] {
  const mode = kind === "redirect" ? "http" : listener.mode;
  const { accept_proxy: proxies } = listener;
  const isLogged = mode === "http";
  return [
    `frontend port-${port}`,
    `  bind ${bind}`,
    `  maxconn ${balancing.max_connections}`,
    `  mode ${mode}`,
    // On a connection that waits for its next request, HAProxy answers that request before closing,
    // also while it stops.
    ...(isLogged
      ? ["  option idle-close-on-response"]
      : ["  option tcplog", "  option dontlog-normal"]),
    ...(proxies
      ? [...addressLines("proxy", proxies), "  tcp-request connection expect-proxy layer4 if proxy"]
      : []),
    ...(isLogged ? requestLogLines(balancing) : []),
  ];
}

function servingLines(listener: Listener, balancing: Balancing): string[] {
  const { name, https } = balancing;
  const { mode, service, rules, gzip } = listener;
  const servesDomains = domainListeners(balancing).includes(listener);
  return [
    ...matchLines(rules ?? [], servesDomains),
    ...guardLines(listener, name, servesDomains),
    ...(mode === "http" ? [...forwardedForLines, ...frontendStreamLines(balancing)] : []),
    ...(mode === "http" ? protocolLines(listener, Boolean(https)) : []),
    ...(gzip ? ["  compression algo gzip", `  compression type ${compressedTypes.join(" ")}`] : []),
    ...routeLines(listener, servesDomains),
    `  default_backend ${service === null ? noRule : backendName(listener, { service })}`,
  ];
}

/**
 * Many servers read only the first line of a header, so the client's address must not get a line of
 * its own, as with `option forwardfor`. HAProxy cannot loop, so this joins the last four lines.
 */
const forwardedForLines = [
  "  http-request set-var-fmt(txn.hops) %[src]",
  ...[1, 2, 3, 4].map(
    (line) =>
      `  http-request set-var-fmt(txn.hops) "%[req.fhdr(x-forwarded-for,-${line})], %[var(txn.hops)]" if { req.fhdr(x-forwarded-for,-${line}) -m len gt 0 }`,
  ),
  "  http-request set-header x-forwarded-for %[var(txn.hops)]",
];

function answerLine(status: number, text: string): string {
  return `  http-request return status ${status} content-type text/plain string "${text}"`;
}

function noRuleSection(name: string): string[] {
  const said = `no rule of load balancer '${name}' takes this host and path`;
  return [`backend ${noRule}`, "  mode http", answerLine(404, said)];
}

const noInstanceSection = [
  `backend ${routeNames.noInstance}`,
  "  mode http",
  answerLine(503, "the service of this domain has no ready instance"),
];

function statsSection({ port }: Stats, host: string): string[] {
  return [
    "frontend stats",
    `  bind ${host}:${port}`,
    `  maxconn ${ownConnections.stats}`,
    "  mode http",
    "  option dontlog-normal",
    "  http-request auth realm stats unless { http_auth(stats) }",
    "  stats enable",
    "  stats uri /",
    "  stats hide-version",
    "  stats refresh 5s",
  ];
}
