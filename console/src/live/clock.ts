import { signal } from "@preact/signals";

/** Calendar time by the agent's clock, which the reader's own may differ from. */
export const nowMs = signal(Date.now());

let offsetMs = 0;

export function startClock(): void {
  setInterval(() => {
    nowMs.value = Date.now() + offsetMs;
  }, 1000);
}

export function setClock(agentMs: number): void {
  offsetMs = agentMs - Date.now();
}
