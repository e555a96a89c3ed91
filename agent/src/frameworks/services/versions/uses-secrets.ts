/** Recognises the secrets that `uses` writes into a definition, in `constructs/src/uses.ts`. */
import type { ServiceSpec } from "../../../model/service";
import type { SecretFile } from "../../../model/task/provision";

export interface Login {
  readonly scheme: string;
  readonly user: string;
  readonly password: string;
  /** The link's target, and all that follows the password. */
  readonly place: string;
}

/** The name of each link that `uses` makes ends so. */
const domain = ".uses.internal";
const url = new RegExp(
  String.raw`^(\w+)://([^:@/]*):([^@/]*)(@([^:/]+${RegExp.escape(domain)})\b.*)$`,
  "s",
);

/** undefined: the secret is no URL of `uses`. */
export function loginIn({ links = {} }: ServiceSpec, { value }: SecretFile): Login | undefined {
  const [, scheme = "", user = "", password = "", rest, link] = url.exec(value) ?? [];
  if (link === undefined) return undefined;
  return { scheme, user, password, place: JSON.stringify([links[link], rest]) };
}

/** `uses` can give a variable the password alone. Such a variable has a link of its name, as a URL's has. */
export function isLonePassword({ links = {} }: ServiceSpec, { name, value }: SecretFile): boolean {
  const link = name.toLowerCase().replaceAll("_", "-") + domain;
  return /pass|pwd/i.test(name) && Object.hasOwn(links, link) && !value.includes(link);
}
