import { EngineRefusal } from "./engine";

/** A container as its engine describes it. */
export interface ContainerSeen {
  readonly Id: string;
  /** Begins with a slash. */
  readonly Name: string;
  readonly Created: string;
  /** The id of its image. */
  readonly Image: string;
  readonly State: {
    readonly Status: string;
    readonly Pid: number;
    readonly StartedAt: string;
    readonly FinishedAt: string;
  };
  readonly Config: Readonly<Record<string, unknown>> & {
    readonly Labels: Readonly<Record<string, string>>;
  };
  readonly HostConfig: Readonly<Record<string, unknown>>;
}

/** A call of one engine's API. */
export type Ask = (method: string, path: string) => Promise<unknown>;

export interface Wanted {
  /** `NAME` or `NAME=VALUE`; undefined: any labels. */
  readonly label?: string;
  /** A part of the name. */
  readonly name?: string;
  /** Includes containers that do not run. */
  readonly all?: boolean;
}

/** Returns the containers' ids. */
export async function listContainers(
  ask: Ask,
  { label, name, all = false }: Wanted = {},
): Promise<readonly string[]> {
  const filters = { ...(label && { label: [label] }), ...(name && { name: [name] }) };
  const query = `all=${all}&filters=${encodeURIComponent(JSON.stringify(filters))}`;
  const list = (await ask("GET", `/containers/json?${query}`)) as readonly {
    readonly Id: string;
  }[];
  return list.map(({ Id }) => Id);
}

/** Leaves out a container that is removed between the listing and the look at it. */
export async function seeContainers(
  ask: Ask,
  wanted: Wanted = {},
): Promise<readonly ContainerSeen[]> {
  const ids = await listContainers(ask, wanted);
  const all = await Promise.all(ids.map((id) => seeContainer(ask, id)));
  return all.filter((one) => one !== undefined);
}

/** undefined: the engine has no such container. */
export async function seeContainer(ask: Ask, id: string): Promise<ContainerSeen | undefined> {
  try {
    return (await ask("GET", `/containers/${id}/json`)) as ContainerSeen;
  } catch (error) {
    if (error instanceof EngineRefusal && error.status === 404) return undefined;
    throw error;
  }
}

/** Start time by the engine's clock. */
export function startedAtMs({ State }: { readonly State: { readonly StartedAt: string } }): number {
  return Date.parse(State.StartedAt);
}
