/** Certificates and keys that users bring. No message here contains a part of a key. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import type { KeyObject } from "node:crypto";
import type { OwnCertificate } from "./balancing";

export function ownCertificateSecret(index: number): string {
  return `certificate-${index}.pem`;
}

type Reading =
  /** `pem`: the certificate, its chain and its key, as HAProxy reads them. */
  | { readonly pem: string; readonly notAfterMs: number }
  | { readonly attribute: keyof OwnCertificate; readonly problem: string };

/** Takes any line ends and indentation, text around the blocks, and the chain in any order. */
export function readOwnCertificate(own: OwnCertificate): Reading {
  const chain = chainIn(own.certificate);
  if (typeof chain === "string") return { attribute: "certificate", problem: chain };
  const key = keyIn(own.key);
  if (typeof key === "string") return { attribute: "key", problem: key };
  const leaf = chain.find((one) => one.checkPrivateKey(key));
  if (!leaf)
    return {
      attribute: "key",
      problem: "does not belong to the certificate: give the key with which it was requested",
    };
  const parts = [leaf, ...chain.filter((one) => one !== leaf)].map(String);
  return {
    pem: [...parts, key.export({ type: "pkcs8", format: "pem" })].join(""),
    notAfterMs: Date.parse(leaf.validTo),
  };
}

const damaged = "is damaged: copy it again, with all of its lines";
const lacks = (label: string): string =>
  `has no block "-----BEGIN ${label}-----": give the content of a PEM file in UTF-8, not its name`;

function chainIn(text: string): X509Certificate[] | string {
  const blocks = blocksIn(text, "CERTIFICATE");
  if (blocks.length === 0) return lacks("CERTIFICATE");
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    return damaged;
  }
}

function keyIn(text: string): KeyObject | string {
  if (/BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(text))
    return "has a passphrase: remove it with 'openssl pkey -in KEY'";
  const [block] = blocksIn(text, "(?:RSA |EC )?PRIVATE KEY");
  if (block === undefined) return lacks("PRIVATE KEY");
  try {
    return createPrivateKey(block);
  } catch {
    return damaged;
  }
}

function blocksIn(text: string, label: string): string[] {
  const found = text.matchAll(new RegExp(`-----BEGIN (${label})-----([^-]*)`, "g"));
  return Array.from(found, ([, name = "", body = ""]) => {
    // Variables of CI systems often hold line ends as the two characters \n.
    const lines = body.replaceAll(/\s|\\[rn]/g, "").match(/.{1,64}/g) ?? [];
    return [`-----BEGIN ${name}-----`, ...lines, `-----END ${name}-----`, ""].join("\n");
  });
}
