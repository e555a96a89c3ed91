import { errorMessage } from "../../../model/error-message";
import type { StopCommand } from "../../../model/task/stop";
import type { FrameworkHost } from "../../../ports/framework";
import type { AskMember } from "../../../ports/volumes";
import { tolerate } from "../../kit/unexpected";
import type { Instance } from "../state/instance";
import type { Due, Stops } from "../state/stops";

const againMs = 1000;

interface Sight {
  readonly stops: ReadonlyMap<string, Stops>;
  readonly ask: AskMember;
  /** The member has agreed, and has handed over its work. */
  stop(member: Instance): void;
}

/** Asks the members that are due whether they may stop, one member of a service at a time. */
export class MemberStops {
  private readonly busy = new Set<string>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "after" | "log">,
    private readonly sight: Sight,
  ) {}

  /** Called when a member may have become due. */
  look(): void {
    for (const [name, stops] of this.sight.stops) {
      if (stops.due.length === 0 || this.busy.has(name)) continue;
      this.busy.add(name);
      void this.takeTurn(stops).finally(() =>
        this.host.after(againMs, () => {
          this.busy.delete(name);
          this.look();
        }),
      );
    }
  }

  /** If one member may not stop, another may: for example one that holds no last current copy. */
  private async takeTurn({ due, last }: Stops): Promise<void> {
    const nowMs = this.host.clock.nowMs();
    const followers = await this.withoutLeader(due, last);
    for (const one of followers.filter(({ notBeforeMs }) => notBeforeMs <= nowMs)) {
      if (!(await this.agrees(one, "mayStop"))) continue;
      if (await this.agrees(one, "beforeStop")) this.sight.stop(one.instance);
      return;
    }
  }

  /**
   * The leader's turn comes when no other is left. A member that does not answer may be the leader, so
   * it comes after those that follow for certain.
   */
  private async withoutLeader(due: readonly Due[], name: string | undefined) {
    if (name === undefined || due.length === 1) return due;
    const answers = await Promise.all(
      due.map(({ instance: { taskId, node, spec } }) => {
        const timeoutMs = spec.dnsNames?.find((one) => one.name === name)?.check.timeoutMs ?? 0;
        const asked = this.sight.ask(node, { kind: "has-name", taskId, name, timeoutMs });
        return asked.catch(tolerate(this.host, "asking which member leads"));
      }),
    );
    const followers = due.filter((_, index) => answers[index]?.refusal !== undefined);
    const silent = due.filter((_, index) => answers[index] === undefined);
    return [followers, silent].find((some) => some.length > 0) ?? due;
  }

  private async agrees(one: Due, kind: StopCommand): Promise<boolean> {
    const { instance, why: reason } = one;
    const { taskId, node, spec } = instance;
    const stops = this.stopsWhileDue(instance);
    const command = spec[kind];
    if (!stops || !command) return stops !== undefined;
    if (kind === "beforeStop") stops.handsOver = instance;
    const { refusal } = await this.sight
      .ask(node, { kind, taskId, reason, timeoutMs: command.timeoutMs })
      .catch((error: unknown) => ({ refusal: `could not run: ${errorMessage(error)}` }));
    const after = this.sight.stops.get(instance.service);
    if (after && refusal !== undefined) {
      const sinceMs = after.refused?.sinceMs ?? this.host.clock.nowMs();
      after.refused = { ...one, message: `${kind} ${refusal}`, sinceMs };
    }
    return refusal === undefined;
  }

  /** The cluster may have changed while an earlier question was under way. */
  private stopsWhileDue(instance: Instance): Stops | undefined {
    const stops = this.sight.stops.get(instance.service);
    return stops?.due.some((one) => one.instance === instance) ? stops : undefined;
  }
}
