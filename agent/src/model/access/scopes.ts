/**
 * Which things lie in a principal's scopes. The name decides, because agents also answer without a
 * master, and about what has been removed. `api/access/admission.ts` keeps names and scopes in step.
 */
import type { Pattern } from "../definition/field";

export const scopePattern: Pattern = {
  regex: /^[a-z][a-z0-9-]{0,39}\*?$/,
  rule: "the name of a scope such as staging, or its beginning and a star, such as pr-*",
};

export const consentPattern: Pattern = {
  regex: /^([^\s*]{1,255}\*?|\*)$/,
  rule: "the name of a scope or a stack, or its beginning and a star, such as pr-*",
};

export const domainPattern: Pattern = {
  regex: /^(?=.{1,253}$)(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9-]{1,63}$/,
  rule: "a domain in lower case, which may begin with '*.', such as *.preview.example.org",
};

/** Only the things of these roles have scopes. */
const scopedRoles: readonly string[] = ["services", "jobs", "volumes", "images"];
const ofVolume = /^(backup|restore|seed)-/;
/** Such a job holds the password of another stage's repository, and its data before the scrub. */
const ofRefresh = /^refresh-/;
/** The cluster's own job holds its keys. */
const ofCluster = "covey-backup";

export function fitsAny(patterns: readonly string[], name: string): boolean {
  return patterns.some((one) =>
    one.endsWith("*") ? name.startsWith(one.slice(0, -1)) : name === one,
  );
}

export function hasDomain(patterns: readonly string[], domain: string): boolean {
  return patterns.some((one) =>
    one.startsWith("*.") ? domain.endsWith(one.slice(1)) : domain === one,
  );
}

/**
 * Whether the name begins with one of these scopes and a hyphen.
 * @param name of a thing in this role, of its task, or of its further name in DNS
 */
export function isInScopes(scopes: readonly string[], role: string, name: string): boolean {
  const [own = ""] = name.split(/\.|--/, 1);
  if (!scopedRoles.includes(role) || own === ofCluster) return false;
  if (role === "jobs" && ofRefresh.test(own)) return false;
  const whole = role === "jobs" ? own.replace(ofVolume, "") : own;
  return [...whole.matchAll(/-/g)].some(({ index }) => fitsAny(scopes, whole.slice(0, index)));
}
