import type { RolledBack } from "../../../contract/index";
import { readStored } from "../../../model/definition/read";
import { leastOf } from "../../../model/scale";
import { serviceFields, type ServiceSpec } from "../../../model/service";
import type { ImageBuild } from "../../../model/task/task";
import type { FrameworkHost } from "../../../ports/framework";
import { type RecordHost, RecordReader, readTexts } from "../../kit/record-reader";
import { RetryLoop } from "../../kit/retry-loop";
import { logIfUnexpected } from "../../kit/unexpected";
import type { Evidence } from "../views/explain";
import { goodRecords, type Kept, type Rollback, rollbackRecords } from "./records";
import type { SpecWriter } from "./spec-writer";
import type { ServiceVerdict } from "./verdict";
import { asWritten, sameSpec, specVersion, withDomainsOf } from "./version";
import { fallbackOf } from "./way-back";

const readAgainMs = 1000;
const writeAgainMs = 2000;
/** The cluster cannot see that a program was reverted, because Terraform then has nothing to do. */
const rollbackShownMs = 3_600_000;

/** A change back to the last good version. */
interface TakenBack {
  readonly bad: ServiceSpec;
  readonly good: ServiceSpec;
  readonly why: string;
}

/** A good version in memory. */
interface Known {
  readonly version: string;
  /** As it was read from the store. undefined: `spec` is known to be the same. */
  readonly stored?: Kept;
  readonly spec?: ServiceSpec;
}

interface Owner {
  readonly specs: SpecWriter;
  /** Called when the records are known, and when a service may be judged again. Without a name: all. */
  judgeAgain(service?: string): void;
  evidence(service: string): Evidence;
  /** The good version, with the bad one's passwords if its own have ended. */
  wayBack(bad: ServiceSpec, good: ServiceSpec): ServiceSpec;
  tookBack(change: TakenBack): void;
}

type Host = RecordHost & Pick<FrameworkHost, "desired">;

/**
 * Remembers the last good version of each service, and brings it back when a newer one turns out to
 * be bad. Remembers, too, which versions may replace all instances after they were tried out. The
 * records outlive the master, so what one begins is finished by the next.
 */
export class GoodVersions {
  readonly records: RecordReader<Kept>;
  private readonly rollbacks: RecordReader<Rollback>;
  private readonly good = new Map<string, Known>();
  private readonly back = new Map<string, Rollback>();
  /** The promoted version of each service that has been tried out. */
  private readonly promoted = new Map<string, string>();
  /** The `markOf` the definition whose rollout a user has abandoned, by service. */
  private readonly abandoned = new Map<string, string>();
  /** Services whose records are being read or written. */
  private readonly under = new Set<string>();
  /** Services that were judged meanwhile. */
  private readonly missed = new Set<string>();
  /** Good versions that could not be stored at once. One that was replaced is not judged again. */
  private readonly waiting = new Map<string, ServiceVerdict>();
  private isLoaded = false;
  private retries = false;

  constructor(
    private readonly host: Host,
    private readonly owner: Owner,
  ) {
    const loads = new RetryLoop(host, {
      name: "reading the good versions",
      pauseMs: readAgainMs,
      attempt: () => this.load(),
    });
    const loadAgain = (): void => loads.now();
    this.records = new RecordReader(host, goodRecords, loadAgain);
    this.rollbacks = new RecordReader(host, rollbackRecords, loadAgain);
    loads.now();
  }

  /** The version that comes back if the present one is bad. undefined: there is none. */
  fallback(spec: ServiceSpec, version: string): string | undefined {
    return fallbackOf(spec, version, this.lastGood(spec.name));
  }

  /** The definition, if this is the last good version. */
  async specOf(name: string, version: string): Promise<ServiceSpec | undefined> {
    const kept = this.good.get(name)?.version === version ? await this.readGood(name) : undefined;
    return kept && { ...readStored(serviceFields, kept.spec), version };
  }

  rolledBack(name: string, version: string): RolledBack | undefined {
    const found = this.back.get(name);
    if (found?.to !== version) return undefined;
    if (this.host.clock.wallMs() - found.atMs >= rollbackShownMs) return undefined;
    const { to: _to, ...shown } = found;
    return shown;
  }

  /** A deploy has followed the rollback. Throws ControlError. */
  async endRollback(name: string): Promise<void> {
    if (!this.back.has(name) && !this.rollbacks.unread.has(name)) return;
    await this.host.records.write(new Map([[`back/${name}`, undefined]]));
    this.back.delete(name);
  }

  /** Whether this definition is known to be good, so that nobody needs to judge it again. */
  isGood(spec: ServiceSpec): boolean {
    return this.good.get(spec.name)?.spec === spec;
  }

