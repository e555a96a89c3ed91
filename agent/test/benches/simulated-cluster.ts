/**
 * Real agents on simulated machines, each behind its real API on loopback, at the pace of the real
 * clock. For the console's pictures, its bench and its tests.
 */
import { randomBytes } from "node:crypto";
import { createConsole } from "../../src/api/console/console";
import { createApi, type Api } from "../../src/api/http/api";
import { createChronosApi } from "../../src/compat/chronos/chronos-api";
import { createMarathonApi } from "../../src/compat/marathon/marathon-api";
import { createOperatorApi } from "../../src/compat/mesos/operator/operator-api";
import { createSchedulerApi } from "../../src/compat/mesos/scheduler/scheduler-api";
import { type CompatApis, compatRoutes } from "../../src/compat/routes/compat-routes";
import { systemClock } from "../../src/adapters/system/clock";
import type { ConsoleFiles } from "../../src/contract/console";
import type { MasterView } from "../../src/contract/index";
import { builtInFrameworks } from "../../src/frameworks/built-in";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { servicesFramework } from "../../src/frameworks/services/services";
import type { AgentControl, Control } from "../../src/ports/control";
import type { TaskExec } from "../../src/ports/task-exec";
import { TestAuthority } from "../fakes/certificates";
import { MemoryDisk } from "../fakes/memory-disk";
import { knownPrincipals, sha256 } from "../fakes/principals";
import { ScriptedExec } from "../fakes/scripted-exec";
import { silentLog } from "../fakes/silent-log";
import type { ClusterWorld } from "../simulation/cluster-world";
import { incidentScene } from "./simulated/incident-scene";
import { simulatedCrash, simulatedPast } from "./simulated/past";
import { pastLogs } from "./simulated/past-logs";
import { diskScene, emptyScene, largeScene } from "./simulated/plain-scenes";
import { SimulatedOutput } from "./simulated/programs";
import { masterAs, type Scene } from "./simulated/scene";
import { shopScene } from "./simulated/shop-scene";
import { siteScene } from "./simulated/site-scene";
import { problemsScene, volumesScene } from "./simulated/trouble-scenes";

const scenes = {
  empty: emptyScene,
  disks: diskScene,
  shop: shopScene,
  site: siteScene,
  large: largeScene,
  incident: incidentScene,
  volumes: volumesScene,
  problems: problemsScene,
};
const address = "127.0.0.1";
/** How often simulated time catches up with the clock. */
const stepMs = 20;

export interface SimulatedOptions {
  readonly size: keyof typeof scenes;
  /** The built page. Default: there is none. */
  readonly files?: ConsoleFiles;
}

export interface SimulatedCluster {
  /** The API of an agent that is no voter, and so never the master. */
  readonly url: string;
  readonly ca: string;
  /** The cluster's own. */
  readonly token: string;
  /** The token of the principal `reader`, which may read everything and change nothing. */
  readonly readerToken: string;
  readonly world: ClusterWorld;
  urlOf(node: string): string;
  /** The processor time that the simulation itself has taken since the start: all but the APIs. */
  simulationMs(): number;
  /** Ends the master's agent for good, and returns its name. Its containers keep running. */
  killMaster(): Promise<string>;
  close(): Promise<void>;
}

export async function startSimulatedCluster(options: SimulatedOptions): Promise<SimulatedCluster> {
  const scene = scenes[options.size]();
  const { world } = scene;
  const tls = await (await TestAuthority.make()).issue("simulated", address);
  const apis = new SimulatedApis(scene, tls, options.files ?? new Map());
  await scene.play(Date.now());
  const readerToken = randomBytes(32).toString("hex");
  const reader = {
    name: "reader",
    rights: { read: ["/"] },
    tokens: [sha256(readerToken)],
    certificates: [],
  };
  await world.settled(masterAs(world, "ann").putPrincipal(reader));
  raiseProblems(scene);
  await apis.listen();
  const pace = keepPace(world, () => apis.followStore());
  return {
    url: apis.urlOf(world.names.at(-1) ?? ""),
    ca: tls.ca,
    token: apis.token,
    readerToken,
    world,
    urlOf: (node) => apis.urlOf(node),
    simulationMs: pace.spentMs,
    killMaster: async () => {
      const master = world.master();
      if (master === undefined) throw new Error("there is no master");
      world.killAgent(master);
      await apis.close([master]);
      return master;
    },
    close: async () => {
      await apis.close(world.names);
      pace.stop();
    },
  };
}

