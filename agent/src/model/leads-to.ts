/** The fields of a service, a job or a task that can name a service. */
export interface Leading {
  readonly links?: Readonly<Record<string, string>> | undefined;
}

/** `NAME.service.consul`, also with a tag, with a datacenter, or as `_NAME._tcp.service.consul`. */
const nameInDns = /(?<![a-z0-9-])([a-z0-9-]{1,63})(?:\._[a-z0-9-]{1,63})?\.service\./g;

const found = new WeakMap<Leading, ReadonlySet<string>>();

/**
 * The services that a definition links to, or whose name in DNS it has in any text, as a load
 * balancer has in its configuration.
 */
export function leadsTo(definition: Leading): ReadonlySet<string> {
  const names =
    found.get(definition) ??
    new Set([...Object.values(definition.links ?? {}), ...namesIn(definition)]);
  found.set(definition, names);
  return names;
}

function namesIn(value: unknown): string[] {
  if (typeof value === "string")
    return Array.from(value.matchAll(nameInDns), ([, name]) => name ?? "");
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(namesIn) : [];
}
