/**
 * Whether a service's definition still awaits a deploy's verdict. The cluster stores a definition
 * before it runs, so a refresh finds no difference after a deploy that was interrupted or killed.
 * The resource's private state therefore names the last definition that was seen running.
 */
import { fingerprint, type ServiceView } from "@covey/agent/contract";
import type { PrivateState } from "../../plugin";

interface Context {
  readonly private: PrivateState;
}

const key = "deployed";
/** The value while no verdict has come. An import and the states of earlier releases have no value. */
const none = "";

export function isUnfinished(context: Context): boolean {
  return context.private.get(key) === none;
}

export function noteUnfinished(context: Context): void {
  context.private.set(key, none);
}

export function noteDeployed(context: Context, { spec }: ServiceView): void {
  context.private.set(key, fingerprint(spec));
}

/** Whether this definition was deployed before, and has lost the place for an instance since. */
export function hasLostPlace(context: Context, view: ServiceView): boolean {
  const { phase, unfinished, spec } = view;
  return phase === "unplaceable" && !unfinished && context.private.get(key) === fingerprint(spec);
}

/** Trouble that comes after a finished deploy is no reason for another. */
export function noteRefresh(context: Context, view: ServiceView): void {
  const known = context.private.get(key);
  if (isDone(view)) noteDeployed(context, view);
  else if (known === undefined ? view.unfinished : known !== fingerprint(view.spec))
    noteUnfinished(context);
}

function isDone({ phase, canary, unfinished, healthy, updated }: ServiceView): boolean {
  if (phase === "running" || canary?.state === "waits") return true;
  // It has finished while no deploy looked, and a server has died since.
  return phase === "unplaceable" && unfinished === false && healthy === updated;
}
