import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { describeEndpoint, type SshConnection, tailOf } from "../../client/index";
import { errorMessage, type SshServer } from "../../contract/index";
import scripts from "./generated.json";
import type { Machine, PackageStep, StepState } from "./site";

/** For a login and a command. */
const answersWithinMs = 30_000;

interface Ran {
  /** undefined: the connection ended before the command did. */
  readonly code: number | undefined;
  readonly out: string;
  readonly said: string;
}

/** Runs `machine.sh` and `packages.sh` over SSH, by sudo unless the user is root. */
export class SshMachine implements Machine {
  readonly isBehindJump: boolean;
  readonly #attempt = randomUUID();

  constructor(
    private readonly run: { readonly cluster: string; readonly upgrades: boolean },
    private readonly server: SshServer,
    private readonly connection: SshConnection,
  ) {
    this.isBehindJump = server.jump !== undefined;
  }

  async isRebooted(): Promise<boolean> {
    const { out } = this.#succeeded(await this.#order("look"));
    return /^rebooted$/m.test(out);
  }

  async forgetReboot(): Promise<void> {
    this.#succeeded(await this.#order("forget"));
  }

  async goDown(how: "reboot" | "poweroff"): Promise<void> {
    const ran = await this.#order(how);
    // A machine that goes down may end the session first.
    if (ran.code !== undefined) this.#succeeded(ran);
  }

  async packages(step: PackageStep): Promise<StepState> {
    const ran = await this.#run(scripts.packages, `${step} ${this.#attempt}`);
    if (ran.code === 1) return { failure: ran.said };
    return /^done$/m.test(this.#succeeded(ran).out) ? "done" : "running";
  }

  #order(verb: string): Promise<Ran> {
    const { cluster, upgrades } = this.run;
    return this.#run(scripts.machine, `${verb} ${cluster}${upgrades ? " upgraded" : ""}`);
  }

  #succeeded(ran: Ran): Ran {
    const { code, said } = ran;
    if (code === 0) return ran;
    const name = describeEndpoint(this.server);
    if (code === undefined) throw new Error(`${name}: the connection ended`);
    const rule = /sudo/.test(said)
      ? "; the user must be root, or have sudo without a password"
      : "";
    throw new Error(`${name}: ${said || `the command ended with exit code ${code}`}${rule}`);
  }

  async #run(script: string, words: string): Promise<Ran> {
    const { connection, server } = this;
    const signal = AbortSignal.timeout(answersWithinMs);
    const shell = server.user === "root" ? "sh" : "sudo -n -- sh";
    const { link, sessions } = await connection.open(signal);
    const release = link.hold();
    try {
      const { channel, exit } = await sessions.open(`${shell} -s ${words}`, signal);
      const [out, errors] = [tailOf(channel), tailOf(channel.stderr)];
      channel.end(script);
      await once(channel, "close", { signal }).catch(() => connection.close());
      const said = errors().replaceAll(/[\p{C}\s]+/gu, " ");
      return { code: exit.code ?? undefined, out: out(), said: said.trim().slice(-300) };
    } catch (cause) {
      connection.close();
      throw new Error(`${describeEndpoint(server)}: ${errorMessage(cause)}`, { cause });
    } finally {
      release();
    }
  }
}
