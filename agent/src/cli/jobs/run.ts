import { randomBytes } from "node:crypto";
import { InvalidArgumentError, Option, type Command } from "commander";
import type { ApiClient, RunState, RunView } from "../../contract/index";
import { addConnectionOptions, connect, reachOf, type ConnectionOptions } from "../connection";
import type { Terminal } from "../terminal";
import type { World } from "../world";
import { askPatiently, type Patience } from "./ask-patiently";
import { RunFollower } from "./follow-run";
import { failUnlessReachable, runOneOff } from "./one-off";

interface RunOptions extends ConnectionOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly detach?: boolean;
  readonly interactive?: boolean;
  readonly tty?: boolean;
}

/** As shells have it for a program that Ctrl-C has ended. */
const interruptedCode = 130;
/** A change of master takes less. */
const answerMs = 15_000;
/** One dead machine may take the master and Consul's leader with it. */
const forStart: Patience = { quietMs: answerMs, giveUpMs: 60_000, againMs: 500 };

/**
 * `covey run`: exits with the code of the run's container, or with 1 or 2, like the other commands,
 * where there is none.
 */
export function registerRun(command: Command, { terminal, screen, fail }: World): void {
  addConnectionOptions(command)
    .addOption(
      new Option("--env <name=value>", "add a variable to the run's environment; repeatable")
        .argParser(variable)
        .default({}, "none"),
    )
    .option(
      "-i, --interactive",
      "run ARGS in place of a job's or service's command, and pass input on",
    )
    .option("-t, --tty", "run ARGS in place of a job's or service's command, with a terminal")
    .addOption(
      new Option("--detach", "print the run's id and do not wait for its end").conflicts([
        "interactive",
        "tty",
      ]),
    )
    .action(async (job: string, args: string[], options: RunOptions) => {
      const { interactive = false, tty = false, env } = options;
      let code: number | undefined;
      try {
        code =
          interactive || tty
            ? await runOneOff(
                reachOf(options, terminal),
                { job, command: args, env, interactive, tty },
                { terminal, screen },
              )
            : await runJob(job, args, options, { terminal, screen });
      } catch (error) {
        return fail(error, terminal);
      }
      return code === undefined ? undefined : terminal.exit(code);
    });
}

/** Returns the exit code. undefined: nobody waits for the run. */
async function runJob(
  job: string,
  args: string[],
  options: RunOptions,
  { terminal, screen }: Omit<World, "fail">,
): Promise<number | undefined> {
  const client = connect(options, terminal);
  try {
    const run = await start(client, job, { args, env: { ...options.env } }, terminal);
    if (options.detach === true) {
      terminal.out(`${run.id}\n`);
      return undefined;
    }
    // Other tools take these words for another command.
    if (/^[a-z./]/.test(args[0] ?? ""))
      terminal.error(
        `covey: this run adds the arguments to the job's command. 'covey run -it ${job} -- COMMAND' runs another command\n`,
      );
    return await new AttendedRun(client, run, { terminal, screen }).exitCode();
  } finally {
    client.close();
  }
}

async function start(
  client: ApiClient,
  job: string,
  request: { readonly args: string[]; readonly env: Record<string, string> },
  terminal: Terminal,
): Promise<RunView> {
  await failUnlessReachable(client);
  // With its key, a repeated request starts no second run.
  const keyed = { ...request, key: randomBytes(4).toString("hex") };
  return askPatiently((signal) => client.startRun(job, keyed, { signal }), forStart, {
    tell: (reason) =>
      terminal.error(`covey: the cluster has not confirmed the run yet: ${reason}\n`),
  });
}

const ends: Readonly<Partial<Record<RunState, string>>> = {
  skipped: "was skipped",
  stopped: "was stopped",
  unknown: "is lost",
};

/** A run whose output somebody watches, who may stop it or leave it by Ctrl-C. */
class AttendedRun {
  readonly #name: string;
  /** Resolves when output may be shown: not during a question. */
  #answered: Promise<unknown> = Promise.resolve();
  /** The output has left a line open where the messages go. */
  #isAmidLine = false;

  constructor(
    private readonly client: ApiClient,
    private readonly run: RunView,
    private readonly world: Omit<World, "fail">,
  ) {
    this.#name = `run ${run.id} of ${run.job}`;
  }

  async exitCode(): Promise<number> {
    const { screen } = this.world;
    const follower = new RunFollower(this.client, this.run, {
      streams: screen.isJoined ? ["both"] : ["stdout", "stderr"],
      show: async (stream, data) => {
        await this.#answered;
        if (stream !== "stdout" && data.length > 0) this.#isAmidLine = data.at(-1) !== 10;
        await screen.show(stream === "stderr" ? "stderr" : "stdout", data);
      },
      tell: (sentence) => this.#tell(sentence),
    });
    try {
      return await Promise.race([
        follower.untilEnd().then((run) => this.#codeOf(run)),
        this.#left(),
      ]);
    } finally {
      follower.leave();
    }
  }

  #codeOf(run: RunView): number {
    if (run.state === "succeeded") return 0;
    const why = run.message === "" ? "" : `: ${run.message}`;
    this.#tell(`${this.#name} ${ends[run.state] ?? run.state}${why}`);
    return exitCodeOf(run);
  }

  /** Resolves when somebody has left the run, which goes on. */
  #left(): Promise<number> {
    const { screen, terminal } = this.world;
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        const { job, id } = this.run;
        this.#tell(
          `${this.#name} goes on. 'covey logs -f ${job}/${id}' shows its output, 'covey stop ${job} ${id}' stops it`,
        );
        resolve(interruptedCode);
      };
      let isAsked = false;
      screen.onInterrupt(() => {
        const isAgain = isAsked;
        isAsked = true;
        // The cursor is still behind the question.
        if (isAgain) terminal.error("\n");
        if (isAgain || !screen.terminal) leave();
        else this.#stopIfWanted().then((isStopped) => isStopped || leave(), reject);
      });
    });
  }

  async #stopIfWanted(): Promise<boolean> {
    const { terminal, screen } = this.world;
    terminal.error(`\nStop ${this.#name}? Otherwise it goes on without you. [y/N] `);
    const answer = firstLine(screen.input);
    this.#answered = answer;
    if (!/^y(es)?$/i.test(await answer)) return false;
    const { job, id } = this.run;
    await this.client.stopRun(job, id, { signal: AbortSignal.timeout(answerMs) });
    return true;
  }

  #tell(sentence: string): void {
    this.world.terminal.error(`${this.#isAmidLine ? "\n" : ""}covey: ${sentence}\n`);
    this.#isAmidLine = false;
  }
}

export async function firstLine(input: AsyncIterable<Uint8Array>): Promise<string> {
  // A terminal hands over whole lines.
  for await (const data of input) return Buffer.from(data).toString().trim();
  return "";
}

/** The code of the container that failed, or of the first of several. */
function exitCodeOf({ attempts }: RunView): number {
  const last = new Map(attempts.map((attempt) => [attempt.part, attempt]));
  const codes = [...last.values()].map(({ exitCode = 0 }) => exitCode);
  return codes.find((code) => code > 0) ?? 1;
}

function variable(
  text: string,
  before: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const [name = "", ...value] = text.split("=");
  if (name === "" || value.length === 0)
    throw new InvalidArgumentError("It must be of the form NAME=VALUE.");
  return { ...before, [name]: value.join("=") };
}
