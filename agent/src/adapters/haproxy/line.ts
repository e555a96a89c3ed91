/**
 * Reaches HAProxy through a command in its container. An agent may run in a container or without
 * root, and can then not open the socket itself.
 */
import { balancerSockets } from "../../model/requests";
import { routeNames } from "../../model/routes";
import type { BalancerLine, BalancerStream, OpenBalancerLine } from "../../ports/balancer";
import type { ExecSession, TaskExec } from "../../ports/task-exec";
import scripts from "./generated.json";

/** A load balancer may have only a small share of a busy processor. */
const answerWithinMs = 30_000;

export function balancerLines(exec: TaskExec): OpenBalancerLine {
  return (taskId) => new Line(exec, taskId);
}

interface Relay {
  readonly session: ExecSession;
  readonly answers: AsyncIterator<string | undefined, string>;
}

class Line implements BalancerLine {
  private relay: Promise<Relay> | undefined;
  private over = new AbortController();

  constructor(
    private readonly exec: TaskExec,
    private readonly taskId: string,
  ) {}

  async ask(commands: readonly string[]): Promise<string[] | undefined> {
    return (await this.request("ask", commands.join("\0")))?.split("\0");
  }

  async streams(): Promise<BalancerStream[]> {
    const lines = ((await this.request("streams", "")) ?? "").split("\n").filter(Boolean);
    return lines.map((line) => {
      const [server = "", mode, status, niceness, age] = line.split(" ");
      const numbers = { status: Number(status), niceness: Number(niceness) };
      return { server, isHttp: mode === "http", ...numbers, isSlow: age !== "0s" };
    });
  }

  async seed(files: Readonly<Record<string, string>>): Promise<void> {
    await this.request("seed", Object.entries(files).flat().join("\0"));
  }

  /** The next request starts another relay. */
  close(): void {
    this.over.abort();
    [this.relay, this.over] = [undefined, new AbortController()];
  }

  private async request(verb: string, body: string): Promise<string | undefined> {
    const timer = setTimeout(() => this.close(), answerWithinMs);
    try {
      const { session, answers } = await (this.relay ??= this.start());
      await session.write(Buffer.from(`${verb} ${Buffer.byteLength(body)}\n${body}`));
      const { done, value } = await answers.next();
      if (done) throw new Error(`the command in its container has ended: ${value.trim()}`);
      return value;
    } catch (error) {
      this.close();
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  private async start(): Promise<Relay> {
    const { admin, master } = balancerSockets;
    const command = ["sh", "-c", scripts.relay, "relay", routeNames.folder, admin, master];
    const request = { command, tty: false, stdin: true };
    const session = await this.exec.start(this.taskId, request, this.over.signal);
    return { session, answers: answersIn(session.output) };
  }
}

/** Returns what the relay has written to its standard error. */
async function* answersIn(
  output: ExecSession["output"],
): AsyncGenerator<string | undefined, string> {
  let [unread, complaint] = ["", ""];
  for await (const { stream, data } of output) {
    // One character for each byte, as the lengths count.
    const text = Buffer.from(data).toString("latin1");
    if (stream === "stderr") complaint += text;
    else unread += text;
    const start = unread.indexOf("\n") + 1;
    const length = Number(unread.slice(0, start));
    if (start === 0 || unread.length < start + length) continue;
    const answer = length < 0 ? undefined : unread.slice(start);
    unread = "";
    yield answer;
  }
  return complaint;
}
