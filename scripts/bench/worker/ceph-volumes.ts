import { Constraint, Size } from "@covey/constructs";
import { LabCluster } from "../../../test/e2e/lab-cluster";
import { addSmallCeph, ensureCephImages } from "../../../test/e2e/systems/ceph-lab";
import { ensureOldResticImage } from "../../images/restic-image";
import type { Figure } from "../figure";
import { sequentialRead, syncedWrites } from "./fio";

const kinds = ["directory", "image", "ceph"] as const;
type Kind = (typeof kinds)[number];

/** Ceph needs three hosts, so the local forms are measured beside it on one of them. */
export async function runCephBench(rounds: number): Promise<Figure[]> {
  const image = await ensureOldResticImage((line) => console.error(line));
  const images = await ensureCephImages();
  const place = new LabCluster({ memory: Size.gibibytes(8), diskMib: 16_384 });
  try {
    await place.up(3, [image, images.ceph, images.nodeJs]);
    place.write((cluster) => {
      const storage = addSmallCeph(place, images, cluster, {});
      const volumes = kinds.map((kind) => {
        const where = kind === "ceph" ? { storage } : { form: kind };
        return cluster.addVolume(kind, { size: Size.mebibytes(512), ...where }).at(`/${kind}`);
      });
      cluster.addService("fio", {
        image: place.image(image),
        command: ["sleep", "1d"],
        cpus: 1,
        memory: Size.mebibytes(512),
        constraints: [Constraint.cluster("node", "h1")],
        volumes,
      });
    });
    const { code, text } = await place.project.start("apply", "-auto-approve").ended;
    if (code !== 0) throw new Error(`the lab's Ceph was not deployed:\n${text}`);
    return await measure((...words) => place.covey("exec", "fio", "--", ...words), rounds);
  } finally {
    await place.down();
  }
}

async function measure(
  inside: (...words: string[]) => Promise<string>,
  rounds: number,
): Promise<Figure[]> {
  const figures: Figure[] = [];
  const works = [
    { name: "writes of 8 KiB with sync, a second", work: syncedWrites },
    { name: "a sequential read, MiB a second", work: sequentialRead },
  ];
  for (const { name, work } of works) {
    const samples: Record<Kind, number[]> = { directory: [], image: [], ceph: [] };
    for (let round = 0; round < rounds; round++)
      for (const kind of kinds) samples[kind].push(await work(inside, `/${kind}`));
    figures.push(
      ...kinds.map((kind) => ({
        name: `lab, ${kind}: ${name}`,
        unit: "" as const,
        samples: samples[kind],
      })),
    );
  }
  return figures;
}
