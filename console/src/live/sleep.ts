/** A browser has neither the agent's clock nor `node:timers/promises`. */
export function sleep(delayMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, delayMs));
}
