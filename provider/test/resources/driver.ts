import { ConsulSupply, Machines, makeAuthority, ProgramHashes } from "../../src/connection";
import type { KeyPair } from "../../src/connection";
import { withProviderData } from "../../src/plugin";
import type { PluginLog } from "../../src/plugin";
import { InProcessTerraform } from "../../src/plugin/testing";
import type { Reported, TestPlan, TestPrior, TestState } from "../../src/plugin/testing";
import { encodeAccessKey } from "../../src/resources/keys/access-key";
import { encodeJoinKey } from "../../src/resources/keys/join-key";
import {
  Contacts,
  defaultNodeTiming,
  guardedResources,
  JobWaits,
  PlanRecord,
  SshRoutes,
  VoterTurns,
} from "../../src/resources";
import type { ProviderData, Run } from "../../src/resources";
import type { AddressOf } from "../../src/resources/replacements/refusals";

export type Model = Readonly<Record<string, unknown>>;

/** The result of one operation, as Terraform sees it. */
export interface Outcome {
  /** The stored state; undefined if there is none. */
  readonly state: Model | undefined;
  readonly prior: TestPrior;
  /** Summaries and details of all errors. */
  readonly error: string;
  readonly warnings: readonly Reported[];
}

/**
 * Unique to this run, because several test files install nodes on this machine at the same time.
 */
export const clusterName = `test${process.pid}`;

/** Created before the first test of the importing file. */
export let authority: KeyPair;
beforeAll(async () => {
  authority = await makeAuthority(`Covey ${clusterName}`, new Date());
}, 30_000);

export const token = "6f9619ff-8b86-4d01-b42d-00cf4fc964ff";

export function joinKey(voters: Readonly<Record<string, string>>, signer = authority): string {
  return encodeJoinKey({
    cluster: clusterName,
    datacenter: "dc1",
    voters,
    authority: signer,
    gossipKey: Buffer.alloc(32, 7).toString("base64"),
    token,
    consul: { mode: "external", address: "http://127.0.0.1:8500" },
    mesh: "local",
  });
}

export function accessKey(endpoints: readonly string[]): string {
  return encodeAccessKey({ cluster: clusterName, endpoints, ca: authority.certificate, token });
}

const hashes = new ProgramHashes();
const machines = new Machines();
afterAll(() => machines.close());

export function providerData(over: Partial<ProviderData> = {}): ProviderData {
  return {
    accessKey: undefined,
    joinKeyFile: undefined,
    bundle: { path: "/nowhere/covey.js", hash: () => Promise.resolve("0".repeat(64)) },
    sshKeyFile: undefined,
    dockerCertPath: undefined,
    runtimes: [{ path: process.execPath, platform: { os: process.platform, arch: process.arch } }],
    programHash: (path) => hashes.of(path),
    consulSupply: new ConsulSupply([]),
    machines,
    contacts: new Contacts(() => performance.now()),
    nodeTiming: { ...defaultNodeTiming, pollMs: 50, readMs: 1500, missingVotersMs: 300 },
    plan: new PlanRecord(),
    voterTurns: new VoterTurns(),
    jobWaits: new JobWaits(),
    warnedClusters: new Set(),
    attachedNodes: new Set(),
    now: () => new Date(),
    ...over,
  };
}

/** The provider's facts about the stack that it runs for. */
export interface Setting extends Partial<Omit<Run, "routes">> {
  readonly addressOf?: AddressOf;
}

/** By default, the stack has a state, which names no address. */
function runOf({ addressOf = () => Promise.resolve(undefined), ...more }: Setting): Run {
  const { connections } = machines;
  return {
    stack: { id: "test", stack: "test", recoverCommand: "'covey recover-state'" },
    place: { folder: "/nowhere", file: undefined, stack: undefined, workspace: "default" },
    stored: {
      addressOf,
      hasResources: () => Promise.resolve(true),
      isInAnyStack: () => Promise.resolve(false),
    },
    routes: new SshRoutes({
      connections,
      env: {},
      recovery: null,
      stored: () => Promise.resolve([]),
    }),
    isRecovering: false,
    recovery: null,
    ...more,
  };
}

