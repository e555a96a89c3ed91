import * as z from "zod";
import { execMessageBytesMax } from "./exec";
import type { Problem } from "./problem";

/** The client's first message to `/v1/tasks/ID/forward` or `/v1/services/NAME/forward`. */
export const forwardSchema = z.strictObject({
  /** The port's number in the container, or its name. Default: the task's first TCP port. */
  port: z.string().min(1).max(64).optional(),
  /** Only answers where the connection would lead. */
  dryRun: z.boolean().default(false),
});

export type ForwardInput = z.input<typeof forwardSchema>;

/** Where a forwarded connection leads. */
export interface ForwardView {
  readonly task: string;
  readonly node: string;
  /** The port's number in the container. */
  readonly port: number;
  /** The name of the service's leading instance, such as `db--primary`. undefined: none leads. */
  readonly primary?: string | undefined;
}

/** The agent's first message. */
export type ForwardAnswer = ForwardView | { readonly problem: Problem };

/** The later messages of both sides. */
export const forwardProtocol = {
  /** The largest binary message, which carries data of the connection. */
  messageBytesMax: execMessageBytesMax,
  /** A text message: the sender has no more data. */
  end: "end",
  /** A text message: the sender has also passed on all data of the other side, which may close the WebSocket. */
  done: "done",
} as const;
