import { spawn } from "node:child_process";
import {
  closeSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { attempt, run, type CommandResult } from "../command";
import { engine, type EngineCall } from "../engine";
import { cachedFaketime } from "../paths";
import { settled } from "../settled";
import { waitFor } from "../wait";
import { skewAgents } from "./agents";
import { removeCgroups } from "./cgroups";
import {
  dropRule,
  directions,
  fastCommand,
  fillScript,
  freeScript,
  hostInterface,
  slowCommand,
  type Direction,
} from "./faults";
import { HostDisk } from "./host-disk";
import { etcFiles, hostKeyFile, writeEtc, type HostSettings } from "./host-files";
import { HostProcesses } from "./host-processes";
import type { LabSwitch } from "./lab-switch";
import { unmountBelow } from "./mounts";
import { NetworkNamespace } from "./network-namespace";
import { greeting } from "./ssh-greeting";

/**
 * After a power cut, Docker first removes the networks of all ended containers: two seconds for
 * each on a busy machine.
 */
const answersWithinMs = 60_000;
const execWithinMs = 60_000;
/** Time for a node's tasks and its agent to end. */
const shutDownWithinMs = 90_000;

/** Like /etc/init.d/rc at runlevel 0. A failing script does not affect the others. */
const stopScript = `export RUNLEVEL=0 PREVLEVEL=2
for script in /etc/rc0.d/K*; do
  [ -x "$script" ] || continue
  "$script" stop >>/var/log/boot.log 2>&1 || echo "$script: ended with code $?" >>/var/log/boot.log
done`;
const logLines = 8;

export interface LabHostOptions {
  readonly name: string;
  readonly address: string;
  /** undefined: the host is not behind NAT. */
  readonly nat?: { readonly publicAddress: string; readonly gateway: string } | undefined;
  /** The host's own folder, with its disk, its files for /etc, and its network's file. */
  readonly folder: string;
  readonly cgroup: string;
}

/**
 * A machine of the lab with sshd and Docker and nothing else. It has its own network, processes,
 * mounts, hostname and disk. It uses the programs of the machine on which the lab runs, but writes
 * only to its own disk.
 */
export class LabHost {
  readonly disk: HostDisk;
  readonly processes: HostProcesses;
  readonly #network: NetworkNamespace;

  constructor(
    readonly options: LabHostOptions,
    readonly lan: LabSwitch,
  ) {
    this.disk = new HostDisk(this.#path("disk.img"));
    this.#network = new NetworkNamespace(this.#path("net"));
    this.processes = new HostProcesses(this.#network);
  }

  get name(): string {
    return this.options.name;
  }

  get address(): string {
    return this.options.address;
  }

  /** The address at which the machine reaches the host. */
  get publicAddress(): string {
    return this.options.nat?.publicAddress ?? this.address;
  }

  get isUp(): boolean {
    return this.processes.first() !== undefined;
  }

  /** Creates an empty disk and the host's keys. @returns the host's public key */
  async create(settings: Omit<HostSettings, "name" | "cgroup">, diskMib: number): Promise<string> {
    for (const folder of ["disk", "root", "etc/ssh"])
      mkdirSync(this.#path(folder), { recursive: true, mode: 0o700 });
    const { name, cgroup } = this.options;
    writeEtc(this.#path("etc"), etcFiles({ ...settings, name, cgroup }));
    copyFileSync(join(__dirname, "host-init.sh"), this.#path("init.sh"));
    await settled([this.#createKey(), this.disk.create(diskMib)]);
    return this.#publicKey();
  }

  /** See `Lab.erase`. @returns the host's public key */
  async erase(keyOf: LabHost | undefined): Promise<string> {
    await this.kill();
    await this.disk.erase();
    if (keyOf === undefined) await this.#createKey();
    else for (const end of ["", ".pub"]) copyFileSync(keyOf.#keyFile + end, this.#keyFile + end);
    return this.#publicKey();
  }

  /**
   * Starts the host with its old disk, and waits until sshd and Docker answer.
   * @throws Error if it is running
   */
  async boot(consul: string | undefined, signal?: AbortSignal): Promise<void> {
    if (this.isUp) throw new Error(`host ${this.name} is up already`);
    await this.kill();
    this.#network.create();
    this.lan.connect(this.#network, this.name, this.address);
    if (this.options.nat) this.lan.joinCloud(this.#network, this.name, this.options.nat.gateway);
    this.#startInit(consul ?? "");
    const options = { deadlineMs: answersWithinMs, everyMs: 25, signal };
    try {
      await waitFor({ ...options, what: `sshd of ${this.name} to answer` }, () =>
        greeting(this.publicAddress),
      );
      await waitFor({ ...options, what: `Docker of ${this.name} to answer` }, () =>
        this.engine("GET", "/version"),
      );
    } catch (error) {
      throw new Error(`host ${this.name} does not boot:\n${await this.#lastOfLogs()}`, {
        cause: error,
      });
    }
  }

  /**
   * Simulates a power cut: first removes the cable, so that no connection is closed regularly, and
   * then ends everything at once. The disk stays.
   */
  async kill(): Promise<void> {
    this.lan.disconnect(this.name);
    await this.processes.end();
    await unmountBelow(this.options.folder);
    await this.disk.released();
    await removeCgroups(this.options.cgroup);
  }

  /**
   * Like `shutdown` with a System V init: its scripts stop what they have started, and then
   * everything ends.
   */
  async shutDown(): Promise<void> {
    const [program, ...args] = this.enterCommand(["sh", "-c", stopScript]);
    await run(program, args, { deadlineMs: shutDownWithinMs });
    await this.kill();
  }

  /**
   * Simulates a power cut as other hosts see it, with half the CPU time of `kill`: the host's
   * processes are stopped, and end only with `kill`.
   */
  async silence(): Promise<void> {
    this.lan.disconnect(this.name);
    await this.processes.freeze();
  }

  freeze(): Promise<void> {
    return this.processes.freeze();
  }

  thaw(): void {
    this.processes.thaw();
  }

  /** Drops all incoming or all outgoing packets. */
  drop(direction: Direction): void {
    if (!this.#drops(direction)) this.#network.run(...dropRule("-I", direction));
  }

  /** The directions that are cut. */
  drops(): readonly Direction[] {
    return directions.filter((direction) => this.#drops(direction));
  }

  /** Undoes `drop` and `slow`. */
  heal(): void {
    for (const direction of this.drops()) this.#network.run(...dropRule("-D", direction));
    for (const undo of [
      () => this.#network.run(...fastCommand(hostInterface)),
      () => {
        this.lan.fast(this.name);
      },
    ])
      quietly(undo);
  }

  /** Limits both directions. */
  slow(mbit: number): void {
    this.#network.run(...slowCommand(hostInterface, mbit));
    this.lan.slow(this.name, mbit);
  }

  /**
   * Restarts the host's agents with a clock that is ahead by this many seconds; negative values
   * mean behind.
   */
  async skew(seconds: number): Promise<void> {
    if (!existsSync(cachedFaketime))
      throw new Error(`no ${cachedFaketime} (package libfaketime): scripts/setup fetches it`);
    const { code, stderr } = await this.exec(["sh", "-c", skewAgents(seconds)]);
    if (code !== 0) throw new Error(`the clock of ${this.name} stays as it is: ${stderr.trim()}`);
  }

  /** From its next boot on, the host runs the Docker below this `usr` instead of the machine's. */
  installDocker(usr: string): void {
    rmSync(this.#path("docker"), { force: true });
    symlinkSync(usr, this.#path("docker"));
  }

  /** Adds settings to `daemon.json`. They apply from the host's next boot on. */
  configureEngine(settings: Readonly<Record<string, unknown>>): void {
    const file = this.#path("etc/docker/daemon.json");
    const present = JSON.parse(readFileSync(file, "utf8")) as object;
    writeFileSync(file, JSON.stringify({ ...present, ...settings }));
  }

  async dockerVersion(): Promise<string> {
    return ((await this.engine("GET", "/version")) as { Version: string }).Version;
  }

  /** Stops dockerd in order, which also ends its containers and its containerd. */
  async stopEngine(): Promise<void> {
    await this.shell(
      "pkill -TERM -x dockerd; while pgrep -x dockerd >/dev/null; do sleep 0.1; done",
    );
  }

  /** Starts dockerd again after it has ended. */
  async startEngine(): Promise<void> {
    await this.shell(
      'rm -f /var/run/docker.pid; env -i PATH="$PATH" HOME=/root setsid dockerd </dev/null >>/var/log/dockerd.log 2>&1 &',
    );
  }

  /** @returns the bytes that are left */
  async fillDisk(): Promise<number> {
    return Number((await this.exec(["sh", "-c", fillScript])).stdout.trim());
  }

  async freeDisk(): Promise<void> {
    await this.exec(["sh", "-c", freeScript]);
  }

  /**
   * Runs a command as root in the host's namespaces, without SSH; works on a host that is cut off.
   */
  exec(command: readonly string[]): Promise<CommandResult> {
    const [program, ...args] = this.enterCommand(command);
    return attempt(program, args, { deadlineMs: execWithinMs });
  }

  /** As `exec`, for a script that must succeed. Resolves to its output. */
  shell(script: string): Promise<string> {
    const [program, ...args] = this.enterCommand(["sh", "-c", script]);
    return run(program, args, { deadlineMs: execWithinMs });
  }

  enterCommand(command: readonly string[]): readonly [string, ...string[]] {
    const first = this.processes.first();
    if (first === undefined)
      throw new Error(`host ${this.name} is off: \`npm run lab -- boot ${this.name}\` starts it`);
    return ["nsenter", "-t", String(first), "-m", "-u", "-i", "-n", "-p", "-r", "-w", ...command];
  }

  /** Calls the host's engine through the socket in the host's file tree. */
  engine(
    method: string,
    path: string,
    call: Omit<EngineCall, "socketPath"> = {},
  ): Promise<unknown> {
    const socketPath = this.engineSocket;
    if (socketPath === undefined) return Promise.reject(new Error(`host ${this.name} is off`));
    return engine(method, path, { ...call, socketPath });
  }

  /** undefined: the host is off. */
  get engineSocket(): string | undefined {
    const first = this.processes.first();
    return first === undefined ? undefined : `/proc/${first}/root/run/docker.sock`;
  }

  get #keyFile(): string {
    return this.#path(`etc/${hostKeyFile}`);
  }

  async #createKey(): Promise<void> {
    rmSync(this.#keyFile, { force: true });
    await run("ssh-keygen", [
      "-q",
      "-t",
      "ed25519",
      "-N",
      "",
      "-C",
      this.name,
      "-f",
      this.#keyFile,
    ]);
  }

  #publicKey(): string {
    return readFileSync(`${this.#keyFile}.pub`, "utf8").trim().split(" ").slice(0, 2).join(" ");
  }

  #startInit(consul: string): void {
    const own = ["--mount", "--uts", "--ipc", "--pid", "--fork"];
    const init = ["unshare", ...own, "sh", this.#path("init.sh"), this.options.folder, consul];
    const [program, ...args] = this.#network.command(...init);
    const log = openSync(this.#path("log"), "a");
    const child = spawn(program, args, {
      // The host outlives the process that boots it, and does not get Ctrl-C.
      detached: true,
      cwd: "/",
      // Without a proxy and the caller's variables, because a machine that boots has none.
      env: { PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", HOME: "/root" },
      stdio: ["ignore", log, log],
    });
    child.on("error", () => undefined);
    child.unref();
    closeSync(log);
  }

  #drops(direction: Direction): boolean {
    return quietly(() => this.#network.run(...dropRule("-C", direction)));
  }

  async #lastOfLogs(): Promise<string> {
    const files = ["/var/log/dockerd.log", "/var/log/sshd.log"];
    const inside = this.isUp
      ? (await this.exec(["tail", "-n", String(logLines), ...files])).stdout
      : "";
    const own = readFileSync(this.#path("log"), "utf8").trim().split("\n").slice(-logLines);
    return [...own, inside].join("\n");
  }

  #path(name: string): string {
    return join(this.options.folder, name);
  }
}

/** Returns whether the action succeeded. */
function quietly(act: () => void): boolean {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}
