import { withoutTerminalCodes } from "../../../model/terminal-codes";
import type { KeptLine, LogQuestion } from "../../../ports/log-search";
import { headBytes } from "../copy-lines";

export interface LineFilter extends Pick<LogQuestion, "grep" | "ignoreCase" | "stream"> {
  /** Times in the form of the lines'. */
  readonly since: string;
  readonly until: string;
}

const timeLength = headBytes - " stdout F ".length;

/**
 * The text of one file, in which an offset names the line that begins there. The text is searched as
 * a whole and for no pattern, so the time depends only on its length.
 */
export class FileText {
  /** The oldest first. */
  readonly matches = new Set<number>();
  private readonly text: string;
  private readonly encoding: "latin1" | "utf8";

  constructor(data: Buffer, filter: LineFilter) {
    const { grep = "", ignoreCase = false } = filter;
    const isAscii = Buffer.byteLength(grep) === grep.length;
    // Decoding takes longer than searching, and only the case of letters beyond ASCII needs it.
    this.encoding = ignoreCase && !isAscii ? "utf8" : "latin1";
    this.text = data.toString(this.encoding, 0, data.lastIndexOf("\n") + 1);
    const read = isAscii ? String : unescaper(grep, this.encoding);
    const wanted = read(Buffer.from(grep).toString(this.encoding));
    // People search for what they see, which may span a change of colour.
    const seen = grep ? read(withoutTerminalCodes(this.text)) : this.text;
    const found = ignoreCase ? linesWith(folded(seen), folded(wanted)) : linesWith(seen, wanted);
    this.choose(seen.length === this.text.length ? found : this.sameLines(seen, found), filter);
  }

  timeAt(offset: number): string {
    return this.text.slice(offset, offset + timeLength);
  }

  lineAt(offset: number): KeptLine {
    // A slice would keep the whole text in memory.
    const own = this.text.slice(offset, this.text.indexOf("\n", offset));
    const line = Buffer.from(own, this.encoding).toString();
    return {
      time: line.slice(0, timeLength),
      stream: this.streamAt(offset),
      text: line.slice(headBytes),
      ...(line[headBytes - 2] === "P" && { isPart: true }),
    };
  }

  /** The lines after or before this one, the nearest first. Without one, all lines in that order. */
  *walk(step: 1 | -1, from?: number): Generator<number> {
    const { text } = this;
    const next = (at: number): number => text.indexOf("\n", at) + 1;
    if (step === 1)
      for (let at = from === undefined ? 0 : next(from); at < text.length; at = next(at)) yield at;
    else
      for (let at = from ?? text.length; at > 1;) yield (at = text.lastIndexOf("\n", at - 2) + 1);
  }

  private streamAt(offset: number): KeptLine["stream"] {
    return this.text.startsWith("stdout", offset + timeLength + 1) ? "stdout" : "stderr";
  }

  /** Translates rising offsets from a text with shorter lines. */
  private *sameLines(other: string, offsets: Iterable<number>): Generator<number> {
    let [own, at] = [0, 0];
    for (const offset of offsets) {
      for (; at < offset; at = other.indexOf("\n", at) + 1) own = this.text.indexOf("\n", own) + 1;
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
