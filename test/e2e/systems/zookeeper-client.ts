import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { attempt } from "../../../scripts/command";

/** The pause between two writes, which leaves the processors to the cluster. */
const writeEveryMs = 50;
const refusal = /^(KeeperErrorCode|Not connected|Node does not exist|Insufficient permission)/;

export interface ClientOptions {
  readonly image: string;
  /** Nodes of the cluster, which know the members' names. */
  readonly nameServers: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly secrets: Readonly<Record<string, string>>;
}

/** One session of ZooKeeper's own shell. It runs outside the lab, so it outlives every host. */
export class ZooKeeperClient {
  readonly #name = `covey-test-zookeeper-${randomUUID()}`;
  readonly #secrets = mkdtempSync(join(tmpdir(), "covey-zookeeper-"));
  readonly #shell: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<unknown>;
  #onLine: (line: string) => void = () => undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor({ image, nameServers, env, secrets }: ClientOptions) {
    for (const [name, value] of Object.entries(secrets))
      writeFileSync(join(this.#secrets, name), value);
    this.#shell = spawn("docker", [
      ...["run", "--rm", "--interactive", "--name", this.#name, "--network", "host"],
      ...["--volume", `${this.#secrets}:/run/secrets:ro`, "--dns-option", "timeout:1"],
      ...nameServers.flatMap((address) => ["--dns", address]),
      ...Object.entries(env).flatMap(([name, value]) => ["--env", `${name}=${value}`]),
      ...[image, "sh", "-c", 'exec zkCli.sh -server "$ZOOKEEPER_CONNECT" 2>&1'],
    ]);
    this.#ended = once(this.#shell, "close");
    this.#shell.stdin.on("error", () => undefined);
    createInterface(this.#shell.stdout).on("line", (line) => this.#onLine(line));
  }

  /** Sends a command. Resolves to the first line that matches `answer`, or to the refusal. */
  ask(command: string, answer: RegExp): Promise<string> {
    const asked = this.#queue.then(() => {
      const answered = new Promise<string>((resolve) => {
        this.#onLine = (line) => {
          if (answer.test(line) || refusal.test(line)) resolve(line);
        };
      });
      this.#shell.stdin.write(`${command}\n`);
      return Promise.race([answered, this.#ended.then(() => "the client has ended")]);
    });
    this.#queue = asked;
    return asked;
  }

  create(words: string): Promise<string> {
    return this.ask(`create ${words}`, /^Created /);
  }

  async close(): Promise<void> {
    await attempt("docker", ["rm", "--force", "--volumes", this.#name]);
    this.#shell.kill();
    await this.#ended;
    rmSync(this.#secrets, { recursive: true, force: true });
  }
}

/** Creates one node after the other below `parent`, and notes those that ZooKeeper confirms. */
export class Writer {
  readonly confirmed: string[] = [];
  /** The longest time between two confirmations, since `takeLongestPauseMs`. */
  #longestPauseMs = 0;
  #isStopped = false;
  readonly #writing: Promise<void>;

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly parent: string,
  ) {
    this.#writing = this.#write();
  }

  /** The confirmed nodes that the client's server does not have. */
  async missing(): Promise<string[]> {
    const expected = [...this.confirmed];
    const listed = await this.client.ask(`ls ${this.parent}`, /^\[(n\d+(, )?)*\]$/);
    const found = new Set(listed.slice(1, -1).split(", "));
    return expected.filter((name) => !found.has(name));
  }

  takeLongestPauseMs(): number {
    const longest = this.#longestPauseMs;
    this.#longestPauseMs = 0;
    return longest;
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#writing;
  }

  async #write(): Promise<void> {
    let confirmedAtMs = performance.now();
    for (let number = 0; !this.#isStopped; number++) {
      const path = `${this.parent}/n${number}`;
      if ((await this.client.create(path)) === `Created ${path}`) {
        this.confirmed.push(`n${number}`);
        this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - confirmedAtMs);
        confirmedAtMs = performance.now();
      }
      await sleep(writeEveryMs);
    }
  }
}
