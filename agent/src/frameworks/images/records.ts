import { list, object, type StoredOf, text, whole } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { type OwnImage, referenceOf } from "../../model/image/reference";
import { Semaphore } from "../../model/semaphore";
import { recordLimits } from "../../ports/framework";
import { type RecordHost, type RecordKind, RecordReader, readTexts } from "../kit/record-reader";

const count = whole({ min: 0, max: Number.MAX_SAFE_INTEGER });

const blobFields = {
  digest: text({}),
  bytes: count,
  /** The digest of its tar file, if it is a layer. */
  layer: text({ optional: true }),
} as const;

const versionFields = {
  name: text({}),
  digest: text({}),
  platforms: list({ of: text({}), max: 100 }),
  blobs: list({ of: object({ fields: blobFields }), max: 10_000 }),
  /** When it was put last, calendar time. */
  atMs: count,
} as const;

const nameFields = { digest: text({}), source: text({}) } as const;

export type ImageVersion = StoredOf<typeof versionFields>;

type ImageName = StoredOf<typeof nameFields>;

const effect = "no image is removed";

const versionRecords: RecordKind<ImageVersion> = {
  framework: "images",
  folder: "versions/",
  read: (value) => readStored(versionFields, value),
  effect,
  subject: (name) => ({ kind: "image", name: name.split("/")[0] ?? name }),
};

const nameRecords: RecordKind<ImageName> = {
  framework: "images",
  folder: "names/",
  read: (value) => readStored(nameFields, value),
  effect,
  subject: (name) => ({ kind: "image", name }),
};

/** Stays when the last image is removed, so that later masters still sweep the nodes. */
const usedKey = "used";
const versionKey = ({ name, digest }: OwnImage): string =>
  `${versionRecords.folder}${name}/${digest.replace("sha256:", "")}`;
const nameKey = (name: string): string => nameRecords.folder + name;

/** The stored versions of images, and the version that each name stands for. Calls throw ControlError. */
export class ImageRecords {
  /** Whether the store was read in this term, and no write has failed and no record was repaired since. */
  isCurrent = false;
  /** Whether the last read has left out a record. */
  hasUnread = false;
  /** Whether anybody has ever begun to put an image. */
  isUsed = false;
  private byReference = new Map<string, ImageVersion>();
  private byName = new Map<string, ImageName>();
  private readonly versionReader: RecordReader<ImageVersion>;
  private readonly nameReader: RecordReader<ImageName>;
  private readonly turn = new Semaphore(1);

  constructor(private readonly host: RecordHost) {
    const outdate = (): void => void (this.isCurrent = false);
    this.versionReader = new RecordReader(host, versionRecords, outdate);
    this.nameReader = new RecordReader(host, nameRecords, outdate);
  }

  /** By reference. */
  get versions(): ReadonlyMap<string, ImageVersion> {
    return this.byReference;
  }

  get names(): ReadonlyMap<string, ImageName> {
    return this.byName;
  }

  /** The version that the name stands for. */
  named(name: string): ImageVersion | undefined {
    const found = this.names.get(name);
    return found && this.versions.get(referenceOf({ name, digest: found.digest }));
  }

  read(): Promise<void> {
    return this.turn.run(async () => {
      const [versions, names, used] = await Promise.all([
        this.versionReader.read(),
        this.nameReader.read(),
        readTexts(this.host, usedKey),
      ]);
      this.byReference = new Map(
        [...versions.found.values()].map((one) => [referenceOf(one), one]),
      );
      this.byName = new Map(names.found);
      this.hasUnread = versions.unread.size + names.unread.size > 0;
      this.isUsed = this.hasUnread || used.size + versions.found.size + names.found.size > 0;
      this.isCurrent = true;
    });
  }

  async noteUse(): Promise<void> {
    if (!this.isUsed) await this.turn.run(() => this.write([[usedKey, true]]));
  }

  put(version: ImageVersion, source: string): Promise<void> {
    const named = { digest: version.digest, source };
    return this.turn.run(async () => {
      await this.write([
        [versionKey(version), version],
        [nameKey(version.name), named],
      ]);
      this.byReference.set(referenceOf(version), versionRecords.read(version));
      this.byName.set(version.name, named);
    });
  }

  removeName(name: string): Promise<void> {
    return this.turn.run(async () => {
      await this.write([[nameKey(name), undefined]]);
      this.byName.delete(name);
    });
  }

  /** `choose` runs when no other write is under way. */
  removeVersions(choose: () => readonly ImageVersion[]): Promise<void> {
    return this.turn.run(async () => {
      const chosen = choose().slice(0, recordLimits.changes);
      if (chosen.length > 0) await this.write(chosen.map((one) => [versionKey(one), undefined]));
      for (const one of chosen) this.byReference.delete(referenceOf(one));
    });
  }

  private async write(changes: [key: string, value: object | true | undefined][]): Promise<void> {
    const texts = new Map(changes.map(([key, value]) => [key, value && JSON.stringify(value)]));
    await this.host.records.write(texts).catch((error: unknown) => {
      // The write may have happened all the same.
      this.isCurrent = false;
      throw error;
    });
    this.isUsed = true;
  }
}
