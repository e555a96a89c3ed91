/** One run of the test container: what it tries, and what its outcome means. */
import { errorMessage } from "../../model/error-message";
import type { MemberRecord } from "../../model/mesh/member";
import type { NodeCheckResult } from "../../model/node/self-test";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import type { TaskFirewall } from "../../ports/firewall";
import type { MachineSettings, TcpTarget, TestedMachine } from "../../ports/self-test";
import { type ContainerCheck, diagnose, isMountFault, lacksWayOut } from "./diagnosis";
import { apiOf, witnesses } from "./peer-checks";

/** Each agent registers itself under this name. */
export const testedName = "covey.service.consul";
/** The name server was reached, and said no. */
const dnsRefusals = ["ENOTFOUND", "ENODATA", "ESERVFAIL", "EREFUSED"];
const portCandidates = 8;
const noPeer = "no node on another machine answers";

export interface ContainerTestWorld {
  readonly machine: TestedMachine;
  readonly peers: () => readonly MemberRecord[];
  readonly tasks: () => readonly TaskRecord[];
  readonly isConsulUp: () => boolean;
}

interface Place {
  readonly address: string;
  /** The name server of containers. undefined: Docker chooses it. */
  readonly dns: string | undefined;
  readonly ranges: readonly { readonly begin: number; readonly end: number }[];
}

type ByCheck = Partial<Record<ContainerCheck, string | undefined>>;

interface Findings {
  readonly faults: ByCheck;
  /** Why a check says nothing. */
  readonly skipped: ByCheck;
}

const passed: Readonly<Record<ContainerCheck, string>> = {
  start: "a container started",
  mount: "it read a mounted file",
  port: "its published port answered",
  dns: `it resolved ${testedName}`,
  link: "it reached a link",
  outbound: "it reached another machine",
  inbound: "another machine reached its published port",
};

export class ContainerTest implements TaskFirewall {
  private running: { ports: readonly number[]; over?: Promise<unknown> } = { ports: [] };
  /** The program has run in a container here, so it is not to blame if it crashes later. */
  private hasRun = false;
  /** Whether the last test ran without a peer, or without Consul. */
  private readonly lacked = { peer: false, consul: false };

  constructor(
    private readonly world: ContainerTestWorld,
    private readonly place: Place,
  ) {}

  /** Consul or a peer has appeared since the last test. */
  canTestMore(): boolean {
    const { peer, consul } = this.lacked;
    return (peer && this.remotePeers().length > 0) || (consul && this.world.isConsulUp());
  }

  /** The master knows nothing of the test's port, so a task that gets it waits for the test's end. */
  async beforeStart({ ports }: TaskSpec): Promise<void> {
    if (ports.some(({ hostPort }) => this.running.ports.includes(hostPort)))
      await this.running.over;
  }

  run(): Promise<NodeCheckResult[]> {
    const { machine } = this.world;
    const ports = this.unusedPorts();
    const results = machine.freePort(ports).then((port) => {
      this.running.ports = [port];
      return this.runAt(port).finally(() => machine.removeLink());
    });
    this.running = { ports, over: results.catch(() => undefined) };
    return results;
  }

  /** Firewalls treat the tasks' range in their own way. Its end is used last by tasks. */
  private unusedPorts(): number[] {
    const live = this.world.tasks().filter(({ status }) => !isTerminal(status.state));
    const used = new Set(live.flatMap(({ spec }) => spec.ports.map(({ hostPort }) => hostPort)));
    const ports: number[] = [];
    for (const { begin, end } of this.place.ranges.toReversed())
      for (let port = end; port >= begin && ports.length < portCandidates; port -= 1)
        if (!used.has(port)) ports.push(port);
    return ports;
  }

  private async runAt(hostPort: number): Promise<NodeCheckResult[]> {
    const { machine } = this.world;
    const peers = this.remotePeers().slice(0, witnesses);
    this.lacked.peer = peers.length === 0;
    const outbound = await this.reached(peers);
    const skipped: ByCheck = { dns: this.whyNoDns(), link: await this.setLink(hostPort) };
    const found: Findings = { faults: {}, skipped };
    const outcome = await machine.runContainer({
      at: { hostPort },
      hasLink: skipped.link === undefined,
      name: skipped.dns === undefined ? testedName : undefined,
      outbound: outbound.map(addressOf),
      meanwhile: async (patienceMs) => {
        [found.faults.port] = await Promise.all([
          machine.hearGreeting({ address: this.place.address, port: hostPort }, patienceMs),
          this.tryInbound(outbound, hostPort, found),
        ]);
      },
    });
    // Rejects if Docker was stopped meanwhile, which explains any outcome.
    const settings = await machine.settings();
    if (outcome.kind !== "ran") return [this.judgeStart(outcome, settings)];
    this.hasRun = true;
    Object.assign(found.faults, outcome.faults);
    skipped.dns ??= await this.excuseDns(found.faults.dns);
    // The peers may have died during the test.
    if ((found.faults.outbound ? await this.reached(outbound) : outbound).length === 0) {
      found.faults.outbound = this.isLoopback ? undefined : lacksWayOut(settings);
      if (found.faults.outbound === undefined) skipped.outbound = noPeer;
    }
    return resultsOf(found, settings);
  }

