/** How a listener's rules match requests. */
import { backendName } from "./backends";
import type { Listener, Rule } from "./balancing";
import { requestedHost, word } from "./config-words";
import { isRouted, routedLine } from "./domains";
import { guardingRule, guardsOf, isGuarded } from "./guards";

/** Defines the ACLs of the rules. If a rule has guards, `txn.rule` gets the one that takes the request. */
export function matchLines(rules: readonly Rule[], servesDomains: boolean): string[] {
  const acls = rules.flatMap((rule, index) => [
    ...hostPatterns(rule).map((pattern) => `  acl rule-${index}-host ${pattern}`),
    ...pathPatterns(rule).map((pattern) => `  acl rule-${index}-path ${pattern}`),
  ]);
  const guarded = rules.filter(isGuarded);
  if (guarded.length === 0) return acls;
  return [
    ...acls,
    ...(guarded.some(({ path_prefix: path }) => path !== null) ? decodedPathLines : []),
    ...rules.flatMap((rule, index) => [
      ...(servesDomains ? guardingLines(rule, index) : []),
      `  http-request set-var(txn.rule,ifnotset) int(${index}) if ${takes(rule, index, servesDomains)}`,
    ]),
  ];
}

/**
 * A request for a service's domain may match several rules before one takes it, or none does. Each
 * guard comes from the rule that takes it, or else from the first of those that has this guard.
 */
function guardingLines(rule: Rule, index: number): string[] {
  return guardsOf(rule).map(
    (guard) =>
      `  http-request set-var(${guardingRule(guard, true)}${yields(rule) ? ",ifnotset" : ""}) int(${index}) if ${condition(rule, index)} !{ var(txn.rule) -m found }`,
  );
}

export function routeLines(listener: Listener, servesDomains: boolean): string[] {
  const ofRules = (listener.rules ?? []).map(
    (rule, index) =>
      `  use_backend ${backendName(listener, rule)} if ${takes(rule, index, servesDomains)}`,
  );
  return servesDomains ? [...ofRules, routedLine] : ofRules;
}

/** A rule takes requests from a service's domain only if it names that very host. */
function yields({ host }: Rule): boolean {
  return host === null || host.startsWith("*.");
}

function takes(rule: Rule, index: number, servesDomains: boolean): string {
  return `${condition(rule, index)}${servesDomains && yields(rule) ? ` !${isRouted}` : ""}`;
}

/**
 * Servers take `//admin`, `/%61dmin`, `/ADMIN`, `/admin;x` or `/x/../admin` for `/admin`. A guard
 * must not depend on the spelling, so guarded rules also match the path as such a server reads it.
 * The request itself stays as it is.
 */
const decodedPathLines = [
  String.raw`  http-request set-var(txn.path) 'path,url_dec,regsub("\x5c",/,g),regsub(";[^/]*",,g),regsub(/+,/,g)'`,
  "  http-request deny deny_status 400 if !{ var(txn.path) -m found } || { path -m sub %00 }",
  "  http-request deny deny_status 400 if { var(txn.path) -m reg '/[.][.]?(/|$)' }",
];

function hostPatterns({ host }: Rule): string[] {
  if (host === null) return [];
  const pattern = host.startsWith("*.") ? `-m end ${host.slice(1)}` : `-m str ${host}`;
  return [`${requestedHost} ${pattern}`];
}

function pathPatterns(rule: Rule): string[] {
  const { path_prefix: path } = rule;
  if (path === null) return [];
  const decoded = isGuarded(rule) ? below("var(txn.path) -i", word(percentDecoded(path))) : [];
  return [...below("path", path), ...decoded];
}

/** `/api` matches `/api` and everything below it, but not `/apiary`. */
function below(sample: string, path: string): string[] {
  if (path.endsWith("/")) return [`${sample} -m beg ${path}`];
  return [`${sample} -m str ${path}`, `${sample} -m beg ${path}/`];
}

function percentDecoded(path: string): Buffer {
  const byte = (_: string, hex: string): string => String.fromCharCode(parseInt(hex, 16));
  return Buffer.from(path.replaceAll(/%(?!00)([0-9a-f]{2})/gi, byte), "latin1");
}

function condition({ host, path_prefix: path }: Rule, index: number): string {
  return [
    ...(host === null ? [] : [`rule-${index}-host`]),
    ...(path === null ? [] : [`rule-${index}-path`]),
  ].join(" ");
}
