import { randomBytes } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { dirname } from "node:path/posix";
import { temporaryPrefix } from "../connection";
import type {
  CommandResult,
  Connection,
  FoundProcess,
  InterfaceAddress,
  ListeningPort,
  Platform,
} from "../connection";
import { DockerEngine } from "../engine";
import type { Engine } from "../engine";
import { InstallError, reasonOf } from "../install-error";
import { findListener, parseAddresses } from "../network/proc-net";
import { newBoundary, splitAt } from "./boundary";
import { PackedFiles } from "./packed-files";
import { withVariables } from "./quoting";
import scripts from "./scripts/generated.json";
import type { Shell, ShellResult, ShellRun } from "./shell";

/** A script exits with this code, `$MISSING`, if its file, program or process does not exist. */
const missingCode = 66;
const quickMs = 30_000;
const outputBytesMax = 32 * 1024 * 1024;
const architectures: Readonly<Record<string, string>> = {
  x86_64: "x64",
  amd64: "x64",
  aarch64: "arm64",
  arm64: "arm64",
};

interface Facts {
  readonly platform: Platform;
  readonly canGunzip: boolean;
}

/** The slowest expected link, for the deadline of an upload beyond `quickMs`. */
const uploadBytesPerMs = 100;

/** Shared by all machines, because they often receive the same files. */
const packedFiles = new PackedFiles();

export interface ShellOptions {
  /** Compress files that are sent, if the machine can decompress them. Default true. */
  readonly compress?: boolean;
}

/**
 * A connection to a machine that needs only a POSIX shell. Each script is a named step with a
 * deadline, and its error contains the machine's message. The scripts run in dash and BusyBox.
 * Secrets reach them on standard input, because every user of the machine can read arguments.
 */
export class ShellConnection implements Connection {
  readonly description: string;
  readonly #engines = new Map<string, Engine>();
  #facts: Promise<Facts> | undefined;

  constructor(
    private readonly shell: Shell,
    private readonly options: ShellOptions = {},
  ) {
    this.description = shell.description;
  }

  async makeDirectory(path: string, mode: number): Promise<void> {
    const args = [path, octal(mode), octal(0o777 & ~mode)];
    const script = 'umask "$3" && mkdir -p "$1" && chmod "$2" "$1"';
    await this.#complete(`make the directory ${path}`, script, args);
  }

  async list(path: string): Promise<readonly string[] | undefined> {
    const result = await this.#findBy(`list ${path}`, scripts.list, [path]);
    return result?.stdout.toString("utf8").split("\0").slice(0, -1);
  }

  async writeFile(path: string, content: string | Buffer, mode: number): Promise<void> {
    const bytes = Buffer.byteLength(content);
    const args = [path, octal(mode), temporaryBeside(path), String(bytes), "cat"];
    await this.#complete(`write ${path}`, scripts.write, args, { stdin: content });
  }