  private judgeStart(
    { kind, said }: { readonly kind: "refused" | "crashed"; readonly said: string },
    settings: MachineSettings,
  ): NodeCheckResult {
    if (isMountFault(said, settings)) return diagnose("mount", said, settings);
    if (kind === "refused" || this.hasRun) return diagnose("start", said, settings);
    const message = `it cannot test itself, because its Node.js does not run in a container (${said}): if tasks run there, give the node an official build of Node.js as 'runtime'; otherwise look at /etc/docker/daemon.json`;
    return { check: "start", status: "warning", message };
  }

  private async tryInbound(
    peers: readonly MemberRecord[],
    port: number,
    { faults, skipped }: Findings,
  ): Promise<void> {
    if (!this.isInRange(port)) {
      skipped.inbound = "tasks use all ports of the node's range";
      return;
    }
    const asked = peers.map((peer) => this.world.machine.askCallBack(apiOf(peer), [port]));
    const answers = (await Promise.allSettled(asked)).filter((one) => one.status === "fulfilled");
    if (answers.length === 0) skipped.inbound = noPeer;
    else if (answers.every(({ value }) => value.closed.length > 0))
      faults.inbound = `tried TCP port ${port}`;
  }

  /** Resolves to the reason if there is no link. A task that needs one is refused with the same. */
  private async setLink(hostPort: number): Promise<string | undefined> {
    if (this.isLoopback) return "containers cannot reach a node at a loopback address";
    return this.world.machine.setLink(hostPort).then(
      () => undefined,
      (error: unknown) => `this node cannot have links: ${errorMessage(error)}`,
    );
  }

  private whyNoDns(): string | undefined {
    const { dns } = this.place;
    if (dns === undefined || dns.startsWith("127.")) return "containers do not use Consul's DNS";
    this.lacked.consul = !this.world.isConsulUp();
    return this.lacked.consul ? "Consul does not answer" : undefined;
  }

  private async excuseDns(fault: string | undefined): Promise<string | undefined> {
    if (fault === undefined) return undefined;
    if (!dnsRefusals.includes(fault)) return this.whyNoDns();
    const own = (await this.world.machine.resolve(testedName, this.place.dns ?? "")) ?? "";
    const isUnknown = dnsRefusals.includes(own);
    return isUnknown ? `Consul does not give out ${testedName} (${own})` : this.whyNoDns();
  }

  /** A container is only expected to reach what its machine reaches. */
  private async reached(peers: readonly MemberRecord[]): Promise<MemberRecord[]> {
    const faults = await Promise.all(
      peers.map((one) => this.world.machine.connect(addressOf(one))),
    );
    return peers.filter((_, index) => faults[index] === undefined);
  }

  private remotePeers(): MemberRecord[] {
    const isOwn = this.world.machine.ownAddresses();
    return this.world.peers().filter(({ mesh }) => !isOwn(mesh.address));
  }

  private isInRange(port: number): boolean {
    return this.place.ranges.some(({ begin, end }) => begin <= port && port <= end);
  }

  private get isLoopback(): boolean {
    return this.place.address.startsWith("127.");
  }
}

/** By address, so that a fault of DNS does not fail this check too. */
function addressOf({ mesh, apiPort }: MemberRecord): TcpTarget {
  return { address: mesh.address, port: apiPort };
}

function resultsOf({ faults, skipped }: Findings, settings: MachineSettings): NodeCheckResult[] {
  return (Object.keys(passed) as ContainerCheck[]).map((check) => {
    const needsPort = faults.port !== undefined && (check === "link" || check === "inbound");
    const why = needsPort ? "it needs the published port" : skipped[check];
    if (why !== undefined) return { check, status: "skipped", message: why };
    const fault = faults[check];
    if (fault !== undefined) return diagnose(check, fault, settings);
    return { check, status: "ok", message: passed[check] };
  });
}
