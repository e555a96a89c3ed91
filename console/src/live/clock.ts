import { computed, signal } from "@preact/signals";

/** Calendar time by the agent's clock, which the reader's own may differ from. */
export const nowMs = signal(Date.now());

/** Changes once a minute while the page can be seen. */
export const minute = computed(() => {
  const passed = Math.floor(nowMs.value / 60_000);
  return document.hidden ? 0 : passed;
});

let offsetMs = 0;

export function startClock(): void {
  setInterval(() => {
    nowMs.value = Date.now() + offsetMs;
  }, 1000);
}

export function setClock(agentMs: number): void {
  offsetMs = agentMs - Date.now();
}
