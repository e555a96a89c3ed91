import { type Cluster, Size } from "@covey/constructs";
import { ensureCephImage, ensureNodeJsImage } from "../../../../scripts/images/ceph-image";
import { demoImage } from "../../../../scripts/paths";
import { type Driver, expectLines, printLines } from "../driver";
import { members, type Site } from "../site";

interface Status {
  readonly quorum: readonly number[];
  readonly osdmap: object;
  readonly pgmap: { readonly pgs_by_state: readonly { readonly state_name: string }[] };
}

/** A task keeps the batches in a volume on Ceph. */
export class CephDriver implements Driver {
  readonly name = "Ceph";
  readonly #images = { image: "", coordinatorImage: "" };

  constructor(private readonly site: Site) {}

  async prepare(): Promise<void> {
    this.#images.image = await this.site.bring(ensureCephImage);
    this.#images.coordinatorImage = await this.site.bring(ensureNodeJsImage);
  }

  declare(cluster: Cluster): void {
    const storage = cluster.addCeph("store", {
      ...members,
      ...this.#images,
      // The stand-in is Ceph 18.
      allowOldKeys: true,
      size: Size.gibibytes(2),
      osdMemory: Size.mebibytes(768),
      metadataMemory: Size.mebibytes(512),
    });
    cluster.addService("files", {
      image: this.site.image(demoImage),
      command: ["busybox", "sleep", "1d"],
      killGraceMs: 100,
      volumes: [cluster.addVolume("files", { storage, size: Size.mebibytes(32) }).at("/data")],
    });
  }

  async write(batch: number): Promise<void> {
    const store = `busybox dd of=/data/batch-${batch} conv=fsync`;
    await this.site.shell("files", `busybox ${printLines(batch)} | ${store}`);
  }

  async check(batches: readonly number[]): Promise<void> {
    expectLines(await this.site.shell("files", "busybox cat /data/batch-*"), batches);
  }

  async expectWhole(): Promise<void> {
    const text = await this.site.shell("store", "timeout 20 ceph --format json status");
    const { quorum, osdmap, pgmap } = JSON.parse(text) as Status;
    expect(quorum).toHaveLength(3);
    expect(osdmap).toMatchObject({ num_osds: 3, num_up_osds: 3, num_in_osds: 3 });
    const states = pgmap.pgs_by_state.map(({ state_name: state }) => state);
    expect(states.filter((state) => !state.startsWith("active+clean"))).toEqual([]);
  }
}
