/** A command may run for days, and outlive the agents that it began with. */
import { setTimeout as sleep } from "node:timers/promises";
import type { ApiClient } from "../contract/index";

export interface VoterSources {
  /** A client of the same `endpoints`, which `followVoters` closes. */
  readonly client: Pick<ApiClient, "members" | "close">;
  /** Looks for the cluster as a new command would, after no agent has answered. */
  readonly findAgain: () => readonly string[];
}

const askEveryMs = 5_000;

/** Keeps the cluster's voters in `endpoints`, after the given ones. Returns the function that stops it. */
export function followVoters(endpoints: string[], { client, findAgain }: VoterSources): () => void {
  const given = [...endpoints];
  const stop = new AbortController();
  const follow = async (): Promise<never> => {
    for (;;) {
      await sleep(askEveryMs, undefined, { signal: stop.signal, ref: false });
      const found = await client.members().then(
        (members) => members.flatMap(({ voter, api }) => (voter && api ? api : [])),
        () => (stop.signal.aborted ? [] : [...endpoints, ...findAgain()]),
      );
      endpoints.splice(0, Infinity, ...new Set([...given, ...found]));
    }
  };
  follow().catch(() => undefined);
  return () => {
    stop.abort();
    client.close();
  };
}
