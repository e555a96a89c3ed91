import { withoutTerminalCodes } from "../../../model/terminal-codes";
import type { KeptLine, LogQuestion } from "../../../ports/log-search";
import { headBytes, newline } from "../copy-lines";

export interface LineFilter extends Pick<LogQuestion, "grep" | "ignoreCase" | "stream"> {
  /** Times in the form of the lines'. */
  readonly since: string;
  readonly until: string;
}

const timeLength = headBytes - " stdout F ".length;
const pieceBytes = 32 * 1024;
const escape = 0x1b;

/**
 * The text of one file, in which an offset names the line that begins there. The text is searched in
 * pieces of many lines and for no pattern, so the time depends only on its length.
 */
export class FileText {
  /** The oldest first. */
  readonly matches = new Set<number>();
  private readonly data: Buffer;

  constructor(data: Buffer, filter: LineFilter) {
    this.data = data.subarray(0, data.lastIndexOf(newline) + 1);
    this.choose(this.search(filter), filter);
  }

  timeAt(offset: number): string {
    return this.data.toString("latin1", offset, offset + timeLength);
  }

  lineAt(offset: number): KeptLine {
    const line = this.data.toString("utf8", offset, this.after(offset) - 1);
    return {
      time: line.slice(0, timeLength),
      stream: this.streamAt(offset),
      text: line.slice(headBytes),
      ...(line[headBytes - 2] === "P" && { isPart: true }),
    };
  }

  /** The lines after or before this one, the nearest first. Without one, all lines in that order. */
  *walk(step: 1 | -1, from?: number): Generator<number> {
    const { data } = this;
    if (step === 1)
      for (
        let at = from === undefined ? 0 : this.after(from);
        at < data.length;
        at = this.after(at)
      )
        yield at;
    else
      for (let at = from ?? data.length; at > 1;)
        yield (at = data.lastIndexOf(newline, at - 2) + 1);
  }

  /** The next line's offset. */
  private after(offset: number): number {
    return this.data.indexOf(newline, offset) + 1;
  }

  private streamAt(offset: number): KeptLine["stream"] {
    const from = offset + timeLength + 1;
    return this.data.toString("latin1", from, from + "stdout".length) === "stdout"
      ? "stdout"
      : "stderr";
  }

  private *search({ grep = "", ignoreCase = false }: LineFilter): Generator<number> {
    const { data } = this;
    const bytes = Buffer.from(grep);
    const isAscii = bytes.length === grep.length;
    // Decoding takes longer than searching, and only the case of letters beyond ASCII needs it.
    const encoding = ignoreCase && !isAscii ? "utf8" : "latin1";
    const read = isAscii ? String : unescaper(grep, encoding);
    const fold = ignoreCase ? folded : String;
    const wanted = fold(read(bytes.toString(encoding)));
    for (let begin = 0, end; begin < data.length; begin = end) {
      end = this.after(Math.min(begin + pieceBytes, data.length - 1));
      if (isAscii && !mayHave(data.subarray(begin, end), bytes, ignoreCase)) continue;
      const text = data.toString(encoding, begin, end);
      // People search for what they see, which may span a change of colour.
      const seen = grep ? read(withoutTerminalCodes(text)) : text;
      const found = linesWith(fold(seen), wanted);
      yield* seen.length === end - begin
        ? found.map((offset) => begin + offset)
        : this.sameLines(begin, seen, found);
    }
  }

  /** Translates rising offsets from a text with shorter lines, which begins with the line at `own`. */
  private *sameLines(own: number, other: string, offsets: Iterable<number>): Generator<number> {
    let at = 0;
    for (const offset of offsets) {
      for (; at < offset; at = other.indexOf("\n", at) + 1) own = this.after(own);
      yield own;
    }
  }

  private choose(offsets: Iterable<number>, { since, until, stream = "both" }: LineFilter): void {
    for (const offset of offsets) {
      const time = this.timeAt(offset);
      if (time >= until) return;
      if (time >= since && (stream === "both" || stream === this.streamAt(offset)))
        this.matches.add(offset);
    }
  }
}

/**
 * Most pieces have no match, and this tells so without a string. The agent's small heap answers many
 * large strings with full collections, which would triple a search's time.
 * @param wanted ASCII
 */
function mayHave(piece: Buffer, wanted: Buffer, ignoreCase: boolean): boolean {
  if (piece.includes(escape)) return true;
  return ignoreCase
    ? blurred(piece).includes(wanted.map((byte) => byte | caseBit))
    : piece.includes(wanted);
}

const caseBit = 0x20;
/** The searches share it, because new buffers also bring full collections. */
let words = new Int32Array();

/** Makes both cases of a letter equal, and also some pairs of other signs. It is valid until the next call. */
function blurred(piece: Buffer): Buffer {
  const count = Math.ceil(piece.length / 4);
  if (words.length < count) words = new Int32Array(count);
  const bytes = Buffer.from(words.buffer, 0, piece.length);
  bytes.set(piece);
  for (let at = 0; at < count; at++) words[at] = (words[at] ?? 0) | (caseBit * 0x01010101);
  return bytes;
}

function* linesWith(text: string, wanted: string): Generator<number> {
  for (let from = headBytes; from < text.length;) {
    const at = text.indexOf(wanted, from);
    if (at === -1) return;
    const offset = text.lastIndexOf("\n", at - 1) + 1;
    from = offset + headBytes;
    // The time and the stream are no part of what the task wrote.
    if (at < from) continue;
    from = text.indexOf("\n", at) + 1 + headBytes;
    yield offset;
  }
}

/** One character beyond ASCII, as the JSON of Python and PHP writes it, or as a URL has it. */
const escapes =
  /\\ud[89ab][\da-f]{2}\\ud[c-f][\da-f]{2}|\\u(?!00[0-7])[\da-f]{4}|%[c-f][\da-f](?:%[89ab][\da-f]){1,3}/gi;

/** Unescapes only the characters of `grep`, in both cases, because decoding all would take long. */
function unescaper(grep: string, encoding: BufferEncoding): (text: string) => string {
  const signs = new Map<string, string>();
  for (const sign of grep + grep.toUpperCase() + grep.toLowerCase()) {
    const [bytes, units] = [Buffer.from(sign), Buffer.from(sign, "utf16le").swap16()];
    signs.set(bytes.toString("hex").replaceAll(/../g, "%$&"), bytes.toString(encoding));
    signs.set(units.toString("hex").replaceAll(/.{4}/g, "\\u$&"), bytes.toString(encoding));
  }
  return (text) => text.replaceAll(escapes, (escape) => signs.get(escape.toLowerCase()) ?? escape);
}

/** Keeps all offsets: only the dotted I grows in lower case. A sigma has another form at a word's end. */
function folded(text: string): string {
  return text.replaceAll("\u0130", "i").toLowerCase().replaceAll("\u03c2", "\u03c3");
}
