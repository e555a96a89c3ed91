/** JSON Schemas of TypeScript types, as `JSON.stringify` writes their values. */
import ts from "typescript";

export type JsonSchema = Readonly<Record<string, unknown>>;

export class JsonSchemas {
  /** The schemas of named object types. Others refer to them below `folder`. */
  readonly named = new Map<string, JsonSchema>();
  readonly #types = new Map<string, ts.Type>();

  constructor(
    private readonly checker: ts.TypeChecker,
    private readonly folder: string,
  ) {}

  of(type: ts.Type): JsonSchema {
    const { checker } = this;
    if (type.flags & ts.TypeFlags.BooleanLike && type.isUnion()) return { type: "boolean" };
    if (type.isUnion()) return this.#union(type.types);
    if (type.isLiteral()) return { const: type.value };
    if (type.flags & ts.TypeFlags.BooleanLiteral) return { const: type === checker.getTrueType() };
    const [, plain] = plainTypes.find(([flags]) => type.flags & flags) ?? [];
    if (plain) return plain;
    const item = checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined;
    return item ? { type: "array", items: this.of(item) } : this.#reference(type);
  }

  /** The symbol's comment on one line. undefined: it has none. */
  comment(symbol: ts.Symbol): string | undefined {
    const text = ts.displayPartsToString(symbol.getDocumentationComment(this.checker));
    return text === "" ? undefined : text.replaceAll(/\s+/g, " ");
  }

  #union(members: readonly ts.Type[]): JsonSchema {
    // Sorted, because the compiler's order depends on which types it has met before.
    const texts = members
      .filter((one) => !isAbsent(one))
      .map((one) => JSON.stringify(this.of(one)));
    const all = [...new Set(texts)].sort().map((text) => JSON.parse(text) as JsonSchema);
    if (all.length === 1) return all[0] ?? {};
    const values = all.map((one) => one["const"]);
    if (values.includes(undefined)) return { anyOf: all };
    const kinds = [...new Set(values.map((value) => typeof value))];
    if (kinds.join() === "boolean") return { type: "boolean" };
    return { type: kinds.length === 1 ? kinds[0] : kinds, enum: values };
  }

  #reference(type: ts.Type): JsonSchema {
    const isNamed = type.aliasSymbol ? !type.aliasTypeArguments : type.isClassOrInterface();
    const symbol = type.aliasSymbol ?? type.getSymbol();
    if (!isNamed || !symbol) return this.#object(type);
    const { name } = symbol;
    const known = this.#types.get(name);
    if (known && known !== type)
      throw new Error(`the API's answers have two types named ${name}: rename one of them`);
    this.#types.set(name, type);
    if (!known) this.named.set(name, { description: this.comment(symbol), ...this.#object(type) });
    return { $ref: `${this.folder}/${name}` };
  }

  #object(type: ts.Type): JsonSchema {
    const fields = type
      .getProperties()
      .map((symbol) => ({ symbol, type: this.checker.getTypeOfSymbol(symbol) }))
      .filter((field) => !isAbsent(field.type))
      .sort((a, b) => (a.symbol.name < b.symbol.name ? -1 : 1));
    const required = fields
      .filter((field) => !(field.symbol.flags & ts.SymbolFlags.Optional))
      .filter((field) => !(field.type.isUnion() && field.type.types.some(isAbsent)))
      .map((field) => field.symbol.name);
    const properties = fields.map(({ symbol, type: value }): [string, JsonSchema] => [
      symbol.name,
      { description: this.comment(symbol), ...this.of(value) },
    ]);
    const others = type.getStringIndexType();
    return {
      type: "object",
      ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
      ...(required.length > 0 && { required }),
      ...(others && { additionalProperties: this.of(others) }),
    };
  }
}

const plainTypes: readonly (readonly [ts.TypeFlags, JsonSchema])[] = [
  [ts.TypeFlags.StringLike, { type: "string" }],
  [ts.TypeFlags.NumberLike, { type: "number" }],
  [ts.TypeFlags.Null, { type: "null" }],
  [ts.TypeFlags.Unknown, {}],
];

/** JSON has no such values. */
export function isAbsent({ flags }: ts.Type): boolean {
  return (flags & (ts.TypeFlags.VoidLike | ts.TypeFlags.Never)) !== 0;
}
