import type { VNode } from "preact";
import { changesProblem, cluster, live, masterChange, streamProblem } from "../live/cluster";
import { session } from "../live/session";
import { currentPath } from "../route/router";
import { sentence } from "../text/words";
import { Callout } from "../ui/page";

const otherNodesShown = 5;

/** Says when the page may be out of date, and when the master has changed. */
export function Banners(): VNode {
  return (
    <div class="banners" role="status">
      <Staleness />
      <NewMaster />
    </div>
  );
}

function Staleness(): VNode | null {
  if (streamProblem.value !== undefined)
    return (
      <Callout tone="bad" title={sentence(streamProblem.value)}>
        <p>You see the last known state. The console goes on by itself when the agent answers.</p>
        <OtherNodes />
      </Callout>
    );
  const problem = cluster.value?.problem ?? changesProblem.value;
  if (problem === undefined) return null;
  return (
    <Callout tone="warn" title={sentence(problem)}>
      <p>You see the last known state. The console goes on by itself.</p>
    </Callout>
  );
}

/** Every agent serves the console, so the death of this one need not end the reader's work. */
function OtherNodes(): VNode | null {
  const others = live.nodes.list.value
    .filter(({ name, status }) => name !== session.value?.node && status === "alive")
    .slice(0, otherNodesShown);
  // Over plain HTTP the page comes through a tunnel, whose port no other node has.
  if (others.length === 0 || location.protocol !== "https:") return null;
  return (
    <p class="inline-list">
      Or sign in at another node:
      {others.map(({ name, address }) => {
        const url = new URL(currentPath.value + location.search, location.origin);
        url.hostname = address.includes(":") ? `[${address}]` : address;
        return <a href={url.href}>{name}</a>;
      })}
    </p>
  );
}

function NewMaster(): VNode | null {
  if (!masterChange.value) return null;
  const { from, to } = masterChange.value;
  const dismiss = (): void => {
    masterChange.value = undefined;
  };
  return (
    <Callout
      tone="busy"
      title={`The master has changed from ${from} to ${to}. The console follows the new one.`}
      actions={<button onClick={dismiss}>Dismiss</button>}
    />
  );
}
