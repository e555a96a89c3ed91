import { createPrivateKey, X509Certificate } from "node:crypto";
import type { KeyPair, NodeCertificateRequest } from "@covey/agent/x509";

export { beginningMs, issueNodeCertificate, makeAuthority } from "@covey/agent/x509";
export type { KeyPair, NodeCertificateRequest };

const dayMs = 86_400_000;
/** A certificate with less time left is renewed the next time its node changes. */
const renewBeforeDays = 180;

/**
 * Whether the pair still fits the request: the same names, signed by this authority, and not about
 * to expire.
 */
export function isCurrent(
  pair: KeyPair,
  authorityCertificate: string,
  request: NodeCertificateRequest,
  now: Date,
): boolean {
  try {
    const certificate = new X509Certificate(pair.certificate);
    const authority = new X509Certificate(authorityCertificate);
    return (
      certificate.checkPrivateKey(createPrivateKey(pair.privateKey)) &&
      certificate.verify(authority.publicKey) &&
      commonNameOf(certificate) === request.commonName &&
      sameNames(certificate.subjectAltName ?? "", request) &&
      Date.parse(certificate.validTo) - now.getTime() > renewBeforeDays * dayMs
    );
  } catch {
    return false;
  }
}

/** Throws if the text is not a certificate or the key does not belong to it. */
export function assertKeyPair(pair: KeyPair): void {
  const certificate = new X509Certificate(pair.certificate);
  if (!certificate.checkPrivateKey(createPrivateKey(pair.privateKey)))
    throw new Error("the private key does not belong to the certificate");
}

/** SHA-256 of the certificate, which distinguishes two clusters with the same name. */
export function fingerprint(certificate: string): string {
  return new X509Certificate(certificate).fingerprint256;
}

function commonNameOf(certificate: X509Certificate): string {
  const line = certificate.subject.split("\n").find((part) => part.startsWith("CN="));
  return line?.slice(3) ?? "";
}

function sameNames(text: string, request: NodeCertificateRequest): boolean {
  const wanted = [
    ...request.dnsNames.map((name) => `DNS:${name}`),
    ...request.ipAddresses.map((address) => `IP Address:${address}`),
  ];
  const found = text.split(", ");
  return found.length === wanted.length && wanted.every((name) => found.includes(name));
}
