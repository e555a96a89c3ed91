import * as z from "zod";
import type { Problem } from "./problem";

const cells = z.number().int().min(1).max(10_000);
const sizeSchema = z.strictObject({ columns: cells, rows: cells });

/**
 * The first message of `GET /v1/tasks/ID/exec` once it is a WebSocket: the command to run. Text
 * messages are JSON and binary messages are data: input for the agent and, from the agent, one byte
 * for the stream (`execStreams`) followed by output.
 */
export const execSchema = z.strictObject({
  command: z.array(z.string().max(32_768)).min(1).max(256),
  /** Allocates a terminal: both streams are one, and Ctrl-C goes to the command. */
  tty: z.boolean().default(false),
  /** The command can read input; otherwise its input is at its end from the start. */
  stdin: z.boolean().default(false),
  /** Size of the terminal. */
  size: sizeSchema.optional(),
});

export type ExecInput = z.input<typeof execSchema>;

/** Every later text message to the agent. */
export const execControlSchema = z.union([
  z.strictObject({ size: sizeSchema }),
  z.strictObject({ endOfInput: z.literal(true) }),
]);

export type ExecControl = z.infer<typeof execControlSchema>;
export type TerminalSize = z.infer<typeof sizeSchema>;

/** The agent's only text message, which is its last message. */
export type ExecEnd = { readonly exitCode: number } | { readonly problem: Problem };

/** Larger messages to the agent end the session. */
export const execMessageBytesMax = 128 * 1024;
