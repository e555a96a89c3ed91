/** A principal's programs and commands reach a cluster with this one secret text. */
export interface PrincipalKey {
  readonly cluster: string;
  readonly endpoints: readonly string[];
  /** The cluster's CA certificate, PEM. */
  readonly ca: string;
  readonly token: string;
}

const keyPrefix = "covey1p.";
const tokenPrefix = "covey1t";

export function encodePrincipalKey(key: PrincipalKey): string {
  return keyPrefix + btoa(JSON.stringify(key));
}

/** undefined: the text is no key of this kind. Throws Error, without the text, if it is damaged. */
export function decodePrincipalKey(given = ""): PrincipalKey | undefined {
  const text = given.trim();
  if (!text.startsWith(keyPrefix)) return undefined;
  try {
    const { cluster, endpoints, ca, token } = JSON.parse(
      atob(text.slice(keyPrefix.length)),
    ) as PrincipalKey;
    if ([cluster, ca, token, ...endpoints].every((part) => typeof part === "string"))
      return { cluster, endpoints, ca, token };
  } catch {
    // The parser's message would quote the secret.
  }
  throw new Error("this principal's key is damaged: was it copied completely?");
}

/**
 * The digests of secrets are part of a service's version. So all who deploy in turn must make them
 * with one key, which each of their tokens carries.
 */
export function tokenWithDigestKey(random: string, digestKey: string): string {
  return [tokenPrefix, random, digestKey].join(".");
}

/** A token that carries no key is the key itself. */
export function digestKeyIn(token: string): string {
  const [prefix, , key] = token.split(".");
  return prefix === tokenPrefix && key !== undefined ? key : token;
}
