import { createHash, createPublicKey, generateKeyPair, X509Certificate } from "node:crypto";
import { promisify } from "node:util";
import type { Authority } from "../../ports/authority";
import { placeOrder } from "./order";
import { askRenewalWindow } from "./renewal-info";

const newKeyPair = promisify(generateKeyPair);

/** The ACME library is loaded for the first order: most agents never place one. */
export const acmeAuthority: Authority = {
  newKey: async () => {
    const { privateKey } = await newKeyPair("ec", {
      namedCurve: "P-256",
      publicKeyEncoding: { type: "spki", format: "pem" },
      privateKeyEncoding: { type: "pkcs8", format: "pem" },
    });
    return privateKey;
  },
  thumbprint: (accountKey) => {
    const { crv, kty, x, y } = createPublicKey(accountKey).export({ format: "jwk" });
    // In this order and without spaces (RFC 7638, 3.2).
    return createHash("sha256").update(JSON.stringify({ crv, kty, x, y })).digest("base64url");
  },
  expiryOf: (pem) => {
    try {
      return Date.parse(new X509Certificate(pem).validTo);
    } catch {
      return undefined;
    }
  },
  namesOf: (pem) => {
    try {
      const names = new X509Certificate(pem).subjectAltName?.toLowerCase().split(", ") ?? [];
      return names.flatMap((name) => (name.startsWith("dns:") ? name.slice("dns:".length) : []));
    } catch {
      return [];
    }
  },
  order: async (order) => placeOrder(await import("acme-client"), order),
  renewalWindow: askRenewalWindow,
};
