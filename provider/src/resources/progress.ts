import { appendFileSync } from "node:fs";
import type { OperationContext } from "../plugin";

/**
 * Returns a function that tells the user what a long operation is doing. Terraform's protocol has no
 * message for that, so the line goes to the terminal itself, or to the file in COVEY_PROGRESS.
 */
export function progressOf(
  { log }: Pick<OperationContext, "log">,
  subject: string,
): (line: string) => void {
  return (line) => {
    // A task's message may hold anything, and a terminal obeys control characters.
    const text = `${subject} ${line}`.replaceAll(/\p{Cc}+/gu, " ");
    log.info(text);
    try {
      appendFileSync(process.env["COVEY_PROGRESS"] ?? "/dev/tty", `covey: ${text}\n`);
    } catch {
      // Without a terminal, only the log has the line.
    }
  };
}
