import type { CommandResult, Connection } from "../connection";
import { InstallError } from "../install-error";
import type { NodeName } from "../network/node-network";
import type { NodePaths } from "../install/node-paths";
import { unitOwner } from "../keep-running/systemd-unit";
import { KeyedMutex } from "../keyed-mutex";
import {
  cronFile,
  crontabLine,
  entryName,
  isEntryOf,
  openrcScript,
  sysvScript,
} from "./boot-texts";
import { withEntry, withoutEntry } from "./crontab";
import scripts from "./generated.json";

const callDeadlineMs = 60_000;
const kinds = ["openrc", "sysv", "cron.d", "crontab", "none"] as const;

/** The mechanism that starts the node when its machine boots. `none`: only the next apply does. */
export type BootKind = (typeof kinds)[number];

/** The functions of entry.sh. */
type Action = "find_init" | "read_crontab" | `${"add_to" | "remove_from"}_${"openrc" | "sysv"}`;

/** Nodes on one machine share its crontab and its init's lists, so their changes take turns. */
const turns = new KeyedMutex();

/**
 * Makes the machine start a node's supervisor at boot where systemd does not. Every entry calls the
 * directory's boot.sh, which does nothing if the node already runs, so an extra entry is harmless.
 */
export class BootEntry {
  readonly #name: string;
  readonly #initFile: string;
  readonly #cronFile: string;

  constructor(
    private readonly connection: Connection,
    private readonly paths: NodePaths,
    private readonly node: NodeName,
  ) {
    this.#name = entryName(node);
    this.#initFile = `/etc/init.d/${this.#name}`;
    this.#cronFile = `/etc/cron.d/${this.#name}`;
  }

  /**
   * Creates or updates the entry, with the best mechanism that the machine has.
   * @throws InstallError if the machine refuses, or if the entry's name is taken by someone else
   */
  async ensure(): Promise<BootKind> {
    const { bootScript: boot } = this.paths;
    await this.#write(boot, scripts.boot, 0o700);
    return this.#inTurn(async () => {
      const kind = await this.#find();
      if (kind === "openrc" || kind === "sysv") {
        const text = kind === "openrc" ? openrcScript : sysvScript;
        await this.#writeEntry(this.#initFile, text(this.node, boot), 0o755);
        await this.#do("have the machine's init start the node", `add_to_${kind}`);
      } else if (kind === "cron.d") {
        await this.#writeEntry(this.#cronFile, cronFile(this.node, boot), 0o644);
      } else if (kind === "crontab") {
        await this.#changeCrontab((text) => withEntry(text, this.node, crontabLine(boot)));
      }
      return kind;
    });
  }

  /**
   * Removes every kind of entry of the node: the machine's init may have changed. Missing entries
   * are no error.
   */
  async remove(): Promise<void> {
    await this.#inTurn(async () => {
      const [init, cron] = await this.connection.readFiles([this.#initFile, this.#cronFile]);
      if (init !== undefined && isEntryOf(this.node, init)) {
        const kind = init.startsWith("#!/sbin/openrc-run\n") ? "openrc" : "sysv";
        await this.#do("have the machine's init forget the node", `remove_from_${kind}`);
        await this.connection.remove(this.#initFile);
      }
      if (cron !== undefined && isEntryOf(this.node, cron))
        await this.connection.remove(this.#cronFile);
      if ((await this.connection.findProgram("crontab")) !== undefined)
        await this.#changeCrontab((text) => withoutEntry(text, this.node));
    });
  }

  async #find(): Promise<BootKind> {
    const step = "find out what starts the machine's services";
    const said = (await this.#do(step, "find_init")).stdout.trim();
    const kind = kinds.find((one) => one === said);
    if (kind === undefined)
      throw new InstallError(
        step,
        `${step} on ${this.connection.description}: unexpected answer '${said}'`,
      );
    return kind;
  }

  async #writeEntry(path: string, text: string, mode: number): Promise<void> {
    const found = await this.connection.readFile(path);
    if (found !== undefined && !isEntryOf(this.node, found))
      throw new InstallError(
        "have the machine start the node",
        `${path} on ${this.connection.description} belongs to something else: it lacks the line '${unitOwner(this.node)}'. Give this node another name, or remove that file`,
      );
    if (found !== text) await this.connection.writeFile(path, text, mode);
  }

  async #write(path: string, text: string, mode: number): Promise<void> {
    if ((await this.connection.readFile(path)) !== text)
      await this.connection.writeFile(path, text, mode);
  }

  /**
   * Writes the new crontab to a file first, because crontab(1) reads one; a command line would show
   * the text.
   */
  async #changeCrontab(change: (text: string) => string): Promise<void> {
    const before = (await this.#do("read the crontab", "read_crontab")).stdout;
    const after = change(before);
    if (after === before) return;
    if (after === "") {
      await this.#run("remove the crontab", "crontab", ["-r"]);
      return;
    }
    const file = `${this.paths.directory}/crontab.new`;
    await this.connection.makeDirectory(this.paths.directory, 0o700);
    await this.connection.writeFile(file, after, 0o600);
    await this.#run("write the crontab", "crontab", [file]);
    await this.connection.remove(file);
  }

  #do(step: string, action: Action): Promise<CommandResult> {
    return this.#run(step, "/bin/sh", ["-c", scripts.entry, "sh", action, this.#name]);
  }

  async #run(step: string, command: string, args: readonly string[]): Promise<CommandResult> {
    const result = await this.connection.run(command, args, callDeadlineMs);
    if (result.code === 0) return result;
    throw new InstallError(
      step,
      `${step} on ${this.connection.description}: ${result.stderr.trim() || `it ended with code ${result.code}`}`,
    );
  }

  #inTurn<T>(act: () => Promise<T>): Promise<T> {
    return turns.take(this.connection.description, act);
  }
}
