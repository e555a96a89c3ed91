import { errorMessage } from "../../model/error-message";
import { type Blob, imageLimits, type LayerPiece, type LayerUpload } from "../../model/image/blob";
import { Semaphore } from "../../model/semaphore";
import { ControlError } from "../../ports/control";
import type { BlobDraft, Hash, LayerUploads } from "../../ports/images";
import type { BlobsWorld, OwnBlobs } from "./own-blobs";

/** More unfinished uploads replace the one that has rested longest. */
const openAtMost = 32;

interface Open {
  readonly draft: BlobDraft;
  /** The hashes of the tar file and of its compressed pieces. */
  readonly plain: Hash;
  readonly packed: Hash;
  offset: number;
  bytes: number;
  /** Monotonic. */
  usedMs: number;
}

/**
 * Takes layers piece by piece. Gzip files in a row are one gzip file, so the pieces are only
 * appended, and an upload can go on from any machine at any offset.
 */
export class Uploads implements LayerUploads {
  /** By layer, in the order of their last pieces. */
  private readonly open = new Map<string, Open>();
  private readonly whole = new Map<string, Blob>();
  private readonly turn = new Semaphore(1);

  constructor(
    readonly node: string,
    private readonly world: BlobsWorld,
    private readonly blobs: OwnBlobs,
  ) {}

  take(piece: LayerPiece): Promise<LayerUpload> {
    const { layer, offset } = piece;
    return this.turn.run(async () => {
      const found = await this.find(layer);
      if (typeof found !== "number") return { layer, offset, isWhole: true };
      if (found !== offset) return { layer, offset: found, isWhole: false };
      const plain = await this.unpack(piece);
      await this.demandRoom(piece.data.length);
      return this.append(piece, plain).catch(async (error: unknown) => {
        await this.drop(layer);
        throw this.refusal(error);
      });
    });
  }

  async find(layer: string): Promise<Blob | number> {
    const blob = this.whole.get(layer);
    if (blob && (await this.has(blob))) return blob;
    this.whole.delete(layer);
    return this.open.get(layer)?.offset ?? 0;
  }

  async keepText(text: string): Promise<Blob> {
    const data = new TextEncoder().encode(text);
    const hash = this.world.codec.sha256();
    hash.update(data);
    const blob = { digest: hash.digest(), bytes: data.length };
    await this.blobs.doubt(blob.digest).catch(() => undefined);
    if (await this.has(blob)) return blob;
    await this.blobs.write(blob, [data]).catch((error: unknown) => {
      throw this.refusal(error);
    });
    return blob;
  }

  /** Gives up the uploads that nobody has continued for a day. */
  expire(): Promise<void> {
    const oldMs = this.world.clock.nowMs() - imageLimits.freshMs;
    return this.turn.run(async () => {
      for (const [layer, { usedMs }] of this.open) if (usedMs < oldMs) await this.drop(layer);
    });
  }

  private async append(
    { layer, data, isLast }: LayerPiece,
    plain: Uint8Array,
  ): Promise<LayerUpload> {
    const upload = this.open.get(layer) ?? (await this.begin());
    this.open.delete(layer);
    this.open.set(layer, upload);
    await upload.draft.append(data);
    upload.plain.update(plain);
    upload.packed.update(data);
    upload.offset += plain.length;
    upload.bytes += data.length;
    upload.usedMs = this.world.clock.nowMs();
    if (isLast) await this.finish(layer, upload);
    return { layer, offset: upload.offset, isWhole: isLast };
  }

  private async begin(): Promise<Open> {
    const { shelf, codec } = this.world;
    const [oldest] = this.open.keys();
    if (oldest !== undefined && this.open.size >= openAtMost) await this.drop(oldest);
    const hashes = { plain: codec.sha256(), packed: codec.sha256() };
    return { draft: await shelf.draft(), ...hashes, offset: 0, bytes: 0, usedMs: 0 };
  }

  private async finish(layer: string, { draft, plain, packed, bytes }: Open): Promise<void> {
    const found = plain.digest();
    if (found !== layer)
      throw new ControlError(
        "invalid",
        `the data of layer ${layer} has the digest ${found}, so it is not kept: upload it again`,
      );
    const digest = packed.digest();
    await draft.keep(digest);
    this.open.delete(layer);
    this.whole.set(layer, { digest, bytes });
  }

  private async drop(layer: string): Promise<void> {
    await this.open.get(layer)?.draft.discard();
    this.open.delete(layer);
  }

  private async has({ digest }: Blob): Promise<boolean> {
    const all = await this.blobs.want([digest]).catch((error: unknown) => {
      throw this.refusal(error);
    });
    return all.some((one) => one.digest === digest);
  }

  private unpack({ data }: LayerPiece): Promise<Uint8Array> {
    const { pieceBytes } = imageLimits;
    return this.world.codec.gunzip(data, pieceBytes).catch((error: unknown) => {
      throw new ControlError(
        "invalid",
        `a piece of a layer must be gzip of at most ${pieceBytes} bytes: ${errorMessage(error)}`,
      );
    });
  }

  private async demandRoom(bytes: number): Promise<void> {
    const lack = await this.blobs.lackOfRoom(bytes).catch(errorMessage);
    if (lack !== undefined) throw this.refusal(lack);
  }

  private refusal(error: unknown): ControlError {
    if (error instanceof ControlError) return error;
    return new ControlError(
      "conflict",
      `node '${this.node}', the master, cannot keep the image: ${errorMessage(error)}. Free space there, or run 'covey master transfer'`,
    );
  }
}
