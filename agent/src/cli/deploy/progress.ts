/** Turns the lines of a running Terraform into sentences. */
import { printable } from "../table";
import { messageOf } from "../terraform/output";
import type { Thing } from "./things";

/** By Terraform's action: while it lasts, and after it. */
const verbs: Readonly<Record<string, readonly [string, string]>> = {
  create: ["adding", "added"],
  update: ["changing", "changed"],
  delete: ["removing", "removed"],
};
/** Terraform reports every ten seconds. */
const remindEverySeconds = 30;

/** undefined: the line says nothing that people wait for. */
export function progressOf(line: string, things: ReadonlyMap<string, Thing>): string | undefined {
  const message = messageOf(line);
  // The provider writes plain lines about each rollout.
  if (!message) return printable(line.replace(/^covey: /, ""));
  const { type, hook } = message;
  if (type === "state_lock_acquire") return "waiting for the lock of the state";
  const [doing, done] = verbs[hook?.action ?? ""] ?? [];
  if (!hook || doing === undefined) return undefined;
  const { resource, elapsed_seconds: seconds = 0 } = hook;
  const title = things.get(resource.addr)?.title ?? printable(resource.addr);
  const isDue = seconds % remindEverySeconds < 10;
  return {
    apply_start: `${doing} ${title}`,
    apply_progress: isDue ? `still ${doing} ${title}, for ${seconds} s` : undefined,
    apply_complete: `${done} ${title} in ${seconds} s`,
    apply_errored: `${doing} ${title} has failed`,
  }[type];
}
