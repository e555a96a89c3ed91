import { errorMessage } from "../../model/error-message";
import type { NodeSubnet } from "../../model/node/cluster-network";
import type { Announcement, EncryptionView, Stage, Tunnel } from "../../model/node/encryption";
import type { NodeCheckResult } from "../../model/node/self-test";
import { wireguard } from "../../model/node/wireguard";
import { sharedRuns } from "../../model/shared-runs";
import { every, type Timer } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { WireguardMachine } from "../../ports/wireguard";
import { KnownPeers, type PeersWorld } from "./known-peers";
import { Probes } from "./probes";
import { type Bypass, settingsOf } from "./settings";
import { firstStage, nextStage, routesAmongLiving } from "./stages";
import type { Stored } from "./stored";
import { checkOf, type Situation, viewOf } from "./verdict";

const checkEveryMs = 5000;
/** For damage that no probe notices. A repair starts programs, which an idle node must rarely do. */
const repairEveryMs = 300_000;
/** WireGuard's headers, as wg-quick counts them. */
const overheadBytes = 80;

export interface EncryptionWorld extends PeersWorld {
  readonly disk: Disk;
  readonly machine: WireguardMachine;
  /** The node's part of the cluster network. Absent: it never has one. */
  readonly subnet?: () => NodeSubnet | undefined;
  /** Called after each step, which may have changed the `tunnel`. */
  readonly stepped?: () => void;
  /** The node takes no tasks while there is a reason. */
  readonly lacks: (reason: string | undefined) => void;
}

export interface EncryptionOptions {
  readonly node: string;
  readonly address: string;
  /** undefined: the node switches its encryption off. */
  readonly wanted: { readonly mtu?: number | undefined } | undefined;
  readonly bypass: Bypass;
  readonly sshPort: number | undefined;
  /** Changes with the cluster's secrets, and the node's keys change with it. */
  readonly secrets: string;
  readonly hasRunBefore: boolean;
}

/**
 * Keeps the machine's WireGuard as the other nodes and the configuration demand. Each step is first
 * stored, then set, and then announced. The settings outlive the agent.
 */
export class Encryption {
  private readonly peers: KnownPeers;
  private readonly probes: Probes;
  private state: Omit<Stored, "peers">;
  private stageSinceMs: number;
  private own: Announcement;
  /** The JSON of the file and of the machine's settings. */
  private readonly last = { stored: "", set: "" };
  private mtu: number = wireguard.mtu.usual;
  private mustRepair = true;
  /**
   * The file is lost, and the kernel still protects peers that this agent does not know. The node
   * announces nothing, so that the peers keep its old key.
   */
  private isBlind = false;
  private machineFault: string | undefined;
  private diskFault: string | undefined;
  /** The last step threw, so `own` and `refusal` may be outdated. */
  private stepFault: string | undefined;
  private refusal: string | undefined;
  private timers: Timer[] = [];

  /** Resolves after a step that began after the call. Never rejects. */
  readonly update = sharedRuns(async () => {
    if (this.timers.length === 0) return;
    try {
      await this.step();
      this.stepFault = undefined;
    } catch (error) {
      const fault = `a step of its encryption failed and will be repeated: ${errorMessage(error)}`;
      if (fault !== this.stepFault) this.world.log.error(fault);
      this.stepFault = fault;
      this.mustRepair = true;
    }
    this.world.stepped?.();
  });

  constructor(
    private readonly world: EncryptionWorld,
    private readonly options: EncryptionOptions,
    private readonly stored: Stored | "damaged" | undefined,
  ) {
    const { clock, machine } = world;
    this.peers = new KnownPeers(world, options, () => void this.update());
    this.probes = new Probes({
      clock,
      address: options.address,
      echo: (address, bytes) => machine.echo(address, bytes),
      changed: (isLost) => void (isLost ? this.repair() : this.update()),
    });
    const isNew = stored === "damaged" || !options.hasRunBefore;
    const { peers, ...state } =
      typeof stored === "object"
        ? stored
        : { stage: "off" as const, keys: this.newKeys(), isNew, peers: {} };
    this.state = { ...state, stage: firstStage(state.stage, options.wanted !== undefined) };
    this.peers.remember(peers);
    this.own = { address: options.address, stage: this.state.stage };
    this.stageSinceMs = clock.nowMs();
  }

