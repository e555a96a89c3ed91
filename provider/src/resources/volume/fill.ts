/** `fill_from`: checks the files, and stores them in the cluster as the only layer of an image. */
import { createHash } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { folderSource, pack } from "@covey/agent/archive";
import {
  fillingOffered,
  isMissing,
  volumeInputFields,
  type VolumeView,
} from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { reasonOf } from "../../connection";
import { type OperationContext, PluginError } from "../../plugin";
import { persist } from "../cluster-client";
import { declareWithinMs } from "../declared";
import { inputOf } from "../defined/convert";
import { ofTerraform } from "../image/source-files";
import { allKnown } from "../known";
import { progressOf } from "../progress";
import { deadlineIn } from "../waiting";
import type { VolumeModel, VolumePlan } from "./schema";

const limits = { mebibytes: 512, files: 100_000 } as const;
const uploadWithinMs = 3_600_000;

type Filled = Pick<VolumeModel, "name" | "size_mib" | "fill_from">;

/** Declares the volume. The files are read only if the cluster has found no data for it. */
export async function putFilled(
  client: CoveyClient,
  plan: VolumeModel,
  context: OperationContext,
): Promise<VolumeView> {
  const put = (filling: string): Promise<VolumeView> => {
    const deadline = deadlineIn(declareWithinMs, context.signal);
    const input = { ...inputOf(volumeInputFields, plan), filling };
    return persist(deadline, () => client.putVolume(input, { signal: deadline.signal }));
  };
  return put(fillingOffered).catch(async (error: unknown) => {
    if (!isMissing(error)) throw error;
    const scratch = await mkdtemp(join(tmpdir(), "covey-fill-"));
    const storing = store(client, plan, context, join(scratch, "archive"));
    return put(await storing.finally(() => rm(scratch, { recursive: true, force: true })));
  });
}

/** For the plan of a new volume. Missing files are no error yet, because the cluster may have its data. */
export async function checkFirstFiles(
  { diagnostics }: Pick<OperationContext, "diagnostics">,
  { name, size_mib, fill_from }: VolumePlan,
): Promise<void> {
  const volume = { name, size_mib, fill_from };
  if (!allKnown(volume) || volume.fill_from === null) return;
  if (existsSync(volume.fill_from)) await checkedSource(volume).catch(refusing(volume));
  else
    diagnostics.warn(
      `The files for volume '${volume.name}' are missing`,
      `${resolve(volume.fill_from)} does not exist. The apply fails unless the cluster has data of this volume.`,
    );
}

/** Resolves to the image's reference. */
async function store(
  client: CoveyClient,
  volume: Filled,
  context: OperationContext,
  file: string,
): Promise<string> {
  const { signal } = context;
  await checkedSource(volume)
    .then((source) => writeFile(file, pack(source), { signal }))
    .catch(refusing(volume));
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  const layer = `sha256:${hash.digest("hex")}`;
  const config = { os: "linux", architecture: "any", rootfs: { diff_ids: [layer] } };
  // The hash keeps it apart from the user's own images.
  const name = `fill-${volume.name.slice(0, 40)}-${createHash("sha256").update(volume.name).digest("hex").slice(0, 8)}`;
  const deadline = deadlineIn(uploadWithinMs, signal);
  const tell = progressOf(context, `the files of volume '${volume.name}'`);
  const { Upload } = await import("../image/upload.js");
  const upload = new Upload({ client, layers: new Map([[layer, file]]), deadline, tell });
  const { reference } = await upload.run({ name, source: "", configs: [JSON.stringify(config)] });
  // Without a name, the image stays for a day, and for as long as the volume waits for it.
  await persist(deadline, () => client.deleteImage(name)).catch((error: unknown) => {
    if (!isMissing(error)) throw error;
  });
  return reference;
}

async function checkedSource({ name, size_mib: sizeMiB, fill_from: path }: Filled) {
  const source = await folderSource(path ?? "");
  const { title } = source;
  let [files, mebibytes] = [0, 0];
  for await (const { entry } of source.items("without blocks")) {
    const place = join(title, entry.path);
    if (ofTerraform.test(basename(place)))
      throw new Error(
        `${title} holds Terraform's state (${entry.path}), and so the keys of the cluster: move the volume's files into a folder of their own`,
      );
    mebibytes += Number(entry.size ?? 0) / 1024 ** 2;
    if (++files > limits.files || mebibytes > limits.mebibytes)
      throw new Error(
        `${title} exceeds the limit of ${limits.mebibytes} MiB and ${limits.files} files: deploy without fillFrom, and run 'covey volumes import ${name} --from ${title}'`,
      );
  }
  if (mebibytes <= sizeMiB) return source;
  throw new Error(
    `${title} has ${Math.ceil(mebibytes)} MiB, but the volume only ${sizeMiB}: raise its size`,
  );
}

function refusing({ name }: Filled): (cause: unknown) => never {
  return (cause) => {
    throw new PluginError(
      `Volume '${name}' cannot be filled`,
      `${reasonOf(cause)}.`,
      ["fill_from"],
      { cause },
    );
  };
}
