/**
 * The fields of a message, which readers and writers of both encodings use. parse-shapes.ts makes
 * them from .proto text.
 */
export interface Shape {
  readonly name: string;
  /** In the order of their numbers, in which they are written. */
  readonly fields: readonly Field[];
  readonly byName: ReadonlyMap<string, Field>;
  readonly byNumber: ReadonlyMap<number, Field>;
}

export interface Field {
  readonly name: string;
  readonly number: number;
  readonly rule: "required" | "optional" | "repeated" | "map";
  /** For a map, the type of its values; they are messages, and its keys are strings. */
  readonly of: Content;
}

export type Content =
  | { readonly kind: "message"; readonly shape: Shape }
  | {
      readonly kind: "enum";
      readonly numbers: ReadonlyMap<string, number>;
      readonly names: ReadonlyMap<number, string>;
    }
  | { readonly kind: "scalar"; readonly type: ScalarType };

export type ScalarType =
  "double" | "int32" | "uint32" | "int64" | "uint64" | "bool" | "string" | "bytes";

/** In bytes, a map is a list of messages with these two fields. */
export const entry = { key: 1, value: 2 } as const;

/** A message in memory, with the names of its JSON fields. */
export type Message = Record<string, unknown>;