  lastGood(name: string): string | undefined {
    return this.good.get(name)?.version;
  }

  /** Whether the last good version wanted at least as many instances as this definition. */
  hadAll(spec: ServiceSpec): boolean {
    const { stored, spec: good = stored?.spec } = this.good.get(spec.name) ?? {};
    return good !== undefined && leastOf(good) >= leastOf(spec);
  }

  /** The last good version needs no canary: a rollback must not wait for one. */
  isPromoted(name: string, version: string): boolean {
    return this.promoted.get(name) === version || this.good.get(name)?.version === version;
  }

  /** Whether a person has rolled back to this version, so that no job comes before it. */
  skipsJob(name: string, version: string): boolean {
    return this.promoted.get(pastJob(name)) === version;
  }

  /** Lets the version start without its job. Throws ControlError if that cannot be stored. */
  async skipJob(name: string, version: string): Promise<void> {
    await this.host.records.write(new Map([[`promoted/${pastJob(name)}`, version]]));
    this.promoted.set(pastJob(name), version);
    this.owner.judgeAgain(name);
  }

  /** If a later deploy brings that version back, its job runs again. Throws ControlError. */
  async endSkip(next: ServiceSpec): Promise<void> {
    const key = pastJob(next.name);
    if (!this.promoted.has(key) || this.skipsJob(next.name, specVersion(next))) return;
    await this.host.records.write(new Map([[`promoted/${key}`, undefined]]));
    this.promoted.delete(key);
  }

  /** Lets the version replace all instances. Throws ControlError if that cannot be stored. */
  async promote(name: string, version: string): Promise<void> {
    await this.host.records.write(new Map([[`promoted/${name}`, version]]));
    this.promoted.set(name, version);
    this.owner.judgeAgain(name);
  }

  /** Whether the rollout of this definition has ended, in this term or in an earlier one. */
  isOver(spec: ServiceSpec): boolean {
    const { stored, spec: known } = this.good.get(spec.name) ?? {};
    const good = known ?? stored?.spec;
    const mark = markOf(spec);
    return this.abandoned.get(spec.name) === mark || (good !== undefined && markOf(good) === mark);
  }

  /** Throws ControlError if that cannot be stored. */
  async abandon(spec: ServiceSpec): Promise<void> {
    const mark = markOf(spec);
    await this.host.records.write(new Map([[`abandoned/${spec.name}`, mark]]));
    this.abandoned.set(spec.name, mark);
  }

  take(judged: ServiceVerdict): void {
    const { spec, version, verdict, build } = judged;
    const { name } = spec;
    const mustWait = !this.isLoaded || this.under.has(name);
    if (verdict.kind === "good" && mustWait) this.waiting.set(name, judged);
    else if (verdict.kind === "good") this.waiting.delete(name);
    if (!this.isLoaded) return;
    if (mustWait) this.missed.add(name);
    else if (verdict.kind === "good")
      void (build ? this.pin({ version, spec }, build) : this.keep({ version, spec }));
    else if (verdict.kind === "promoted")
      void this.promote(name, version).catch((error: unknown) => this.failed(error));
    else if (this.fallback(spec, version) !== undefined)
      void this.bringBack(name, version, verdict.why);
  }

  /** The service is no longer wanted. */
  forget(name: string): void {
    this.waiting.delete(name);
    const known = [this.good, this.back, this.promoted, this.abandoned].map((one) =>
      one.delete(name),
    );
    const isUnread = this.records.unread.has(name) || this.rollbacks.unread.has(name);
    const skipped = this.promoted.delete(pastJob(name)) ? [`promoted/${pastJob(name)}`] : [];
    if (!known.includes(true) && !isUnread && skipped.length === 0) return;
    const keys = ["good", "back", "promoted", "abandoned"].map((kind) => `${kind}/${name}`);
    void this.write(name, new Map([...keys, ...skipped].map((key) => [key, undefined])));
  }

  /** Reads the records at the start of a term, and again when one was repaired. */
  private async load(): Promise<void> {
    const [good, back, promoted, abandoned] = await Promise.all([
      this.records.read(),
      this.rollbacks.read(),
      readTexts(this.host, "promoted/"),
      readTexts(this.host, "abandoned/"),
    ]);
    // This term may know a newer version than the one that was read.
    for (const [name, stored] of good.found)
      if (!this.good.has(name)) this.good.set(name, { version: stored.version, stored });
    for (const [name, one] of back.found) if (!this.back.has(name)) this.back.set(name, one);
    if (!this.isLoaded) {
      for (const [name, version] of promoted) this.promoted.set(name, version);
      for (const [name, mark] of abandoned) this.abandoned.set(name, mark);
    }
    this.isLoaded = true;
    for (const name of [...this.waiting.keys()]) this.takeWaiting(name);
    this.owner.judgeAgain();
  }

