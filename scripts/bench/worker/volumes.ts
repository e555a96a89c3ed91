import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../command";
import { ensureOldResticImage } from "../../images/restic-image";
import { waitFor } from "../../wait";
import { type Figure, median } from "../figure";
import { withOneAgent, type OneAgent } from "./one-agent";

const forms = ["directory", "image"] as const;
const kinds = ["plain", ...forms] as const;
type Kind = (typeof kinds)[number];
const slowerStartMs = 300;
/** Options of fio for writes of 8 KiB, each synced as a database's log is. */
const syncedWrites =
  "--output-format=json --name=log --size=16m --overwrite=1 --rw=write --bs=8k --fdatasync=1 --time_based --runtime=2";

interface Sample {
  readonly startMs: number;
  readonly writes: number;
  /** The size of the file system at /data, as the task sees it. */
  readonly device: number;
}

/** Tasks with a volume of each form, beside one that mounts a plain folder of the same disk. */
export async function runVolumesBench(rounds: number): Promise<Figure[]> {
  const image = await ensureOldResticImage((line) => console.error(line));
  const folder = mkdtempSync(join(tmpdir(), "covey-bench-plain-"));
  return withOneAgent("bench-volumes", async (node) => {
    const samples: Record<Kind, Sample[]> = { plain: [], directory: [], image: [] };
    try {
      for (const form of forms)
        await node.agents.withClient((client) =>
          client.putVolume({
            name: form,
            form,
            sizeMiB: 256,
            onDestroy: "delete",
            deleteAfterMs: 0,
          }),
        );
      // The first round makes the volumes.
      for (let round = 0; round <= rounds; round++)
        for (const kind of kinds) samples[kind].push(await measure(node, kind, { image, folder }));
      return figuresOf(samples, statSync(folder).dev);
    } finally {
      await removeVolumes(node);
    }
  }).finally(() => rmSync(folder, { recursive: true }));
}

async function measure(
  node: OneAgent,
  kind: Kind,
  { image, folder }: Record<"image" | "folder", string>,
): Promise<Sample> {
  const target = "/data";
  const mount =
    kind === "plain"
      ? { container: { volumes: [{ source: folder, target }] } }
      : { volumes: [{ volume: kind, target }] };
  const beganMs = performance.now();
  await node.run({
    name: "db",
    image,
    command: ["sleep", "600"],
    cpus: 1,
    memMiB: 512,
    network: "host",
    ...mount,
  });
  const startMs = performance.now() - beganMs;
  const [container] = await node.containers();
  const inside = (...words: string[]): Promise<string> =>
    run("docker", ["exec", container?.Id ?? "", ...words]);
  const printed = await inside("fio", `--directory=${target}`, ...syncedWrites.split(" "));
  const { jobs } = JSON.parse(printed) as { jobs: { write: { iops: number } }[] };
  const writes = jobs[0]?.write.iops ?? NaN;
  const device = Number(await inside("stat", "-c", "%d", target));
  await node.remove("db");
  return { startMs, writes, device };
}

/** Also after Ctrl-C, because an image would stay mounted. */
function removeVolumes({ agents }: OneAgent): Promise<void> {
  return agents.withClient(async (client) => {
    await Promise.allSettled([
      client.deleteService("db"),
      ...forms.map((form) => client.deleteVolume(form)),
    ]);
    await waitFor(
      { what: "the volumes to be removed", deadlineMs: 60_000 },
      async () => (await client.volumes()).length === 0,
    );
  });
}

function figuresOf(samples: Record<Kind, Sample[]>, device: number): Figure[] {
  const of = (kind: Kind, what: keyof Sample): number[] =>
    samples[kind].slice(1).map((one) => one[what]);
  return [
    ...forms.flatMap((form): Figure[] => [
      {
        name: `${form}: a task starts`,
        unit: "ms",
        samples: of(form, "startMs"),
        goal: Math.round(median(of("plain", "startMs")) + slowerStartMs),
        peer: { name: "without a volume", samples: of("plain", "startMs") },
      },
      {
        name: `${form}: writes of 8 KiB with sync, a second`,
        unit: "",
        samples: of(form, "writes"),
        peer: { name: "plain disk", samples: of("plain", "writes") },
      },
    ]),
    {
      name: "directory: tasks that see another device than the node's disk",
      unit: "",
      goal: 1,
      samples: [of("directory", "device").filter((seen) => seen !== device).length],
    },
  ];
}
