import type { App } from "../../apps";

export interface MarathonEvent {
  readonly eventType: string;
  readonly [field: string]: unknown;
}

/** The apps that a reader saw at its last look and sees at this one, by id. */
export interface AppsSeen {
  readonly before: ReadonlyMap<string, App>;
  readonly now: ReadonlyMap<string, App>;
}
