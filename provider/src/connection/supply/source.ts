import type { Platform } from "../connection";

/** A place to download Consul from. */
export interface Source {
  /** For messages. */
  readonly name: string;
  /** The version of Consul that it has. */
  readonly version: string;
  /** Rejects with the reason, in words for the user. */
  fetch(request: Request): Promise<Fetched>;
}

export interface Request {
  /** The platform that the program is for. */
  readonly platform: Platform;
  /** An empty folder for this source alone, removed afterwards. */
  readonly folder: string;
  readonly signal: AbortSignal;
}

export interface Fetched {
  /** Path in the folder; executable. */
  readonly program: string;
  readonly from: string;
}

/** The processor in the terms of Go, which HashiCorp and Debian use. */
export function architectureOf({ arch }: Platform): string {
  return arch === "x64" ? "amd64" : arch;
}
