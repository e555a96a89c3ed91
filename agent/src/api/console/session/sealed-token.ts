/**
 * A session's token on the agent's disk. It is encrypted with a key that only the browser's cookie
 * gives, so neither the disk nor the cookie reveals it.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";

const algorithm = "aes-256-gcm";
const nonceBytes = 12;
const tagBytes = 16;

export function seal(token: string, cookie: string): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv(algorithm, keyOf(cookie), nonce);
  const text = Buffer.concat([cipher.update(token, "utf8"), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), text]).toString("base64");
}

/** undefined: the sealed token is damaged, or belongs to another cookie. */
export function unseal(sealed: string, cookie: string): string | undefined {
  const bytes = Buffer.from(sealed, "base64");
  try {
    const nonce = bytes.subarray(0, nonceBytes);
    const cipher = createDecipheriv(algorithm, keyOf(cookie), nonce, { authTagLength: tagBytes });
    cipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
    const text = cipher.update(bytes.subarray(nonceBytes + tagBytes));
    return Buffer.concat([text, cipher.final()]).toString("utf8");
  } catch {
    return undefined;
  }
}

function keyOf(cookie: string): Buffer {
  return createHmac("sha256", cookie).update("the token of a console's session").digest();
}
