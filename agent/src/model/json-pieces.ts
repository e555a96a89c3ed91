const pieceLength = 65_536;
/** The desired state has collections, and these have the values. */
const levels = 2;

/** The text of `JSON.stringify` in pieces, so that other work can run between them. */
export function jsonInPieces(value: object): Generator<string> {
  return inPieces(partsOf(value, levels));
}

/** Joins short texts into pieces that are worth a write. */
export function* inPieces(parts: Iterable<string>): Generator<string> {
  let piece = "";
  for (const part of parts) {
    piece += part;
    if (piece.length < pieceLength) continue;
    yield piece;
    piece = "";
  }
  yield piece;
}

function* itemsOf(list: readonly unknown[]): Generator<string> {
  yield "[";
  for (const [index, item] of list.entries())
    yield `${index === 0 ? "" : ","}${JSON.stringify(item ?? null)}`;
  yield "]";
}

function* partsOf(value: unknown, depth: number): Generator<string> {
  if (depth > 0 && Array.isArray(value)) {
    yield* itemsOf(value);
    return;
  }
  if (depth === 0 || !isPlain(value)) {
    yield JSON.stringify(value);
    return;
  }
  let before = "{";
  for (const [name, inner] of Object.entries(value)) {
    if (inner === undefined) continue;
    yield `${before}${JSON.stringify(name)}:`;
    yield* partsOf(inner, depth - 1);
    before = ",";
  }
  yield before === "{" ? "{}" : "}";
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !("toJSON" in value);
}
