import { list, object, type StoredOf, text, whole } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { type OwnImage, referenceOf } from "../../model/image/reference";
import { Semaphore } from "../../model/semaphore";
import { recordLimits, type Records } from "../../ports/framework";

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

/** Stays when the last image is removed, so that later masters still sweep the nodes. */
const usedKey = "used";
const versionKey = ({ name, digest }: OwnImage): string =>
  `versions/${name}/${digest.replace("sha256:", "")}`;
const nameKey = (name: string): string => `names/${name}`;

/** The stored versions of images, and the version that each name stands for. Calls throw ControlError. */
export class ImageRecords {
  /** By reference. */
  versions: ReadonlyMap<string, ImageVersion> = new Map();
  names: ReadonlyMap<string, StoredOf<typeof nameFields>> = new Map();
  /** Whether the store was read in this term, and no write has failed since. */
  isCurrent = false;
  /** The keys of the records that this version cannot read. */
  unread: readonly string[] = [];
  private texts = new Map<string, string>();
  private readonly turn = new Semaphore(1);

  constructor(private readonly records: Records) {}

  /** Whether anybody has ever begun to put an image. */
  get isUsed(): boolean {
    return this.texts.size > 0;
  }

  /** The version that the name stands for. */
  named(name: string): ImageVersion | undefined {
    const found = this.names.get(name);
    return found && this.versions.get(referenceOf({ name, digest: found.digest }));
  }

  read(): Promise<void> {
    return this.turn.run(async () => {
      this.texts = new Map(await this.records.read(""));
      this.isCurrent = true;
      this.parse();
    });
  }

  async noteUse(): Promise<void> {
    if (!this.isUsed) await this.change(() => [[usedKey, "true"]]);
  }

  put(version: ImageVersion, source: string): Promise<void> {
    return this.change(() => [
      [versionKey(version), JSON.stringify(version)],
      [nameKey(version.name), JSON.stringify({ digest: version.digest, source })],
    ]);
  }

  removeName(name: string): Promise<void> {
    return this.change(() => [[nameKey(name), undefined]]);
  }

  /** `choose` runs when no other write is under way. */
  removeVersions(choose: () => readonly ImageVersion[]): Promise<void> {
    return this.change(() =>
      choose()
        .slice(0, recordLimits.changes)
        .map((version) => [versionKey(version), undefined]),
    );
  }

  private change(changesOf: () => [key: string, text: string | undefined][]): Promise<void> {
    return this.turn.run(async () => {
      const changes = new Map(changesOf());
      if (changes.size === 0) return;
      await this.records.write(changes).catch((error: unknown) => {
        // The write may have happened all the same.
        this.isCurrent = false;
        throw error;
      });
      for (const [key, value] of changes)
        if (value === undefined) this.texts.delete(key);
        else this.texts.set(key, value);
      this.parse();
    });
  }

  private parse(): void {
    const versions = new Map<string, ImageVersion>();
    const names = new Map<string, StoredOf<typeof nameFields>>();
    const unread: string[] = [];
    for (const [key, value] of this.texts) {
      const [kind, name = ""] = key.split("/");
      try {
        if (kind === "names") names.set(name, readStored(nameFields, JSON.parse(value)));
        else if (key !== usedKey) {
          const version = readStored(versionFields, JSON.parse(value));
          versions.set(referenceOf(version), version);
        }
      } catch {
        unread.push(key);
      }
    }
    Object.assign(this, { versions, names, unread });
  }
}
