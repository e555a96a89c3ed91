/**
 * The vocabulary in which a value is defined once, as data. Everything else follows from the
 * definition: the TypeScript types (`StoredOf`, `InputOf`), what the API takes
 * (`contract/from-definition.ts`), what is read from the store and from labels (`read.ts`), the
 * messages between master and agents (`api/grpc/defined-message.ts`), and the attributes of
 * Terraform (`provider/src/resources/defined`).
 */

/** The required form of a text, and the same rule in words for error messages. */
export interface Pattern {
  readonly regex: RegExp;
  /** Completes the sentence "must be ...". */
  readonly rule: string;
}

/** Options that every kind of field has. */
interface Flags<T> {
  /** One sentence for users; Terraform's documentation shows it. */
  readonly says?: string;
  /** May be left out, which has a meaning of its own. */
  readonly optional?: true;
  /** The value of a field that is left out. */
  readonly default?: T;
  /**
   * This value means the same as leaving the field out, so it is not stored: equal things stay
   * equal.
   */
  readonly unless?: T;
  /** Set by Covey or by Mesos' frameworks; neither the API nor Terraform takes it. */
  readonly internal?: true;
  /** The number of the field in messages between master and agents. Never changed, never reused. */
  readonly wire?: number;
  /** The first version that knows the field; without it, all supported ones do. See `contract/since.ts`. */
  readonly since?: string;
  /**
   * Why an older agent can work without the field. If this is missing, older agents must be
   * upgraded first.
   */
  readonly withoutIt?: string;
  /** A change needs no new containers: it reaches the running ones, or concerns only later ones. */
  readonly inPlace?: true;
  /** The attribute's name in Terraform, if it is not the field's name in snake case. */
  readonly attribute?: string;
  /** No plan, view or message shows the value. */
  readonly sensitive?: true;
}

interface Kind<K extends string> {
  readonly kind: K;
}

export interface TextField extends Kind<"text">, Flags<string> {
  /** Characters. */
  readonly min?: number;
  readonly max?: number;
  readonly maxBytes?: number;
  readonly pattern?: Pattern;
  /** As `pattern`, for a form that no regular expression describes well. */
  readonly check?: { readonly test: (text: string) => boolean; readonly rule: string };
}
export interface WholeField extends Kind<"whole">, Flags<number> {
  readonly min: number;
  readonly max: number;
  /**
   * Its type in messages. Default: uint32. A `double` may be a fraction, as Mesos' frameworks
   * require.
   */
  readonly wireType?: "uint32" | "sint64" | "double";
}
export interface DecimalField extends Kind<"decimal">, Flags<number> {
  readonly min: number;
  readonly max: number;
}
export interface FlagField extends Kind<"flag">, Flags<boolean> {}
export interface ChoiceField<W extends string = string> extends Kind<"choice">, Flags<string> {
  readonly words: readonly W[];
}
/** Words of a command. An absent list and an empty one differ. */
export interface CommandField extends Kind<"command">, Flags<readonly string[]> {
  readonly max: number;
}
export interface ListField<E extends Field = Field>
  extends Kind<"list">, Flags<readonly unknown[]> {
  readonly of: E;
  readonly min?: number;
  readonly max: number;
}
/** Text by name. */
export interface MapField extends Kind<"map">, Flags<Readonly<Record<string, string>>> {
  readonly keys: Pattern;
  readonly of: TextField;
  readonly min?: number;
  readonly max: number;
}
/** As a map, but stored as a list of objects with these two fields. Terraform takes a map. */
export interface PairsField<K extends string = string, V extends string = string>
  extends Kind<"pairs">, Flags<readonly unknown[]> {
  readonly names: readonly [K, V];
  readonly keys: Pattern;
  readonly of: TextField;
  readonly max: number;
}
export interface ObjectField<F extends Fields = Fields> extends Kind<"object">, Flags<object> {
  readonly fields: F;
}

export type Field =
  | TextField
  | WholeField
  | DecimalField
  | FlagField
  | ChoiceField
  | CommandField
  | ListField
  | MapField
  | PairsField
  | ObjectField;

export type Fields = { readonly [name: string]: Field };

type Rest<F extends Field> = Omit<F, "kind">;

export const text = <const F extends Rest<TextField>>(flags: F) =>
  ({ kind: "text", ...flags }) as const;
export const whole = <const F extends Rest<WholeField>>(flags: F) =>
  ({ kind: "whole", ...flags }) as const;
export const decimal = <const F extends Rest<DecimalField>>(flags: F) =>
  ({ kind: "decimal", ...flags }) as const;
