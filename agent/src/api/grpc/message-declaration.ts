import type { Descriptor } from "../../lib/protobuf/method";

export type Messages = NonNullable<Descriptor["nested"]>;

type Field = readonly [type: string, id: number, rule?: "repeated" | "optional"];

/** A proto3 message; `oneofs` by name. */
export function message(
  fields: Readonly<Record<string, Field>>,
  oneofs: Readonly<Record<string, readonly string[]>> = {},
): Messages[string] {
  const optional = Object.entries(fields).filter(([, [, , rule]]) => rule === "optional");
  return {
    fields: Object.fromEntries(
      Object.entries(fields).map(([name, [type, id, rule]]) => [name, field(type, id, rule)]),
    ),
    oneofs: {
      ...Object.fromEntries(Object.entries(oneofs).map(([name, of]) => [name, { oneof: [...of] }])),
      // proto3 represents `optional` as a oneof with one member.
      ...Object.fromEntries(optional.map(([name]) => [`_${name}`, { oneof: [name] }])),
    },
  };
}

function field(type: string, id: number, rule: Field[2]): WireField {
  if (rule === "repeated") return { type, id, rule };
  return rule === "optional" ? { type, id, options: { proto3_optional: true } } : { type, id };
}

interface WireField {
  readonly type: string;
  readonly id: number;
  readonly rule?: "repeated";
  readonly options?: { readonly proto3_optional: true };
}
