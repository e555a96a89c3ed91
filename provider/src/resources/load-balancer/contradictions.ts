import type { Path } from "../../plugin";
import type { Balancing, Https, Listener, Rule } from "./balancing";
import { readOwnCertificate } from "./own-certificates";
import { domainListeners } from "./ports";
import { logsRequests } from "./request-log";

export interface Contradiction {
  readonly path: Path;
  readonly summary: string;
  readonly detail: string;
}

interface Judged extends Pick<
  Balancing,
  "listeners" | "stats" | "https" | "serves_domains" | "request_figures"
> {
  readonly error_alert?: { readonly enabled?: boolean | null } | null;
  readonly constraints: readonly { readonly attribute: string; readonly operator: string }[] | null;
}

/**
 * Contradictions between attributes, which their own validators cannot see. Each one names the way
 * out.
 */
export function contradictions(judged: Judged): readonly Contradiction[] {
  const { listeners, stats, constraints, https, serves_domains: servesDomains } = judged;
  const serving = domainListeners(judged);
  return [
    ...portsTwice({ listeners, stats }),
    ...listeners.flatMap((listener, index) => [
      ...ofTcp(listener, ["listeners", index]),
      ...(serving.includes(listener) ? [] : withoutService(listener, ["listeners", index])),
      ...ofRules(listener, ["listeners", index]),
    ]),
    ...(https
      ? [...ofHttpsPorts(https, { listeners, stats }), ...ofCertificates(https, servesDomains)]
      : withoutHttps(listeners)),
    ...(servesDomains && serving.length === 0 ? [withoutDomainListener(https)] : []),
    ...ofErrorAlert(judged),
    ...ofStats(stats),
    ...ofConstraints(constraints),
  ];
}

function withoutDomainListener(https: Judged["https"]): Contradiction {
  const where = https ? ` on port ${https.port}` : "";
  const detail = `serves_domains is true, but no listener can serve them: add one with the mode "http"${where}.`;
  return { path: ["serves_domains"], summary: "Domains without a listener", detail };
}

function ofErrorAlert(judged: Judged): Contradiction[] {
  if (!judged.error_alert || judged.error_alert.enabled === false) return [];
  if (logsRequests(judged) && judged.request_figures !== false) return [];
  const detail =
    judged.request_figures === false
      ? "error_alert needs request figures, but request_figures is false: remove one of the two."
      : 'error_alert watches HTTP requests, but all listeners have the mode "tcp": remove error_alert.';
  return [{ path: ["error_alert"], summary: "Alert without request figures", detail }];
}

function ofConstraints(constraints: Judged["constraints"]): Contradiction[] {
  const index = (constraints ?? []).findIndex(
    ({ attribute, operator }) => attribute === "node" && operator === "UNIQUE",
  );
  if (index === -1) return [];
  return [
    {
      path: ["constraints", index],
      summary: "Redundant constraint",
      detail:
        "A load balancer already has at most one instance on a node: remove the UNIQUE constraint on node.",
    },
  ];
}

function portsTwice({ listeners, stats }: Omit<Judged, "constraints">): Contradiction[] {
  const users = listeners.map(({ port }, index) => ({
    port,
    name: `listeners[${index}]`,
    path: ["listeners", index, "port"] as Path,
  }));
  if (stats !== null) users.push({ port: stats.port, name: "stats", path: ["stats", "port"] });
  return users.flatMap(({ port, path, name }, index) => {
    const before = users.slice(0, index).find((one) => one.port === port);
    if (!before) return [];
    const detail = `${name}.port is ${port}, which ${before.name} already uses: give each its own port${name === "stats" ? "" : ", or give one listener several rules"}.`;
    return [{ path, summary: "Port used twice", detail }];
  });
}

function ofTcp(listener: Listener, path: Path): Contradiction[] {
  if (listener.mode !== "tcp") return [];
  const { rules, sticky, service } = listener;
  const found: Contradiction[] = [];
  if (rules !== null && rules.length > 0)
    found.push({
      path: [...path, "rules"],
      summary: "Rules on a TCP listener",
      detail: `mode is "tcp", which has no host and no path, but there are ${rules.length} rules: set mode to "http", or remove the rules and name one service.`,
    });
  if (sticky)
    found.push({
      path: [...path, "sticky"],
      summary: "Cookie on a TCP listener",
      detail: `mode is "tcp", which has no cookies, but sticky is true: set mode to "http", or set balance to "source", which keeps each client's address at one instance.`,
    });
  for (const name of ["gzip", "users", "strip_authorization", "rate_limit", "trust_proxy"] as const)
    if (listener[name])
      found.push({
        path: [...path, name],
        summary: "HTTP setting on a TCP listener",
        detail: `mode is "tcp", which has no requests, but ${name} is set: set mode to "http", or remove ${name}.`,
      });
  if (service === null)
    found.push({
      path: [...path, "service"],
      summary: "Listener without a service",
      detail: `mode is "tcp" and service is missing: name the service that gets the connections.`,
    });
  return found;
}

