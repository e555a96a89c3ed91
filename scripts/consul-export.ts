/** Reads the output of `consul kv export PREFIX`: texts by their keys below the prefix. */
export function textsIn(exported: string, prefix: string): Record<string, string> {
  const pairs = JSON.parse(exported) as readonly { readonly key: string; readonly value: string }[];
  return Object.fromEntries(
    pairs.map(({ key, value }) => [
      key.slice(prefix.length),
      Buffer.from(value, "base64").toString(),
    ]),
  );
}

/** The same for keys whose texts are all JSON. */
export function valuesIn(exported: string, prefix: string): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(textsIn(exported, prefix)).map(([key, text]) => [key, JSON.parse(text)]),
  );
}
