import type { ServiceSpec } from "../../src/model/service";
import type { TaskSpec } from "../../src/model/task/task";
import type { ExecEnv, ExecOutcome } from "../../src/ports/containers";
import type { ClusterWorld } from "./cluster-world";
import { mounting } from "./volume-cluster";

const check = { kind: "command", port: "", path: "", intervalMs: 1000, timeoutMs: 1000 } as const;

/** The definition of the service `db`, whose commands `ReplicatedSystem` answers. */
export function replicated(instances: number, more: Partial<ServiceSpec> = {}): ServiceSpec {
  return mounting("db", ["data"], {
    instances,
    dnsNames: [{ name: "leader", check: { ...check, command: ["leads"] } }],
    mayStop: { command: ["may-stop"], timeoutMs: 1000 },
    beforeStop: { command: ["hand-over"], timeoutMs: 30_000 },
    last: "leader",
    update: { pauseMs: 0 },
    ...more,
  });
}

const outcome = (refusal?: string): ExecOutcome => ({
  exitCode: refusal === undefined ? 0 : 1,
  output: refusal ?? "",
});

/**
 * A system whose members are ready at once, but need up to 20 s to catch up. One of them leads, and
 * needs up to 15 s to hand that over.
 */
export class ReplicatedSystem {
  /** Each stop of a member, in order. */
  readonly stops: { member: number; led: boolean; othersWereCurrent: boolean }[] = [];
  /** `MEMBER REASON` of each hand-over that began. */
  readonly handOvers: string[] = [];
  /** Why these members may not stop, by number. */
  readonly refusals = new Map<number, string>();
  leader = 1;
  /** By member: when the running one has caught up. */
  private readonly currentAtMs = new Map<number, number>();

  constructor(
    private readonly world: ClusterWorld,
    /** How many members must stay current. */
    public members: number,
  ) {
    for (const name of world.names) {
      const { engine } = world.machine(name);
      const { afterChange } = engine;
      engine.program = (...asked) => this.run(...asked);
      engine.afterChange = (entry) => {
        afterChange?.(entry);
        const [change, id] = entry.split(" ");
        const member = engine.all().find(({ spec }) => spec.id === id)?.spec.member;
        if (member !== undefined && id?.startsWith("db.")) this.changed(change, member);
      };
    }
  }

  private changed(change: string | undefined, member: number): void {
    const { clock, random } = this.world;
    if (change === "start") this.currentAtMs.set(member, clock.nowMs() + random.between(0, 20_000));
    if (change !== "stop") return;
    const othersWereCurrent = this.lagging(member) === undefined;
    this.stops.push({ member, led: this.leader === member, othersWereCurrent });
    this.currentAtMs.delete(member);
  }

  private lagging(except: number): number | undefined {
    const nowMs = this.world.clock.nowMs();
    return Array.from({ length: this.members }, (_, member) => member).find(
      (member) => member !== except && (this.currentAtMs.get(member) ?? Infinity) > nowMs,
    );
  }

  private async run({ member = 0 }: TaskSpec, [word]: readonly string[], env: ExecEnv) {
    const { clock, random } = this.world;
    if (word === "leads") return outcome(this.leader === member ? undefined : "it follows");
    const lagging = this.lagging(member);
    if (word === "may-stop")
      return outcome(lagging === undefined ? this.refusals.get(member) : `${lagging} lags`);
    this.handOvers.push(`${member} ${env["COVEY_STOP_REASON"] ?? ""}`);
    if (this.leader !== member) return outcome();
    await new Promise<void>((resolve) => clock.after(random.between(0, 15_000), resolve));
    if (this.leader === member) this.leader = member === 0 ? 1 : 0;
    return outcome();
  }
}
