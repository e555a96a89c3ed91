import type { Attribute } from "../../provider/src/plugin";

type Type = Attribute["type"];

const scalars = { string: "String", number: "Number", bool: "Boolean", dynamic: "Dynamic" };
const collections = { list: "List", set: "Set", map: "Map" };
const nestings = { single: "", list: " List", set: " Set", map: " Map" };

/**
 * The type's name on the registry's pages: "String", "Map of Number", "Attributes List", "Block
 * Set, Max: 2".
 */
export function attributeTypeName({ type, nested, block }: Attribute): string {
  if (nested === undefined) return typeName(type);
  const kind = nestings[nested.nesting];
  if (block === undefined) return `Attributes${kind}`;
  const limits = nested.nesting === "single" ? [] : limitsOf(block);
  return [`Block${kind}`, ...limits].join(", ");
}

function limitsOf({ minItems, maxItems }: NonNullable<Attribute["block"]>): string[] {
  return [
    ...(minItems === 0 ? [] : [`Min: ${minItems}`]),
    ...(maxItems === 0 ? [] : [`Max: ${maxItems}`]),
  ];
}

function typeName(type: Type): string {
  switch (type.kind) {
    case "list":
    case "set":
    case "map":
      return `${collections[type.kind]} of ${typeName(type.element)}`;
    case "object": {
      const fields = Object.entries(type.attributes);
      return `Object (${fields.map(([name, field]) => `${name}: ${typeName(field)}`).join(", ")})`;
    }
    case "tuple":
      return `Tuple (${type.elements.map(typeName).join(", ")})`;
    default:
      return scalars[type.kind];
  }
}
