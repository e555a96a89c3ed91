/** A user's project with one stack, and the commands that they type in it. */
import { copyFileSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { coveyCli } from "../../../scripts/covey";
import { endTree } from "../../../scripts/demo/processes";
import { binDir, repository } from "../../../scripts/paths";
import { projectVariables } from "../../../scripts/project-environment";
import { waitFor } from "../../../scripts/wait";
import { bothStreams, NewUser, programOnPath } from "../new-user";
import type { Outcome } from "../terraform-project";
import type { Interruption } from "./kinds";
import type { Release, Settings, Stage } from "./shop";

const deploy = "cdktf deploy";
const tools = ["covey", "cdktf", "terraform", "consul"];
const commandWithinMs = 1_200_000;

export class Project {
  readonly covey = coveyCli({ launch: (words) => this.#user.tries("covey", ...words) });
  readonly #user: NewUser;

  /** @param note gets each command with its output */
  constructor(
    private readonly stage: Stage,
    private readonly note: (text: string) => void,
    env: Readonly<Record<string, string>> = {},
  ) {
    this.#user = new NewUser({
      project: stage,
      programs: {
        ...Object.fromEntries(tools.map((name) => [name, join(binDir, name)])),
        ...Object.fromEntries(["npx", "docker"].map((name) => [name, programOnPath(name)])),
        node: process.execPath,
        tsx: join(repository, "node_modules/.bin/tsx"),
        ssh: join(__dirname, "../ssh-of-home.sh"),
        "ssh-keygen": join(__dirname, "ssh-keygen-of-home.sh"),
      },
      // `npx` must take the project's programs, and never fetch a package of their name.
      env: { ...projectVariables(), npm_config_offline: "true", npm_config_yes: "false", ...env },
      commandWithinMs,
    });
    mkdirSync(this.#at("node_modules/.bin"), { recursive: true });
    for (const name of tools)
      symlinkSync(join(binDir, name), this.#at(`node_modules/.bin/${name}`));
    cpSync(join(__dirname, "app"), this.#at("app"), { recursive: true });
    const app = `tsx ${join(__dirname, "shop-program.ts")}`;
    const config = { language: "typescript", app, projectId: stage, sendCrashReports: "false" };
    writeFileSync(this.#at("cdktf.json"), JSON.stringify(config));
    writeFileSync(this.#at("package.json"), "{}");
  }

  /** Gives the user the key that the servers accept. */
  allowSsh(keyFile: string): void {
    const at = (name: string) => join(this.#user.home, ".ssh", name);
    mkdirSync(at(""));
    copyFileSync(keyFile, at("id_ed25519"));
    writeFileSync(at("known_hosts"), "");
    const config = `IdentityFile ${at("id_ed25519")}\nUserKnownHostsFile ${at("known_hosts")}\n`;
    writeFileSync(at("config"), config);
  }

  /** Accepts the key that the server shows, in place of any earlier one. */
  async meet(address: string): Promise<void> {
    await this.#user.runs("ssh-keygen", "-R", address);
    await this.#user.runs("sh", "-c", 'ssh-keyscan -T 30 "$0" >>~/.ssh/known_hosts', address);
  }

  write(settings: Omit<Settings, "stage">, release: Release): void {
    const { code, schema, migrationSeconds, flaw = "" } = release;
    const values = { CODE: code, SCHEMA: schema, MIGRATION_SECONDS: migrationSeconds, FLAW: flaw };
    const lines = Object.entries(values).map(([name, value]) => `${name}='${value}'\n`);
    writeFileSync(this.#at("app/release"), lines.join(""));
    writeFileSync(this.#at("settings.json"), JSON.stringify({ ...settings, stage: this.stage }));
  }

  async type(command: string): Promise<Outcome> {
    const began = new Date().toISOString();
    const result = await this.#user.tries("bash", "-c", command);
    const text = bothStreams(result);
    this.note(`${began} ${this.stage}$ ${command}\n${text}\nexit code ${result.code}`);
    return { code: result.code, text };
  }

  deploy(command = deploy): Promise<Outcome> {
    return this.type(`${command} --auto-approve`);
  }

  /**
   * Deploys on a terminal, and interrupts it. The user does not wait for programs that outlive `cdktf`.
   * @param hasBegun takes the output so far
   * @returns undefined: it was interrupted, and did not end before its moment
   */
  async interruptDeploy(
    { by, at, delayMs }: Interruption,
    hasBegun: (said: string) => Promise<boolean>,
  ): Promise<Outcome | undefined> {
    const terminal = ["script", "--quiet", "--return", "--command", `${deploy} --auto-approve`];
    const { child, closed, said } = this.#user.starts([...terminal, "/dev/null"]);
    const patience = { deadlineMs: commandWithinMs, everyMs: 250 };
    const hasEnded = () => child.exitCode !== null || child.signalCode !== null;
    try {
      await waitFor(`the ${at}`, patience, async () => hasEnded() || hasBegun(said()));
      await sleep(delayMs);
      if (hasEnded()) return { code: child.exitCode ?? -1, text: said() };
      if (by === "Ctrl-C") child.stdin.write("\u0003");
      else endTree(child.pid!);
      await waitFor(`cdktf to end after ${by}`, patience, hasEnded);
      return undefined;
    } finally {
      if (!hasEnded()) endTree(child.pid!);
      await closed;
      const text = bothStreams({ code: 0, stdout: said(), stderr: "" });
      this.note(
        `${this.stage}$ ${deploy}\n${text}\n${new Date().toISOString()} ${by} in the ${at}`,
      );
    }
  }

  /** The output of the next plan. undefined: it is empty. */
  async openPlan(): Promise<string | undefined> {
    const stack = `cdktf.out/stacks/${this.stage}`;
    const { code, text } = await this.type(`terraform -chdir=${stack} plan -detailed-exitcode`);
    const gist = text.split("\n").filter((line) => /^ {2}# |Error: /.test(line));
    return code === 0 ? undefined : `${this.stage}: ${gist.join(";") || text}`;
  }

  remove(): void {
    this.#user.leave();
  }

  #at(name: string): string {
    return join(this.#user.folder, name);
  }
}
