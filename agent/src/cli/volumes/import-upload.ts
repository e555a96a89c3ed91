import { addAbortSignal } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { Source } from "../../lib/archive/format";
import { compressed } from "../../lib/archive/import-source";
import {
  type ApiClient,
  ApiError,
  sizeText,
  timeLimit,
  UnreachableError,
} from "../../contract/index";
import type { ImportView } from "../../contract/volume";
import { importLimits } from "../../model/volume/import";
import type { Tell } from "./follow";

const everyMs = 250;
const tellEveryMs = 5000;
/** Enough for the election of a master and the return of its store. */
const patienceMs = 60_000;
/** Pieces grow and shrink so that each takes less than this, on a fast line and on a slow one. */
const pieceMs = 1000;
const leastBytes = 16 * 1024;

interface Terms {
  readonly client: Pick<ApiClient, "continueImport">;
  readonly name: string;
  readonly id: string;
  readonly tell: Tell;
}

/** Keeps an import alive, and sends its archive if the source is on this machine. */
export class ImportUpload {
  private readonly over = new AbortController();
  private readonly signal: AbortSignal;
  private offset = 0;
  private pieceBytes = leastBytes;

  constructor(
    private readonly terms: Terms,
    interrupt: AbortSignal,
  ) {
    this.signal = AbortSignal.any([interrupt, this.over.signal]);
  }

  /** Resolves when the cluster has ended the import, well or not. */
  run(source: Source | undefined): Promise<ImportView> {
    const ended = this.watch();
    const sent = source ? this.send(source).then(() => ended) : ended;
    return Promise.race([ended, sent]).finally(() => this.over.abort());
  }

  private async watch(): Promise<ImportView> {
    const {
      terms: { client, name, id, tell },
      signal,
    } = this;
    let told = { offset: 0, atMs: performance.now() };
    for (;;) {
      const { offset } = this;
      const call = { signal: timeLimit(patienceMs, signal) };
      const view = await client.continueImport(name, id, { offset }, new Uint8Array(), call);
      if (view.state !== "copying") return view;
      if (offset > told.offset && performance.now() - told.atMs > tellEveryMs) {
        told = { offset, atMs: performance.now() };
        tell(`sent ${sizeText(offset)}, compressed`);
      }
      await sleep(everyMs, undefined, { signal });
    }
  }

  private async send(source: Source): Promise<void> {
    let rest: Buffer = Buffer.alloc(0);
    for await (const chunk of addAbortSignal(this.signal, compressed(source))) {
      rest = Buffer.concat([rest, chunk as Buffer]);
      while (rest.length >= this.pieceBytes) rest = await this.sendPiece(rest);
    }
    while (rest.length > 0) rest = await this.sendPiece(rest);
  }

  /** Resolves to the bytes that the node still lacks. */
  private async sendPiece(bytes: Buffer): Promise<Buffer> {
    const {
      terms: { client, name, id },
      signal,
      offset,
    } = this;
    const [piece, beganMs] = [bytes.subarray(0, this.pieceBytes), performance.now()];
    const view = await client
      .continueImport(name, id, { offset }, piece)
      .catch((error: unknown) => {
        // `watch` finds out whether these last.
        if (!(
          error instanceof UnreachableError ||
          (error instanceof ApiError && error.problem.status >= 500)
        ))
          throw error;
        return undefined;
      });
    const factor = view?.isTaken && performance.now() - beganMs < pieceMs ? 2 : 0.5;
    this.pieceBytes = Math.min(
      importLimits.pieceBytes,
      Math.max(leastBytes, this.pieceBytes * factor),
    );
    if (!view?.isTaken) return sleep(everyMs, bytes, { signal });
    this.offset += piece.length;
    return bytes.subarray(piece.length);
  }
}