/**
 * One resource type in the framework's in-process Terraform, which checks Terraform's rules at each
 * step.
 */
export class Driver {
  readonly data: ProviderData;
  readonly #terraform: InProcessTerraform;
  #configured: Promise<unknown> | undefined;

  constructor(
    private readonly type: string,
    over: Partial<ProviderData> = {},
    /** Gets each line of Terraform's log. */
    told: (line: string) => void = () => undefined,
    setting: Setting = {},
  ) {
    this.data = providerData(over);
    this.#terraform = new InProcessTerraform(
      withProviderData<ProviderData>().provider({
        name: "covey",
        address: "example.invalid/covey/covey",
        version: "0.0.0",
        schema: { attributes: {} },
        configure: () => this.data,
        resources: guardedResources(runOf(setting)),
      }),
      { log: logTo(told) },
    );
  }

  async validate(config: Model): Promise<readonly Reported[]> {
    return this.#terraform.validate(this.type, config);
  }

  plan(config: Model, prior?: Outcome): Promise<TestPlan> {
    return this.planOf(this.type, config, prior);
  }

  /** Plans a resource of any type in the same provider. `config` null: it is destroyed. */
  async planOf(type: string, config: Model | null, prior?: Outcome): Promise<TestPlan> {
    await this.#ready();
    return this.#terraform.plan(type, config, prior?.prior);
  }

  /** Whether a plan of this configuration would change anything. */
  async isSettled(config: Model, prior: Outcome): Promise<boolean> {
    const { planned, diagnostics } = await this.plan(config, prior);
    const errors = diagnostics.filter(({ severity }) => severity === "error");
    if (errors.length > 0) throw new Error(JSON.stringify(errors));
    return JSON.stringify(planned) === JSON.stringify(prior.prior.state);
  }

  async apply(config: Model, prior?: Outcome): Promise<Outcome> {
    await this.#ready();
    return this.#outcome(await this.#terraform.apply(this.type, config, prior?.prior));
  }

  async read(prior: Outcome): Promise<Outcome> {
    await this.#ready();
    return this.#outcome(await this.#terraform.read(this.type, prior.prior));
  }

  /** Reads resources one after the other, as parts of one plan. */
  async refresh(all: readonly (readonly [type: string, prior: Outcome])[]): Promise<Outcome[]> {
    await this.#ready();
    const found: [TestState, string][] = [];
    for (const [type, { prior }] of all)
      found.push([await this.#terraform.read(type, prior), type]);
    return found.map(([state, type]) => this.#outcome(state, type));
  }

  async destroy(prior: Outcome): Promise<Outcome> {
    await this.#ready();
    return this.#outcome(await this.#terraform.apply(this.type, null, prior.prior));
  }

  /** Acts like Ctrl-C. */
  interrupt(): Promise<void> {
    return this.#terraform.stop();
  }

  async import(id: string): Promise<Outcome> {
    await this.#ready();
    return this.#outcome(await this.#terraform.import(this.type, id));
  }

  async #ready(): Promise<void> {
    await (this.#configured ??= this.#terraform.configure());
  }

  /** Ends a run of Terraform, so the next one has a plan of its own. */
  #outcome(result: TestState, type = this.type): Outcome {
    Object.assign(this.data, { plan: new PlanRecord() });
    const errors = result.diagnostics.filter(({ severity }) => severity === "error");
    return {
      state:
        result.state === null ? undefined : (this.#terraform.toJson(type, result.state) as Model),
      prior: { state: result.state, private: result.private },
      error: errors
        .map(({ path, summary, detail }) => `[${path}] ${summary}: ${detail}`)
        .join("\n"),
      warnings: result.diagnostics.filter(({ severity }) => severity === "warning"),
    };
  }
}

/** A provider for one whole plan, which pairs what it destroys with what it creates. */
export function watching(addressOf: AddressOf): Driver {
  return new Driver("", {}, undefined, { addressOf });
}

function logTo(told: (line: string) => void): PluginLog {
  return { trace: told, debug: told, info: told, warn: told, error: told };
}
