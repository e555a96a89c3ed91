type Types = Readonly<Record<string, string>>;

/** By a title such as `reads ServiceProps#image`: a statement that must compile. */
export type Uses = ReadonlyMap<string, string>;

/**
 * A program's possible uses of a release's types, as far as their text has changed since. In that
 * text, names stand for today's types, each of which has uses of its own.
 */
export function usesOf(released: Types, today: Types): Uses {
  const changed = Object.entries(released).filter(([key, type]) => today[key] !== type);
  const objects = Object.keys(released).filter((key) => released[key] === "object");
  return new Map([
    ...changed.flatMap(([key, type]) => usesOfOne(key, type, released)),
    ...objects.map((name) => implementation(name, released)),
  ]);
}

function usesOfOne(key: string, type: string, released: Types): [string, string][] {
  const [, isNew, name = "", mark, member = "", optional = ""] =
    /^(new )?(\w+)(?:([#.])([^?]+)(\?)?)?$/.exec(key) ?? [];
  if (isNew) return [[`calls ${key}`, assigned(`typeof ${name}`, constructorOf(type))]];
  if (mark === ".") return [[`reads ${key}`, assigned(`(typeof ${name})["${member}"]`, type)]];
  if (mark === "#") {
    const reads: [string, string] = [
      `reads ${name}#${member}`,
      assigned(`${name}["${member}"]`, type),
    ];
    if (released[name] !== "object") return [reads];
    const value = optional ? `Exclude<${type}, undefined>` : type;
    const written = assigned(`{ "${member}"${optional}: ${value} }`, `Pick<${name}, "${member}">`);
    return [reads, [`writes ${name}#${member}`, written]];
  }
  if (["class", "object"].includes(type)) return [[`names ${name}`, assigned(name, "object")]];
  // The names of functions begin with a small letter, and those of types with a capital.
  if (/^[a-z]/.test(name)) return [[`calls ${name}`, assigned(`typeof ${name}`, type)]];
  return [
    [`reads ${name}`, assigned(name, type)],
    [`writes ${name}`, assigned(type, name)],
  ];
}

/** An object that has only the members which the release knew. */
function implementation(name: string, released: Types): [string, string] {
  const members = Object.keys(released)
    .filter((key) => key.startsWith(`${name}#`))
    .map((key) => JSON.stringify(key.slice(name.length + 1).replace("?", "")));
  return [`implements ${name}`, assigned(`Pick<${name}, ${members.join(" | ")}>`, name)];
}

const constructorOf = (signature: string): string => `{ new ${signature} }`;

const assigned = (from: string, to: string): string =>
  `(function (value: ${from}): ${to} { return value; });`;
