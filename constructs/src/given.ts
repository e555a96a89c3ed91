type Writable<T> = T extends readonly (infer E)[] ? E[] : T;

/** The props with these names that are set, for attributes that take them unchanged. */
export function given<P extends object, N extends keyof P>(
  props: P,
  ...names: N[]
): { [K in N]?: Writable<Exclude<P[K], undefined>> } {
  const set = names.filter((name) => props[name] !== undefined);
  return Object.fromEntries(set.map((name) => [name, props[name]])) as never;
}
