/** A refused call, with the answer for the client. */
export class CallRefused extends Error {
  override readonly name = "CallRefused";

  constructor(
    readonly status: number,
    message: string,
    readonly headers: Readonly<Record<string, string>> = {},
  ) {
    super(message);
  }
}

/** A task that is not launched; the message is one sentence for the author of its TaskInfo. */
export class TaskRefused extends Error {
  override readonly name = "TaskRefused";
}

/** Shortens text from others before it is repeated to them. */
export function clip(text: string): string {
  return text.length <= 80 ? text : `${text.slice(0, 80)}...`;
}

/**
 * The body is not a valid Call. The message is for the client: one sentence with the field, its
 * value and the rule.
 */
export class MesosCodecError extends Error {
  override readonly name = "MesosCodecError";
}
