// Splits a command as Compose does with mattn/go-shellwords. No shell runs, and nothing is expanded.
import type { Part, Text } from "./model";
import { refusal } from "./refusal";
import { textOf } from "./text";

export interface Words {
  readonly words: Text[];
  /** Compose ignores all that follows an unquoted `;`, `&`, `|`, `<` or `>`. */
  readonly ignored: string;
  /** Variables without a value that stood alone, and so gave no word. */
  readonly vanished: string[];
}

const ESCAPED = new Map(Object.entries({ n: "\n", t: "\t" }));

export function shellWords(line: Text, key: string): Words {
  const splitter = new Splitter(line, key);
  let offset = 0;
  for (const part of line.parts) {
    if (part.text === "") splitter.addEmpty(part);
    for (const text of part.text) {
      if (!splitter.add({ ...part, text })) return splitter.finish(line.text.slice(offset));
      offset += text.length;
    }
  }
  return splitter.finish("");
}

class Splitter {
  private readonly words: Text[] = [];
  private readonly vanished: string[] = [];
  private word: Part[] = [];
  private isWord = false;
  private isEscaped = false;
  /** The quote that is open. */
  private quote = "";
  /** The character that ends an open `...` or $(...), which stays in one word. */
  private closer = "";

  constructor(
    private readonly line: Text,
    private readonly key: string,
  ) {}

  /** A required variable will have a value, so it makes a word. */
  addEmpty(part: Part): void {
    this.word.push(part);
    if (part.variable?.state === "required") this.isWord = true;
  }

  /** Returns false at the character at which Compose stops. */
  add(char: Part): boolean {
    const { text } = char;
    if (this.isEscaped) {
      this.isEscaped = false;
      this.keep({ ...char, text: ESCAPED.get(text) ?? text });
    } else if (text === "\\" && this.quote !== "'") this.isEscaped = true;
    else if (text === this.quote) {
      this.quote = "";
      this.isWord = true;
    } else if (this.quote !== "") this.keep(char);
    else if ((text === '"' || text === "'") && this.closer !== ")") this.quote = text;
    else if (this.closer === "") return this.addBare(char);
    else {
      if (text === this.closer) this.closer = "";
      this.keep(char);
    }
    return true;
  }

  finish(ignored: string): Words {
    if (this.isEscaped || this.quote !== "" || this.closer !== "") {
      throw refusal(
        this.line.at,
        `${this.key} ends after a backslash, or within quotes or brackets: close them, or write the words as a list`,
      );
    }
    // The digit of `2>file` belongs to the redirection.
    const word = textOf(this.word, this.line.at).text;
    const isRedirected = ignored.startsWith(">") && /^\d+$/.test(word);
    if (!isRedirected) this.endWord();
    return {
      words: this.words,
      ignored: isRedirected ? word + ignored : ignored,
      vanished: this.vanished,
    };
  }

  private addBare(char: Part): boolean {
    const { text } = char;
    if (";&|<>".includes(text)) return false;
    if (" \t\r\n".includes(text)) {
      this.endWord();
      return true;
    }
    if (text === ")" || (text === "(" && this.word.at(-1)?.text !== "$")) {
      throw refusal(
        this.line.at,
        `${this.key} has a bracket outside quotes: put the word in quotes, or write the words as a list`,
      );
    }
    if ("`(".includes(text)) this.closer = text === "`" ? "`" : ")";
    this.keep(char);
    return true;
  }

  private keep(char: Part): void {
    this.word.push(char);
    this.isWord = true;
  }

  private endWord(): void {
    if (this.isWord) this.words.push(textOf(this.word, this.line.at));
    else
      for (const { variable } of this.word)
        if (variable?.state === "unset") this.vanished.push(variable.name);
    this.word = [];
    this.isWord = false;
  }
}
