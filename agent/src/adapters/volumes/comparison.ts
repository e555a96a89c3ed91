import { type Entry, type Listing, shown } from "../../lib/archive/entry";

const nouns: readonly (readonly [keyof Entry, string])[] = [
  ["kind", "kind"],
  ["firstName", "hard link"],
  ["size", "size"],
  ["content", "checksum"],
  ["target", "link target"],
  ["device", "device number"],
  ["mode", "mode"],
  ["owner", "owner"],
];

/** Names the first difference between a source and its copy. undefined: they are equal. */
export async function firstDifference(source: Listing, copy: Listing): Promise<string | undefined> {
  const sides = [entriesOf(source), entriesOf(copy)] as const;
  try {
    for (;;) {
      const [wanted, found] = await Promise.all([sides[0].next(), sides[1].next()]);
      if (wanted.done && found.done) return undefined;
      const difference = differenceOf(wanted.value, found.value);
      if (difference !== undefined) return difference;
    }
  } finally {
    // Without waiting, because one side may be in the middle of a large file.
    for (const side of sides) side.return(undefined).catch(() => undefined);
  }
}

async function* entriesOf(listing: Listing): AsyncGenerator<Entry, undefined> {
  for await (const batch of listing) yield* batch;
}

function differenceOf(wanted: Entry | undefined, found: Entry | undefined): string | undefined {
  if (!wanted || wanted.path !== found?.path)
    return `the source has ${shown(wanted?.path)} where the copy has ${shown(found?.path)}`;
  const [field, noun] = nouns.find(([one]) => isKept(one) && wanted[one] !== found[one]) ?? [];
  return (
    field &&
    `the ${noun} of ${shown(wanted.path)} is ${shown(wanted[field])} in the source and ${shown(found[field])} in the copy`
  );
}

/** Only root can give a file to another user. */
function isKept(field: keyof Entry): boolean {
  return field !== "owner" || process.getuid?.() === 0;
}
