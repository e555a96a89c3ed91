import { type ChildProcessByStdio, spawn } from "node:child_process";
import type { Readable, Writable } from "node:stream";
import { firewall } from "../../model/node/firewall";
import scripts from "./generated.json";

type Shell = ChildProcessByStdio<Writable, Readable, null>;

const machine = {
  path: firewall.path as string,
  legacyTables: "/proc/net/ip_tables_names",
  deadlineMs: 30_000,
  maxLength: 32 * 1024 * 1024,
};

/**
 * Lists the rules of nftables and of legacy iptables, as far as the agent can read them. A small
 * shell stays and starts the programs, because each fork of the agent itself costs it a page fault for
 * every page that it writes afterwards. The shell ends with its input, so also when the agent is killed.
 */
export class RuleLister {
  private shell: Shell | undefined;
  private last: Promise<unknown> = Promise.resolve();
  private isStopped = false;

  constructor(private readonly options = machine) {}

  /** Never rejects. Empty: there are no rules that it may read. undefined: they exceed a limit. */
  list(): Promise<string | undefined> {
    return (this.last = this.last.then(() => this.ask()).catch(() => undefined));
  }

  stop(): void {
    this.isStopped = true;
    this.end();
  }

  private ask(): Promise<string | undefined> | undefined {
    if (this.isStopped) return undefined;
    const shell = (this.shell ??= this.start());
    return new Promise((resolve) => {
      let text = "";
      const done = (listing: string | undefined): void => {
        clearTimeout(deadline);
        shell.off("close", fail).stdout.off("data", hear);
        resolve(listing);
      };
      const fail = (): void => {
        this.end();
        done(undefined);
      };
      const hear = (more: string): void => {
        text += more;
        if (text.length > this.options.maxLength) fail();
        else if (more.endsWith("\0")) done(text.slice(0, -1));
      };
      shell.once("close", fail).stdout.on("data", hear);
      const deadline = setTimeout(fail, this.options.deadlineMs);
      shell.stdin.write("\n");
    });
  }

  private start(): Shell {
    const { path, legacyTables } = this.options;
    const shell = spawn("/bin/sh", ["-c", scripts["list-rules"], "list-rules", legacyTables], {
      env: { PATH: path },
      stdio: ["pipe", "pipe", "ignore"],
      // In a group of its own, so that a program which hangs can be killed with it.
      detached: true,
    });
    // `close` follows either error.
    shell.on("error", () => undefined).stdin.on("error", () => undefined);
    shell.stdout.setEncoding("utf8");
    return shell.once("exit", () => {
      if (this.shell === shell) this.end();
    });
  }

  private end(): void {
    const pid = this.shell?.pid;
    this.shell = undefined;
    try {
      if (pid !== undefined) process.kill(-pid, "SIGKILL");
    } catch {
      // The group has no process left.
    }
  }
}
