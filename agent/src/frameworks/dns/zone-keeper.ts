import { fadeMsOf, isWithin, spreadMsOf, wildcardFor, type ZoneTerms } from "../../model/dns";
import type { Proof } from "../../ports/authority";
import { sleep } from "../../ports/clock";
import type { OpenZone } from "../../ports/dns-zone";
import type { FrameworkHost } from "../../ports/framework";
import { inTurn } from "../kit/in-turn";
import { fenceOf } from "./marks";
import type { Picture } from "./picture";
import { type Edit, isOwned, ownedIn, type Plan, planOf, proofsIn, type Wanted } from "./plan";
import { ZoneWriter } from "./zone-writer";

/** A domain that moves between stacks has no service for a while, and resolvers keep an empty answer. */
const lingerMs = 300_000;
const proofWithinMs = 120_000;
const proofCheckMs = 250;

export interface ZoneAccess {
  readonly terms: ZoneTerms;
  readonly secret: string;
}

/** The names and addresses that the cluster serves at this moment. */
export interface Served {
  /** The living addresses of each name in the zone. */
  readonly names: Wanted["names"];
  /** The living addresses of all the zone's load balancers. */
  readonly addresses: readonly string[];
  /** false: a service cannot be read, so a name that is missing here may still be wanted. */
  readonly isWhole: boolean;
}

/** Keeps the cluster's records in one zone during one term, and knows since when each is there. */
export class ZoneKeeper {
  private readonly writer: ZoneWriter;
  private isBusy = false;
  /** The proofs of the orders that are under way. */
  private readonly proofs = new Set<Proof>();
  /** Times are monotonic. Since when nobody wants a name or the text of a proof. */
  private unwantedMs = new Map<string, number>();
  private readonly createdMs = new Map<string, number>();
  /** Until when resolvers may have each address. Infinity: it is in the records. */
  private readonly fadedMs = new Map<string, number>();
  /** An earlier master may have removed any address just before this term. */
  private allFadedMs = Infinity;
  private planned: Plan | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: { readonly cluster: string; readonly openZone: OpenZone },
    private access: ZoneAccess,
    private readonly served: () => Served,
  ) {
    this.writer = new ZoneWriter(host, world.openZone(access.terms, access.secret), {
      fence: fenceOf(world.cluster, access.terms.zone),
      plan: (picture) => (this.planned = planOf(picture, this.wantedIn(picture))),
      changed: (picture, edits) => this.note(picture, edits),
    });
  }

  get terms(): ZoneTerms {
    return this.access.terms;
  }

  use(access: ZoneAccess): void {
    if (JSON.stringify(access) === JSON.stringify(this.access)) return;
    this.access = access;
    this.writer.use(this.world.openZone(access.terms, access.secret));
  }

  keep(): void {
    if (this.isBusy) return;
    this.isBusy = true;
    void this.writer.pass().then(() => (this.isBusy = false));
  }

  /** Why the zone cannot be read or changed. */
  get failure(): string | undefined {
    return this.writer.failure;
  }

  /** Nobody knows yet whether the access works. */
  get isUntried(): boolean {
    return !this.planned && this.writer.failure === undefined;
  }

  /** Why the records of single names are not kept. */
  faults(): Map<string, string> {
    const refused = [...this.writer.refused].map(([name, { why }]) => [name, why] as const);
    return new Map([...(this.planned?.foreign ?? []), ...refused]);
  }

  /** Whether the name's addresses follow the load balancers. */
  keeps(name: string): boolean {
    return isWithin(name, this.terms.zone) && !this.planned?.foreign.has(name);
  }

  /** The name's first records are on their way. A resolver that is asked now remembers that it has none. */
  isComing(name: string): boolean {
    const { picture, failure, refused } = this.writer;
    if (!this.keeps(name) || failure !== undefined || refused.has(name)) return false;
    const has = (one: string): boolean =>
      picture !== undefined && isOwned(picture, this.world.cluster, one);
    const answering = [name, wildcardFor(name)].find(has);
    if (answering === undefined) return !picture || Boolean(this.served().names.get(name)?.length);
    return this.nowMs() < (this.createdMs.get(answering) ?? -Infinity) + spreadMsOf(this.terms);
  }

  /** Whether a client that respects the TTL may still get the address. */
  mayLeadTo(address: string): boolean {
    return this.nowMs() < Math.max(this.allFadedMs, this.fadedMs.get(address) ?? 0);
  }

  /**
   * Resolves when all name servers have the texts, to the call that removes them.
   * @throws Error with the reason why they are not there
   */
  async prove(proofs: readonly Proof[]): Promise<() => void> {
    const { host } = this;
    const remove = (): void => {
      for (const one of proofs) {
        this.proofs.delete(one);
        this.unwantedMs.set(one.text, -Infinity);
      }
    };
    for (const one of proofs) this.proofs.add(one);
    const endMs = this.nowMs() + proofWithinMs;
    const isMissing = ({ name, text }: Proof): boolean =>
      !this.writer.picture?.valuesOf(name, "TXT").includes(`"${text}"`);
    for (let missing; (missing = await inTurn(host, () => proofs.find(isMissing)));) {
      const why = this.writer.refused.get(missing.name)?.why;
      if (why !== undefined || this.nowMs() > endMs) {
        remove();
        const reason = why ?? this.failure ?? "the provider is too slow";
        throw new Error(`the TXT record ${missing.name} could not be written: ${reason}`);
      }
      await sleep(host.clock, proofCheckMs);
    }
    await sleep(host.clock, spreadMsOf(this.terms));
    return remove;
  }

  /** An unwanted name or proof stays for a while. An order of an earlier master may need its proof. */
  private wantedIn(picture: Picture): Wanted {
    const { cluster } = this.world;
    const served = this.served();
    const unwantedMs = new Map<string, number>();
    const lingers = (key: string): boolean => {
      const sinceMs = unwantedMs.getOrInsert(key, this.unwantedMs.get(key) ?? this.nowMs());
      return this.nowMs() < sinceMs + lingerMs;
    };
    const names = new Map(served.names);
    for (const name of ownedIn(picture, cluster))
      if (!names.has(name) && (!served.isWhole || lingers(name))) names.set(name, served.addresses);
    const proofs = new Map<string, string[]>();
    for (const { name, text } of this.proofs) proofs.getOrInsert(name, []).push(text);
    for (const [name, texts] of proofsIn(picture, cluster)) {
      const wanted = proofs.getOrInsert(name, []);
      wanted.push(...texts.filter((text) => !wanted.includes(text) && lingers(text)));
    }
    this.unwantedMs = unwantedMs;
    return { cluster, zone: this.terms.zone, ttlSeconds: this.terms.ttlSeconds, names, proofs };
  }

  private note(picture: Picture, edits: readonly Edit[]): void {
    const nowMs = this.nowMs();
    const untilMs = nowMs + fadeMsOf(this.terms);
    this.allFadedMs = Math.min(this.allFadedMs, untilMs);
    for (const [name, atMs] of this.createdMs)
      if (atMs + lingerMs < nowMs) this.createdMs.delete(name);
    for (const { name, isNew } of edits) if (isNew) this.createdMs.set(name, nowMs);
    for (const [address, fadedMs] of this.fadedMs)
      if (fadedMs < nowMs) this.fadedMs.delete(address);
      else this.fadedMs.set(address, Math.min(fadedMs, untilMs));
    for (const name of ownedIn(picture, this.world.cluster))
      for (const address of picture.valuesOf(name, "A", "AAAA"))
        this.fadedMs.set(address, Infinity);
  }

  private nowMs(): number {
    return this.host.clock.nowMs();
  }
}
