import type { VNode } from "preact";
import { notify } from "../ui/notices";
import { type Call, type Edits, linesOfCall, type ProgramLine } from "./lines";

interface ProgramProps {
  readonly call: Call;
  readonly edits?: Edits | undefined;
}

export function Program({ call, edits }: ProgramProps): VNode {
  const lines = linesOfCall(call, edits);
  return (
    <div class="card program">
      <div class="card-head">
        <span>
          Edit your program, then run <code>covey deploy</code>
        </span>
        <button onClick={() => void copy(lines)}>Copy</button>
      </div>
      <pre>
        {lines.map((line) => (
          <Line {...line} />
        ))}
      </pre>
    </div>
  );
}

function Line({ text, mark }: ProgramLine): VNode {
  if (mark === "removed") return <del>{text}</del>;
  if (mark === "added") return <ins>{text}</ins>;
  return mark === "review" ? <mark>{text}</mark> : <span>{text}</span>;
}

async function copy(lines: readonly ProgramLine[]): Promise<void> {
  const kept = lines.filter(({ mark }) => mark !== "removed");
  try {
    await navigator.clipboard.writeText(kept.map(({ text }) => `${text}\n`).join(""));
    notify("good", "copied the lines");
  } catch {
    notify("bad", "the browser does not let this page copy: select the lines instead");
  }
}