  /** Sets the machine from the last known peers. Never rejects. */
  async start(): Promise<void> {
    const { clock, machine } = this.world;
    this.isBlind = typeof this.stored !== "object" && (await machine.isSealed());
    if (this.isBlind) {
      this.state = { ...this.state, stage: firstStage("sealed", !!this.options.wanted) };
      this.own = { ...this.own, stage: this.state.stage };
    }
    this.timers = [
      every(clock, checkEveryMs, () => void this.check()),
      every(clock, repairEveryMs, () => void this.repair()),
    ];
    await this.update();
  }

  /** The machine stays as it is. */
  stop(): void {
    for (const timer of this.timers.splice(0)) timer.cancel();
    this.probes.follow([], this.mtu);
  }

  /** Answers a peer when its announcement has been applied. */
  async exchange(from: string, said: Announcement): Promise<Announcement> {
    if (this.own.stage === "off") return this.own;
    if (this.timers.length === 0 || this.isBlind)
      throw new Error("its agent is starting or stopping");
    this.peers.hear(from, said);
    await this.update();
    if (this.stepFault !== undefined) throw new Error(this.stepFault);
    return this.own;
  }

  async beforeTaskStarts(): Promise<void> {
    await this.update();
    const refusal = this.refusal ?? this.stepFault;
    if (refusal !== undefined) throw new ContainerError("refused", refusal);
  }

  tunnel(): Tunnel {
    const { peers } = this.situation();
    return {
      mtu: this.mtu,
      own: this.own,
      peers: Object.fromEntries(peers.map(({ name, said }) => [name, said])),
      isReady: this.peers.isComplete && routesAmongLiving(this.own.stage, peers),
      untold: peers.filter(({ isUp, isTold }) => isUp && !isTold).map(({ name }) => name),
    };
  }

  view(): EncryptionView | undefined {
    return this.own.stage === "off" ? undefined : viewOf(this.situation());
  }

  checks(): NodeCheckResult[] {
    return this.own.stage === "off" ? [] : [checkOf(this.situation())];
  }

  /** Resolves when `checks` tells the state of this moment. */
  async test(): Promise<void> {
    await this.repair();
    await this.probes.testAll();
  }

  private repair(): Promise<void> {
    this.mustRepair = true;
    return this.update();
  }

  private async check(): Promise<void> {
    const { machine, log } = this.world;
    this.probes.testSome();
    // Without its bypass a node loses all peers, and then no probe tells of the damage.
    const peers = this.peers.list();
    const isAlone = peers.length > 0 && !peers.some(({ isUp }) => isUp);
    if (isAlone || (this.machineFault ?? this.stepFault) !== undefined) return this.repair();
    // Probes go to nodes, so they do not need the routes of the cluster network.
    if (!machine.hasRanges()) return this.repair();
    if (this.diskFault !== undefined) await this.update();
    if (this.own.stage !== "sealed" || (await machine.isSealed())) return;
    log.warn("somebody has removed the encryption's packet rules: setting them again");
    this.isBlind = false;
    return this.repair();
  }

  private async step(): Promise<void> {
    const before = this.own.stage;
    this.isBlind &&= !this.peers.isComplete;
    const { peers } = this.situation();
    const next = this.nextState(peers);
    if (next.stage === "off") return this.switchOff();
    if (!this.isBlind) {
      this.store(next, peers);
      if (this.maySet()) await this.set();
      this.peers.tell(this.own);
    }
    this.peers.confirm();
    this.refuse(this.refusalNow());
    if (this.own.stage === before) return;
    this.world.log.info("the encryption has reached a stage", { stage: this.own.stage });
    this.stageSinceMs = this.world.clock.nowMs();
    void this.update();
  }

  private nextState(peers: Situation["peers"]): Omit<Stored, "peers"> {
    const { stage, keys, isNew } = this.state;
    const { isComplete } = this.peers;
    const up = peers.filter(({ isUp }) => isUp);
    const isConnected =
      up.every(({ isTold }) => isTold) &&
      (up.length === 0 || up.some(({ isReached }) => isReached));
    // Traffic pauses until the peers have a new key, so it waits until they can be told.
    const isOutdated = keys.secrets !== this.options.secrets && isComplete;
    return {
      stage: this.mayAdvance(stage, peers) ? nextStage(stage, peers, isComplete) : stage,
      keys: isOutdated ? this.newKeys() : keys,
      isNew: isNew && !!this.options.wanted && !(stage === "sealed" && isComplete && isConnected),
    };
  }

  /**
   * A machine whose WireGuard is broken must still be able to switch it off. But tasks on the
   * cluster network need the tunnel until the last of them has ended.
   */
  private mayAdvance(stage: Stage, peers: Situation["peers"]): boolean {
    if (stage === "unsealed")
      return !this.world.subnet?.() && peers.every(({ said }) => !said.network);
    return this.machineFault === undefined || stage === "unrouted";
  }

