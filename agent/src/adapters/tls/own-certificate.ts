import { generateKeyPairSync, X509Certificate } from "node:crypto";
import type { OwnCertificate } from "../../ports/renewal";
import { hasSameNames, issuerOf, type TlsHolder } from "./holder";

/** `ask` sends the public key to a signer, and resolves to its certificate. */
export function ownCertificate(
  tls: TlsHolder,
  ask: (host: string, publicKey: string) => Promise<string>,
): OwnCertificate {
  return {
    ends: () => {
      const own = new X509Certificate(tls.cert);
      const authority = issuerOf(own, tls.ca) ?? new X509Certificate(tls.ca);
      return { nodeMs: Date.parse(own.validTo), authorityMs: Date.parse(authority.validTo) };
    },
    spread: () => tls.set({}),
    renewAt: async (host) => {
      const present = tls.cert;
      const { publicKey, privateKey: key } = generateKeyPairSync("ec", {
        namedCurve: "P-256",
        publicKeyEncoding: { type: "spki", format: "pem" },
        privateKeyEncoding: { type: "pkcs8", format: "pem" },
      });
      const cert = await ask(host, publicKey);
      const renewed = new X509Certificate(cert);
      if (!hasSameNames(renewed, new X509Certificate(present)))
        throw new Error("it has signed a certificate for other names");
      return {
        endsAtMs: Date.parse(renewed.validTo),
        // A deploy may have brought a certificate of a new authority meanwhile.
        use: () => tls.set(tls.cert === present ? { cert, key } : {}),
      };
    },
  };
}
