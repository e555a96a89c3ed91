import { X509Certificate } from "node:crypto";

/**
 * A host for which one of these certificates (PEM) is valid. It is `usual` if they cover that one,
 * name only wildcards, or are not known yet.
 */
export function certifiedHost(texts: readonly string[], usual: string): string {
  const certificates = texts.flatMap(certificatesIn);
  if (certificates.some((one) => one.checkHost(usual) !== undefined)) return usual;
  const names = certificates.flatMap(({ subjectAltName = "" }) => subjectAltName.split(", "));
  return names.find((name) => /^DNS:[\w.-]+$/.test(name))?.slice("DNS:".length) ?? usual;
}

/** The plan reports a certificate that cannot be read. */
function certificatesIn(text: string): X509Certificate[] {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    return [];
  }
}
