import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { imageLimits, sizeText } from "@covey/agent/contract";
import type { ImageInput, ImageView, LayerUpload } from "@covey/agent/contract";
import { type CoveyClient, UnreachableError } from "../../client";
import { PluginError } from "../../plugin";
import { isPassing } from "../problems";
import { type Deadline, pause } from "../waiting";
import { tarOf } from "./saved-image";

/** Pieces grow and shrink so that each takes about this long, on a fast line and on a slow one. */
const pieceMs = 1000;
const leastPieceBytes = 32 * 1024;
const tellEveryMs = 3000;
/** The upload fails when neither a byte has arrived nor the cluster's answer has changed for this long. */
const stuckMs = 120_000;

interface Terms {
  readonly client: Pick<CoveyClient, "putImage" | "putPiece">;
  /** The file of each layer. */
  readonly layers: ReadonlyMap<string, string>;
  readonly deadline: Deadline;
  readonly tell: (line: string) => void;
}

/** Sends the layers that the cluster lacks, and waits until it has stored the image. */
export class Upload {
  /** Compressed. */
  private sentBytes = 0;
  private pieceBytes = 256 * 1024;
  private movedAtMs = performance.now();
  private toldAtMs = performance.now();
  private waitsFor: string | undefined;

  constructor(private readonly terms: Terms) {}

  /** @throws PluginError, ApiError or UnreachableError */
  async run(input: ImageInput): Promise<ImageView> {
    const { deadline, tell } = this.terms;
    for (;;) {
      let fault: Error | undefined;
      try {
        const image = await this.step(input);
        if (image) tell(`stored; sent ${sizeText(this.sentBytes)} of ${sizeText(image.bytes)}`);
        if (image) return image;
      } catch (error) {
        if (!(error instanceof UnreachableError) && !isPassing(error)) throw error;
        fault = error as Error;
        this.pieceBytes = Math.max(leastPieceBytes, this.pieceBytes / 4);
        await pause(500, deadline);
      }
      deadline.throwIfInterrupted();
      if (deadline.passed || performance.now() - this.movedAtMs > stuckMs)
        throw new PluginError(
          `Image '${input.name}' is not stored`,
          `The upload does not go on: ${fault?.message ?? this.waitsFor ?? "its time is over"}. The next deploy continues it. If a node is gone for good, run 'covey forget NODE'.`,
        );
    }
  }

  private async step(input: ImageInput): Promise<ImageView | undefined> {
    const { client, deadline, tell } = this.terms;
    const { missing, waitsFor, image } = await client.putImage(input);
    for (const [index, upload] of missing.entries())
      await this.send(upload, `layer ${index + 1} of ${missing.length}`);
    if (waitsFor === undefined) return image;
    if (waitsFor !== this.waitsFor) {
      this.movedAtMs = performance.now();
      tell(`waits: ${waitsFor}`);
    }
    this.waitsFor = waitsFor;
    await pause(250, deadline);
    return undefined;
  }

  /** Returns early if the cluster expects another offset. The next step then names that one. */
  private async send({ layer, offset: from }: LayerUpload, title: string): Promise<void> {
    const { client, layers, deadline, tell } = this.terms;
    if (from > 0) tell(`${title} goes on after ${sizeText(from)}`);
    let offset = from;
    for await (const { plain, last } of this.pieces(tarOf(layers.get(layer) ?? layer, from))) {
      if (deadline.signal.aborted) return;
      const data = await promisify(gzip)(plain);
      const beganMs = performance.now();
      const answer = await client.putPiece(layer, { offset, last }, data);
      this.noteSent(data.length, performance.now() - beganMs, title);
      offset += plain.length;
      if (answer.isWhole || answer.offset !== offset) return;
    }
  }

  private noteSent(bytes: number, tookMs: number, title: string): void {
    const next = this.pieceBytes * (tookMs < pieceMs / 2 ? 2 : tookMs > pieceMs * 2 ? 0.5 : 1);
    this.pieceBytes = Math.min(imageLimits.pieceBytes, Math.max(leastPieceBytes, next));
    this.sentBytes += bytes;
    this.movedAtMs = performance.now();
    if (this.movedAtMs - this.toldAtMs < tellEveryMs) return;
    this.toldAtMs = this.movedAtMs;
    this.terms.tell(`sending ${title}: ${sizeText(this.sentBytes)} so far`);
  }

  private async *pieces(
    tar: AsyncIterable<Buffer>,
  ): AsyncGenerator<{ plain: Buffer; last: boolean }> {
    let chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of tar) {
      chunks.push(chunk);
      bytes += chunk.length;
      while (bytes > this.pieceBytes) {
        const all = Buffer.concat(chunks);
        const plain = all.subarray(0, this.pieceBytes);
        chunks = [all.subarray(plain.length)];
        bytes -= plain.length;
        yield { plain, last: false };
      }
    }
    yield { plain: Buffer.concat(chunks), last: true };
  }
}
