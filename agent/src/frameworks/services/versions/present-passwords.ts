import type { ServiceSpec } from "../../../model/service";
import type { SecretFile } from "../../../model/task/provision";

/** The URL that `uses` writes. The groups are what stands before and after the password, and the link's name. */
const ofUses = /^(\w+:\/\/[^:@/]*:)[^@/]*(@([^:/]+\.uses\.internal)\b.*)$/s;

/**
 * An earlier definition for a rollback. The deploy that gave a client of `uses` its present password
 * has ended the earlier one. Other secrets go back, because a wrong one may be the reason for the rollback.
 */
export function withPasswordsOf(present: ServiceSpec, earlier: ServiceSpec): ServiceSpec {
  const secrets = earlier.provision?.secrets ?? [];
  const renewed = secrets.map((old) => {
    const login = loginOf(earlier, old);
    const same = present.provision?.secrets?.find(
      (one) => one.name === old.name && one.value !== old.value && loginOf(present, one) === login,
    );
    return (login !== undefined && same) || old;
  });
  if (renewed.every((one, index) => one === secrets[index])) return earlier;
  // Instances of the earlier version have the dead password, so this is another.
  const { version: _version, ...rest } = earlier;
  return { ...rest, provision: { ...earlier.provision, secrets: renewed } };
}

/** Says who logs in where, but not with which password. undefined: the secret is not from `uses`. */
function loginOf({ links = {} }: ServiceSpec, { value }: SecretFile): string | undefined {
  const [, before, after, link] = ofUses.exec(value) ?? [];
  return link === undefined ? undefined : JSON.stringify([before, after, links[link]]);
}
