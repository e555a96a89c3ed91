import type { JobNotice, JobView } from "../../contract/index";
import type { NoticeQueues } from "../kit/notice-sender";
import { webhookBody } from "../kit/webhook-body";
import type { JobState } from "./job-state";
import type { JobsState } from "./state";

/** The notices that no receiver has taken yet, and why, as the jobs' records keep them. */
export class Outbox implements NoticeQueues<JobNotice> {
  constructor(private readonly state: JobsState) {}

  /** The jobs that may have a notice to send. */
  queues(): string[] {
    return [...this.state.telling];
  }

  next(name: string): ReturnType<NoticeQueues<JobNotice>["next"]> {
    const { spec, record } = this.state.jobs.get(name) ?? {};
    const [notice] = record?.notices ?? [];
    if (notice && spec?.notify) {
      const { url } = spec.notify;
      return { url, body: webhookBody(url, sentenceOf(notice), notice), notice };
    }
    // A new master may have read the job's record before its definition.
    if (!notice || spec) this.state.telling.delete(name);
    return undefined;
  }

  taken(name: string, notice: JobNotice): void {
    this.change(name, ({ record }) => {
      record.notices = record.notices.filter((one) => one !== notice);
      delete record.refusal;
    });
  }

  refused(name: string, answer: string): void {
    if (this.state.jobs.get(name)?.record.refusal?.answer === answer) return;
    this.change(name, ({ record }) => {
      record.refusal = { givenUp: 0, ...record.refusal, answer };
    });
  }

  giveUp(name: string, notice: JobNotice): void {
    this.change(name, ({ record }) => {
      record.notices = record.notices.filter((one) => one !== notice);
      if (record.refusal) record.refusal.givenUp++;
    });
  }

  private change(name: string, work: (job: JobState) => void): void {
    const job = this.state.jobs.get(name);
    if (!job) return;
    work(job);
    this.state.changed(job);
  }
}

function sentenceOf({ job, run, event, message }: JobNotice): string {
  const what = `Covey: run ${run} of job '${job}'`;
  if (event === "recovered") return `${what} has succeeded`;
  return `${what} ${event === "late" ? "is late" : "has failed"}${message && `: ${message}`}`;
}

/** The notices that have not arrived since the receiver last took one. undefined: it refuses none. */
export function undeliveredOf({
  spec,
  record: { refusal, notices },
}: JobState): JobView["undelivered"] {
  if (!refusal || !spec?.notify) return undefined;
  return { count: notices.length + refusal.givenUp, answer: refusal.answer };
}

export function undeliveredSentence(undelivered: JobView["undelivered"]): string | undefined {
  if (!undelivered) return undefined;
  const { count, answer } = undelivered;
  return `${count} ${count === 1 ? "notice has" : "notices have"} not arrived (${answer}): check the URL in 'notify'`;
}
