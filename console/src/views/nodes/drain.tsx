import type { VNode } from "preact";
import { formatDuration, type NodeView } from "../../contract";
import { send, v1 } from "../../live/api";
import { counted } from "../../text/amounts";
import { Action, fieldText } from "../../ui/action";

const deadlinesMs = [30_000, 300_000, 3_600_000];

/** Begins the node's drain, or ends it. */
export function Drain({ node }: { readonly node: NodeView }): VNode | null {
  const { name, draining, gone, tasks = 0 } = node;
  const path = v1`/nodes/${name}/drain`;
  const begin = async (fields: FormData): Promise<string> => {
    await send(path, {
      method: "POST",
      body: { deadlineMs: Number(fieldText(fields, "deadline")) },
    });
    return `node ${name} is being drained`;
  };
  const end = async (): Promise<string> => {
    await send(path, { method: "DELETE" });
    return `node ${name} takes tasks again`;
  };
  if (gone) return null;
  if (draining) return <Action needs="drain" label="End drain" perform={end} />;
  return (
    <Action needs="drain" label="Drain" question={`Drain ${name}?`} perform={begin}>
      <p>
        {node.attached
          ? `The node has ${counted(tasks, "task")}, and gets no new ones.`
          : "The node does not report. It gets no new tasks when it is back."}{" "}
        Instances of services move to other nodes. Volumes stay, and their services wait for the
        node.
      </p>
      <label>
        Stop the tasks that are left after
        <select name="deadline">
          {deadlinesMs.map((ms) => (
            <option value={ms}>{formatDuration(ms)}</option>
          ))}
        </select>
      </label>
    </Action>
  );
}
