import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import type { ConsoleAction } from "../contract";
import { may } from "../live/session";
import { messageOf, sentence } from "../text/words";
import { Dialog } from "./dialog";
import { notify } from "./notices";

interface ActionProps {
  /** Without this right there is no button. */
  readonly needs: ConsoleAction;
  readonly label: string;
  /** Marks the way out that the page recommends. */
  readonly isPrimary?: boolean | undefined;
  /** Asked before the action, with `children` as its explanation and its fields. */
  readonly question?: string;
  readonly children?: ComponentChildren;
  /** Resolves to a sentence about what was done. */
  readonly perform: (fields: FormData) => Promise<string>;
}

/** Every button that changes the cluster is one of these. */
export function Action(props: ActionProps): VNode | null {
  const { needs, label, isPrimary, question, perform } = props;
  const [state, setState] = useState<"idle" | "asking" | "working">("idle");
  if (!may(needs)) return null;
  const performAtOnce = async (): Promise<void> => {
    setState("working");
    try {
      notify("good", await perform(new FormData()));
    } catch (error) {
      notify("bad", messageOf(error));
    }
    setState("idle");
  };
  const onClick = (): void => {
    if (question !== undefined) setState("asking");
    else if (state === "idle") void performAtOnce();
  };
  return (
    <>
      <button class={isPrimary ? "primary" : ""} aria-busy={state === "working"} onClick={onClick}>
        {label}
      </button>
      {state === "asking" && <Question {...props} onClose={() => setState("idle")} />}
    </>
  );
}

function Question(props: ActionProps & { readonly onClose: () => void }): VNode {
  const { label, question = label, children, perform, onClose } = props;
  const [isWorking, setWorking] = useState(false);
  const [problem, setProblem] = useState<string>();
  const submit = async (form: HTMLFormElement): Promise<void> => {
    setWorking(true);
    try {
      notify("good", await perform(new FormData(form)));
      onClose();
    } catch (error) {
      setProblem(messageOf(error));
      setWorking(false);
    }
  };
  return (
    <Dialog label={question} onClose={onClose}>
      <form
        class="question"
        onSubmit={(event) => {
          event.preventDefault();
          if (!isWorking) void submit(event.currentTarget);
        }}
      >
        <h2>{question}</h2>
        {children}
        {problem !== undefined && (
          <p class="problem" role="alert">
            {sentence(problem)}
          </p>
        )}
        <div class="actions">
          <button type="button" onClick={onClose}>
            Cancel
          </button>
          <button class="primary" aria-busy={isWorking}>
            {label}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

export function fieldText(fields: FormData, name: string): string {
  const value = fields.get(name);
  return typeof value === "string" ? value : "";
}
