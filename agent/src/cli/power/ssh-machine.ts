import { once } from "node:events";
import { describeEndpoint, type SshConnection, tailOf } from "../../client/index";
import { errorMessage, type SshServer } from "../../contract/index";
import scripts from "./generated.json";
import type { Machine } from "./site";

/** For a login and a command. */
const answersWithinMs = 30_000;

interface Ran {
  /** undefined: the connection ended before the command did. */
  readonly code: number | undefined;
  readonly out: string;
  readonly said: string;
}

/** Runs `machine.sh` over SSH, by sudo unless the user is root. */
export class SshMachine implements Machine {
  readonly isBehindJump: boolean;

  constructor(
    private readonly cluster: string,
    private readonly server: SshServer,
    private readonly connection: SshConnection,
  ) {
    this.isBehindJump = server.jump !== undefined;
  }

  async isRebooted(): Promise<boolean> {
    const { out } = this.#succeeded(await this.#run("look"));
    return /^rebooted$/m.test(out);
  }

  async forgetReboot(): Promise<void> {
    this.#succeeded(await this.#run("forget"));
  }

  async goDown(how: "reboot" | "poweroff"): Promise<void> {
    const ran = await this.#run(how);
    // A machine that goes down may end the session first.
    if (ran.code !== undefined) this.#succeeded(ran);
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

  async #run(verb: string): Promise<Ran> {
    const { connection, server } = this;
    const signal = AbortSignal.timeout(answersWithinMs);
    const shell = server.user === "root" ? "sh" : "sudo -n -- sh";
    const { link, sessions } = await connection.open(signal);
    const release = link.hold();
    try {
      const { channel, exit } = await sessions.open(`${shell} -s ${verb} ${this.cluster}`, signal);
      const [out, errors] = [tailOf(channel), tailOf(channel.stderr)];
      channel.end(scripts.machine);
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