  /** An agent without encryption removes a device only if it finds the file. */
  private maySet(): boolean {
    return this.stored !== undefined || this.last.stored !== "" || this.state.stage !== "prepared";
  }

  private newKeys(): Stored["keys"] {
    return { ...this.world.machine.newKeys(), secrets: this.options.secrets };
  }

  /** A full disk delays the next stage, but new peers are still protected. */
  private store(next: Omit<Stored, "peers">, known: Situation["peers"]): void {
    const peers = Object.fromEntries(known.map(({ name, said }) => [name, said]));
    const text = JSON.stringify([next, peers]);
    try {
      if (text !== this.last.stored) this.world.disk.write(wireguard.file, { ...next, peers });
      this.last.stored = text;
      this.state = next;
      this.diskFault = undefined;
    } catch (error) {
      const fault = errorMessage(error);
      if (fault !== this.diskFault)
        this.world.log.warn("cannot write the encryption's file", { error: fault });
      this.diskFault = fault;
    }
  }

  private async set(): Promise<void> {
    const { address, bypass, sshPort } = this.options;
    const { stage, keys } = this.state;
    const isRepair = this.mustRepair;
    this.mustRepair = false;
    const mtu = isRepair ? await this.fittingMtu() : this.own.mtu;
    const network = this.world.subnet?.();
    const own = { address, stage, publicKey: keys.publicKey, mtu, sshPort, network };
    const peers = this.peers.list();
    const settings = settingsOf({ own, bypass, peers: peers.map(({ said }) => said) }, keys);
    const text = JSON.stringify(settings);
    this.mtu = settings.device.mtu;
    if (isRepair || text !== this.last.set)
      await this.attempt(async () => {
        const { isNewDevice } = await this.world.machine.set(settings);
        // The peers would use their old sessions for 15 s. A probe begins a new one.
        if (isNewDevice) this.probes.follow([], this.mtu);
      });
    this.last.set = text;
    this.own = { ...own, ...(this.machineFault !== undefined && { isBroken: true }) };
    if (this.timers.length > 0) this.probes.follow(peers, this.mtu);
  }

  private async fittingMtu(): Promise<number | undefined> {
    const { least, usual } = wireguard.mtu;
    return (
      this.options.wanted?.mtu ??
      this.world.machine.uplinkMtu().then(
        (uplink) => Math.max(least, Math.min(usual, uplink - overheadBytes)),
        () => this.own.mtu,
      )
    );
  }

  private switchOff(): Promise<void> {
    return this.attempt(async () => {
      await this.world.machine.remove();
      this.world.disk.write(wireguard.file, null);
      this.own = { address: this.options.address, stage: "off" };
      this.stop();
      this.refuse(undefined);
      this.world.log.info("the encryption is switched off: removed its device, routes and rules");
    });
  }

  private async attempt(work: () => Promise<void>): Promise<void> {
    const fault = await work().then(
      () => undefined,
      (error: unknown) => `its WireGuard cannot be set up: ${errorMessage(error)}`,
    );
    if (fault !== undefined && fault !== this.machineFault) this.world.log.error(fault);
    this.machineFault = fault;
  }

  /** A fault does no harm to tasks while their traffic does not use the tunnel. */
  private refusalNow(): string | undefined {
    const { isNew, stage } = this.state;
    if (!isNew)
      return ["prepared", "ready", "unrouted"].includes(stage) ? undefined : this.machineFault;
    const { status, message } = checkOf(this.situation());
    if (status === "error") return message;
    // A deploy may give up on a service before the probes have a verdict.
    return `it waits for the encrypted network, which needs UDP port ${wireguard.port} open between the nodes`;
  }

  private refuse(reason: string | undefined): void {
    if (reason !== this.refusal) this.world.lacks(reason);
    this.refusal = reason;
  }

  private situation(): Situation {
    const { node } = this.options;
    return {
      node,
      stage: this.own.stage,
      atStageForMs: this.world.clock.nowMs() - this.stageSinceMs,
      knowsPeers: this.last.set !== "" && (this.peers.isComplete || !this.state.isNew),
      mtu: this.mtu,
      fault: this.machineFault,
      diskFault: this.diskFault,
      peers: this.peers.list().map((peer) => ({
        stage: peer.isUp && peer.isHeard ? peer.said.stage : undefined,
        isReached: this.probes.isReached(peer),
        fault: this.probes.faultOf(peer),
        ...peer,
      })),
    };
  }
}