function withoutService({ mode, service, rules }: Listener, path: Path): Contradiction[] {
  if (mode !== "http" || service !== null || rules?.length) return [];
  const detail =
    "The listener has no service and no rules, so it would answer every request with 404: name a service, or add rules.";
  return [{ path, summary: "Listener without a service", detail }];
}

function ofRules({ mode, rules }: Listener, path: Path): Contradiction[] {
  const all = mode === "http" ? (rules ?? []) : [];
  return all.flatMap((rule, index): Contradiction[] => {
    const at = [...path, "rules", index];
    if (rule.host === null && rule.path_prefix === null)
      return [
        {
          path: at,
          summary: "Rule without a condition",
          detail: `rules[${index}] has no host and no path_prefix, so it matches every request: add one of them, or make '${rule.service}' the listener's service.`,
        },
      ];
    const before = all.findIndex((one, place) => place < index && covers(one, rule));
    if (before === -1) return [];
    const detail = `rules[${index}] (${described(rule)}) never applies: the first matching rule decides, and rules[${before}] (${described(all[before])}) matches all of its requests. Move it before rules[${before}], or remove it.`;
    return [{ path: at, summary: "Rule that never applies", detail }];
  });
}

/** Whether the earlier rule matches every request that the later one matches. */
function covers(earlier: Rule, later: Rule): boolean {
  return (
    coversHost(earlier.host, later.host) &&
    coversPath(earlier.path_prefix, later.path_prefix ?? "/")
  );
}

function coversHost(earlier: string | null, later: string | null): boolean {
  if (earlier === null || earlier === later) return true;
  if (later === null || !earlier.startsWith("*.")) return false;
  return later.replace(/^\*/, "x").endsWith(earlier.slice(1));
}

function coversPath(earlier: string | null, later: string): boolean {
  if (earlier === null || earlier === later) return true;
  return later.startsWith(earlier.endsWith("/") ? earlier : `${earlier}/`);
}

function described(rule: Rule | undefined): string {
  return `${rule?.host ?? "any host"}${rule?.path_prefix ?? ""}`;
}

function ofStats(stats: Judged["stats"]): Contradiction[] {
  if (stats === null || (stats.user === null) === (stats.password === null)) return [];
  const [given, missing] = stats.user === null ? ["password", "user"] : ["user", "password"];
  return [
    {
      path: ["stats", missing],
      summary: "Incomplete login",
      detail: `stats.${given} is set, but stats.${missing} is not: set both, or neither for a generated login.`,
    },
  ];
}

/** With a path, Terraform prints the configuration's lines there, which may hold a key. */
const noLines: Path = [];

function withoutHttps(listeners: readonly Listener[]): Contradiction[] {
  const index = listeners.findIndex(({ tls }) => tls);
  if (index === -1) return [];
  const detail = `listeners[${index}].tls is true, but there is no certificate: add https with domains or certificates.`;
  return [{ path: ["listeners", index, "tls"], summary: "TLS without a certificate", detail }];
}

function ofHttpsPorts(https: Https, judged: Omit<Judged, "constraints">): Contradiction[] {
  const detail = portsProblem(https, judged.listeners, judged.stats?.port);
  return detail === undefined ? [] : [{ path: noLines, summary: "Wrong ports for HTTPS", detail }];
}

function portsProblem(
  https: Https,
  listeners: readonly Listener[],
  statsPort = 0,
): string | undefined {
  const { port: secure, http_port: plain, domains } = https;
  if (new Set([secure, plain, statsPort]).size < 3)
    return `https.port (${secure}), https.http_port (${plain}) and stats.port must differ: give each its own.`;
  const web = listeners.filter(({ port }) => port === secure || port === plain);
  if (web.some(({ port, mode, tls }) => port === plain && (mode === "tcp" || tls)))
    return `Port ${plain} is https.http_port, which speaks plain HTTP: move its listener with "tcp" or tls to another port.`;
  if (web.some(({ port, tls }) => port === secure && tls === false))
    return `Port ${secure} is https.port, but its listener sets tls to false: remove that, or set another https.port.`;
  if (domains && (web.find(({ port }) => port === plain) ?? web[0])?.loopback)
    return `The authority checks https.domains at port ${plain}, which listens only on loopback: remove loopback, or give your own certificates.`;
  if (web.length > 0 || (!domains && listeners.some(({ tls }) => tls))) return undefined;
  return `No listener has port ${secure} or ${plain}: give one of them to a listener, or set https.port to the port that serves TLS.`;
}

function ofCertificates(
  { domains, certificates }: Https,
  servesDomains: Judged["serves_domains"],
): Contradiction[] {
  if (!domains && !certificates && !servesDomains) {
    const detail =
      "https has no domains and no certificates: name the domains for which the cluster gets a certificate, or give your own.";
    return [{ path: ["https"], summary: "HTTPS without a certificate", detail }];
  }
  return (certificates ?? []).flatMap((own, index) => {
    const read = readOwnCertificate(own);
    if ("pem" in read) return [];
    const detail = `https.certificates[${index}].${read.attribute} ${read.problem}.`;
    return [{ path: noLines, summary: "Unusable certificate", detail }];
  });
}
