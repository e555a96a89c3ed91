import type { Socket } from "node:net";
import type { Command } from "commander";
import type { Reach } from "../../client/web-socket";
import type { ForwardView } from "../../contract/forward";
import { errorMessage } from "../../model/error-message";
import { Semaphore } from "../../model/semaphore";
import { reset } from "../../lib/websocket/tcp-tunnel";
import { addConnectionOptions, lastingReach, type ConnectionOptions } from "../connection";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { LoopbackPort } from "./loopback-port";
import { openTunnel } from "./open-tunnel";
import { parseTarget, type Target } from "./target";

const examples = `
A target is [LOCAL_PORT:]SERVICE[:PORT]:
  covey forward db:5432             PostgreSQL's primary at 127.0.0.1:5432
  covey forward 15432:db:5432       at another local port; 0 takes any free port
  covey forward db--replica:5432    any name that a link takes, or a task's id
  covey forward web:metrics cache   a port by its name, and a service's first port`;

/** A pool opens all its connections at once, and their handshakes must not run into the timeout. */
const handshakesMax = 16;

export function registerForward(command: Command, { terminal, screen, fail }: World): void {
  addConnectionOptions(command)
    .addHelpText("after", examples)
    .action(async (words: string[], options: ConnectionOptions) => {
      let forwards: readonly PortForward[] = [];
      let lasting: ReturnType<typeof lastingReach> | undefined;
      try {
        const targets = words.map(parseTarget);
        const { reach } = (lasting = lastingReach(options, terminal));
        forwards = targets.map((target) => new PortForward(target, reach, terminal));
        const lines: string[] = [];
        for (const one of forwards) lines.push(await one.start());
        const interrupted = new Promise<void>((resolve) => screen.onInterrupt(resolve));
        terminal.out(lines.join(""));
        terminal.error("Press Ctrl-C to stop.\n");
        await interrupted;
      } catch (error) {
        fail(error, terminal);
      } finally {
        for (const one of forwards) one.stop();
        lasting?.stop();
      }
      // The command does not wait for agents that no longer answer.
      terminal.exit(0);
    });
}

/** One local port. Each connection looks the instance up, so that it follows updates and failovers. */
class PortForward {
  readonly #local = new LoopbackPort((socket) => void this.#carry(socket));
  readonly #handshakes = new Semaphore(handshakesMax);
  #name: string;
  #lastNews = "";

  constructor(
    private readonly target: Target,
    private readonly reach: Reach,
    private readonly terminal: Terminal,
  ) {
    this.#name = target.name;
  }

  /** Checks the name, the port and the right before it listens. Returns a line for the user. */
  async start(): Promise<string> {
    let { view } = await this.#open({ dryRun: true });
    if (view.primary?.startsWith(`${this.#name}--`) === true) {
      this.#name = view.primary;
      ({ view } = await this.#open({ dryRun: true }));
    }
    this.#lastNews = newsOf(view);
    const wanted = this.target.localPort ?? view.port;
    const port = await this.#local.listen(wanted).catch((cause: unknown) => {
      throw new UsageError(cannotListen(wanted, this.target, cause), { cause });
    });
    return `Forwarding 127.0.0.1:${port} to ${this.#name}:${view.port} (${placeOf(view)})\n`;
  }

  stop(): void {
    this.#local.close();
  }

  async #carry(socket: Socket): Promise<void> {
    try {
      const { tunnel, view } = await this.#open({ dryRun: false });
      this.#tell(newsOf(view));
      await tunnel.carry(socket);
    } catch (error) {
      this.#tell(`a connection failed: ${errorMessage(error)}`);
      reset(socket);
    }
  }

  #open({ dryRun }: { readonly dryRun: boolean }): ReturnType<typeof openTunnel> {
    const { port } = this.target;
    return this.#handshakes.run(() => openTunnel(this.reach, this.#name, { port, dryRun }));
  }

  /** A client that tries again and again must not flood the terminal. */
  #tell(news: string): void {
    if (news !== this.#lastNews) this.terminal.error(`covey: ${this.#name}: ${news}\n`);
    this.#lastNews = news;
  }
}

function placeOf({ task, node }: ForwardView): string {
  return `task ${task} on ${node}`;
}

function newsOf(view: ForwardView): string {
  return `new connections go to ${placeOf(view)}`;
}

function cannotListen(localPort: number, { name, port }: Target, error: unknown): string {
  const causes: Record<string, string> = { EADDRINUSE: "is in use", EACCES: "needs root" };
  const cause =
    causes[(error as NodeJS.ErrnoException).code ?? ""] ??
    `cannot be used (${errorMessage(error)})`;
  const remote = port === undefined ? name : `${name}:${port}`;
  const other = (localPort % 50_000) + 10_000;
  return `local port ${localPort} ${cause}: choose another, as in 'covey forward ${other}:${remote}', or 0 for any free port`;
}
