import type { Clock } from "../../../ports/clock";
import type { FoundLine, KeptLine, NodeQuestion } from "../../../ports/log-search";
import { FileText, type LineFilter } from "./file-text";
import { edgesOf, Findings, positionOf, sizeOf } from "./findings";
import type { LogFile } from "./log-files";
import type { LogStore } from "./log-store";

interface ScanWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly store: LogStore;
}

const scanMs = 600;
/** On each side of a match. */
const contextBytes = 64 * 1024;

/** One call's pass over a node's files. The event loop runs between any two of them. */
export class FileScan {
  readonly found: Findings;
  readonly damaged = new Set<LogFile>();

  /** @param all includes the files outside the period, which may have a match's context */
  constructor(
    private readonly world: ScanWorld,
    private readonly question: NodeQuestion & LineFilter,
    private readonly all: readonly LogFile[],
  ) {
    this.found = new Findings(question);
  }

  /** Ends when the page is full or its time is over. */
  async run(files: readonly LogFile[]): Promise<void> {
    const { found } = this;
    const { clock } = this.world;
    const { after, order } = this.question;
    const ahead = files
      .map((file) => ({ file, edges: edgesOf(file, order) }))
      .filter(({ edges }) => found.compare(edges[1], after) > 0)
      .sort((a, b) => found.compare(a.edges[0], b.edges[0]));
    let endsAtMs: number | undefined;
    for (const { file, edges } of ahead) {
      const [begin] = edges;
      if (found.isBeyond(begin)) return;
      // The files that the previous call has begun do not count, so that each call gets further.
      if (found.compare(begin, after) > 0) endsAtMs ??= clock.nowMs() + scanMs;
      if (clock.nowMs() > (endsAtMs ?? Infinity)) {
        found.add([], begin);
        return;
      }
      found.add(await this.matchesIn(file));
    }
  }

  private async textOf(file: LogFile): Promise<FileText> {
    const { data, isWhole } = await this.world.store.read(file);
    if (!isWhole) this.damaged.add(file);
    return new FileText(data, this.question);
  }

  private async matchesIn(file: LogFile): Promise<FoundLine[]> {
    const { found } = this;
    const { after, order, context = 0 } = this.question;
    const { task } = file;
    const text = await this.textOf(file);
    const lines: FoundLine[] = [];
    let bytes = 0;
    for (const offset of order === "newest" ? [...text.matches].reverse() : text.matches) {
      const position = positionOf({ time: text.timeAt(offset), task });
      if (found.compare(position, after) <= 0) continue;
      if (found.isBeyond(position) || found.isFull(lines.length, bytes)) break;
      const around = context > 0 && {
        before: (await this.beside(file, text, offset, -1)).reverse(),
        after: await this.beside(file, text, offset, 1),
      };
      const line = { task, node: this.world.self, ...text.lineAt(offset), ...around };
      lines.push(line);
      bytes += sizeOf(line);
    }
    return lines;
  }

  /** The context on one side of a match, the nearest line first. */
  private async beside(
    file: LogFile,
    text: FileText,
    offset: number,
    step: 1 | -1,
  ): Promise<KeptLine[]> {
    const { context = 0, stream = "both" } = this.question;
    const lines: KeptLine[] = [];
    let bytes = 0;
    const wantsMoreThan = (part: FileText, from?: number): boolean => {
      for (const at of part.walk(step, from)) {
        if (part.matches.has(at)) return false;
        const line = part.lineAt(at);
        if ((bytes += sizeOf(line)) > contextBytes || lines.push(line) === context) return false;
      }
      return true;
    };
    let wantsMore = wantsMoreThan(text, offset);
    for (let number = file.number + step; wantsMore; number += step) {
      const next = this.all.find((one) => one.number === number && one.task === file.task);
      wantsMore = next !== undefined && wantsMoreThan(await this.textOf(next));
    }
    return lines.filter((line) => stream === "both" || line.stream === stream);
  }
}
