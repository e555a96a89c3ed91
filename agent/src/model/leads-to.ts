/** The fields of a service, a job or a task that can name a service. */
export interface Leading {
  readonly links?: Readonly<Record<string, string>> | undefined;
}

/** `NAME.service.consul`, also with a tag, with a datacenter, or as `_NAME._tcp.service.consul`. */
const nameInDns = /(?<![a-z0-9-])([a-z0-9-]{1,63})(?:\._[a-z0-9-]{1,63})?\.service\./g;

const found = new WeakMap<Leading, ReadonlySet<string>>();

/**
 * The names that a definition links to, or that it has as names in DNS in any text, as a load
 * balancer has in its configuration. `serviceBehind` tells whose names they are.
 */
export function leadsTo(definition: Leading): ReadonlySet<string> {
  const names =
    found.get(definition) ??
    new Set([...Object.values(definition.links ?? {}), ...namesIn(definition)]);
  found.set(definition, names);
  return names;
}

/**
 * The service to which a name in DNS or the target of a link belongs. `web--admin` is a second port,
 * a role or a member of `web`, unless a service has that whole name.
 */
export function serviceBehind(
  name: string,
  isService: (name: string) => boolean,
): string | undefined {
  for (let end = name.length; end > 0; end = name.lastIndexOf("--", end - 1))
    if (isService(name.slice(0, end))) return name.slice(0, end);
  return undefined;
}

/** The services that a definition leads to, by any of their names. */
export function servicesUsedBy(
  definition: Leading,
  isService: (name: string) => boolean,
): string[] {
  return [...leadsTo(definition)].flatMap((name) => serviceBehind(name, isService) ?? []);
}

function namesIn(value: unknown): string[] {
  if (typeof value === "string")
    return Array.from(value.matchAll(nameInDns), ([, name]) => name ?? "");
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(namesIn) : [];
}
