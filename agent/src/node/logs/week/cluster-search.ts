import { errorMessage } from "../../../model/error-message";
import type { Member, MemberStatus } from "../../../model/mesh/member";
import { Semaphore } from "../../../model/semaphore";
import { type Clock, withinMs } from "../../../ports/clock";
import { ControlError } from "../../../ports/control";
import { weekMs } from "../../../ports/history";
import type { Log } from "../../../ports/log";
import type {
  LogGap,
  LogPage,
  LogQuestion,
  LogSearch,
  NodeAnswer,
  NodeQuestion,
} from "../../../ports/log-search";
import { Findings, firstPosition } from "./findings";
import { unsearched } from "./gaps";

interface ClusterWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly members: () => readonly Member[];
  readonly voters: () => readonly string[];
  readonly ask: (node: string, question: NodeQuestion) => Promise<NodeAnswer>;
}

/** All that a search remembers between its pages, so that any agent can answer the next. */
interface Cursor {
  readonly beganMs: number;
  readonly after: string;
  /** They are not asked again: each page would wait for them. */
  readonly silent: readonly string[];
}

/** The command line waits 5 s for an answer. */
const usualAnswerMs = 4000;
const askedAtOnce = 64;
/** `searches` equals the number of an agent's streams, each of which may need one. */
const most = { searches: 64, silentInCursor: 50, tasks: 5000 } as const;
/** Escapes may make an answer six times as large, and gRPC takes 4 MiB. */
const pageBytes = { most: 384 * 1024, ofAllNodes: 2 ** 21, least: 16 * 1024 } as const;

/** Asks all nodes, and merges their matches up to the position that the slowest has reached. */
export class ClusterSearch implements LogSearch {
  private searches = 0;
  /** When each node died or left. The mesh forgets it within minutes, but its lines stay missing. */
  private readonly goneAtMs = new Map<string, number>();

  constructor(private readonly world: ClusterWorld) {}

  memberChanged(name: string, status: MemberStatus): void {
    if (isGone(status)) this.goneAtMs.set(name, this.world.clock.wallMs());
    else this.goneAtMs.delete(name);
  }

  async page(question: LogQuestion): Promise<LogPage> {
    if (this.searches >= most.searches)
      throw new ControlError(
        "conflict",
        `this agent runs ${most.searches} searches, which is the most: try again when one has ended`,
      );
    this.searches++;
    return this.gather(question, this.cursorOf(question)).finally(() => this.searches--);
  }

  private cursorOf({ cursor, order }: LogQuestion): Cursor {
    const [began, after = firstPosition(order), silent = ""] = cursor?.split("~") ?? [];
    const beganMs = Math.floor(Number(began ?? this.world.clock.wallMs()));
    return { beganMs, after, silent: silent.split(",") };
  }

  private async gather(question: LogQuestion, cursor: Cursor): Promise<LogPage> {
    const { order, limit = 1000 } = question;
    const { nodes, gaps } = this.nodesFor(question, cursor);
    const found = new Findings({ order, limit, limitBytes: pageBytes.most });
    const share = Math.max(pageBytes.least, pageBytes.ofAllNodes / nodes.length);
    const limitBytes = Math.min(pageBytes.most, share);
    const tasks: string[] = [];
    const turns = new Semaphore(askedAtOnce);
    const askOne = async (node: string): Promise<void> => {
      // The cursor may come from an agent whose clock is ahead.
      const ageMs = Math.abs(this.world.clock.wallMs() - cursor.beganMs);
      const asked = { ...question, after: cursor.after, limit, limitBytes, ageMs };
      const answer = await this.answerOf(node, asked);
      found.add(answer.lines, answer.upTo);
      gaps.push(...answer.gaps);
      if (tasks.length < most.tasks) tasks.push(...answer.tasks);
    };
    await Promise.all(nodes.map((node) => turns.run(() => askOne(node))));
    const { lines, upTo } = found;
    if (upTo === undefined) return { lines, gaps, tasks };
    const silent = gaps.filter(({ cause }) => cause === "silent").map(({ node }) => node);
    const next = [cursor.beganMs, upTo, silent.slice(0, most.silentInCursor).join()].join("~");
    return { lines, next, reached: /^\S+Z/.exec(upTo)?.[0], gaps, tasks };
  }

  private nodesFor({ node }: LogQuestion, { silent }: Cursor): { nodes: string[]; gaps: LogGap[] } {
    const { self, members } = this.world;
    if (node !== undefined) return { nodes: [node], gaps: [] };
    const nodes = [self];
    const gaps: LogGap[] = [];
    const gone = new Set(this.absentees());
    for (const { record, status } of members()) {
      const { name } = record;
      if (isGone(status)) gone.add(name);
      else gone.delete(name);
      if (name === self || isGone(status)) continue;
      if (silent.includes(name)) gaps.push(unsearched(name, "silent"));
      else nodes.push(name);
    }
    return { nodes, gaps: [...[...gone].map((name) => unsearched(name, "dead")), ...gaps] };
  }

  /** The nodes that are missed unless the mesh knows them. */
  private absentees(): string[] {
    const { self, clock, voters } = this.world;
    for (const [name, atMs] of this.goneAtMs)
      if (clock.wallMs() - atMs > weekMs) this.goneAtMs.delete(name);
    return [...voters(), ...this.goneAtMs.keys()].filter((name) => name !== self);
  }

  private async answerOf(node: string, question: NodeQuestion): Promise<NodeAnswer> {
    const { clock, log, ask } = this.world;
    let answer: NodeAnswer = { lines: [], gaps: [unsearched(node, "silent")], tasks: [] };
    const asked = ask(node, question).then(
      (given) => (answer = given),
      (error: unknown) =>
        log.warn("could not search a node's logs", { peer: node, reason: errorMessage(error) }),
    );
    await withinMs(clock, question.answerMs ?? usualAnswerMs, asked);
    return answer;
  }
}

function isGone(status: MemberStatus): boolean {
  return status === "dead" || status === "left";
}
