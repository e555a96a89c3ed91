/**
 * The rules for the cluster's own images. They look at the store and the disks, and do not ask the
 * framework.
 *
 * 1. An image has two whole copies when it is stored, and three once the faults have ended.
 * 2. Nothing of a needed image is removed, except a fourth copy. What nobody needs goes in the end.
 * 3. A blob with a wrong digest is neither kept nor given whole to a reader.
 */
import type { ImageVersion } from "../../src/frameworks/images/records";
import { referenceOf } from "../../src/model/image/reference";
import { isTerminal } from "../../src/model/task/task";
import { digestOf, MemoryBlobs } from "../fakes/memory-blobs";
import type { ClusterWorld } from "./cluster-world";

const versionsFolder = "images/versions/";

export class ImageRules {
  private readonly broken: string[] = [];
  private readonly disks = new Map<string, MemoryBlobs>();
  /** Every version that was ever stored, by its key in the store. */
  private readonly versions = new Map<string, ImageVersion>();

  constructor(private readonly world: ClusterWorld) {
    for (const [name, machine] of world.machines) {
      const disk = new MemoryBlobs(() => machine.disk.failing);
      this.disks.set(name, disk);
      disk.afterChange = (change, digest, data) => {
        const isRight = digestOf(data) === digest;
        if (change === "kept" && !isRight) this.violated(3, `${name} keeps a wrong ${digest}`);
        if (change === "removed" && isRight) this.swept(name, digest);
      };
    }
    world.store.afterRecords = (changes) => {
      for (const [key, text] of changes) if (key.startsWith(versionsFolder)) this.stored(key, text);
    };
  }

  disk(node: string): MemoryBlobs {
    const disk = this.disks.get(node);
    if (!disk) throw new Error(`no machine ${node}`);
    return disk;
  }

  check(): void {
    if (this.broken.length > 0) throw new Error(this.broken.join("\n"));
  }

  /** A reader has got this to its end without an error. */
  read(node: string, digest: string, data: Buffer): void {
    if (digestOf(data) !== digest) this.violated(3, `a reader on ${node} got a wrong ${digest}`);
  }

  blobsOf(reference: string): string[] {
    const version = [...this.versions.values()].find((one) => referenceOf(one) === reference);
    if (!version) throw new Error(`${reference} was never stored`);
    return version.blobs.map(({ digest }) => digest);
  }

  /** The machines that have all of the image, undamaged. */
  holders(reference: string): string[] {
    const blobs = this.blobsOf(reference);
    return this.world.names.filter((node) => blobs.every((one) => this.disk(node).isWhole(one)));
  }

  /** The references in the store. */
  kept(): string[] {
    const { records } = this.world.store;
    return [...this.versions]
      .filter(([key]) => records.has(key))
      .map(([, one]) => referenceOf(one));
  }

  /** Those that are named, or that a service, a job, a history or a live task has. */
  needed(): string[] {
    const { world } = this;
    const { state, records } = world.store;
    const earlier = [...records].filter(([key]) => /^services\/(history|good)\//.test(key));
    const tasks = world.master() === undefined ? [] : world.masterControl().tasks();
    const live = tasks
      .filter((task) => !isTerminal(task.state))
      .map(({ id, node }) =>
        world
          .machine(node)
          .engine.all()
          .find(({ spec }) => spec.id === id),
      );
    const uses = [JSON.stringify([state, live]), ...earlier.map(([, text]) => text)].join();
    return [...this.versions.values()]
      .filter(
        (version) =>
          uses.includes(`"image":"${referenceOf(version)}"`) ||
          records.get(`images/names/${version.name}`)?.includes(version.digest) === true,
      )
      .map(referenceOf);
  }

  /** Throws until every needed image has three copies. */
  demandCopies(): void {
    const few = this.needed().find((reference) => this.holders(reference).length < 3);
    if (few) throw new Error(`image rule 1: ${few} is only on [${this.holders(few).join()}]`);
  }

  /** Throws until the store and the disks have only what is needed, and that only three times. */
  demandTidiness(): void {
    const needed = this.needed();
    const blobs = new Set(needed.flatMap((reference) => this.blobsOf(reference)));
    const isExtra = (digest: string): boolean =>
      !blobs.has(digest) ||
      [...this.disks.values()].filter((one) => one.files.has(digest)).length > 3;
    const [extra] = [
      ...this.kept().filter((reference) => !needed.includes(reference)),
      ...[...this.disks].flatMap(([node, { files }]) =>
        [...files.keys()].filter(isExtra).map((digest) => `${digest} on ${node}`),
      ),
    ];
    if (extra !== undefined) throw new Error(`image rule 2: ${extra} stays without need`);
  }

  private stored(key: string, text: string | undefined): void {
    if (text === undefined) {
      const version = this.versions.get(key);
      if (version && this.needed().includes(referenceOf(version)))
        this.violated(2, `the record of the needed ${referenceOf(version)} is removed`);
      return;
    }
    const version = JSON.parse(text) as ImageVersion;
    this.versions.set(key, version);
    const copies = this.copiesOf(version.blobs.map(({ digest }) => digest));
    if (copies < Math.min(2, this.world.names.length))
      this.violated(1, `${referenceOf(version)} is stored with ${copies} copies`);
  }

  private swept(node: string, digest: string): void {
    const left = this.copiesOf([digest]);
    if (left < 3 && this.needed().some((reference) => this.blobsOf(reference).includes(digest)))
      this.violated(2, `${node} removes the needed ${digest}, and leaves ${left} copies`);
  }

  /** A copy that a fault has harmed counts, because the master may not know of that yet. */
  private copiesOf(blobs: readonly string[]): number {
    return [...this.disks.values()].filter(({ files, harmed }) =>
      blobs.every((digest) => files.has(digest) || harmed.has(digest)),
    ).length;
  }

  private violated(rule: number, what: string): void {
    this.broken.push(`image rule ${rule}: ${what}`);
    this.world.invariants.note(`image rule ${rule}: ${what}`);
  }
}
