import type { ServiceSpec } from "../../../model/service";
import type { SecretFile } from "../../../model/task/provision";

/** The URL that `uses` writes. The groups are what stands before and after the password, and the link's name. */
const ofUses = /^(\w+:\/\/[^:@/]*:)[^@/]*(@([^:/]+\.uses\.internal)\b.*)$/s;

const generated = /\b[0-9a-f]{64}\b/g;

/**
 * An earlier definition for a rollback, without the passwords that a deploy has replaced since. Other
 * secrets go back, because a wrong one may be the reason for the rollback.
 * @param live the passwords that the cluster's services accept
 */
export function withPasswordsOf(
  present: ServiceSpec,
  earlier: ServiceSpec,
  live: ReadonlySet<string>,
): ServiceSpec {
  const isReplaced = (old: SecretFile, now: SecretFile): boolean => {
    if (present.keepsFormer?.includes(old.name))
      return !present.formerSecrets?.some(({ value }) => value === old.value);
    if (isPasswordOfUses(earlier, old)) return live.has(now.value) && !live.has(old.value);
    const login = loginOf(earlier, old);
    return login === undefined ? isRotated(old, now, live) : login === loginOf(present, now);
  };
  const secrets = earlier.provision?.secrets ?? [];
  const renewed = secrets.map((old) => {
    const now = present.provision?.secrets?.find(({ name }) => name === old.name);
    return now && now.value !== old.value && isReplaced(old, now) ? now : old;
  });
  if (renewed.every((one, index) => one === secrets[index])) return earlier;
  // Instances of the earlier version have the dead password, so this is another.
  const { version: _version, ...rest } = earlier;
  return { ...rest, provision: { ...earlier.provision, secrets: renewed } };
}

/** `uses` can give a variable the password alone. Such a variable has a link of its name, as a URL's has. */
function isPasswordOfUses({ links = {} }: ServiceSpec, { name, value }: SecretFile): boolean {
  const link = `${name.toLowerCase().replaceAll("_", "-")}.uses.internal`;
  return /pass|pwd/i.test(name) && Object.hasOwn(links, link) && !value.includes(link);
}

/** Whether the two differ only in a generated password, and only the present one works. */
function isRotated(old: SecretFile, now: SecretFile, live: ReadonlySet<string>): boolean {
  const works = ({ value }: SecretFile): boolean =>
    value.match(generated)?.every((one) => live.has(one)) === true;
  const isAlike = old.value.replaceAll(generated, "") === now.value.replaceAll(generated, "");
  return isAlike && works(now) && !works(old);
}

/** Says who logs in where, but not with which password. undefined: the secret is not from `uses`. */
function loginOf({ links = {} }: ServiceSpec, { value }: SecretFile): string | undefined {
  const [, before, after, link] = ofUses.exec(value) ?? [];
  return link === undefined ? undefined : JSON.stringify([before, after, links[link]]);
}
