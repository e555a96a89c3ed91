import { balancerStatus, routeNames } from "@covey/agent/contract";
import { backendName } from "./backends";
import { statusPath, statusPort, variables } from "./balancing";
import type { Balancing, Listener, Stats } from "./balancing";
import { addressLines } from "./config-words";
import { domainListeners } from "./domains";
import { guardLines } from "./guards";
import { frontendsOf } from "./ports";
import type { Frontend } from "./ports";
import { trustLines } from "./trust-proxy";
import { matchLines, routeLines } from "./rules";
import { frontendStreamLines } from "./streams";
import { challengeLine, redirectLine, tlsSection, withCertificate } from "./tls";

const { figuresPath } = balancerStatus;

/** Other types are compressed already, or are streams that must not wait in a buffer. */
const compressedTypes = [
  ...["text/html", "text/plain", "text/css", "text/csv", "text/xml", "text/javascript"],
  ...["application/javascript", "application/json", "application/xml", "image/svg+xml"],
];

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
  const { https, name } = balancing;
  const { port, listener, kind } = frontend;
  const bind = `${listener.loopback ? "127.0.0.1" : host}:${port}`;
  const serving = servingLines(listener, balancing);
  if (!https) return [...headLines(frontend, bind), ...serving];
  const servesDomains = domainListeners(balancing).includes(listener);
  if (kind === "tls")
    return tlsSection(https, listener, servesDomains, (options) => [
      ...headLines(frontend, `${bind} ${options}`),
      ...serving,
    ]);
  const isAsked = (https.domains !== null || servesDomains) && port === https.http_port;
  const head = [...headLines(frontend, bind), ...(isAsked ? [challengeLine] : [])];
  if (kind === "plain") return [...head, ...serving];
  if (servesDomains && !https.domains) return [...head, redirectLine(https)];
  const none = `load balancer '${name}' has no certificate yet: see 'covey why ${name}'`;
  // A site that has served plain HTTP stays up until its first certificate is there.
  const meanwhile = listener.port === port ? serving : [answerLine(503, none)];
  return [...head, ...withCertificate(https, [redirectLine(https)], meanwhile)];
}

function headLines({ port, kind, listener }: Frontend, bind: string): string[] {
  const mode = kind === "redirect" ? "http" : listener.mode;
  const { accept_proxy: proxies } = listener;
  return [
    `frontend port-${port}`,
    `  bind ${bind}`,
    `  mode ${mode}`,
    // On a connection that waits for its next request, HAProxy answers that request before closing,
    // also while it stops.
    ...(mode === "http"
      ? ["  option httplog", "  option idle-close-on-response"]
      : ["  option tcplog"]),
    "  option dontlog-normal",
    ...(proxies
      ? [...addressLines("proxy", proxies), "  tcp-request connection expect-proxy layer4 if proxy"]
      : []),
  ];
}

function servingLines(listener: Listener, balancing: Balancing): string[] {
  const { name, https } = balancing;
  const { mode, service, rules, gzip } = listener;
  const servesDomains = domainListeners(balancing).includes(listener);
  return [
    ...trustLines(listener),
    ...matchLines(rules ?? [], servesDomains),
    ...guardLines(listener, name, servesDomains),
    ...(mode === "http" ? [...forwardedForLines, ...frontendStreamLines(balancing)] : []),
    ...(https && mode === "http"
      ? ["  http-request set-header x-forwarded-proto %[ssl_fc,iif(https,http)]"]
      : []),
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

function statsSection({ port, user }: Stats, host: string): string[] {
  return [
    "frontend stats",
    `  bind ${host}:${port}`,
    "  mode http",
    "  option dontlog-normal",
    "  stats enable",
    "  stats uri /",
    "  stats hide-version",
    "  stats refresh 5s",
    ...(user === null ? [] : [`  stats auth "${user}:\${${variables.password}}"`]),
  ];
}
