import type { AuthorityTerms, CertificateTerms } from "../../model/service";

const letsEncrypt = "https://acme-v02.api.letsencrypt.org/directory";

/** A certificate that services want, with their terms. */
export interface Wish {
  readonly directory: string;
  readonly domains: readonly string[];
  /** Names of the services that share it. At least one. */
  readonly services: readonly string[];
  /** Of all services with a certificate of this authority, because they share an account. */
  readonly emails: readonly string[];
  readonly directoryCa: string | undefined;
  /** Changes when somebody changes what may have been refused. */
  readonly terms: string;
}

export function directoryOf({ directory = letsEncrypt }: AuthorityTerms): string {
  return directory;
}

/** Equal for terms that share a certificate: the same domains in any order, by the same authority. */
export function certificateKey(directory: string, domains: readonly string[]): string {
  return JSON.stringify([directory, ...new Set([...domains].sort())]);
}

export interface Asked {
  /** Its instances answer the authority. */
  readonly service: string;
  readonly terms: CertificateTerms;
}

/** By `certificateKey`. */
export function wishesOf(asked: readonly Asked[]): Map<string, Wish> {
  const emails = emailsOf(asked);
  const wishes = new Map<string, Wish>();
  for (const { service, terms } of asked) {
    const directory = directoryOf(terms);
    const key = certificateKey(directory, terms.domains);
    const { email, directoryCa } = terms;
    const first = wishes.get(key);
    wishes.set(key, {
      directory,
      domains: first?.domains ?? [...new Set(terms.domains)],
      services: [...(first?.services ?? []), service],
      emails: emails.get(directory) ?? [],
      directoryCa: first?.directoryCa ?? directoryCa,
      terms: JSON.stringify([first?.terms, email, directoryCa]),
    });
  }
  return wishes;
}

/** By directory, in an order that does not depend on the services'. */
function emailsOf(asked: readonly Asked[]): Map<string, readonly string[]> {
  const found = new Map<string, Set<string>>();
  for (const { terms } of asked) {
    if (terms.email === undefined) continue;
    const directory = directoryOf(terms);
    found.set(directory, (found.get(directory) ?? new Set()).add(terms.email));
  }
  return new Map([...found].map(([directory, emails]) => [directory, [...emails].sort()]));
}
