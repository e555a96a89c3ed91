/**
 * A container has lately used a link with a port to which no healthy instance belonged. Or, with
 * `isolation`, it has connected to something to which it has no link.
 */
export interface RefusedLink {
  /** The name in the catalog. With `isolation`, it may be the address that the client tried. */
  readonly target: string;
  readonly protocol: string;
  readonly port: number;
  /**
   * The service, or else the task, that tried first. undefined: the node could not tell. With
   * `isolation`, it is the client's `addressOwnerOf`.
   */
  readonly client?: string | undefined;
  /** With `report`, the node has let the connection pass. `enforce` stands for both modes that refuse. */
  readonly isolation?: "report" | "enforce" | undefined;
}

/** A node reports a refusal for this long after the last attempt. */
export const refusalMinutes = 5;
