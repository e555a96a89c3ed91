/**
 * The earlier values of the secrets with which clients log in to a service. Its instances accept them
 * beside the present ones, so that a password changes without a refused login.
 */
import type { ServiceSpec } from "./service";
import { provisionLimits } from "./task/limits";
import type { Provision, SecretFile } from "./task/provision";

/** The parts of a service or a job that can hold a password. */
export type Holding = Pick<ServiceSpec, "env" | "provision">;

/** The oldest first. A value that is declared again is no former one. */
export function formerSecretsOf(before: ServiceSpec | undefined, next: ServiceSpec): SecretFile[] {
  const present = loginSecretsOf(next);
  const room = provisionLimits.secrets - (next.provision?.secrets?.length ?? 0);
  const earlier = [...(before?.formerSecrets ?? []), ...(before?.provision?.secrets ?? [])];
  return earlier
    .filter((old) => present.some(({ name, value }) => name === old.name && value !== old.value))
    .filter((_, index, all) => all.length - index <= room);
}

export function loginSecretsOf({ keepsFormer = [], provision }: ServiceSpec): SecretFile[] {
  return (provision?.secrets ?? []).filter(({ name }) => keepsFormer.includes(name));
}

/** The provision of an instance, which finds the former values as `NAME.former-01` and so on. */
export function withFormerFiles({ provision, formerSecrets }: ServiceSpec): Provision | undefined {
  if (!provision || !formerSecrets) return provision;
  const files = formerSecrets.map((one, index) => ({
    ...one,
    name: `${one.name}.former-${String(index + 1).padStart(2, "0")}`,
  }));
  return { ...provision, secrets: [...(provision.secrets ?? []), ...files] };
}

/**
 * Whether a secret or a variable has one of the passwords as a whole word. A weak password may also be
 * the name of a user or a database, so a text that has one of `unless` does not count.
 */
export function holdsAny(
  { env, provision }: Holding,
  passwords: readonly SecretFile[],
  unless: readonly SecretFile[] = [],
): boolean {
  const texts = [
    ...Object.entries(env).flatMap(([name, value]) =>
      /pass|pwd|secret|auth/i.test(name) || value.includes("://") ? value : [],
    ),
    ...(provision?.secrets ?? []).map(({ value }) => value),
  ];
  return passwords.some(({ name, value }) => {
    const others = unless.filter((one) => one.name === name);
    return texts.some((text) => has(text, value) && !others.some((one) => has(text, one.value)));
  });
}

/** The groups are a URL's password and its query. */
const url = /[\w+.-]{1,32}:\/\/(?:[^\s:@/]*:(\S*)@)?[^\s?]*(\?\S*)?/g;

function has(text: string, password: string): boolean {
  if (text === password) return true;
  const parts = text.replaceAll(url, " $1 $2 ");
  const forms = [password, encodeURIComponent(password.toWellFormed())];
  return forms.some((one) => hasWord(withoutEscapes(parts), withoutEscapes(one)));
}

/** Encoders of URLs differ in which signs they escape. Files escape by a backslash, or double a quote. */
function withoutEscapes(text: string): string {
  return text
    .replaceAll(/%([0-9a-f]{2})/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    .replaceAll(/[\\'"]/g, "");
}

function hasWord(text: string, word: string): boolean {
  if (word === "" || !text.includes(word)) return false;
  return new RegExp(`(?<![a-zA-Z0-9])${RegExp.escape(word)}(?![a-zA-Z0-9])`).test(text);
}
