import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { sentence } from "../../text/words";
import { fieldText } from "../../ui/action";
import { commandWords } from "./command-words";
import type { Exec } from "./exec";

type Wish = Pick<Exec, "command" | "isForScreenReader">;

/** Nothing runs before the reader asks: a link from somebody else must not start a command. */
export function TerminalView({ task }: { readonly task: string }): VNode {
  const [wish, setWish] = useState<Wish>();
  const [end, setEnd] = useState<string>();
  const host = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!wish || !host.current) return undefined;
    const onLeave = (): void => button.current?.focus();
    return loadTerminal(host.current, { ...wish, task, onEnd: setEnd, onLeave });
  }, [wish]);
  const connect = (fields: FormData): void => {
    setEnd(undefined);
    const command = commandWords(fieldText(fields, "command"));
    setWish({ command, isForScreenReader: fields.has("screen-reader") });
  };
  const hint = wish
    ? "Shift+Escape leaves the terminal."
    : "The command runs inside the task's container. The cluster's activity records who connects.";
  return (
    <>
      <form
        class="toolbar"
        onSubmit={(event) => {
          event.preventDefault();
          connect(new FormData(event.currentTarget));
        }}
      >
        <input name="command" class="filter mono" aria-label="Command" placeholder="bash, or sh" />
        <button ref={button} class="primary">
          {wish ? "Connect again" : "Connect"}
        </button>
        <label class="check">
          <input type="checkbox" name="screen-reader" /> For a screen reader
        </label>
      </form>
      <div class="terminal-frame">
        <div class="terminal-host" ref={host} />
      </div>
      <p class="quiet" role="status">
        {end === undefined ? hint : sentence(end)}
      </p>
    </>
  );
}

/** The returned function closes the terminal, even if its code has not arrived yet. */
function loadTerminal(host: HTMLElement, exec: Exec): () => void {
  let isWanted = true;
  let close: (() => void) | undefined;
  import("./exec").then(
    ({ openTerminal }) => {
      if (isWanted) close = openTerminal(host, exec);
    },
    () => exec.onEnd("the terminal's code did not arrive: load the page again"),
  );
  return () => {
    isWanted = false;
    close?.();
  };
}
