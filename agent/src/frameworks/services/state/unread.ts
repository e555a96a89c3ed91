import { version } from "../../../contract/index";
import type { DesiredState } from "../../../model/desired-state";
import { readProvision } from "../../../model/task/provision";
import type { ServiceSpec } from "../../../model/service";
import { places } from "../../../model/stored/places";
import { isOlder } from "../../../model/node/version-order";

/** Why the stored value of a service cannot be read. */
export interface UnreadService {
  readonly why: string;
  /** No earlier value was read either: the spec holds only the fields that could be made out. */
  readonly isGuess: boolean;
}

export type UnreadServices = ReadonlyMap<string, UnreadService>;

export const noneUnread: UnreadServices = new Map();

export function isUnread({ unread }: DesiredState, service: string): boolean {
  return unread?.[places.service(service)] !== undefined;
}

/**
 * All wanted services. One whose value cannot be read stands as it was last read, or else with the
 * fields that can be made out.
 */
export function wantedServices({ services, unread = {} }: DesiredState): {
  readonly specs: Readonly<Record<string, ServiceSpec>>;
  readonly unread: UnreadServices;
} {
  const folder = places.service("");
  const hidden = Object.entries(unread).filter(([place]) => place.startsWith(folder));
  if (hidden.length === 0) return { specs: services, unread: noneUnread };
  const specs = { ...services };
  const found = hidden.map(([place, { why, text }]) => {
    const name = place.slice(folder.length);
    const isGuess = specs[name] === undefined;
    specs[name] ??= makeOut(name, text);
    return [name, { why, isGuess }] as const;
  });
  return { specs, unread: new Map(found) };
}

const blank: Omit<ServiceSpec, "name"> = {
  image: "",
  instances: 0,
  cpus: 0,
  memMiB: 0,
  ports: [],
  network: "bridge",
  env: {},
  command: undefined,
  health: undefined,
  constraints: [],
  killGraceMs: 0,
};

/**
 * A spec to show to people: it has each stored field whose form is right, and blanks for the rest.
 */
function makeOut(name: string, text: string): ServiceSpec {
  const { provision, ...stored } = parsed(text);
  const formed = Object.entries(stored).filter(
    ([field, value]) => !(field in blank) || hasForm(value, blank[field as keyof typeof blank]),
  );
  const known = provisionOf(provision);
  return {
    ...blank,
    ...(Object.fromEntries(formed) as Partial<ServiceSpec>),
    ...(known && { provision: known }),
    name,
  };
}

function parsed(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
}

/** The provision may hold secrets, so it is shown only if all of it can be read. */
function provisionOf(value: unknown): ServiceSpec["provision"] {
  try {
    return readProvision(value);
  } catch {
    return undefined;
  }
}

function hasForm(value: unknown, like: unknown): boolean {
  if (like === undefined) return typeof value === "object" && value !== null;
  if (Array.isArray(like)) return Array.isArray(value) && value.every(isRecord);
  return typeof value === typeof like && isRecord(value) === isRecord(like);
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Says what cannot be read, what happens to the instances, and the way out. */
export function unreadSentence(
  name: string,
  { why }: UnreadService,
  agents: ReadonlyMap<string, string> = new Map(),
): string {
  const upgrade = [...agents].filter(([, other]) => !isOlder(version, other)).map(([node]) => node);
  const newer = [...agents.keys()].find((node) => !upgrade.includes(node));
  const soon = newer === undefined ? "" : `; until then 'covey master transfer ${newer}' helps`;
  return (
    `version ${version} of the master's agent cannot read what is stored of '${name}' (${why}), so its instances are left as they are. ` +
    `Upgrade the agents of ${upgrade.sort().join(", ")}${soon}. Or put the service anew, or delete it`
  );
}
