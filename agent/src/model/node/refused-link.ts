/** A container has lately used a link with a port to which no healthy instance belonged. */
export interface RefusedLink {
  /** The name in the catalog. */
  readonly target: string;
  readonly protocol: string;
  readonly port: number;
  /** The service, or else the task, that tried first. undefined: the node could not tell. */
  readonly client?: string | undefined;
}

/** A node reports a refusal for this long after the last attempt. */
export const refusalMinutes = 5;
