export const importLimits = {
  pieceBytes: 1024 * 1024,
  /** An import is given up when its client is silent for this long. */
  silenceMs: 30_000,
} as const;

export type ImportSource = { readonly path: string } | { readonly dockerVolume: string };
export type NodeSource = ImportSource & { readonly node: string };

/** A part of an archive that is compressed by gzip as a whole. */
export interface ImportPiece {
  readonly key: string;
  readonly offset: number;
  readonly data: Uint8Array;
}

export function sourceText(source: NodeSource): string {
  const what =
    "path" in source ? JSON.stringify(source.path) : `Docker volume '${source.dockerVolume}'`;
  return `${what} on node ${source.node}`;
}
