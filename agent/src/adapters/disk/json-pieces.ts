const pieceLength = 65_536;
/** The desired state has collections, and these have the values. */
const levels = 2;

/** The text of `JSON.stringify` in pieces, so that other work can run between them. */
export function* jsonInPieces(value: object): Generator<string> {
  let piece = "";
  for (const part of partsOf(value, levels)) {
    piece += part;
    if (piece.length < pieceLength) continue;
    yield piece;
    piece = "";
  }
  yield piece;
}

function* partsOf(value: unknown, depth: number): Generator<string> {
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
  return (
    typeof value === "object" && value !== null && !Array.isArray(value) && !("toJSON" in value)
  );
}
