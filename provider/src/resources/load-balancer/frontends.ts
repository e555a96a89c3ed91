import { balancerStatus, balancerVariables } from "@covey/agent/contract";
import { backendName } from "./backends";
import { statusPath, statusPort } from "./balancing";
import type { Balancing, Https, Stats } from "./balancing";
import { addressLines } from "./config-words";
import { isRouted, lookUpLines, siteLines } from "./domains";
import { guardLines } from "./guards";
import { frontendsOf } from "./ports";
import type { Frontend } from "./ports";
import { forwardedLines, keepAliveLines, trustLines, usedHttps } from "./forwarded";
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
  ];
}

/**
 * Figures for those who know the token. HAProxy compares it in constant time. Free slots for
 * servers are left out.
 */
const figuresLines = [
  `  http-request return status 404 unless { path ${figuresPath} }`,
  `  http-request set-var(txn.token) "str(Bearer \${${balancerVariables.statusToken}})"`,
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
  const { listener, kind, servesDomains } = frontend;
  const isHttp = kind === "redirect" || listener.mode === "http";
  const linesWith = (options = ""): string[] => [
    `frontend port-${frontend.port}`,
    ...bindLines(frontend, host, options),
    ...headLines(balancing, frontend, isHttp),
    ...(https && isChallenged(https, frontend) ? [challengeLine] : []),
    ...(isHttp ? [...keepAliveLines(listener, balancing), ...trustLines(listener)] : []),
    ...(servesDomains ? lookUpLines : []),
    ...(https && kind === "redirect"
      ? redirectLines(https, frontend, balancing)
      : servingLines(frontend, balancing)),
  ];
  return https && kind === "tls"
    ? tlsSection(https, listener, servesDomains, linesWith)
    : linesWith();
}

/**
 * One socket for both families would show IPv4 clients as `::ffff:` addresses. Two sockets on one
 * line share their certificates. The instance's program tells whether the kernel has IPv6.
 */
function bindLines({ listener, port }: Frontend, host: string, options: string): string[] {
  const line = (addresses: string): string => `  bind ${addresses} ${options}`.trimEnd();
  const own = `${listener.loopback ? "127.0.0.1" : host}:${port}`;
  if (!own.startsWith("*")) return [line(own)];
  return [
    ".if defined(COVEY_IPV6)",
    line(`${own},[::]:${port} v6only`),
    ".else",
    line(own),
    ".endif",
  ];
}

/** A proxy in front may redirect the authority to HTTPS, and the authority follows. */
function isChallenged(https: Https, { port, listener, servesDomains }: Frontend): boolean {
  if (https.domains === null && !servesDomains) return false;
  const mayHaveProxy = servesDomains || Boolean(listener.trust_proxy);
  return port === https.http_port || (port === https.port && mayHaveProxy);
}

function redirectLines(https: Https, frontend: Frontend, balancing: Balancing): string[] {
  const [{ name }, { port, listener, servesDomains }] = [balancing, frontend];
  const serving = servingLines(frontend, balancing);
  // A client that has used HTTPS as far as a proxy would be redirected for ever.
  const [isPlain, proxied] = listener.trust_proxy ? [[`!${usedHttps}`], serving] : [[], []];
  const only = (line: string, ...more: string[]): string =>
    more.length + isPlain.length > 0 ? [line, "if", ...more, ...isPlain].join(" ") : line;
  const redirect = [only(redirectLine(https)), ...proxied];
  if (servesDomains && !https.domains) return redirect;
  const none = `load balancer '${name}' has no certificate yet: see 'covey why ${name}'`;
  return withCertificate(https, redirect, [
    // The domains of services have certificates of their own.
    ...(servesDomains ? [only(redirectLine(https), isRouted)] : []),
    // A site that has served plain HTTP stays up until its first certificate is there.
    ...(listener.port === port ? serving : [only(answerLine(503, none)), ...proxied]),
  ]);
}

function headLines(balancing: Balancing, { listener }: Frontend, isHttp: boolean): string[] {
  const { accept_proxy: proxies } = listener;
  return [
    `  maxconn ${balancing.max_connections}`,
    `  mode ${isHttp ? "http" : "tcp"}`,
    // On a connection that waits for its next request, HAProxy answers that request before closing,
    // also while it stops.
    ...(isHttp
      ? ["  option idle-close-on-response"]
      : ["  option tcplog", "  option dontlog-normal"]),
    ...(proxies
      ? [...addressLines("proxy", proxies), "  tcp-request connection expect-proxy layer4 if proxy"]
      : []),
    ...(isHttp ? requestLogLines(balancing) : []),
  ];
}

function servingLines({ listener, servesDomains }: Frontend, balancing: Balancing): string[] {
  const { name } = balancing;
  const { mode, service, rules, gzip } = listener;
  return [
    ...matchLines(rules ?? [], servesDomains),
    ...guardLines(listener, name, servesDomains),
    ...(servesDomains ? siteLines : []),
    ...(mode === "http" ? [...forwardedLines(listener), ...frontendStreamLines(balancing)] : []),
    ...(gzip ? ["  compression algo gzip", `  compression type ${compressedTypes.join(" ")}`] : []),
    ...routeLines(listener, servesDomains),
    `  default_backend ${service === null ? noRule : backendName(listener, { service })}`,
  ];
}

function answerLine(status: number, text: string): string {
  return `  http-request return status ${status} content-type text/plain string "${text}"`;
}

function noRuleSection(name: string): string[] {
  const said = `no rule of load balancer '${name}' takes this host and path`;
  return [`backend ${noRule}`, "  mode http", answerLine(404, said)];
}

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
