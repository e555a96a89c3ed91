import { builtInFrameworks } from "../../src/frameworks/built-in";
import { Command } from "commander";
import { systemClock } from "../../src/adapters/system/clock";
import { createConsole } from "../../src/api/console/console";
import { createApi, type Api } from "../../src/api/http/api";
import { compatRoutes } from "../../src/compat/routes/compat-routes";
import { registerCommands } from "../../src/cli/commands";
import { compatCommands } from "../../src/compat/commands";
import type { Screen } from "../../src/cli/screen";
import type { Terminal } from "../../src/cli/terminal";
import type { LogSearch } from "../../src/ports/log-search";
import type { SelfTestControl } from "../../src/ports/self-test";
import { TestAuthority } from "../fakes/certificates";
import { FakeControl } from "../fakes/control";
import { MemoryDisk } from "../fakes/memory-disk";
import { noHistory } from "../../src/api/http/history-routes";
import { ScriptedOutput } from "../fakes/scripted-output";
import { silentLog } from "../fakes/silent-log";

const token = "the-token-of-this-test";

interface Certificates {
  readonly tls: Awaited<ReturnType<TestAuthority["issue"]>>;
  readonly otherCa: string;
}

/** Runs `covey ...` as a user types it, against an agent whose answers the test sets. */
export class CommandLine {
  fake = new FakeControl();
  output = new ScriptedOutput();
  /** The environment variables that describe the connection. */
  env: Record<string, string> = {};
  /** Other files on this machine by path. The value undefined stands for an unreadable file. */
  files: Record<string, string | undefined> = {};
  /** The output of `terraform state pull` by folder. */
  pulled: Record<string, string> = {};
  /** Whether input and output are a terminal, and what is typed there. */
  typed: string[] | undefined;
  /** Called with each piece of output of a task, and with each sentence on stderr. */
  onShown: (text: string) => void = () => undefined;
  /** Acts like Ctrl-C. */
  interrupt: () => void = () => undefined;
  #api: Api | undefined;

  private constructor(
    private readonly address: string,
    private readonly certificates: Certificates,
  ) {}

  /** `address`: a loopback address that no other test uses. */
  static async at(address: string): Promise<CommandLine> {
    const tls = await (await TestAuthority.make()).issue("n1", address);
    return new CommandLine(address, { tls, otherCa: (await TestAuthority.make("other")).ca });
  }

  /** Starts a new agent without any answers set. */
  async start({
    ...more
  }: {
    selfTest?: SelfTestControl;
    logSearch?: LogSearch;
  } = {}): Promise<void> {
    const { address, certificates } = this;
    const fake = new FakeControl();
    fake.knownMaster = { name: "n1", address, api: `https://${address}:7440` };
    Object.assign(this, { typed: undefined, onShown: () => undefined });
    const output = new ScriptedOutput();
    const control = (): ReturnType<FakeControl["control"]> => fake.control();
    const ofConsole = {
      clock: systemClock,
      disk: new MemoryDisk(systemClock),
      files: () => new Map(),
    };
    const api = createApi({
      clock: systemClock,
      frameworks: builtInFrameworks,
      extension: compatRoutes({}),
      control,
      token,
      tls: certificates.tls,
      log: silentLog,
      output,
      history: { ...noHistory, stats: () => Promise.resolve(output.stats("n1")) },
      ...more,
      console: (parts) => Promise.resolve(createConsole(parts, ofConsole)),
    });
    await api.listen(address, 0);
    Object.assign(this, { fake, output });
    this.#api = api;
    this.env = {
      COVEY_API: `https://${address}:${api.port()}`,
      COVEY_TOKEN: token,
      COVEY_CA_FILE: "/ca.pem",
    };
  }

  async close(): Promise<void> {
    await this.#api?.close();
  }

  async run(...words: string[]): Promise<{ code: number; out: string; error: string }> {
    const shown = { code: 0, out: "", error: "" };
    const terminal: Terminal = {
      env: this.env,
      out: (text) => (shown.out += text),
      error: (text) => {
        shown.error += text;
        this.onShown(text);
      },
      folder: "/home/me/project",
      readFile: (path) => this.#readFile(path),
      listFolder: (path) => this.#listFolder(path),
      outputOf: (program, words, folder) => this.#outputOf([program, ...words].join(" "), folder),
      exit: (code) => {
        throw new Exit(code);
      },
    };
    const program = new Command("covey");
    registerCommands(program, compatCommands, { terminal, screen: this.#screen(shown) });
    try {
      await program.parseAsync(words, { from: "user" });
    } catch (error) {
      if (!(error instanceof Exit)) throw error;
      shown.code = error.code;
    }
    return shown;
  }

  #screen(shown: { out: string; error: string }): Screen {
    const { typed } = this;
    return {
      input: (async function* () {
        for (const text of typed ?? []) yield await Promise.resolve(Buffer.from(text));
      })(),
      show: (stream, data) => {
        const text = Buffer.from(data).toString();
        shown[stream === "stdout" ? "out" : "error"] += text;
        this.onShown(text);
        return Promise.resolve();
      },
      isJoined: typed !== undefined,
      hasKeyboard: typed !== undefined,
      onInterrupt: (listener) => {
        this.interrupt = listener;
      },
      terminal: typed && {
        size: () => ({ columns: 80, rows: 24 }),
        onResize: () => undefined,
        setRaw: () => undefined,
      },
    };
  }

  /** The agent's configuration as the provider writes it, with the test's changes. */
  configuration(change: object = {}): string {
    const { address } = this;
    return JSON.stringify({
      cluster: "demo",
      node: "n1",
      address,
      ports: { api: this.#api?.port() },
      voters: { n1: address },
      dataDir: "/var/lib/covey",
      gossipKey: Buffer.alloc(32).toString("base64"),
      token,
      tls: this.certificates.tls,
      consul: { mode: "external", address: "http://127.0.0.1:8500" },
      ...change,
    });
  }

  /** Terraform's state of the agent's cluster, with the test's changes. */
  state(name: string, change: object = {}): string {
    const { ca } = this.certificates.tls;
    const endpoints = [`https://${this.address}:${this.#api?.port()}`];
    const attributes = { name, endpoints, token, ca_certificate: ca, ...change };
    const resource = { mode: "managed", type: "covey_cluster", instances: [{ attributes }] };
    return JSON.stringify({ version: 4, resources: [resource] });
  }

  #readFile(path: string): string {
    const { tls, otherCa } = this.certificates;
    const files: Record<string, string | undefined> = {
      "/ca.pem": tls.ca,
      "/other-ca.pem": otherCa,
      "/agent.json": this.configuration(),
      "/empty": "\n",
      "/half.json": this.configuration({ datacenter: "No Name" }),
      ...this.files,
    };
    const text = files[path];
    if (text !== undefined) return text;
    throw path in files ? fault("EACCES", path) : fault("ENOENT", path);
  }

  #listFolder(path: string): string[] {
    const inside = Object.keys(this.files).filter((file) => file.startsWith(`${path}/`));
    if (inside.length === 0) throw fault("ENOENT", path);
    return [...new Set(inside.map((file) => file.slice(path.length + 1).split("/")[0]!))];
  }

  #outputOf(line: string, folder: string): string {
    const said = this.pulled[folder];
    if (line !== "tofu state pull") throw fault("ENOENT", line);
    if (said === undefined) throw Object.assign(new Error("exit 1"), { stderr: "Error: log in" });
    return said;
  }
}

function fault(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: '${path}'`), { code });
}

class Exit extends Error {
  constructor(readonly code: number) {
    super(`exit ${code}`);
  }
}
