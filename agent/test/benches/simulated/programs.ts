/** The programs in a simulated cluster's containers: their output, and when they end. */
import { setTimeout as sleep } from "node:timers/promises";
import { taskLabels } from "../../../src/model/task/task-labels";
import type { TaskSpec } from "../../../src/model/task/task";
import type { FoundContainer } from "../../../src/ports/containers";
import { outputTimeOf } from "../../../src/ports/output-copies";
import type {
  OutputLine,
  OutputQuery,
  TaskOutput,
  TaskUsage,
} from "../../../src/ports/task-output";
import type { Machine } from "../../simulation/cluster-machine";

export interface Program {
  /** Printed one after the other. A line that begins with `!` goes to stderr, without it. */
  readonly lines: readonly string[];
  readonly everyMs: number;
  /** It ends so after its last line. undefined: it repeats its lines for ever. */
  readonly exitCode?: number;
}

export type ProgramOf = (task: TaskSpec) => Program;

const pollMs = 200;
const linesKept = 1000;

/** Runs the programs in one machine's containers, and has their output. */
export class SimulatedOutput implements TaskOutput {
  /** By task, also of ended ones. The engine changes each container in place. */
  private readonly started = new Map<string, { container: FoundContainer; program: Program }>();

  constructor(
    private readonly machine: Machine,
    programOf: ProgramOf,
  ) {
    const { engine } = machine;
    const { afterChange } = engine;
    engine.afterChange = (entry) => {
      afterChange?.(entry);
      const [verb, id = ""] = entry.split(" ");
      const container = verb === "start" ? engine.ofTask(id) : undefined;
      if (container) this.run(container, programOf(container.spec));
    };
  }

  lines(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<readonly OutputLine[]> | undefined> {
    const found = this.started.get(taskId);
    return Promise.resolve(found && this.print(found.container, found.program, query, signal));
  }

  async logs(
    taskId: string,
    query: OutputQuery,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array> | undefined> {
    const lines = await this.lines(taskId, query, signal);
    return lines && plain(lines);
  }

  roleOf(taskId: string): Promise<string | undefined> {
    const spec = this.started.get(taskId)?.container.spec;
    return Promise.resolve(spec?.role ?? spec?.framework);
  }

  usage(taskId: string): Promise<TaskUsage | undefined> {
    const spec = this.machine.engine.ofTask(taskId)?.spec;
    return Promise.resolve(
      spec && { cpus: spec.cpus / 4, memMiB: spec.memMiB / 2, memLimitMiB: spec.memMiB, pids: 7 },
    );
  }

  private run(container: FoundContainer, program: Program): void {
    const { id } = container.spec;
    const { engine, time } = this.machine;
    const { lines, everyMs, exitCode } = program;
    this.started.set(id, { container, program });
    if (exitCode === undefined) return;
    time.after(lines.length * everyMs, () => {
      if (engine.ofTask(id)?.state === "running") engine.exit(id, { exitCode });
    });
  }

  /** Line number N is printed N periods after the start, so no output has to be kept. */
  private async *print(
    container: FoundContainer,
    program: Program,
    { follow, tail = linesKept, sinceMs = 0, stream }: OutputQuery,
    signal: AbortSignal,
  ): AsyncGenerator<readonly OutputLine[]> {
    const { startedAtMs = 0 } = container;
    const printed = (): number => {
      const count = Math.floor((this.machine.time.wallMs() - startedAtMs) / program.everyMs) + 1;
      return program.exitCode === undefined ? count : Math.min(count, program.lines.length);
    };
    const firstSince = Math.ceil((sinceMs - startedAtMs) / program.everyMs);
    let next = Math.max(0, firstSince, printed() - Math.min(tail, linesKept));
    for (;;) {
      const lines: OutputLine[] = [];
      for (const end = printed(); next < end; next++) lines.push(lineOf(container, program, next));
      const wanted = lines.filter((line) => stream === "both" || line.stream === stream);
      if (wanted.length > 0) yield wanted;
      if (!follow || container.state !== "running") return;
      await sleep(pollMs, undefined, { signal });
    }
  }
}

function lineOf(container: FoundContainer, program: Program, number: number): OutputLine {
  const { startedAtMs = 0, spec } = container;
  // Instances of one service begin at different lines, so that they do not speak in chorus.
  const isEndless = program.exitCode === undefined && taskLabels.service in spec.labels;
  const offset = isEndless ? spec.id.charCodeAt(spec.id.length - 1) : 0;
  const line = program.lines[(number + offset) % program.lines.length] ?? "";
  return {
    time: outputTimeOf(startedAtMs + number * program.everyMs),
    stream: line.startsWith("!") ? "stderr" : "stdout",
    text: Buffer.from(line.replace(/^!/, "")),
    isEnd: true,
  };
}

async function* plain(log: AsyncIterable<readonly OutputLine[]>): AsyncGenerator<Uint8Array> {
  for await (const lines of log)
    yield Buffer.concat(lines.flatMap(({ text }) => [text, Buffer.from("\n")]));
}
