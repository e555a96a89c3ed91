import type { Clock } from "../../src/ports/clock";
import type { HttpQuestion, ProbeFault, Prober } from "../../src/ports/prober";

export interface ScriptedProberOptions {
  readonly clock: Clock;
  /** Default 0. */
  readonly latencyMs?: number;
}

/** Answers by port as told. Every other port is healthy. */
export class ScriptedProber implements Prober {
  /** Every probe in order: `http 127.0.0.1:80/path`, `tcp 127.0.0.1:80`. */
  readonly journal: string[] = [];
  isOverloaded = false;
  private readonly answers = new Map<number, () => ProbeFault | undefined>();

  constructor(private readonly options: ScriptedProberOptions) {}

  /** Sets the answer of this port on every address. undefined: healthy. */
  set(port: number, answer: ProbeFault | undefined | (() => ProbeFault | undefined)): void {
    this.answers.set(port, typeof answer === "function" ? answer : () => answer);
  }

  readonly overloaded = (): boolean => this.isOverloaded;

  http(
    address: string,
    port: number,
    asked: string | HttpQuestion,
  ): Promise<ProbeFault | undefined> {
    const path = typeof asked === "string" ? asked : asked.path;
    this.journal.push(`http ${address}:${port}${path}`);
    return this.answer(port);
  }

  grpc(address: string, port: number, service: string): Promise<ProbeFault | undefined> {
    this.journal.push(`grpc ${address}:${port} ${service}`);
    return this.answer(port);
  }

  tcp(address: string, port: number): Promise<ProbeFault | undefined> {
    this.journal.push(`tcp ${address}:${port}`);
    return this.answer(port);
  }

  private async answer(port: number): Promise<ProbeFault | undefined> {
    const { latencyMs = 0, clock } = this.options;
    if (latencyMs > 0)
      await new Promise<void>((resolve) => {
        clock.after(latencyMs, resolve);
      });
    else await Promise.resolve();
    return this.answers.get(port)?.();
  }
}