  /** The version runs this image from now on, also after a rollback to it. */
  private async pin({ version, spec: judged }: Kept, imageBuild: ImageBuild): Promise<void> {
    const { name } = judged;
    const spec = { ...judged, imageBuild };
    // The record first: the version may have been replaced, and then only the record has its image.
    await this.keep({ version, spec });
    this.under.add(name);
    await this.owner.specs
      .add(name, (stored) => {
        if (stored.imageBuild || specVersion(stored) !== version) return stored;
        return sameSpec(stored, judged) ? spec : { ...stored, imageBuild };
      })
      .catch((error: unknown) => this.failed(error));
    this.leave(name);
  }

  private async keep(kept: Kept): Promise<void> {
    const { name } = kept.spec;
    const text = JSON.stringify(kept);
    const isStored =
      JSON.stringify(this.good.get(name)?.stored) === text ||
      (await this.write(name, new Map([[`good/${name}`, text]])));
    if (isStored) this.good.set(name, kept);
  }

  private async bringBack(name: string, from: string, why: string): Promise<void> {
    const kept = await this.readGood(name);
    if (!kept) return;
    const earlier = { ...readStored(serviceFields, kept.spec), version: kept.version };
    const spec = this.owner.wayBack(this.host.desired().services[name] ?? earlier, earlier);
    const to = specVersion(spec);
    const back = { from, to, why, atMs: this.host.clock.wallMs(), ...this.owner.evidence(name) };
    // If the bad version is deployed again, it is tried out again. The good program needs no trial.
    const promoted = to === kept.version ? undefined : to;
    const changes = new Map([
      [`back/${name}`, JSON.stringify(back)],
      [`promoted/${name}`, promoted],
      [`promoted/${pastJob(name)}`, promoted],
    ]);
    // First the reason: whoever sees the old version back must find it.
    if (!(await this.write(name, changes))) return;
    this.back.set(name, back);
    for (const key of [name, pastJob(name)])
      if (promoted === undefined) this.promoted.delete(key);
      else this.promoted.set(key, promoted);
    const present = this.host.desired().services[name];
    if (!present || specVersion(present) !== from) return;
    const good = withDomainsOf(present, spec);
    await this.owner.specs.put(good).then(
      () => this.owner.tookBack({ bad: present, good, why }),
      (error: unknown) => this.failed(error),
    );
  }

  private async readGood(name: string): Promise<Kept | undefined> {
    this.under.add(name);
    try {
      return (await this.records.read(name)).found.get(name);
    } catch (error) {
      this.failed(error);
      return undefined;
    } finally {
      this.leave(name);
    }
  }

  /** Returns whether the records are stored. */
  private async write(
    name: string,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean> {
    this.under.add(name);
    try {
      await this.host.records.write(changes);
      return true;
    } catch (error) {
      this.failed(error);
      return false;
    } finally {
      this.leave(name);
    }
  }

  private leave(name: string): void {
    this.under.delete(name);
    if (!this.missed.delete(name)) return;
    this.host.clock.after(0, () => {
      this.takeWaiting(name);
      if (!this.retries) this.owner.judgeAgain(name);
    });
  }

  private takeWaiting(name: string): void {
    const judged = this.waiting.get(name);
    this.waiting.delete(name);
    if (judged && judged.version !== this.good.get(name)?.version) this.take(judged);
  }

  /** One timer for all services: each retry judges them all, so a timer for each would multiply. */
  private failed(error: unknown): void {
    logIfUnexpected(this.host, "keeping the good versions", error);
    if (this.retries) return;
    this.retries = true;
    this.host.clock.after(writeAgainMs, () => {
      this.retries = false;
      this.owner.judgeAgain();
    });
  }
}

/** Each of Marathon's lists asks for the marks of all services. */
const marks = new WeakMap<ServiceSpec, string>();

/** Differs between any two definitions that a user stores, even if their containers are the same. */
function markOf(spec: ServiceSpec): string {
  const { instances, marathon } = spec;
  const mark =
    marks.get(spec) ??
    [specVersion(spec), specVersion(asWritten(spec)), instances, marathon?.changedMs].join();
  marks.set(spec, mark);
  return mark;
}

/**
 * The name among the promoted versions for a promotion past the job. It differs from that for the
 * canary, which must not skip a migration. Older agents read it as a service that does not exist.
 */
function pastJob(name: string): string {
  return `${name}/job`;
}
