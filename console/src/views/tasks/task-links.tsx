import type { VNode } from "preact";
import { type LiveTask, mayExec } from "../../contract";
import { session } from "../../live/session";
import { links } from "../../route/links";

export function mayOpenTerminal({ state, role }: LiveTask): boolean {
  return state === "TASK_RUNNING" && session.value !== undefined && mayExec(session.value, role);
}

export function TerminalLink({ task }: { readonly task: LiveTask }): VNode | null {
  if (!mayOpenTerminal(task)) return null;
  return (
    <a href={links.terminal(task.id)} aria-label={`Terminal in ${task.id}`}>
      Terminal
    </a>
  );
}

export function NodeLink({ name }: { readonly name: string | undefined }): VNode {
  return name === undefined ? <>–</> : <a href={links.node(name)}>{name}</a>;
}
