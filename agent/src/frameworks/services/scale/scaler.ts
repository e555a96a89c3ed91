import type { Scale } from "../../../model/scale";

/** One look at a service's load. */
export interface Reading {
  /** undefined: there is no figure. */
  readonly load: number | undefined;
  /** Why the figure is missing, or may be too low. */
  readonly gap?: string | undefined;
  /** How many instances have streams or slow requests open. */
  readonly streaming?: number;
}

/** Requests and processor use vary from second to second, so their mean over this time counts. */
const meanMs = 6000;
/** They may exceed what the instances carry by this part before another one starts. */
const tolerance = 0.1;

/** Open streams keep an instance for this long after the load has stopped needing it. */
export const streamsEndWithinMs = 3_600_000;

/** Turns readings of the load into a number of instances. It grows at once, and shrinks late. */
export class Scaler {
  wish: number;
  /** The load by which it last decided. */
  load: number | undefined;
  /** Since when readings have had a gap, monotonic, and the last one's. */
  gap: { readonly sinceMs: number; readonly why: string } | undefined;
  /** How many of the wished instances stay only for their open streams. */
  forStreams = 0;
  private samples: { readonly atMs: number; readonly load: number }[] = [];
  /** The recent needs that no later one has reached, so the first is the highest. */
  private peaks: { readonly atMs: number; readonly need: number }[] = [];

  constructor(private scale: Scale) {
    this.wish = scale.on ? scale.min : scale.max;
  }

  /** The wish stays, as far as the new bounds allow. */
  setScale(scale: Scale, nowMs: number): void {
    const isOtherSource = JSON.stringify(scale.on) !== JSON.stringify(this.scale.on);
    this.scale = scale;
    this.wish = scale.on ? this.within(this.wish) : scale.max;
    if (!isOtherSource) return;
    [this.samples, this.load, this.gap] = [[], undefined, undefined];
    this.keep(this.wish, nowMs);
  }

  /** This many instances run already, and stay for at least `downAfterMs`. */
  keep(count: number, nowMs: number): void {
    this.note(this.within(count), nowMs);
    this.wish = Math.max(this.wish, this.within(count));
  }

  /** The number that the present load alone would need. */
  get need(): number | undefined {
    const { load, scale } = this;
    // Rounding must not turn 3 into 3.0000000000000004, and so into 4.
    return load === undefined ? undefined : Math.ceil(load / (scale.on?.each ?? 1) - 1e-9) || 0;
  }

  take({ load, gap, streaming = 0 }: Reading, nowMs: number): void {
    this.gap = gap === undefined ? undefined : { sinceMs: this.gap?.sinceMs ?? nowMs, why: gap };
    this.load = load === undefined ? undefined : this.smoothed(load, nowMs);
    const need = this.isTolerated ? this.wish : this.within(this.need ?? this.wish);
    this.note(gap === undefined ? need : Math.max(need, this.wish), nowMs);
    this.chooseWish(need, streaming, nowMs);
  }

  private chooseWish(need: number, streaming: number, nowMs: number): void {
    const { downAfterMs } = this.scale;
    this.peaks = this.peaks.filter(({ atMs }) => nowMs - atMs <= downAfterMs + streamsEndWithinMs);
    const peak = this.peaks.find(({ atMs }) => nowMs - atMs <= downAfterMs);
    const forLoad = this.within(peak?.need ?? need);
    const held = Math.min(streaming, this.wish, this.peaks[0]?.need ?? 0);
    this.wish = this.within(Math.max(forLoad, held));
    this.forStreams = this.wish - forLoad;
  }

  private get isTolerated(): boolean {
    const { on } = this.scale;
    if (!on || on.kind === "report" || this.load === undefined) return false;
    const carried = this.wish * on.each;
    return this.load > carried && this.load <= carried * (1 + tolerance);
  }

  private smoothed(load: number, nowMs: number): number {
    if (this.scale.on?.kind === "report") return load;
    this.samples = [
      ...this.samples.filter(({ atMs }) => nowMs - atMs < meanMs),
      { atMs: nowMs, load },
    ];
    return this.samples.reduce((sum, one) => sum + one.load, 0) / this.samples.length;
  }

  private note(need: number, nowMs: number): void {
    this.peaks = [...this.peaks.filter((one) => one.need > need), { atMs: nowMs, need }];
  }

  private within(count: number): number {
    return Math.min(this.scale.max, Math.max(this.scale.min, count));
  }
}
