/** A container as its engine describes it. */
export interface ContainerSeen {
  readonly Id: string;
  /** Begins with a slash. */
  readonly Name: string;
  readonly Created: string;
  /** The id of its image. */
  readonly Image: string;
  readonly State: { readonly StartedAt: string; readonly FinishedAt: string };
  readonly Config: Readonly<Record<string, unknown>>;
  readonly HostConfig: Readonly<Record<string, unknown>>;
}

/** A call of one engine's API. */
export type Ask = (method: string, path: string) => Promise<unknown>;

export interface Wanted {
  /** `NAME=VALUE`; undefined: any labels. */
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

export async function seeContainers(
  ask: Ask,
  wanted: Wanted = {},
): Promise<readonly ContainerSeen[]> {
  const ids = await listContainers(ask, wanted);
  return Promise.all(
    ids.map((id) => ask("GET", `/containers/${id}/json`) as Promise<ContainerSeen>),
  );
}

/** Start time by the engine's clock. */
export function startedAtMs({ State }: { readonly State: { readonly StartedAt: string } }): number {
  return Date.parse(State.StartedAt);
}
