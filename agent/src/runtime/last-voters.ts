import { isPresent } from "../cluster/membership/merge";
import { maxVoters } from "../model/mesh/electorate";
import type { Member } from "../model/mesh/member";
import type { Clock, Timer } from "../ports/clock";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";

const file = "voters";
const updateEveryMs = 5000;

interface Place {
  readonly name: string;
  readonly address: string;
  /** The DNS name, if the node has one. */
  readonly host?: string | undefined;
}

/**
 * Where this node last saw the voters in the mesh; kept on disk. If the node is cut off for longer
 * than the mesh remembers members, and all declared voters were replaced, it finds the cluster by
 * this list.
 */
export class LastVoters {
  private places: readonly Place[];
  private isSaved = true;
  private timer: Timer | undefined;

  constructor(
    private readonly world: { readonly clock: Clock; readonly disk: Disk; readonly log: Log },
    private readonly self: string,
  ) {
    this.places = this.load();
  }

  get names(): string[] {
    return this.places.map(({ name }) => name);
  }

  /** DNS names, or addresses for voters without one. */
  get hosts(): string[] {
    return this.places.map(({ host, address }) => host ?? address);
  }

  addressOf(name: string): string | undefined {
    return this.places.find((place) => place.name === name)?.address;
  }

  start(members: () => readonly Member[]): void {
    this.update(members());
    this.timer = this.world.clock.after(updateEveryMs, () => this.start(members));
  }

  stop(): void {
    this.timer?.cancel();
  }

  /**
   * Keeps voters that are silent, and removes members that left or are no longer voters. The list
   * is no longer than an electorate, as the mesh goes on asking each absent voter.
   */
  private update(members: readonly Member[]): void {
    const others = members.filter(({ record }) => record.name !== this.self);
    const seen = others.filter((member) => member.record.voter && isPresent(member));
    if (seen.length === 0) return;
    const removed = others.filter(({ record, status }) => !record.voter || status === "left");
    const present = new Set([...seen, ...removed].map(({ record }) => record.name));
    const silent = this.places.filter(({ name }) => !present.has(name));
    const places = [...seen.map(placeOf), ...silent].slice(0, maxVoters);
    const isNew = JSON.stringify(places) !== JSON.stringify(this.places);
    this.places = places;
    if (isNew || !this.isSaved) this.save(isNew);
  }

  private save(isNew: boolean): void {
    this.isSaved = true;
    this.world.disk.writeBehind(file, this.places).catch((error: unknown) => {
      this.isSaved = false;
      if (isNew)
        this.world.log.warn("cannot write the voters' addresses to disk", { error: String(error) });
    });
  }

  private load(): readonly Place[] {
    try {
      const found = this.world.disk.read(file);
      return Array.isArray(found) ? found.filter(isPlace) : [];
    } catch (error) {
      const fields = { error: String(error) };
      this.world.log.warn(
        "the voters' addresses on disk are unreadable: starting without them",
        fields,
      );
      return [];
    }
  }
}

function placeOf({ record: { name, mesh, host } }: Member): Place {
  return { name, address: mesh.address, ...(host !== undefined && { host }) };
}

function isPlace(value: unknown): value is Place {
  const { name, address, host } = (value ?? {}) as Partial<Record<keyof Place, unknown>>;
  const isHost = host === undefined || typeof host === "string";
  return typeof name === "string" && typeof address === "string" && isHost;
}
