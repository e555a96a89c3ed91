import { errorMessage } from "../../model/error-message";
import { type Blob, type BlobOrder, imageLimits, sizeText } from "../../model/image/blob";
import type { AdmittedNode } from "../../model/node/node-info";
import { Semaphore } from "../../model/semaphore";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import type { OrderBlobs } from "../../ports/images";
import { chooseKeepers } from "./keepers";

/** A keeper that is unavailable for this long is replaced. One whose disk refuses is spared for as long. */
const patienceMs = 600_000;
/** A connected node that does not answer is asked again and again for this long. */
const insistMs = 30_000;
const askedAtOnce = 8;

/** The last answer of a node. */
interface Holding {
  readonly held: ReadonlySet<string>;
  readonly leftBytes: number;
}

interface Trouble {
  readonly why: string;
  /** Monotonic. */
  readonly sinceMs: number;
}

type Host = Pick<FrameworkHost, "clock" | "desired" | "master" | "recovering">;

/** Knows which node has which blob, and brings every blob to the keepers. */
export class Copies {
  private readonly holdings = new Map<string, Holding>();
  /** When each answering process started: a later one may have another disk. */
  private readonly known = new Map<string, number | undefined>();
  private readonly silent = new Map<string, Trouble>();
  private readonly refusing = new Map<string, Trouble>();
  private readonly asking = new Semaphore(askedAtOnce);

  /** @param self the master's node, which takes the uploads */
  constructor(
    private readonly host: Host,
    private readonly order: OrderBlobs,
    private readonly self: string,
  ) {}

  /** Whether every available node has answered in this term, or has had its time. */
  isSurveyed = false;

  /** The nodes whose agents are connected. */
  available(): string[] {
    return this.nodes()
      .map(({ name }) => name)
      .filter((name) => this.isAttached(name));
  }

  /** The available nodes that have all of these blobs. */
  holdersOf(blobs: readonly Blob[]): string[] {
    return [...this.holdings]
      .filter(([, { held }]) => held.size > 0 && blobs.every(({ digest }) => held.has(digest)))
      .map(([node]) => node)
      .filter((node) => this.isAttached(node))
      .sort();
  }

  isHeld(blob: Blob): boolean {
    return this.holdersOf([blob]).length > 0;
  }

  /** Why nodes have taken no copy, each as `NODE: why`. */
  troubles(): string[] {
    return [...this.refusing, ...this.silent].map(([node, { why }]) => `${node}: ${why}`);
  }

  /** The next round asks every node. An order whose answer was lost may have left blobs anywhere. */
  surveyAgain(): void {
    this.known.clear();
  }

  /**
   * Orders all blobs to the keepers, and lets other nodes remove what the keepers have. Resolves to
   * whether another round would do more.
   * @param maySweep `blobs` is known to be complete
   */
  async round(blobs: readonly Blob[], maySweep: boolean): Promise<boolean> {
    const wasRecovering = this.host.recovering();
    this.noteAbsence();
    const unasked = this.available().filter((node) => !this.isKnown(node));
    await Promise.all(unasked.map((node) => this.ask(node, { keep: [] })));
    this.isSurveyed ||= !wasRecovering && !this.awaitsAnswer();
    const keepers = this.keepers();
    const spare = (some: readonly Blob[]): string[] | undefined =>
      maySweep ? some.map(({ digest }) => digest) : undefined;
    const keep = blobs.filter((blob) => this.isHeld(blob));
    await Promise.all(keepers.map((node) => this.ask(node, { keep, spare: spare(blobs) })));
    // Another node keeps each blob until all keepers have just confirmed it.
    const short = blobs.filter(({ digest }) => !keepers.every((node) => this.has(node, digest)));
    const others = [...this.holdings]
      .filter(([node, { held, leftBytes }]) => held.size + leftBytes > 0 || node === this.self)
      .filter(([node]) => !keepers.includes(node))
      .map(([node]) => this.ask(node, { keep: [], spare: spare(short) }));
    await Promise.all(others);
    const isCopying = keepers.some((node) => this.leftBytesOn(node) > 0);
    return (
      !this.isSurveyed ||
      this.awaitsAnswer() ||
      this.keepers().join() !== keepers.join() ||
      isCopying
    );
  }

