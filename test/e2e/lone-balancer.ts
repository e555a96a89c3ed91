/** A load balancer without a cluster: its container, and a name server in place of Consul. */
import { spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { balancerStatus, certificateSecrets, secretsDirectory } from "@covey/agent/contract";
import type { ExecSession, TaskExec } from "../../agent/src/ports/task-exec";
import { usersSecret } from "../../provider/src/resources/load-balancer/balancing";
import type { Balancing } from "../../provider/src/resources/load-balancer/balancing";
import { usersConfig } from "../../provider/src/resources/load-balancer/guards";
import { haproxyConfig } from "../../provider/src/resources/load-balancer/haproxy-config";
import { haproxyProgram } from "../../provider/src/resources/load-balancer/haproxy-program";
import { keptVariables } from "../../provider/src/resources/load-balancer/kept-attributes";
import { ownCertificateSecret } from "../../provider/src/resources/load-balancer/own-certificates";
import { requestLogVariables } from "../../provider/src/resources/load-balancer/request-log";
import { attempt, run } from "../../scripts/command";
import { waitFor } from "../../scripts/wait";
import { ask } from "./traffic";

const statusPort = 8099;
const headerBytes = 12;
const noSuchName = 3;

/** The ports of each service's instances, in the order of DNS answers. */
type Services = Readonly<Record<string, readonly number[]>>;

interface Setting {
  readonly image: string;
  /** Where the load balancer and its name server listen. */
  readonly address: string;
  /** Where all instances listen. */
  readonly serversAt: string;
  readonly services: Services;
  readonly balancing: Balancing;
}

export class LoneBalancer {
  readonly #names = createSocket("udp4");
  readonly #secrets = mkdtempSync(join(tmpdir(), "covey-balancer-"));
  #container: string | undefined;

  constructor(private readonly setting: Setting) {}

  /** Runs commands in its container, as its node's agent would. */
  readonly exec: TaskExec = {
    has: () => Promise.resolve(true),
    start: (_, { command }, signal) => {
      const words = ["exec", "--interactive", this.#container ?? "", ...command];
      const child = spawn("docker", words, { signal, stdio: ["pipe", "pipe", "inherit"] });
      child.on("error", () => undefined);
      const output = child.stdout.map((data: Buffer) => ({ stream: "stdout", data }));
      const write = (data: Uint8Array) => Promise.resolve(void child.stdin.write(data));
      return Promise.resolve({ output, write } as unknown as ExecSession);
    },
  };

  /**
   * Resolves when it listens.
   * @param running is called as soon as its container runs
   */
  async start(running?: () => Promise<void>): Promise<void> {
    const { address, balancing } = this.setting;
    this.#names.on("message", (question, from) =>
      this.#names.send(answerTo(question, this.setting), from.port, from.address),
    );
    await once(this.#names.bind(53, address), "listening");
    writeFileSync(join(this.#secrets, usersSecret), usersConfig(balancing));
    writeFileSync(join(this.#secrets, certificateSecrets.thumbprint), "thumbprint");
    for (const [index, own] of (balancing.https?.certificates ?? []).entries())
      writeFileSync(join(this.#secrets, ownCertificateSecret(index)), own.certificate + own.key);
    const id = (await run("docker", this.#runArguments())).trim();
    this.#container = id;
    await running?.();
    await waitFor({ what: "the load balancer", deadlineMs: 60_000 }, () =>
      ask({ host: address, port: statusPort, path: "/healthz" }),
    ).catch(async (cause: unknown) => {
      throw new Error((await attempt("docker", ["logs", id])).stderr, { cause });
    });
  }

  /** HAProxy's statistics, as the master reads them. */
  async figures(): Promise<string> {
    const asked = { path: balancerStatus.figuresPath, headers: { authorization: "Bearer token" } };
    return (await ask({ host: this.setting.address, port: statusPort, ...asked })).text;
  }

  log(): Promise<string> {
    return run("docker", ["logs", this.#container ?? ""]);
  }

  /** HAProxy stops listening, and ends after its open requests. */
  async stopSoftly(): Promise<void> {
    await run("docker", ["kill", "--signal", "USR1", this.#container ?? ""]);
  }

  async remove(): Promise<void> {
    if (this.#container) await run("docker", ["rm", "--force", this.#container]);
    this.#names.close();
    rmSync(this.#secrets, { recursive: true, force: true });
  }

  #runArguments(): string[] {
    const { image, address, balancing } = this.setting;
    const environment = {
      HAPROXY_CONFIG: haproxyConfig(balancing),
      HAPROXY_DRAIN_MS: balancing.drain_ms,
      HOST: address,
      PORT_STATUS: statusPort,
      COVEY_SERVICE: balancing.name,
      COVEY_TASK_ID: `${balancing.name}.1.a`,
      ...keptVariables(balancing, "token"),
      ...requestLogVariables(balancing),
    };
    return [
      ...["run", "--detach", "--network", "host", "--dns", address, "--user", "0"],
      ...["--memory", "128m", "--volume", `${this.#secrets}:${secretsDirectory}:ro`],
      ...Object.entries(environment).flatMap(([key, value]) => ["--env", `${key}=${value}`]),
      ...["--entrypoint", "sh", image, "-c", haproxyProgram],
    ];
  }
}

/** Answers `_NAME._tcp.service.consul` as Consul does: SRV records, and their hosts' addresses. */
function answerTo(question: Buffer, { services, serversAt }: Setting): Buffer {
  const asked = question.subarray(headerBytes, question.indexOf(0, headerBytes) + 5);
  const ports = services[asked.toString("latin1", 2, 1 + asked.readUInt8(0))] ?? [];
  const host = [4, ...Buffer.from("node"), 6, ...Buffer.from("consul"), 0];
  const toQuestion = [0xc0, headerBytes];
  const records = [
    ...ports.map((port) => record(toQuestion, 33, [0, 1, 0, 1, port >> 8, port & 255, ...host])),
    ...ports.map(() => record(host, 1, serversAt.split(".").map(Number))),
  ];
  const code = ports.length > 0 ? 0 : noSuchName;
  const flagsAndCounts = Buffer.from([0x85, code, 0, 1, 0, ports.length, 0, 0, 0, ports.length]);
  return Buffer.concat([question.subarray(0, 2), flagsAndCounts, asked, ...records]);
}

/** RFC 1035, 4.1.3. */
function record(name: readonly number[], type: number, data: readonly number[]): Buffer {
  return Buffer.from([...name, 0, type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data]);
}
