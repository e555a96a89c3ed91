/** The only file that imports xterm. It is loaded when a reader opens a terminal. */
import "./adopted-style";
import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import type { ExecControl, ExecEnd, ExecInput } from "../../contract";
import { v1 } from "../../live/api";

/** Well below the agent's limit for one message, which a pasted file could pass. */
const inputChunkBytes = 32 * 1024;

/** Prefers bash. Many small images have only sh. */
const shell = [
  "sh",
  "-c",
  "export TERM=xterm-256color; command -v bash >/dev/null && exec bash; exec sh",
];

export interface Exec {
  readonly task: string;
  /** Empty: a shell. */
  readonly command: readonly string[];
  readonly isForScreenReader: boolean;
  /** Called once, with a sentence. */
  readonly onEnd: (how: string) => void;
  /** The reader wants the keyboard back, because the terminal takes the Tab key. */
  readonly onLeave: () => void;
}

/** Runs a command in a terminal inside `host`. The returned function ends and removes it. */
export function openTerminal(host: HTMLElement, exec: Exec): () => void {
  const { fontFamily, color, backgroundColor } = getComputedStyle(host);
  const terminal = new Terminal({
    fontFamily,
    fontSize: 13,
    screenReaderMode: exec.isForScreenReader,
    theme: { foreground: color, background: backgroundColor },
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(host);
  terminal.attachCustomKeyEventHandler(({ key, shiftKey }) => {
    const leaves = key === "Escape" && shiftKey;
    if (leaves) exec.onLeave();
    return !leaves;
  });
  fit.fit();
  terminal.focus();
  const sizes = new ResizeObserver(() => fit.fit());
  sizes.observe(host);
  const disconnect = connect(terminal, exec);
  return () => {
    sizes.disconnect();
    disconnect();
    terminal.dispose();
  };
}

function connect(terminal: Terminal, { task, command, onEnd }: Exec): () => void {
  const socket = new WebSocket(location.origin.replace(/^http/, "ws") + v1`/tasks/${task}/exec`);
  socket.binaryType = "arraybuffer";
  const tell = (message: ExecInput | ExecControl): void => socket.send(JSON.stringify(message));
  const size = (): { columns: number; rows: number } => ({
    columns: terminal.cols,
    rows: terminal.rows,
  });
  let how = "the connection to the task is lost";
  socket.onopen = () => {
    tell({
      command: command.length > 0 ? [...command] : shell,
      tty: true,
      stdin: true,
      size: size(),
    });
    terminal.onResize(() => tell({ size: size() }));
    terminal.onData((text) => {
      const bytes = new TextEncoder().encode(text);
      for (let start = 0; start < bytes.length; start += inputChunkBytes)
        socket.send(bytes.subarray(start, start + inputChunkBytes));
    });
  };
  socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
    // The first byte of output names its stream, and a terminal has only one.
    if (typeof data !== "string") terminal.write(new Uint8Array(data, 1));
    else how = endOf(JSON.parse(data) as ExecEnd);
  };
  socket.onclose = () => {
    terminal.options.disableStdin = true;
    onEnd(how);
  };
  return () => {
    socket.onclose = null;
    socket.close();
  };
}

function endOf(end: ExecEnd): string {
  return "problem" in end ? end.problem.detail : `the command ended with exit code ${end.exitCode}`;
}
