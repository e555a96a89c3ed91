import { Resolver } from "node:dns/promises";
import { setTimeout as sleep } from "node:timers/promises";

const pauseMs = 10;
/** The default of glibc and musl. */
const timeoutMs = 5000;
const repeatAfterMs = 100;
/** Both libraries ask again after these, but not after "no such name". */
const unanswered = ["ECONNREFUSED", "ETIMEOUT", "ESERVFAIL"];

/** Asks name servers for a name until it is stopped. An unanswered question is repeated once. */
export class Questions {
  /** Wrong answers, and questions that stayed unanswered twice. */
  readonly failures: string[] = [];
  /** Why each repeated question was repeated. */
  readonly repeated: string[] = [];
  answered = 0;
  private going = true;
  private readonly clients: Promise<void>[];

  constructor(
    servers: readonly string[],
    private readonly name: string,
  ) {
    this.clients = servers.map((server) => this.client(server));
  }

  /** Resolves after at least this many further answers. */
  async flow(more: number): Promise<void> {
    const goal = this.answered + more;
    while (this.answered < goal && this.failures.length === 0) await sleep(pauseMs);
  }

  async stop(): Promise<void> {
    this.going = false;
    await Promise.all(this.clients);
  }

  private async client(server: string): Promise<void> {
    while (this.going) {
      let fault = await this.ask(server);
      if (fault !== undefined && unanswered.includes(fault)) {
        this.repeated.push(`${server}: ${fault}`);
        await sleep(repeatAfterMs);
        fault = await this.ask(server);
      }
      if (fault === undefined) this.answered++;
      else this.failures.push(`${new Date().toISOString()} ${server}: ${fault}`);
      await sleep(pauseMs);
    }
  }

  /** A new resolver each time, because one that has run shortens its timeout and keeps answers. */
  private async ask(server: string): Promise<string | undefined> {
    const resolver = new Resolver({ timeout: timeoutMs, tries: 1 });
    resolver.setServers([server]);
    return resolver.resolve4(this.name).then(
      () => undefined,
      (error: unknown) => (error as NodeJS.ErrnoException).code ?? String(error),
    );
  }
}
