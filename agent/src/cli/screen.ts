import { fstatSync } from "node:fs";
import { isatty } from "node:tty";

/** The terminal of this process, for a command that runs elsewhere. */
export interface Screen {
  /** Typed or piped input, to its end. */
  readonly input: AsyncIterable<Uint8Array>;
  /** Resolves when the data has been written. */
  show(stream: "stdout" | "stderr", data: Uint8Array): Promise<void>;
  /** stdout and stderr lead to the same place, so that their order matters. */
  readonly isJoined: boolean;
  /** After the first call, Ctrl-C does not end this process by itself. */
  onInterrupt(listener: () => void): void;
  /** The input is a terminal, so a person can answer, also while the output goes into `tee`. */
  readonly hasKeyboard: boolean;
  /** undefined: input or output is not a terminal. */
  readonly terminal: InteractiveTerminal | undefined;
}

export interface InteractiveTerminal {
  size(): { readonly columns: number; readonly rows: number };
  onResize(listener: () => void): void;
  /** Passes every key on unchanged, including Ctrl-C; `false` ends that. */
  setRaw(raw: boolean): void;
}

export const processScreen: Screen = {
  input: process.stdin,
  show: (stream, data) =>
    new Promise((resolve) => {
      process[stream].write(data, () => resolve());
    }),
  get isJoined() {
    const [out, error] = [fstatSync(1), fstatSync(2)];
    return out.dev === error.dev && out.ino === error.ino;
  },
  onInterrupt: (listener) => {
    process.on("SIGINT", listener);
  },
  get hasKeyboard() {
    return isatty(0);
  },
  get terminal() {
    const { stdin, stdout } = process;
    if (!stdin.isTTY || !stdout.isTTY) return undefined;
    return {
      size: () => ({ columns: Math.max(1, stdout.columns), rows: Math.max(1, stdout.rows) }),
      onResize: (listener: () => void) => stdout.on("resize", listener),
      setRaw: (raw: boolean) => stdin.setRawMode(raw),
    };
  },
};
