import type { ServiceSpec } from "../../../model/service";
import type { SecretFile } from "../../../model/task/provision";
import { isLonePassword, type Login, loginIn } from "./uses-secrets";

/** A secret that has another value in the present definition than in the earlier one. */
interface Changed {
  readonly old: SecretFile;
  readonly now: SecretFile;
  /** Absent if that value is no URL of `uses`. */
  readonly oldLogin: Login | undefined;
  readonly newLogin: Login | undefined;
}

const generated = /\b[0-9a-f]{64}\b/g;

/**
 * An earlier definition for a rollback, without the logins that a deploy has replaced since. Other
 * secrets go back, because a wrong one may be the reason for the rollback.
 * @param live the passwords that the cluster's services accept
 */
export function withLoginsOf(
  present: ServiceSpec,
  earlier: ServiceSpec,
  live: ReadonlySet<string>,
): ServiceSpec {
  const changed = changedSecrets(present, earlier);
  const successors = new Map(changed.flatMap((one) => rotatedWithUser(one, live)));
  const isReplaced = ({ old, now, oldLogin, newLogin }: Changed): boolean => {
    if (successors.get(old.value) === now.value) return true;
    if (present.keepsFormer?.includes(old.name))
      return !present.formerSecrets?.some(({ value }) => value === old.value);
    if (isLonePassword(earlier, old)) return live.has(now.value) && !live.has(old.value);
    return oldLogin ? isSameAccount(oldLogin, newLogin) : isRotated(old, now, live);
  };
  const renewed = new Map(changed.filter(isReplaced).map(({ old, now }) => [old, now]));
  if (renewed.size === 0) return earlier;
  const secrets = (earlier.provision?.secrets ?? []).map((old) => renewed.get(old) ?? old);
  // Instances of the earlier version have the dead password, so this is another.
  const { version: _version, ...rest } = earlier;
  return { ...rest, provision: { ...earlier.provision, secrets } };
}

function changedSecrets(present: ServiceSpec, earlier: ServiceSpec): Changed[] {
  return (earlier.provision?.secrets ?? []).flatMap((old) => {
    const now = present.provision?.secrets?.find(({ name }) => name === old.name);
    if (!now || now.value === old.value) return [];
    return { old, now, oldLogin: loginIn(earlier, old), newLogin: loginIn(present, now) };
  });
}

function isSameAccount(old: Login, now: Login | undefined): boolean {
  return old.scheme === now?.scheme && old.user === now.user && old.place === now.place;
}

/**
 * The old and the new URL, user and password, if a rotation has changed the user with its password, as
 * for a key of S3. The variables that have the user or the password alone follow the URL.
 */
function rotatedWithUser(changed: Changed, live: ReadonlySet<string>): [string, string][] {
  const { oldLogin: old, newLogin: now } = changed;
  if (!isGenerated(old) || !isGenerated(now)) return [];
  if (old.place !== now.place || old.user === now.user) return [];
  if (live.has(old.password) || !live.has(now.password)) return [];
  return [
    [changed.old.value, changed.now.value],
    [old.user, now.user],
    [old.password, now.password],
  ];
}

function isGenerated(login: Login | undefined): login is Login {
  return !!login?.user && login.password.match(generated)?.[0] === login.password;
}

/** Whether the two differ only in a generated password, and only the present one works. */
function isRotated(old: SecretFile, now: SecretFile, live: ReadonlySet<string>): boolean {
  const works = ({ value }: SecretFile): boolean =>
    value.match(generated)?.every((one) => live.has(one)) === true;
  const isAlike = old.value.replaceAll(generated, "") === now.value.replaceAll(generated, "");
  return isAlike && works(now) && !works(old);
}
