import * as z from "zod";
import { nameSchema } from "./service";

/** A shutdown that nobody renews ends after this time, so a dead laptop leaves no cluster stopped. */
export const shutdownLeaseMs = 120_000;

/** `PUT /v1/shutdown`. */
export const shutdownSchema = z.strictObject({
  nodes: z.array(nameSchema).min(1).max(5000),
  /** For the audit log. Absent: the machines are switched off. */
  reason: z.literal("reboot").optional(),
});

/** `GET /v1/shutdown` (master). */
export interface ShutdownView {
  /** The nodes whose tasks are being stopped, or have stopped. */
  readonly nodes: readonly string[];
  /** The work that is ending at present, such as `service 'web'`. Empty: the nodes may go down. */
  readonly stopping: readonly string[];
}

/** `GET /v1/objections` (master): an instance says that its service is not whole. */
export interface Objection {
  readonly service: string;
  readonly node: string;
  /** `mayStop`, or the name of a check in `problems`. */
  readonly check: string;
  readonly message: string;
}
