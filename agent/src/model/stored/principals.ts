import type { CallRate, Limits, Principal, Right } from "../principal";
import { rights } from "../principal";
import { lenient, list, number, record, sameName, wholeNumber, word } from "./fields";

/**
 * Ignores rights that only newer versions know: a right that this version cannot check is not
 * granted.
 */
export function decodePrincipal(name: string, value: unknown): Principal {
  const principal = record(value, "the value");
  const given = record(principal["rights"], "rights");
  const known = rights.filter((right) => given[right] !== undefined);
  return {
    name: sameName(principal, name),
    rights: Object.fromEntries(
      known.map((right): [Right, string[]] => [right, list(given, right).map(word)]),
    ),
    tokens: list(principal, "tokens").map(word),
    certificates: list(principal, "certificates").map(word),
    ...(principal["limits"] === undefined ? {} : { limits: decodeLimits(principal["limits"]) }),
    ...(principal["rate"] === undefined ? {} : { rate: decodeRate(principal["rate"]) }),
    ...(principal["commandImage"] === undefined
      ? {}
      : { commandImage: word(principal["commandImage"]) }),
    ...(principal["sealedToken"] === undefined
      ? {}
      : { sealedToken: word(principal["sealedToken"]) }),
  };
}

/**
 * Replaces a principal whose value is damaged, so that lists still show it. `watchPrincipals`
 * leaves it out, so it gives nobody access.
 */
export function unreadablePrincipal(name: string, value: unknown): Principal {
  const principal = lenient(value);
  const given = lenient(principal["rights"]);
  const known = rights.filter((right) => Array.isArray(given[right]));
  return {
    name,
    rights: Object.fromEntries(known.map((right) => [right, words(given[right])])),
    tokens: words(principal["tokens"]),
    certificates: words(principal["certificates"]),
    // A new token stores the principal again, which must not free it of its limits.
    ...(principal["limits"] !== undefined && { limits: { scopes: [], domains: [], quota: {} } }),
  };
}

function words(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((one) => typeof one === "string") : [];
}

function decodeLimits(value: unknown): Limits {
  const limits = record(value, "limits");
  const quota = record(limits["quota"], "quota");
  return {
    scopes: list(limits, "scopes").map(word),
    domains: list(limits, "domains").map(word),
    quota: Object.fromEntries(Object.keys(quota).map((kind) => [kind, number(quota, kind)])),
  };
}

function decodeRate(value: unknown): CallRate {
  const rate = record(value, "rate");
  const callsPerSecond = number(rate, "callsPerSecond");
  if (callsPerSecond <= 0) throw new Error("callsPerSecond is not above zero");
  return { callsPerSecond, queue: wholeNumber(rate, "queue") };
}
