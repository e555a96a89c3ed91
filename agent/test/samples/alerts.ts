import { messageOf, noticeOf } from "../../src/frameworks/alerts/message";
import type { Message } from "../../src/frameworks/kit/webhook-body";

/** The message about this many failed jobs. */
export function failedJobs(length: number, message: string): Message {
  const notices = Array.from({ length }, (_, index) => {
    const problem = {
      kind: "job",
      name: `j${index}`,
      cause: "failed",
      severity: "error",
      message,
    } as const;
    return noticeOf({ problem, sinceMs: 0, owed: [] }, []);
  });
  return messageOf("shop", notices);
}
