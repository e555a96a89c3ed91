import { join } from "node:path";
import { Command } from "commander";
import { registerCommands } from "../../src/cli/commands";
import { compatCommands } from "../../src/compat/commands";
import type { Workbench } from "../../src/cli/init/workbench";
import type { Terminal } from "../../src/cli/terminal";

/** A folder in memory in which a user types `covey init`. */
export class ProjectFolder {
  readonly path = "/home/me/My Shop";
  /** File contents by absolute path. */
  files: Record<string, string> = {};
  env: Record<string, string> = { PATH: "/bin", HOME: "/home/me", SSH_AUTH_SOCK: "/agent" };
  nodeVersion = "26.15.1";
  system = "linux";
  isRoot = true;
  isInteractive = false;
  /** Answers for the machines. By default each has the address by which it is named. */
  login: Workbench["ssh"] = (words) =>
    Promise.resolve({ stdout: `2: eth0 inet ${words.at(-3)}/24`, stderr: "" });
  /** The output of `ssh -G` besides the typed options. undefined: ssh is not installed. */
  ssh: Record<string, string> | undefined = {};
  /** Addresses of other machines by name. */
  addresses: Record<string, string> = {};
  ownAddresses: readonly string[] = ["127.0.0.1"];
  /** The commands that were run. */
  readonly ran: string[] = [];
  /** The exit code of the next command. */
  exitCode = 0;
  /** Why nothing can be written. */
  writeFault: string | undefined;

  constructor() {
    this.files["/bin/terraform"] = "";
    this.files["/var/run/docker.sock"] = "";
  }

  /** The names of the project's own files. */
  get names(): string[] {
    return this.#below(this.path);
  }

  text(name: string): string {
    return this.files[join(this.path, name)] ?? "";
  }

  put(name: string, text: string): void {
    this.files[join(this.path, name)] = text;
  }

  async init(...words: string[]): Promise<{ code: number; out: string; error: string }> {
    const shown = { code: 0, out: "", error: "" };
    const terminal: Terminal = {
      env: this.env,
      folder: this.path,
      out: (text) => (shown.out += text),
      error: (text) => (shown.error += text),
      readFile: (path) => this.#read(path),
      listFolder: (path) => [...new Set(this.#below(path).map((one) => one.split("/")[0]!))],
      outputOf: (_program, options) => this.#sshSettings(options),
      exit: (code) => {
        throw Object.assign(new Error("exit"), { exit: code });
      },
    };
    const program = new Command("covey");
    registerCommands(program, compatCommands, { terminal, workbench: this.#workbench() });
    try {
      await program.parseAsync(["init", ...words], { from: "user" });
    } catch (error) {
      const { exit, message } = error as { readonly exit?: number; readonly message: string };
      shown.code = exit ?? 1;
      if (exit === undefined) shown.error += message;
    }
    return shown;
  }

  #workbench(): Workbench {
    return {
      nodeVersion: this.nodeVersion,
      system: this.system,
      isRoot: this.isRoot,
      isInteractive: this.isInteractive,
      ssh: this.login,
      exists: (path) => path in this.files,
      write: (files) => {
        if (this.writeFault !== undefined) throw new Error(this.writeFault);
        Object.assign(this.files, files);
      },
      run: (words) => {
        this.ran.push(words.join(" "));
        return Promise.resolve(this.exitCode);
      },
      addresses: () => this.ownAddresses,
      addressOf: (name) => Promise.resolve(this.addresses[name]),
    };
  }

  #read(path: string): string {
    const text = this.files[path];
    if (text === undefined) throw Object.assign(new Error("ENOENT"), { code: "ENOENT" });
    return text;
  }

  #below(folder: string): string[] {
    return Object.keys(this.files)
      .filter((path) => path.startsWith(`${folder}/`))
      .map((path) => path.slice(folder.length + 1));
  }

  /** Merges settings as ssh does: typed options, then the configuration, then the defaults. */
  #sshSettings(options: readonly string[]): string {
    if (!this.ssh) throw Object.assign(new Error("ENOENT"), { code: "ENOENT" });
    const host = options.at(-1)!;
    const typed = (option: string, key: string): string[] =>
      options.includes(option) ? [`${key} ${options[options.indexOf(option) + 1]}`] : [];
    const keys = ["~/.ssh/id_rsa", "~/.ssh/id_ed25519"].map((file) => `identityfile ${file}`);
    const configured = this.ssh[host]?.split("\n") ?? [];
    return [
      ...typed("-l", "user"),
      ...typed("-p", "port"),
      ...configured,
      ...[`hostname ${host}`, "user root", "port 22"],
      ...(configured.some((line) => line.startsWith("identityfile")) ? [] : keys),
    ].join("\n");
  }
}
