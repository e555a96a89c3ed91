import { domainToASCII } from "node:url";
import { serviceFields } from "../../model/service";
import { UsageError } from "../usage-error";

const longest = 32;

/**
 * Turns a text into a similar DNS label, which is a valid name for clusters, stacks and packages.
 */
export function labelOf(text: string): string {
  const plain = text
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, "-")
    .replaceAll(/^-+/g, "");
  const named = /^\d/.test(plain) ? `cluster-${plain}` : plain;
  return named.slice(0, longest).replace(/-+$/, "") || "cluster";
}

/** The domain as a certificate names it. Takes capitals, other scripts and a pasted URL. */
export function domainOf(typed: string): string {
  const { regex, rule } = serviceFields.domains.of.pattern;
  const domain = domainToASCII(typed.trim().replaceAll(/^https?:\/\/|\.?\/?$/gi, ""));
  if (regex.test(domain)) return domain;
  throw new UsageError(`--domain '${typed}' must be ${rule}. Nothing was changed`);
}
