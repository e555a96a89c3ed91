import { createHash } from "node:crypto";
import { Fn, Token } from "./engine";
import { refuseSecretsIn } from "./passwords";
import { isLate, mapOf } from "./late";

/** The target of a link: a service, or a system that has clients. */
export interface Linkable {
  /** Its name in the catalog. If the value comes from a resource, the deploy waits for that. */
  readonly link: string;
}

/** A database or a queue that a client can name in `uses`. */
export interface Usable extends Linkable {
  /** The URL with the password, for a client that has the target under this name in its `links`. */
  urlAt(host: string): string;
  /** `uses` appends it to the URL, as in `?sslmode=disable`. @default none */
  readonly urlQuery?: string;
  /** For a target whose client libraries read variables of fixed names. @default none */
  readonly companions?: Companions;
}

type Texts = Readonly<Record<string, string>>;

/** The links and variables that `uses` gives a client beside a target's URL. */
export interface Companions {
  /** Further names of the link. End each with `.uses.internal`. */
  readonly hosts: readonly string[];
  /** They are secrets, as in `secretEnv`. */
  readonly variables: Readonly<Record<string, string>>;
}

/** The props from which a client's links and secret variables come. */
interface ClientProps {
  readonly uses?: Readonly<Record<string, Usable>>;
  readonly links?: Readonly<Record<string, string | Linkable>>;
  readonly env?: Texts;
  readonly nodeEnv?: Texts;
  readonly secrets?: Texts;
  readonly secretEnv?: Texts;
}

/**
 * The client's `links` and `secretEnv`, with one more entry in both for each of its `uses`.
 * @throws Error that begins with `title` if another prop has the same variable or host, or `env` has a
 * generated password
 */
export function withUses(
  title: string,
  props: ClientProps,
): Required<Pick<ClientProps, "links" | "secretEnv">> {
  const { uses = {} } = props;
  refuseSecretsIn(title, props.env);
  if (isLate(uses))
    throw new Error(
      `${title}: uses is known only at the deploy; write out each variable, as in { DATABASE_URL: database }`,
    );
  const links: Record<string, string> = {};
  const urls: Record<string, string> = {};
  for (const [variable, target] of Object.entries(uses)) {
    const host = hostFor(variable);
    checkUse(title, variable, target);
    checkFree(title, variable, host, props);
    links[host] = target.link;
    urls[variable] = target.urlAt(host) + (target.urlQuery ?? "");
    const { hosts = [], variables = {} } = target.companions ?? {};
    for (const name of Object.keys(variables)) checkCompanion(title, variable, name, props);
    for (const name of hosts) links[name] = target.link;
    Object.assign(urls, variables);
  }
  return { links: merged(props.links, links), secretEnv: merged(props.secretEnv, urls) };
}

/**
 * `DATABASE_URL` gives `database-url.uses.internal`. The host depends on its variable alone, so other
 * entries and their order never change it. No public name ends with `.internal`, and some parsers of
 * URLs refuse a host with '_'.
 */
function hostFor(variable: string): string {
  const label = (variable.toLowerCase().match(/[a-z0-9]+/g) ?? ["url"]).join("-");
  if (label.length <= 63 && label.toUpperCase().replaceAll("-", "_") === variable)
    return `${label}.uses.internal`;
  // The label has lost a part of the name, so two variables could share it.
  const digest = createHash("sha256").update(variable).digest("hex").slice(0, 8);
  return `${label.slice(0, 50)}--${digest}.uses.internal`;
}

function checkUse(title: string, variable: string, target: unknown): void {
  // The URL is a secret, and so the name of a file in /run/secrets too.
  if (!/^\w[\w.-]{0,63}$/.test(variable))
    throw new Error(
      `${title}: uses has '${variable}', but a variable's name is 1 to 64 of letters, digits, '_', '.' and '-', such as DATABASE_URL`,
    );
  if (typeof (target as Partial<Usable> | undefined)?.urlAt === "function") return;
  // The message leaves out a text, which may be a URL with its password.
  const way =
    typeof target === "string"
      ? "is a text; give the database or the queue itself, or move the URL to secretEnv"
      : "has no URL; give a database or a queue, or put a service into links and its URL into env";
  throw new Error(`${title}: uses.${variable} ${way}`);
}

const ofVariables = ["env", "nodeEnv", "secretEnv", "secrets"] as const;

function checkFree(title: string, variable: string, host: string, props: ClientProps): void {
  for (const prop of ofVariables)
    if (Object.hasOwn(props[prop] ?? {}, variable))
      throw new Error(
        `${title}: '${variable}' is in both uses and ${prop}; remove it from ${prop}, because uses sets the variable and the file /run/secrets/${variable}`,
      );
  const taken = Object.keys(props.links ?? {}).find((name) => name.toLowerCase() === host);
  if (taken !== undefined)
    throw new Error(
      `${title}: links has '${taken}', which is the host in the URL of uses.${variable}; give that link another name`,
    );
}

/** `uses[variable]` sets `name` too. */
function checkCompanion(title: string, variable: string, name: string, props: ClientProps): void {
  const { uses = {} } = props;
  const sets = `${title}: uses.${variable} also sets '${name}'`;
  if (Object.hasOwn(uses, name))
    throw new Error(`${sets}, which is an entry of uses; give that entry another name`);
  const [rival] =
    Object.entries(uses).find(
      ([other, target]) =>
        other !== variable && name in ((target as Usable | undefined)?.companions?.variables ?? {}),
    ) ?? [];
  if (rival !== undefined)
    throw new Error(
      `${sets}, and so does uses.${rival}; move one of the two to links, and its urlAt to secretEnv`,
    );
  for (const prop of ofVariables)
    if (Object.hasOwn(props[prop] ?? {}, name))
      throw new Error(`${sets}, which is in ${prop} too; remove it from ${prop}`);
}

function merged<T>(own: Readonly<Record<string, T>> | undefined, more: Texts) {
  if (Object.keys(more).length === 0) return mapOf(own);
  return isLate(own) ? Token.asStringMap(Fn.merge([own, more])) : { ...own, ...more };
}

/**
 * `USER:PASSWORD` for a URL. `chosen` is the password if the user has set one, and `generated` applies
 * otherwise.
 */
export function loginInUrl(user: string, chosen: string | undefined, generated: string): string {
  // A generated password is hexadecimal, and the engine warns of a function around it.
  return `${user}:${chosen === undefined ? generated : encoded(chosen)}`;
}

/** Terraform's `urlencode` writes a space as `+`, which libpq does not read as one. */
function encoded(password: string): string {
  if (isLate(password)) return Fn.replace(Fn.urlencode(password), "+", "%20");
  // Terraform undoes the escapes of `literal` in the password itself, but could not in the URL.
  return encodeURIComponent(password.replaceAll(/([$%])\1\{/g, "$1{"));
}
