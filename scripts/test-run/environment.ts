import { processes, signalProcess } from "../demo/processes";
import { projectEnvironment } from "../project-environment";
import { waitFor } from "../wait";
import FastEnvironment from "./fast-environment";
import { FilesUnderWay } from "./files-under-way";
import { Interruption, type TestEvent } from "./interruption";
import { runVariable } from "./run-processes";

/** After Ctrl-C Terraform writes its state. Nothing can be destroyed before it ends. */
const endWithinMs = 60_000;
const enoughLooks = 20;
/** Programs that a test waits for. Its servers are left out because the clean-up may need them. */
const command = /(^|\/)(terraform|tofu|docker|cdktf|tsx) /;

/** jest's environment for Node.js, in which a test file of `npm test` cleans up after Ctrl-C. */
export default class InterruptibleEnvironment extends FastEnvironment {
  readonly #interruption = new Interruption();
  readonly #files: FilesUnderWay | undefined;
  readonly #path: string;
  readonly #onSignal = (): void => void this.#interrupt();

  constructor(...given: ConstructorParameters<typeof FastEnvironment>) {
    super(...given);
    // Even if jest was started by hand, tests use the Terraform that setup has chosen.
    Object.assign(this.global.process.env, projectEnvironment());
    const run = process.env[runVariable];
    this.#files = run === undefined ? undefined : new FilesUnderWay(run);
    this.#path = given[1].testPath;
  }

  override async setup(): Promise<void> {
    await super.setup();
    if (!this.#files) return;
    process.on("SIGINT", this.#onSignal);
    this.#files.begin(this.#path);
    if (!this.#files.isInterrupted) return;
    this.#files.end();
    // The run ends jest when no file is running.
    await new Promise(() => undefined);
  }

  override async teardown(): Promise<void> {
    await super.teardown();
    if (!this.#files) return;
    this.#files.end();
    process.off("SIGINT", this.#onSignal);
  }

  handleTestEvent(event: TestEvent): void {
    if (this.#files) this.#interruption.handle(event);
  }

  async #interrupt(): Promise<void> {
    this.#interruption.interrupt();
    await endCommands(() => this.#interruption.isUnderWay).catch(() => undefined);
    this.#interruption.abandon();
  }
}

/**
 * Interrupts the running commands, as Ctrl-C in a terminal does, and the commands that the test
 * starts afterwards. Returns when the test has ended, or when no command has lived for a while,
 * because the test then waits for something that will not come.
 */
function endCommands(isUnderWay: () => boolean): Promise<true> {
  let before: readonly number[] = [];
  let quietLooks = 0;
  return waitFor({ what: "commands to end", deadlineMs: endWithinMs, everyMs: 50 }, () => {
    if (!isUnderWay()) return Promise.resolve(true);
    const now = commandsBelow(process.pid);
    for (const pid of now) if (!before.includes(pid)) signalProcess(pid, "SIGINT");
    quietLooks = now.some((pid) => before.includes(pid)) ? 0 : quietLooks + 1;
    before = now;
    return Promise.resolve(quietLooks > enoughLooks ? true : undefined);
  });
}

function commandsBelow(root: number): readonly number[] {
  const all = processes();
  const below = (parent: number): readonly number[] =>
    all
      .filter((one) => one.parent === parent)
      .flatMap((one) => (command.test(one.command) ? [one.pid] : below(one.pid)));
  return below(root);
}
