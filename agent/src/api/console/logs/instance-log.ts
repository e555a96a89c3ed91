import { sleep } from "../../../ports/clock";
import { backOffMs } from "../../../model/back-off";
import type { LiveTask, LogLine } from "../../../contract/console";
import { errorMessage } from "../../../model/error-message";
import { refusalIn } from "../../http/ask-agent";
import { ProblemError } from "../../http/problems";
import { readEvents } from "../event-stream";
import type { StreamWorld } from "../events/follow-master";
import type { LinesQuery } from "../../../contract/requests";

const retries = { firstMs: 1000, maxMs: 15_000 } as const;
/** After a break, lines are chosen by their time. This only bounds how many. */
const resumedTail = 10_000;

export interface LogListener {
  /** The reader's own header. */
  readonly authorization: string;
  /** Whether the master counts the instance among the living. */
  isLive(): boolean;
  /** Resolves when it can take more. */
  lines(lines: readonly LogLine[]): Promise<void>;
  /** `problem` or `isDone` has changed. */
  changed(): void;
}

/** The log of one instance, read from its node without the master, and again after each break. */
export class InstanceLog {
  /** Why the log cannot be read at the moment. */
  problem: string | undefined;
  /** The log is complete, or there is none. */
  isDone = false;
  private readonly over = new AbortController();
  /** The time of the last line that was passed on, and how many lines had that time. */
  private last = { atMs: -Infinity, count: 0 };

  constructor(
    private readonly world: StreamWorld,
    readonly task: Pick<LiveTask, "id" | "node">,
    private readonly listener: LogListener,
  ) {}

  async follow(query: LinesQuery): Promise<void> {
    const { signal } = this.over;
    for (let attempt = 0; !signal.aborted; attempt++) {
      try {
        // The master finds a copy if the node is silent. Every other attempt needs no master.
        const viaMaster = attempt % 2 === 1 && !this.listener.isLive();
        await this.read(this.urlOf(query, viaMaster));
        this.become(undefined, true);
        return;
      } catch (error) {
        const isMissing = error instanceof ProblemError && error.problem.code === "not-found";
        this.become(errorMessage(error), isMissing);
        if (isMissing) return;
      }
      await sleep(this.world.clock, backOffMs(retries, attempt), signal);
    }
  }

  stop(): void {
    this.over.abort();
  }

  /** Resolves at the end of the log. */
  private async read(url: URL): Promise<void> {
    const { authorization } = this.listener;
    const asked = { headers: { authorization }, signal: this.over.signal };
    const { message } = await this.world.asker.ask(url, asked);
    if (message.statusCode !== 200) throw await refusalIn(message);
    this.become(undefined, false);
    // `since` includes the lines of that very millisecond, which were passed on already.
    const repeated = { ...this.last };
    const isNew = ({ atMs }: LogLine): boolean => atMs !== repeated.atMs || repeated.count-- <= 0;
    try {
      for await (const { name, json } of readEvents(message)) {
        if (name === "end") return;
        if (name === "lines")
          await this.pass((JSON.parse(json.join("")) as LogLine[]).filter(isNew));
      }
    } catch {
      // Told below, like a stream that ends without its `end`.
    }
    throw new Error(`the connection to ${this.task.node} broke`);
  }

  private async pass(lines: readonly LogLine[]): Promise<void> {
    for (const { atMs } of lines)
      this.last = { atMs, count: atMs === this.last.atMs ? this.last.count + 1 : 1 };
    // The lines of a copy name the node that has answered.
    const { node } = this.task;
    if (lines.length > 0) await this.listener.lines(lines.map((line) => ({ ...line, node })));
  }

  /** This agent finds the copy of an ended instance whose node is gone. */
  private nodeToAsk(): string {
    const { node } = this.task;
    if (this.listener.isLive()) return node;
    const { agent } = this.world.control();
    const status = agent.members().find(({ name }) => name === node)?.status;
    const isGone = status === "dead" || status === "left" || agent.apiOf(node) === undefined;
    return isGone ? agent.status().node : node;
  }

  private urlOf(query: LinesQuery, viaMaster: boolean): URL {
    const { id } = this.task;
    const { agent } = this.world.control();
    const node = viaMaster ? agent.status().node : this.nodeToAsk();
    const api = agent.apiOf(node);
    if (api === undefined) throw new Error(`the mesh does not know node '${node}'`);
    const { tail, since } =
      this.last.count === 0
        ? query
        : { tail: resumedTail, since: new Date(this.last.atMs).toISOString() };
    const url = new URL(`/v1/tasks/${encodeURIComponent(id)}/lines`, api);
    if (!viaMaster) url.searchParams.set("at", node);
    url.searchParams.set("tail", String(tail));
    if (since !== undefined) url.searchParams.set("since", since);
    return url;
  }

  private become(problem: string | undefined, isDone: boolean): void {
    if (this.over.signal.aborted) return;
    this.problem = problem;
    this.isDone = isDone;
    this.listener.changed();
  }
}