function raiseProblems({ world, problems = [] }: Scene): void {
  const master = world.masterControl();
  const own = master.storeProblems.bind(master);
  Object.assign(master, { storeProblems: () => [...own(), ...problems] });
}

interface Pace {
  readonly spentMs: () => number;
  readonly stop: () => void;
}

function keepPace(world: ClusterWorld, stepped: () => void): Pace {
  let spentMs = 0;
  world.clock.setWallMs(Date.now());
  stepped();
  const timer = setInterval(() => {
    const before = process.cpuUsage();
    world.clock.runSettled(Math.max(0, Date.now() - world.clock.wallMs()));
    stepped();
    const { user, system } = process.cpuUsage(before);
    spentMs += (user + system) / 1000;
  }, stepMs);
  return { spentMs: () => spentMs, stop: () => clearInterval(timer) };
}

function compatApis(output: SimulatedOutput): CompatApis {
  const read = () => ({ begin: 0, size: 0, data: new Uint8Array() });
  const log = { ...silentLog, writeAll: () => undefined, read };
  const world = { clock: systemClock, log, output };
  return {
    mesos: {
      "/api/v1": () => Promise.resolve(createOperatorApi(world)),
      "/api/v1/scheduler": () => Promise.resolve(createSchedulerApi(world)),
    },
    chronos: () => Promise.resolve(createChronosApi({ ...world, jobs: jobsFramework })),
    marathon: () => Promise.resolve(createMarathonApi({ ...world, services: servicesFramework })),
  };
}

/** The API of each node. */
class SimulatedApis {
  readonly token = randomBytes(32).toString("hex");
  private readonly principals = knownPrincipals();
  private readonly apis = new Map<string, Api>();
  private readonly urls = new Map<string, string>();
  private readonly world: ClusterWorld;
  private stored: unknown;

  constructor(scene: Scene, tls: Awaited<ReturnType<TestAuthority["issue"]>>, files: ConsoleFiles) {
    const { world, programOf } = scene;
    this.world = world;
    for (const name of world.names) {
      const disk = new MemoryDisk(systemClock);
      const output = new SimulatedOutput(world.machine(name), programOf);
      const api = createApi({
        clock: systemClock,
        control: this.controlOf(name),
        token: this.token,
        principals: this.principals,
        frameworks: builtInFrameworks,
        extension: compatRoutes(compatApis(output)),
        tls,
        log: silentLog,
        output,
        history: simulatedPast(world),
        instances: simulatedCrash(),
        logSearch: pastLogs(scene),
        exec: this.execOn(name),
        console: (api) =>
          Promise.resolve(createConsole(api, { clock: systemClock, disk, files: () => files })),
      });
      this.apis.set(name, api);
    }
  }

  async listen(): Promise<void> {
    for (const [name, api] of this.apis) {
      await api.listen(address, 0);
      this.urls.set(name, `https://${address}:${api.port()}`);
    }
  }

  async close(names: readonly string[]): Promise<void> {
    await Promise.all(names.map(async (name) => this.apis.get(name)?.close()));
  }

  urlOf(node: string): string {
    const url = this.urls.get(node);
    if (url === undefined) throw new Error(`there is no node '${node}'`);
    return url;
  }

  /** As every agent follows the principals in the store. */
  followStore(): void {
    const { principals } = this.world.store.state;
    if (principals !== this.stored) this.principals.take(Object.values(principals ?? {}));
    this.stored = principals;
  }

  /** The agent, with loopback in the place of simulated addresses. A killed one is no master. */
  private controlOf(name: string): () => Control {
    let last: AgentControl | undefined;
    const onLoopback = (view: MasterView): MasterView => ({ ...view, api: this.urlOf(view.name) });
    return () => {
      const { agent = last, master } = this.world.control(name) ?? {};
      if (!agent) throw new Error(`the agent of ${name} has never run`);
      last = agent;
      const shown: AgentControl = {
        ...agent,
        apiOf: (node) => this.urls.get(node),
        status: () => {
          const status = agent.status();
          return { ...status, master: status.master && onLoopback(status.master) };
        },
        master: () => {
          const known = agent.master();
          return known && { ...known, view: onLoopback(known.view) };
        },
      };
      return { agent: shown, master };
    };
  }

  /** Every command prints what is typed. */
  private execOn(name: string): TaskExec {
    const echo = new ScriptedExec();
    return {
      has: (id) => Promise.resolve(this.world.machine(name).engine.ofTask(id)?.state === "running"),
      start: (...asked) => echo.start(...asked),
    };
  }
}