export const flag = <const F extends Rest<FlagField>>(flags: F) =>
  ({ kind: "flag", ...flags }) as const;
export const choice = <const F extends Rest<ChoiceField>>(flags: F) =>
  ({ kind: "choice", ...flags }) as const;
export const command = <const F extends Rest<CommandField>>(flags: F) =>
  ({ kind: "command", ...flags }) as const;
export const list = <const F extends Rest<ListField>>(flags: F) =>
  ({ kind: "list", ...flags }) as const;
export const map = <const F extends Rest<MapField>>(flags: F) =>
  ({ kind: "map", ...flags }) as const;
export const pairs = <const F extends Rest<PairsField>>(flags: F) =>
  ({ kind: "pairs", ...flags }) as const;
export const object = <const F extends Rest<ObjectField>>(flags: F) =>
  ({ kind: "object", ...flags }) as const;

type IsOptional<F> = F extends { readonly optional: true } | { readonly unless: unknown }
  ? true
  : false;
type HasDefault<F> = F extends { readonly default: unknown } ? true : false;

/** The type of a field's stored value. */
export type ValueOf<F> = F extends { readonly kind: "text" }
  ? string
  : F extends { readonly kind: "whole" | "decimal" }
    ? number
    : F extends { readonly kind: "flag" }
      ? boolean
      : F extends { readonly kind: "choice"; readonly words: readonly (infer W)[] }
        ? W
        : F extends { readonly kind: "command" }
          ? readonly string[]
          : F extends { readonly kind: "list"; readonly of: infer E }
            ? readonly ValueOf<E>[]
            : F extends { readonly kind: "map" }
              ? Readonly<Record<string, string>>
              : F extends {
                    readonly kind: "pairs";
                    readonly names: readonly (infer N extends string)[];
                  }
                ? readonly { readonly [K in N]: string }[]
                : F extends { readonly kind: "object"; readonly fields: infer O }
                  ? StoredOf<O>
                  : never;

type Simplified<T> = { readonly [K in keyof T]: T[K] };

/** The type of an object as it is stored. */
export type StoredOf<F> = Simplified<
  { [K in keyof F as IsOptional<F[K]> extends true ? never : K]: ValueOf<F[K]> } & {
    [K in keyof F as IsOptional<F[K]> extends true ? K : never]?: ValueOf<F[K]> | undefined;
  }
>;

/**
 * The type of a field's value as the API takes it: fields with a default may be left out, at any
 * depth.
 */
type InputValueOf<F> = F extends { readonly kind: "list"; readonly of: infer E }
  ? readonly InputValueOf<E>[]
  : F extends { readonly kind: "object"; readonly fields: infer O }
    ? InputOf<O>
    : ValueOf<F>;

type IsInput<F> = F extends { readonly internal: true } ? false : true;
type MayBeLeftOut<F> = true extends IsOptional<F> | HasDefault<F> ? true : false;

/** The type of an object as the API takes it. */
export type InputOf<F> = Simplified<
  {
    [
      K in keyof F as IsInput<F[K]> extends true
        ? MayBeLeftOut<F[K]> extends true
          ? never
          : K
        : never
    ]: InputValueOf<F[K]>;
  } & {
    [
      K in keyof F as IsInput<F[K]> extends true
        ? MayBeLeftOut<F[K]> extends true
          ? K
          : never
        : never
    ]?: InputValueOf<F[K]> | undefined;
  }
>;

/** Whether the value means the same as leaving the field out. */
export function saysNothing(field: Field, value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (field.unless !== undefined) return value === field.unless;
  if (field.optional !== true || field.kind === "command" || typeof value !== "object")
    return false;
  return Object.keys(value).length === 0;
}

/** The parts of a value whose change needs new containers: all but the `inPlace` fields. */
export function containerParts(fields: Fields, value: object): Record<string, unknown> {
  const parts = Object.entries(value).flatMap(([name, part]: [string, unknown]) => {
    const field = fields[name];
    if (part === undefined || field?.inPlace) return [];
    const kept = field?.kind === "object" ? containerParts(field.fields, part as object) : part;
    return [[name, kept] as const];
  });
  return Object.fromEntries(parts);
}

/** Whether a change at this path, such as `["health", "path"]`, may be one of `containerParts`. */
export function needsNewContainers(
  fields: Fields,
  [name = "", ...inner]: readonly string[],
): boolean {
  const field = fields[name];
  if (field?.inPlace) return false;
  return field?.kind === "object" && inner.length > 0
    ? needsNewContainers(field.fields, inner)
    : true;
}
