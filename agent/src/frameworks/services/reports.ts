import type { Report, ServiceView } from "../../contract/index";
import { usualMinFailures } from "../../model/task/health";
import type { MemberAnswer } from "../../model/task/stop";
import type { TaskSpec } from "../../model/task/task";
import type { Timer } from "../../ports/clock";
import type { FrameworkHost } from "../../ports/framework";
import type { AskMember } from "../../ports/volumes";
import { tolerate } from "../kit/unexpected";
import type { Instance } from "./state/instance";

/** The master asks each instance itself, so a short interval would cost it too much. */
const everyMs = 5000;
/** Monitoring plugins exit with this code if the state is critical. */
const errorCode = 2;
/** A service whose instances all say something else must not fill the cluster's list. */
const mostPerCheck = 5;

type Check = NonNullable<TaskSpec["problems"]>[number];

interface Watched {
  readonly service: string;
  /** Monotonic. Infinity: a question is under way. */
  nextMs: number;
  failures: number;
  report: Report | undefined;
  /** The output of a `versionCheck` that has passed. */
  version?: string | undefined;
}

interface Sight {
  /** The running instances of services that have `problems`. */
  instances(): readonly Instance[];
  readonly ask: AskMember;
}

/** Runs the checks in `problems` of each running instance, and keeps what the failing ones say. */
export class Reports {
  private timer: Timer | undefined;
  /** By task and check. */
  private watched = new Map<string, Watched>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "after" | "log">,
    private readonly sight: Sight,
  ) {}

  /** Called while some service has `problems`. It goes on by itself until no such instance runs. */
  look(): void {
    this.timer ??= this.host.after(everyMs, () => {
      this.timer = undefined;
      this.askThoseDue();
      if (this.watched.size > 0) this.look();
    });
  }

  /** Instances that say the same give one report. */
  viewOf(service: string): Pick<ServiceView, "reports" | "programVersions"> {
    const byCause = new Map<string, Map<string, Report>>();
    const versions = new Set<string>();
    for (const { service: name, report, version } of this.watched.values()) {
      if (name === service && version) versions.add(version);
      if (name !== service || !report) continue;
      const said = byCause.get(report.cause) ?? new Map<string, Report>();
      byCause.set(report.cause, said.set(report.message, report));
    }
    const reports = [...byCause.values()].flatMap((said) => atMost([...said.values()]));
    return {
      ...(reports.length > 0 && { reports }),
      ...(versions.size > 0 && { programVersions: [...versions].sort().slice(0, mostPerCheck) }),
    };
  }

  private askThoseDue(): void {
    const before = this.watched;
    this.watched = new Map();
    for (const instance of this.sight.instances())
      for (const check of instance.spec.problems ?? []) {
        const key = `${instance.taskId} ${check.name}`;
        const { service } = instance;
        const one = before.get(key) ?? { service, nextMs: 0, failures: 0, report: undefined };
        this.watched.set(key, one);
        if (one.nextMs <= this.host.clock.nowMs()) void this.ask(instance, check, one);
      }
  }

  /** If the node does not answer, the last report stands. */
  private async ask({ node, taskId }: Instance, { name, check }: Check, one: Watched) {
    const { timeoutMs, intervalMs, minFailures = usualMinFailures } = check;
    const nextMs = this.host.clock.nowMs() + intervalMs;
    one.nextMs = Infinity;
    const answer = await this.sight
      .ask(node, { kind: "is-free-of", taskId, problem: name, timeoutMs })
      .catch(tolerate(this.host, "asking an instance for its problems"));
    one.nextMs = nextMs;
    if (!answer) return;
    one.version = answer.output;
    const report = reportOf(name, answer);
    one.failures = report ? one.failures + 1 : 0;
    one.report = one.failures >= minFailures ? report : undefined;
  }
}

function reportOf(cause: string, { refusal, exitCode }: MemberAnswer): Report | undefined {
  if (refusal === undefined) return undefined;
  return { cause, severity: exitCode === errorCode ? "error" : "warning", message: refusal };
}

function atMost(reports: Report[]): Report[] {
  reports.sort((a, b) => Number(b.severity === "error") - Number(a.severity === "error"));
  const more = ` (and ${reports.length - mostPerCheck} more from other instances)`;
  return reports.slice(0, mostPerCheck).map((one, index) => {
    const isCut = index === mostPerCheck - 1 && reports.length > mostPerCheck;
    return isCut ? { ...one, message: one.message + more } : one;
  });
}
