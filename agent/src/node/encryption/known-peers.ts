import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/mesh/member";
import type { Announcement, Roster } from "../../model/node/encryption";
import { isIpv4 } from "../../model/node/packet-rules";
import { Semaphore } from "../../model/semaphore";
import { type Clock, sleep } from "../../ports/clock";
import type { Log } from "../../ports/log";
import { isAnnouncement } from "./stored";

const retry = { firstMs: 250, maxMs: 5000 };
/** While a node is absent. Its names leave the DNS caches within this time too. */
const rosterEveryMs = 15_000;
/** Each call is a TLS handshake. */
const callsAtOnce = 16;

export interface PeersWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly members: () => readonly Member[];
  readonly exchange: (node: string, own: Announcement) => Promise<Announcement>;
  /** Rejects without a master. */
  readonly roster: () => Promise<Roster>;
}

export interface Peer {
  readonly name: string;
  /** Its last announcement, which may come from the disk. */
  readonly said: Announcement;
  /** Its agent runs. */
  readonly isUp: boolean;
  /** This agent has heard `said` itself. */
  readonly isHeard: boolean;
  /** It has applied the announcement that was last given to `tell`. */
  readonly isTold: boolean;
  /** It is dead, and has never announced encryption. */
  readonly hasMissed: boolean;
}

interface Entry {
  said: Announcement;
  /** Counts the announcements that brought news. */
  heard: number;
  /** The peer's incarnation and this node's `edition`, at the last exchange. */
  told?: string | undefined;
  isBeingCalled?: boolean;
  failures: number;
}

const isSame = (a: Announcement, b: Announcement | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/**
 * The other nodes and their announcements. The mesh adds a node, but only the master removes one:
 * the mesh forgets a dead node while DNS names of volumes still lead to its address.
 */
export class KnownPeers {
  /** The master has named all nodes to this agent. */
  isComplete = false;
  private readonly entries = new Map<string, Entry>();
  private readonly calls = new Semaphore(callsAtOnce);
  private living = new Map<string, Member>();
  private own: Announcement | undefined;
  /** Counts the changes of `own`, which may return to a value that a peer has replaced since. */
  private edition = 0;
  private isAskingMaster = false;
  private rosterFailures = 0;

  constructor(
    private readonly world: PeersWorld,
    private readonly self: { readonly node: string; readonly address: string },
    private readonly changed: () => void,
  ) {}

  remember(peers: Readonly<Record<string, Announcement>>): void {
    for (const [name, said] of Object.entries(peers)) this.put(name, said);
  }

  /** With the mesh's newest members. */
  list(): Peer[] {
    const living = this.world
      .members()
      .filter(({ status }) => status === "alive" || status === "suspect");
    this.living = new Map(living.map((one) => [one.record.name, one]));
    for (const { name, mesh } of living.map(({ record }) => record))
      if (!this.entries.has(name)) this.add(name, mesh.address);
    return [...this.entries].map(([name, { said, heard, told }]) => ({
      name,
      said,
      isUp: this.isUp(name),
      isHeard: heard > 0,
      isTold: told === this.newsFor(name),
      hasMissed: said.stage === "off" && !this.living.has(name),
    }));
  }

  /** @throws Error if the announcement is malformed */
  hear(name: string, said: Announcement): void {
    if (!isAnnouncement(said)) throw new Error(`the announcement of node '${name}' is malformed`);
    const known = this.entries.get(name);
    if (known?.heard && isSame(known.said, said)) return;
    const entry = this.put(name, said);
    entry.heard += 1;
    // A call that has missed its deadline may arrive after a later one. Only an answer is fresh.
    entry.told = undefined;
  }

  /** Calls the peers that lack this announcement. */
  tell(own: Announcement): void {
    if (!isSame(own, this.own)) this.edition += 1;
    this.own = own;
    for (const [name, entry] of this.entries)
      if (this.isUp(name) && !entry.isBeingCalled && entry.told !== this.newsFor(name))
        void this.call(name, entry, own);
  }

  /** Calls the master if a node may be unknown, or may have been removed. */
  confirm(): void {
    const isInDoubt = [...this.entries.keys()].some((name) => !this.living.has(name));
    if (!this.isAskingMaster && (isInDoubt || !this.isComplete)) void this.askMaster();
  }

  private isUp(name: string): boolean {
    const member = this.living.get(name);
    return member?.status === "alive" && member.record.pausing !== true;
  }

  /** A restarted agent may have lost what it was told. A reinstalled one may repeat an incarnation. */
  private newsFor(name: string): string {
    const { incarnation = 0, changedAtMs = 0 } = this.living.get(name) ?? {};
    return `${incarnation} ${changedAtMs} ${this.edition}`;
  }

  private add(name: string, address: string): void {
    const isTaken = [...this.entries.values()].some(({ said }) => said.address === address);
    if (isIpv4(address) && !isTaken) this.put(name, { address, stage: "off" });
  }

  /** An address has one key, so a machine's new node replaces its former one. */
  private put(name: string, said: Announcement): Entry {
    for (const [other, entry] of this.entries)
      if (other !== name && entry.said.address === said.address) this.entries.delete(other);
    const entry = Object.assign(this.entries.get(name) ?? { heard: 0, failures: 0 }, { said });
    if (name !== this.self.node && said.address !== this.self.address)
      this.entries.set(name, entry);
    return entry;
  }

  private async call(name: string, entry: Entry, own: Announcement): Promise<void> {
    const { clock, log, exchange } = this.world;
    entry.isBeingCalled = true;
    try {
      await this.calls.run(async () => {
        const [news, heard] = [this.newsFor(name), entry.heard];
        const said = await exchange(name, this.own ?? own);
        // The peer's own call has said something else, and only another answer tells what holds.
        if (entry.heard !== heard && !isSame(said, entry.said)) return;
        // Another node may have taken the address.
        if (this.entries.get(name) === entry) this.hear(name, said);
        entry.told = news;
      });
      entry.failures = 0;
    } catch (error) {
      log.debug("cannot exchange WireGuard keys", { node: name, why: errorMessage(error) });
      await sleep(clock, backOffMs(retry, entry.failures++));
    }
    entry.isBeingCalled = false;
    this.changed();
  }

  private async askMaster(): Promise<void> {
    const { clock, log } = this.world;
    const absent = [...this.entries.keys()].filter((name) => !this.living.has(name));
    this.isAskingMaster = true;
    if (this.isComplete) await sleep(clock, rosterEveryMs);
    try {
      const roster = await this.world.roster();
      for (const name of absent)
        if (!Object.hasOwn(roster, name) && !this.living.has(name)) this.entries.delete(name);
      for (const [name, address] of Object.entries(roster))
        if (!this.entries.has(name)) this.add(name, address);
      this.isComplete = true;
    } catch (error) {
      log.debug("the master does not name the nodes", { why: errorMessage(error) });
      await sleep(clock, backOffMs({ ...retry, maxMs: 1000 }, this.rosterFailures++));
    }
    this.isAskingMaster = false;
    this.changed();
  }
}
