/** Allow lists, basic authentication and request limits. */
import { statsUser } from "./balancing";
import type { Balancing, Guards, Listener } from "./balancing";
import { addressLines, word } from "./config-words";

/** A request limit remembers this many clients, about 100 bytes each, and forgets the oldest. */
const clientsKept = "50k";

/** A listener or one of its rules. */
interface Scope {
  readonly name: string;
  readonly guards: Guards;
}

export function guardsOf(guards: Guards): (keyof Guards)[] {
  return (["allow", "rate_limit", "users"] as const).filter((guard) => guards[guard]);
}

export function isGuarded(guards: Guards): boolean {
  return guardsOf(guards).length > 0;
}

/** The variable with the number of the rule from which a request gets this guard. */
export function guardingRule(guard: keyof Guards, servesDomains: boolean): string {
  return servesDomains ? `txn.${guard}_rule` : "txn.rule";
}

function scopesOf(listener: Listener): [Scope, ...Scope[]] {
  const name = `port-${listener.port}`;
  const rules = (listener.rules ?? []).map((guards, index) => ({
    name: `${name}-rule-${index}`,
    guards,
  }));
  return [{ name, guards: listener }, ...rules];
}

/**
 * The lines that refuse requests. The limit comes before the login, so that it also slows down
 * whoever guesses passwords.
 */
export function guardLines(listener: Listener, realm: string, servesDomains: boolean): string[] {
  if (listener.mode === "tcp")
    return listener.allow
      ? [...addressLines("allowed", listener.allow), "  tcp-request session reject if !allowed"]
      : [];
  return [
    ...linesOf(listener, "allow", servesDomains, (allow, name, applies) => [
      ...addressLines(`${name}-allowed`, allow),
      `  http-request deny deny_status 403 if ${applies} !${name}-allowed`,
    ]),
    ...linesOf(
      listener,
      "rate_limit",
      servesDomains,
      ({ requests, per_ms: perMs }, name, applies) => [
        // One household has a whole /64.
        `  http-request track-sc0 src,ipmask(32,64) table ${name}-rate if ${applies}`,
        `  http-request deny deny_status 429 content-type text/plain string "too many requests" hdr retry-after ${Math.ceil(perMs / 1000)} if ${applies} { sc_http_req_rate(0) gt ${requests} }`,
      ],
    ),
    ...linesOf(listener, "users", servesDomains, (_, name, applies) => [
      `  http-request auth realm ${realm} if ${applies} !{ http_auth(${name}) }`,
      ...(listener.strip_authorization
        ? [`  http-request del-header authorization if ${applies}`]
        : []),
    ]),
  ];
}

/** The lines of one guard: for each rule that sets it, and the listener's for all other requests. */
function linesOf<K extends keyof Guards>(
  listener: Listener,
  guard: K,
  servesDomains: boolean,
  lines: (setting: NonNullable<Guards[K]>, scope: string, applies: string) => string[],
): string[] {
  const [whole, ...rules] = scopesOf(listener);
  const usual = whole.guards[guard];
  const ofRules = rules.flatMap(({ name, guards: { [guard]: setting } }, index) => {
    if (!setting) return [];
    const matched = `var(${guardingRule(guard, servesDomains)}) -m int ${index}`;
    const exempt = usual ? [`  acl own-${guard} ${matched}`] : [];
    return [...exempt, ...lines(setting, name, `{ ${matched} }`)];
  });
  const others = ofRules.length > 0 ? `!own-${guard}` : "TRUE";
  return [...ofRules, ...(usual ? lines(usual, whole.name, others) : [])];
}

/** A table for each request limit. */
export function rateSections({ listeners }: Balancing): string[][] {
  return listeners.flatMap(scopesOf).flatMap(({ name, guards: { rate_limit: limit } }) => {
    if (!limit) return [];
    const { per_ms: perMs } = limit;
    // Behind a proxy clients may have IPv6 addresses. Such a table takes IPv4, too.
    const table = `type ipv6 size ${clientsKept} expire ${2 * perMs}ms store http_req_rate(${perMs}ms)`;
    return [[`backend ${name}-rate`, `  stick-table ${table}`]];
  });
}

/**
 * The part of the configuration that holds passwords; empty if there are none. They are not hashed,
 * because HAProxy would compute the hash again for every request.
 */
export function usersConfig(
  { listeners, stats }: Balancing,
  statsPassword = stats?.password,
): string {
  const ofStats = statsPassword ? { users: { [stats?.user ?? statsUser]: statsPassword } } : {};
  const scopes: Scope[] = [...listeners.flatMap(scopesOf), { name: "stats", guards: ofStats }];
  const lines = scopes.flatMap(({ name, guards: { users } }) => {
    if (!users) return [];
    const logins = Object.entries(users).map(
      ([user, password]) => `  user ${user} insecure-password ${word(Buffer.from(password))}`,
    );
    return [`userlist ${name}`, ...logins.sort()];
  });
  return lines.map((line) => `${line}\n`).join("");
}
