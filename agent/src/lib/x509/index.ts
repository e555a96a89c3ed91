import { createPrivateKey, createPublicKey, KeyObject, webcrypto } from "node:crypto";
import type * as X509 from "@peculiar/x509";
import { dayMs, nodeCertificateDays } from "../../model/node/tls";

/**
 * The cluster's certificate authority and its nodes' certificates (X.509 v3, RFC 5280; P-256, ECDSA
 * with SHA-256). The X.509 library is loaded only to make a certificate: loading takes longer than
 * the provider's whole start, and plans make none.
 */
export interface KeyPair {
  /** PEM. */
  readonly certificate: string;
  /** PKCS#8 PEM. */
  readonly privateKey: string;
}

export interface NodeCertificateRequest {
  readonly commonName: string;
  readonly dnsNames: readonly string[];
  /** IPv4. */
  readonly ipAddresses: readonly string[];
}

export interface RenewalOrder {
  readonly authority: KeyPair;
  /** The node's present certificate and its new key, as PEM. */
  readonly certificate: string;
  readonly publicKey: string;
  readonly nowMs: number;
}

const authorityDays = 3650;
/** Certificates are valid from an hour before they were made, because machines' clocks differ. */
const skewMs = 3_600_000;
const keyAlgorithm = { name: "ECDSA", namedCurve: "P-256" } as const;
const signingAlgorithm = { name: "ECDSA", hash: "SHA-256" } as const;

/** Self-signed and valid for ten years. May sign nodes, but no further authority. */
export async function makeAuthority(commonName: string, now: Date): Promise<KeyPair> {
  const x509 = await loadX509();
  const keys = await generateKeys();
  const certificate = await x509.X509CertificateGenerator.createSelfSigned(
    {
      name: [{ CN: [commonName] }],
      keys,
      ...validity(now, authorityDays),
      signingAlgorithm,
      extensions: [
        new x509.BasicConstraintsExtension(true, 0, true),
        new x509.KeyUsagesExtension(
          x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign,
          true,
        ),
        await x509.SubjectKeyIdentifierExtension.create(keys.publicKey, false, webcrypto),
      ],
    },
    webcrypto,
  );
  return pairOf(certificate, keys.privateKey);
}

/** A certificate for server and client, valid for two years. */
export async function issueNodeCertificate(
  authority: KeyPair,
  request: NodeCertificateRequest,
  now: Date,
): Promise<KeyPair> {
  const x509 = await loadX509();
  const keys = await generateKeys();
  const certificate = await certifyNode(authority, {
    subject: new x509.Name([{ CN: [request.commonName] }]),
    names: new x509.SubjectAlternativeNameExtension([
      ...request.dnsNames.map((value) => ({ type: "dns" as const, value })),
      ...request.ipAddresses.map((value) => ({ type: "ip" as const, value })),
    ]),
    publicKey: keys.publicKey,
    ...validity(now, nodeCertificateDays),
  });
  return pairOf(certificate, keys.privateKey);
}

/**
 * Certifies a new key for the same names, until two years from now. It keeps the present start, so
 * every clock that accepts the present certificate accepts the new one.
 */
export async function renewNodeCertificate(order: RenewalOrder): Promise<string> {
  const x509 = await loadX509();
  const present = new x509.X509Certificate(order.certificate);
  const names = present.getExtension(x509.SubjectAlternativeNameExtension);
  if (!names) throw new Error(`the certificate of ${present.subject} has no alternative names`);
  const der = createPublicKey(order.publicKey).export({ type: "spki", format: "der" });
  const certificate = await certifyNode(order.authority, {
    subject: present.subjectName,
    names,
    publicKey: await webcrypto.subtle.importKey("spki", der, keyAlgorithm, true, ["verify"]),
    ...validity(new Date(order.nowMs), nodeCertificateDays),
    notBefore: present.notBefore,
  });
  return `${certificate.toString("pem")}\n`;
}

interface NodeFields extends ReturnType<typeof validity> {
  readonly subject: X509.Name;
  readonly names: X509.Extension;
  readonly publicKey: webcrypto.CryptoKey;
}

async function certifyNode(
  authority: KeyPair,
  { names, ...fields }: NodeFields,
): Promise<X509.X509Certificate> {
  const x509 = await loadX509();
  const issuer = new x509.X509Certificate(authority.certificate);
  return x509.X509CertificateGenerator.create(
    {
      ...fields,
      issuer: issuer.subjectName,
      signingKey: await importSigningKey(authority.privateKey),
      signingAlgorithm,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([
          x509.ExtendedKeyUsage.serverAuth,
          x509.ExtendedKeyUsage.clientAuth,
        ]),
        names,
        await x509.SubjectKeyIdentifierExtension.create(fields.publicKey, false, webcrypto),
        await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey, false, webcrypto),
      ],
    },
    webcrypto,
  );
}

/** The library depends on tsyringe, which fails to load without Reflect's metadata. */
async function loadX509(): Promise<typeof X509> {
  await import("reflect-metadata");
  return import("@peculiar/x509");
}

function generateKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(keyAlgorithm, true, ["sign", "verify"]);
}

function importSigningKey(pem: string): Promise<webcrypto.CryptoKey> {
  const der = createPrivateKey(pem).export({ type: "pkcs8", format: "der" });
  return webcrypto.subtle.importKey("pkcs8", der, keyAlgorithm, false, ["sign"]);
}

/** The beginning of a certificate that is made at this time. X.509 counts whole seconds. */
export function beginningMs(madeMs: number): number {
  return Math.floor((madeMs - skewMs) / 1000) * 1000;
}

function validity(now: Date, days: number): { notBefore: Date; notAfter: Date } {
  return {
    notBefore: new Date(beginningMs(now.getTime())),
    notAfter: new Date(now.getTime() + days * dayMs),
  };
}

function pairOf(certificate: X509.X509Certificate, privateKey: webcrypto.CryptoKey): KeyPair {
  return {
    certificate: `${certificate.toString("pem")}\n`,
    privateKey: KeyObject.from(privateKey).export({ type: "pkcs8", format: "pem" }),
  };
}