  async copyIn(localPath: string, path: string, mode: number): Promise<void> {
    const step = `copy ${localPath} to ${path}`;
    const size = await stat(localPath).then(
      (found) => found.size,
      (error: unknown) => this.#fail(step, reasonOf(error)),
    );
    const packed = this.options.compress !== false && (await this.#knownFacts()).canGunzip;
    const args = [path, octal(mode), temporaryBeside(path), String(size)];
    await this.#complete(step, scripts.write, [...args, packed ? "gunzip" : "cat"], {
      stdin: packed ? packedFiles.read(localPath) : createReadStream(localPath),
      deadlineMs: quickMs + Math.ceil(size / uploadBytesPerMs),
    });
  }

  placeProgram(localPath: string, path: string): Promise<void> {
    return this.copyIn(localPath, path, 0o755);
  }

  removeProgram(path: string): Promise<void> {
    return this.remove(path);
  }

  async readFile(path: string): Promise<string | undefined> {
    return (await this.readFiles([path]))[0];
  }

  async readFiles(paths: readonly string[]): Promise<readonly (string | undefined)[]> {
    if (paths.length === 0) return [];
    const step = `read ${paths.join(", ")}`;
    const boundary = newBoundary();
    const { stdout } = await this.#complete(step, scripts.read, [boundary, ...paths]);
    const parts = splitAt(stdout, boundary);
    // A file's text precedes its boundary; the first byte after the boundary says whether the file
    // exists.
    const texts = parts.slice(0, -1).map((part, index) => {
      const found = parts[index + 1]?.subarray(0, 1).toString() === "y";
      const text = index === 0 ? part : part.subarray(1);
      return found ? text.toString("utf8") : undefined;
    });
    if (texts.length !== paths.length) return this.#fail(step, "its answer is incomplete");
    return texts;
  }

  async readTail(path: string, bytes: number): Promise<string | undefined> {
    const args = [path, String(bytes)];
    const result = await this.#findBy(`read ${path}`, scripts.tail, args);
    return result?.stdout.toString("utf8");
  }

  async digest(path: string): Promise<string | undefined> {
    return (await this.digests([path]))[0];
  }

  async digests(paths: readonly string[]): Promise<readonly (string | undefined)[]> {
    if (paths.length === 0) return [];
    const step = `read ${paths.join(", ")}`;
    const { stdout } = await this.#complete(step, scripts.digest, paths);
    const lines = stdout.toString().split("\n").slice(0, -1);
    if (lines.length !== paths.length || !lines.every((line) => /^([0-9a-f]{64})?$/.test(line)))
      return this.#fail(step, "its answer is not a list of SHA-256 sums");
    return lines.map((line) => (line === "" ? undefined : line));
  }

  async remove(path: string): Promise<void> {
    await this.#complete(`remove ${path}`, 'rm -rf "$1"', [path]);
  }

  async removeEmpty(path: string): Promise<boolean> {
    const { code } = await this.#execute(`remove ${path}`, 'rmdir "$1" 2> /dev/null', [path]);
    return code === 0;
  }

  async isExecutable(path: string): Promise<boolean> {
    const { code } = await this.#execute(`look at ${path}`, '[ -f "$1" ] && [ -x "$1" ]', [path]);
    return code === 0;
  }

  async findProgram(name: string): Promise<string | undefined> {
    const result = await this.#findBy(`look for ${name}`, scripts["find-program"], [name]);
    return result?.stdout.toString("utf8");
  }

  async run(
    command: string,
    args: readonly string[],
    deadlineMs = quickMs,
  ): Promise<CommandResult> {
    const all = [command, ...args];
    const result = await this.#execute(`run ${command}`, 'exec "$@"', all, { deadlineMs });
    return { ...result, stdout: result.stdout.toString("utf8") };
  }

  async spawnDetached(command: string, args: readonly string[], directory: string): Promise<void> {
    await this.#complete(`start ${command}`, scripts.spawn, [directory, command, ...args]);
  }

  async findByCommandLine(text: string): Promise<readonly FoundProcess[]> {
    const boundary = newBoundary();
    const step = "look for processes";
    const { stdout } = await this.#complete(step, scripts["find-processes"], [boundary, text]);
    return splitAt(stdout, boundary)
      .slice(0, -1)
      .map((part) => {
        const [pid, ...words] = part.toString("utf8").replace(/\0$/, "").split("\0");
        return { pid: Number(pid), words };
      });
  }

  async signal(pid: number, signal: "TERM" | "KILL"): Promise<boolean> {
    const script = `kill -s "$2" "$1" 2> /dev/null || { [ -d "/proc/$1" ] || exit "$MISSING"; kill -s "$2" "$1"; }`;
    const result = await this.#findBy(`signal process ${pid}`, script, [String(pid), signal]);
    return result !== undefined;
  }

  async addresses(): Promise<readonly InterfaceAddress[]> {
    const step = "read the machine's addresses";
    const { stdout } = await this.#complete(step, scripts.addresses, []);
    return parseAddresses(stdout.toString());
  }

  async whyPortsTaken(
    address: string,
    ports: readonly ListeningPort[],
  ): Promise<readonly (string | undefined)[]> {
    const step = `look who listens at ${address}`;
    const boundary = newBoundary();
    const { stdout } = await this.#complete(step, scripts.listeners, [boundary]);
    const [own = "", tcp = "", udp = ""] = splitAt(stdout, boundary).map(String);
    const isOwn =
      address.startsWith("127.") || parseAddresses(own).some((one) => one.address === address);
    return ports.map(({ port, protocol }) =>
      isOwn
        ? findListener(protocol === "tcp" ? tcp : udp, address, port, protocol)
        : `the machine does not have the address ${address}`,
    );
  }

  async cacheDirectory(): Promise<string> {
    const step = "look for the cache directory";
    const script =
      'case ${XDG_CACHE_HOME:-} in /*) printf %s "$XDG_CACHE_HOME" ;; *) printf %s "${HOME:-/root}/.cache" ;; esac';
    return (await this.#complete(step, script, [])).stdout.toString("utf8");
  }

  async platform(): Promise<Platform> {
    return (await this.#knownFacts()).platform;
  }

  engine(socket: string): Engine {
    const known = this.#engines.get(socket);
    if (known) return known;
    const engine = new DockerEngine(socket, () => this.shell.dialSocket(socket));
    this.#engines.set(socket, engine);
    return engine;
  }

  /** Asked once per connection. */
  #knownFacts(): Promise<Facts> {
    this.#facts ??= this.#askFacts().catch((error: unknown) => {
      this.#facts = undefined;
      throw error;
    });
    return this.#facts;
  }

  async #askFacts(): Promise<Facts> {
    const script = "uname -s && uname -m && if command -v gunzip > /dev/null; then echo gunzip; fi";
    const { stdout } = await this.#complete("identify the machine", script, []);
    const [os = "", machine = "", packer] = stdout.toString().split("\n");
    return {
      platform: { os: os.toLowerCase(), arch: architectures[machine] ?? machine },
      canGunzip: packer === "gunzip",
    };
  }

  /** undefined: the script did not find its file, program or process. */
  async #findBy(
    step: string,
    script: string,
    args: readonly string[],
  ): Promise<ShellResult | undefined> {
    const result = await this.#execute(step, withVariables(script, { MISSING: missingCode }), args);
    return result.code === missingCode ? undefined : this.#ended(step, result);
  }

  async #complete(
    step: string,
    script: string,
    args: readonly string[],
    more: Partial<ShellRun> = {},
  ): Promise<ShellResult> {
    return this.#ended(step, await this.#execute(step, script, args, more));
  }

  #execute(
    step: string,
    script: string,
    args: readonly string[],
    more: Partial<ShellRun> = {},
  ): Promise<ShellResult> {
    const limits = { deadlineMs: quickMs, maxOutputBytes: outputBytesMax };
    return this.shell.run(script, args, { step, ...limits, ...more });
  }

  #ended(step: string, result: ShellResult): ShellResult {
    if (result.code === 0) return result;
    const said = result.stderr.trim();
    return this.#fail(step, said === "" ? `it ended with code ${result.code}` : said);
  }

  #fail(step: string, why: string): never {
    throw new InstallError(step, `${step} on ${this.description}: ${why}`);
  }
}

function temporaryBeside(path: string): string {
  return `${dirname(path)}/${temporaryPrefix}${randomBytes(6).toString("hex")}`;
}

function octal(mode: number): string {
  return `0${mode.toString(8)}`;
}
