/**
 * The cluster keeps each framework's token encrypted with the token that deployed it, so that a lost
 * state gets it back. New secrets update the framework, and so encrypt it again.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import { accessOf } from "../cluster-client";

const ivBytes = 12;
const tagBytes = 16;

export function seal(token: string, accessKey: string): string {
  const iv = randomBytes(ivBytes);
  const cipher = createCipheriv("aes-256-gcm", keyOf(accessKey), iv);
  const parts = [iv, cipher.update(token), cipher.final(), cipher.getAuthTag()];
  return Buffer.concat(parts).toString("base64url");
}

/** null: there is none, or another key has sealed it. */
export function unseal(sealed: string | undefined, accessKey: string): string | null {
  if (sealed === undefined) return null;
  const bytes = Buffer.from(sealed, "base64url");
  try {
    const cipher = createDecipheriv("aes-256-gcm", keyOf(accessKey), bytes.subarray(0, ivBytes));
    cipher.setAuthTag(bytes.subarray(-tagBytes));
    const parts = [cipher.update(bytes.subarray(ivBytes, -tagBytes)), cipher.final()];
    return Buffer.concat(parts).toString();
  } catch {
    return null;
  }
}

function keyOf(accessKey: string): Buffer {
  const { token } = accessOf(accessKey);
  return Buffer.from(hkdfSync("sha256", token, "", "covey framework token", 32));
}
