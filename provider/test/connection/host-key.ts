import { generateKeyPairSync } from "node:crypto";

/**
 * A host key for ssh2's servers. One in 256 of ssh2's own Ed25519 keys is malformed: if the public
 * half begins with a zero byte, lib/keygen.js takes it for padding.
 */
export function hostKey(): string {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
  return privateKey.export({ type: "sec1", format: "pem" });
}
