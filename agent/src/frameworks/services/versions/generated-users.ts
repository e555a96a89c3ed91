import type { ServiceSpec } from "../../../model/service";

/** A URL of `uses` with a generated password. The groups are the user, the password, the rest, and the link's name. */
const ofUses = /^\w+:\/\/([^:@/]+):([0-9a-f]{64})(@([^:/]+\.uses\.internal)\b.*)$/s;

/**
 * An earlier definition for a rollback, with the present login wherever a rotation has changed the user
 * with its password, as for a key of S3. The variables that have one of the two alone follow the URL.
 * @param live the passwords that the cluster's services accept
 */
export function withUsersOf(
  present: ServiceSpec,
  earlier: ServiceSpec,
  live: ReadonlySet<string>,
): ServiceSpec {
  const secrets = earlier.provision?.secrets ?? [];
  const presentOf = (name: string) => present.provision?.secrets?.find((one) => one.name === name);
  const successors = new Map(
    secrets.flatMap(({ name, value }) => {
      const [old, now] = [loginIn(earlier, value), loginIn(present, presentOf(name)?.value)];
      if (!old || old.place !== now?.place || old.user === now.user) return [];
      if (live.has(old.password) || !live.has(now.password)) return [];
      return (["url", "user", "password"] as const).map((part) => [old[part], now[part]] as const);
    }),
  );
  if (successors.size === 0) return earlier;
  const renewed = secrets.map((old) => {
    const now = presentOf(old.name);
    return now && now.value === successors.get(old.value) ? now : old;
  });
  const { version: _version, ...rest } = earlier;
  return { ...rest, provision: { ...earlier.provision, secrets: renewed } };
}

function loginIn({ links = {} }: ServiceSpec, url = "") {
  const [, user = "", password = "", rest, link] = ofUses.exec(url) ?? [];
  return link === undefined ? undefined : { url, user, password, place: `${links[link]}${rest}` };
}