  /**
   * Orders the blobs of a new image to the best available nodes. Resolves to what it still waits
   * for, or to undefined when enough nodes have them. Throws ControlError if too few can.
   */
  async spread(blobs: readonly Blob[]): Promise<string | undefined> {
    this.noteAbsence();
    const nodes = this.nodes();
    const isUnfit = (node: string): boolean => this.silent.has(node) || this.refusing.has(node);
    const chosen = chooseKeepers(nodes, isUnfit);
    // A source that has lost a blob must be noticed, so that the layer is asked for again.
    const sources = blobs.flatMap((blob) => this.holdersOf([blob]));
    const asked = [...new Set([...chosen, ...sources])];
    const keepOf = (node: string): readonly Blob[] => (chosen.includes(node) ? blobs : []);
    await Promise.all(asked.map((node) => this.ask(node, { keep: keepOf(node) })));
    const needed = Math.min(imageLimits.firstCopies, nodes.length);
    const whole = chosen.filter((node) => blobs.every(({ digest }) => this.has(node, digest)));
    if (whole.length >= needed) return undefined;
    const copying = chosen.flatMap((node) => {
      const leftBytes = this.leftBytesOn(node);
      return leftBytes > 0 ? `${node} lacks ${sizeText(leftBytes)}` : [];
    });
    const lack = `${needed} nodes must have the image: ${[...copying, ...this.troubles()].join("; ")}`;
    if (nodes.filter(({ name }) => !this.refusing.has(name)).length >= needed) return lack;
    // The next attempt asks them all again, because the user may free space on any of them.
    this.refusing.clear();
    throw new ControlError("conflict", `${lack}. Free space there, or add a node`);
  }

  /** 0 for a node that refuses, because it copies nothing. */
  private leftBytesOn(node: string): number {
    return this.refusing.has(node) ? 0 : (this.holdings.get(node)?.leftBytes ?? 0);
  }

  private awaitsAnswer(): boolean {
    const latelyMs = this.host.clock.nowMs() - insistMs;
    return [...this.silent].some(
      ([node, { sinceMs }]) => sinceMs > latelyMs && this.isAttached(node),
    );
  }

  private keepers(): string[] {
    const longAgoMs = this.host.clock.nowMs() - patienceMs;
    const isAway = (node: string): boolean =>
      (this.silent.get(node)?.sinceMs ?? Infinity) <= longAgoMs;
    return chooseKeepers(this.nodes(), (node) => isAway(node) || this.refusing.has(node));
  }

  private nodes(): AdmittedNode[] {
    const { nodes, gone = {} } = this.host.desired();
    return Object.values(nodes).filter(({ name }) => !gone[name]);
  }

  private isAttached(node: string): boolean {
    return this.host.master?.isAttached(node) === true;
  }

  private isKnown(node: string): boolean {
    return this.known.has(node) && this.known.get(node) === this.startOf(node);
  }

  private startOf(node: string): number | undefined {
    return this.host.master?.infoOf(node)?.startedAtMs;
  }

  private has(node: string, digest: string): boolean {
    return this.holdings.get(node)?.held.has(digest) === true;
  }

  private noteAbsence(): void {
    const names = new Set(this.nodes().map(({ name }) => name));
    for (const byNode of [this.holdings, this.known, this.silent, this.refusing])
      for (const node of byNode.keys()) if (!names.has(node)) byNode.delete(node);
    for (const node of names)
      if (!this.isAttached(node)) this.noteSilence(node, "it is unavailable");
    const longAgoMs = this.host.clock.nowMs() - patienceMs;
    for (const [node, { sinceMs }] of this.refusing)
      if (sinceMs <= longAgoMs) this.refusing.delete(node);
  }

  private noteSilence(node: string, why: string): void {
    const { sinceMs = this.host.clock.nowMs() } = this.silent.get(node) ?? {};
    this.silent.set(node, { why, sinceMs });
    this.holdings.delete(node);
    this.known.delete(node);
  }

  /** Never rejects. A node that does not answer counts as holding nothing. */
  private async ask(node: string, order: BlobOrder): Promise<void> {
    const startedAtMs = this.startOf(node);
    try {
      if (!this.isAttached(node)) throw new Error("it is unavailable");
      const { held, leftBytes, refusal } = await this.asking.run(() => this.order(node, order));
      this.holdings.set(node, { held: new Set(held), leftBytes });
      this.known.set(node, startedAtMs);
      this.silent.delete(node);
      if (refusal !== undefined)
        this.refusing.set(node, { why: refusal, sinceMs: this.host.clock.nowMs() });
      else if (order.keep.length > 0) this.refusing.delete(node);
    } catch (error) {
      this.noteSilence(node, errorMessage(error));
    }
  }
}
