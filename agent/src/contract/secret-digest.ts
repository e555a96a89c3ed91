/**
 * Makes the digest of a secret. `what` names the secret within its service, as in `secretPurpose`.
 */
export type DigestOf = (what: string, value: string) => string;

/** The name of each kind of secret in its digest. */
export const secretPurpose = {
  registryPassword: "registry password",
  secret: (name: string) => `secret ${name}`,
} as const;

/**
 * The text to digest, with the cluster's first token or a principal's own as the key (HMAC-SHA256,
 * hexadecimal). Equal secrets of two services get different digests.
 */
export function digestedText(service: string, what: string, value: string): string {
  return ["covey secret", service, what, value].join("\0");
}

/** The text of which a URL's digest is made. */
export function digestedUrl(url: string): string {
  return digestedText("cluster notify", "url", url);
}

export function digestedFenceSecret(secret: string): string {
  return digestedText("cluster fence", "secret", secret);
}
