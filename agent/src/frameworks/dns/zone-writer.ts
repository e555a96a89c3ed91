import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import { changedValuesMost, type DnsZone, type SetChange, ZoneError } from "../../ports/dns-zone";
import type { FrameworkHost } from "../../ports/framework";
import { inTurn } from "../kit/in-turn";
import { logIfUnexpected } from "../kit/unexpected";
import { Picture } from "./picture";
import type { Edit, Plan } from "./plan";

/** People change the zone too, and their repairs are found only by reading it. */
const readAgainMs = 60_000;
const failures = { firstMs: 1000, maxMs: 60_000 };
const refusals = { firstMs: 5000, maxMs: 300_000 };
/** Names that were refused before go one by one, and must not hold up a dead node's removal. */
const retriesAtOnce = 5;

interface Refusal {
  readonly why: string;
  readonly times: number;
  readonly untilMs: number;
}

interface Work {
  /** The name of the record that fences other masters out. */
  readonly fence: string;
  plan(picture: Picture): Plan;
  /** The zone has been read, or these edits have been made. */
  changed(picture: Picture, edits: readonly Edit[]): void;
}

/** Carries a plan into one zone during one term, in as few calls as the provider's limits allow. */
export class ZoneWriter {
  /** undefined: the zone has not been read in this term. */
  picture: Picture | undefined;
  /** Why the last pass has ended early. */
  failure: string | undefined;
  readonly refused = new Map<string, Refusal>();
  private readMs = -Infinity;
  private failed = 0;
  private restsUntilMs = 0;
  /** Begins each text that this master gives the fence. */
  private readonly own: string;
  private sent = 0;

  constructor(
    private readonly host: FrameworkHost,
    private zone: DnsZone,
    private readonly work: Work,
  ) {
    this.own = host.random.hex(8);
  }

  /** Somebody has changed the access, perhaps because it has failed. */
  use(zone: DnsZone): void {
    [this.zone, this.readMs, this.restsUntilMs, this.failed] = [zone, -Infinity, 0, 0];
    this.refused.clear();
  }

  /** It never rejects, and must not run beside itself. */
  async pass(): Promise<void> {
    if (this.nowMs() < this.restsUntilMs) return;
    try {
      await this.bringUp(this.zone);
      [this.failure, this.failed] = [undefined, 0];
    } catch (error) {
      logIfUnexpected(this.host, "keeping DNS records", error);
      const askedMs = error instanceof ZoneError ? (error.retryAfterMs ?? 0) : 0;
      this.restsUntilMs = this.nowMs() + Math.max(askedMs, backOffMs(failures, this.failed++));
      // A change without an answer may have been made.
      [this.failure, this.readMs] = [errorMessage(error), -Infinity];
    }
  }

  private async bringUp(zone: DnsZone): Promise<void> {
    const known = this.nowMs() - this.readMs < readAgainMs ? this.picture : undefined;
    if (known && (await this.succeedsWith(zone, known))) return;
    const picture = new Picture(await zone.read());
    [this.picture, this.readMs] = [picture, this.nowMs()];
    this.work.changed(picture, []);
    await this.takeFence(zone, picture);
    const due = this.dueIn(picture);
    for (const batch of batchesOf(due.filter(({ name }) => !this.refused.has(name))))
      await this.sendApart(zone, picture, batch);
    for (const edit of due.filter((one) => this.isRetry(one)).slice(0, retriesAtOnce))
      await this.sendApart(zone, picture, [edit]);
  }

  /** false: the zone must be read first. Cloudflare would add to a name that a person has made since. */
  private async succeedsWith(zone: DnsZone, picture: Picture): Promise<boolean> {
    const due = this.dueIn(picture);
    const needsLook = ({ name, isNew }: Edit): boolean => isNew || this.refused.has(name);
    for (const batch of batchesOf(due.filter((one) => !needsLook(one))))
      if (await this.send(zone, picture, batch)) return false;
    return !due.some(needsLook);
  }

  private dueIn(picture: Picture): Edit[] {
    const { edits } = this.work.plan(picture);
    const open = new Set(edits.map(({ name }) => name));
    for (const name of this.refused.keys()) if (!open.has(name)) this.refused.delete(name);
    const due = edits.filter((one) => !this.refused.has(one.name) || this.isRetry(one));
    return due.sort((a, b) => Number(a.isNew) - Number(b.isNew));
  }

  private isRetry({ name }: Edit): boolean {
    return (this.refused.get(name)?.untilMs ?? Infinity) <= this.nowMs();
  }

  /**
   * Only the present master can write to the store. That is tested after the zone was read, so a
   * successor has either not written its text yet, or makes this change fail.
   */
  private async takeFence(zone: DnsZone, picture: Picture): Promise<void> {
    if (picture.valuesOf(this.work.fence, "TXT").join().startsWith(`"${this.own} `)) return;
    await this.host.records.write(new Map([["fence", this.own]]));
    const refusal = await this.send(zone, picture, []);
    if (refusal) throw refusal;
  }

  /** Each call replaces the text, so one that arrives after any later call is refused. */
  private nextFence(picture: Picture): SetChange {
    const { fence: name } = this.work;
    const after = { name, type: "TXT", ttlSeconds: 60, values: [`"${this.own} ${++this.sent}"`] };
    return { before: picture.get(name, "TXT"), after };
  }

  /** Halves a refused batch until the refused names stand alone. */
  private async sendApart(zone: DnsZone, picture: Picture, edits: readonly Edit[]): Promise<void> {
    const refusal = await this.send(zone, picture, edits);
    const [first, second] = edits;
    if (!refusal || !first) return;
    if (second) {
      const half = Math.ceil(edits.length / 2);
      await this.sendApart(zone, picture, edits.slice(0, half));
      await this.sendApart(zone, picture, edits.slice(half));
      return;
    }
    const times = this.refused.get(first.name)?.times ?? 0;
    const untilMs = this.nowMs() + backOffMs(refusals, times);
    this.refused.set(first.name, { why: refusal.message, times: times + 1, untilMs });
  }

  /** Resolves to the refusal, if there is one. */
  private async send(
    zone: DnsZone,
    picture: Picture,
    edits: readonly Edit[],
  ): Promise<ZoneError | undefined> {
    const changes = [this.nextFence(picture), ...edits.flatMap((one) => one.changes)];
    // This waits for the lease, which may have run out while the process was stopped.
    await inTurn(this.host, () => undefined);
    try {
      await zone.change(changes);
    } catch (error) {
      if (error instanceof ZoneError && error.isRefusal) return error;
      throw error;
    }
    picture.apply(changes);
    for (const { name } of edits) this.refused.delete(name);
    this.work.changed(picture, edits);
    return undefined;
  }

  private nowMs(): number {
    return this.host.clock.nowMs();
  }
}

function sizeOf({ before, after }: SetChange): number {
  return (before?.values.length ?? 0) + (after?.values.length ?? 0);
}

function batchesOf(edits: readonly Edit[]): Edit[][] {
  const batches: Edit[][] = [];
  let room = 0;
  for (const edit of edits) {
    const size = edit.changes.reduce((sum, one) => sum + sizeOf(one), 0);
    if (size > room) {
      batches.push([]);
      // The fence has a value before and after.
      room = changedValuesMost - 2;
    }
    batches.at(-1)?.push(edit);
    room -= size;
  }
  return batches;
}
