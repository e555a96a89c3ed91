import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { clusterBuilder, type ImageView, runsOn } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { Semaphore } from "../../connection";
import { PluginError } from "../../plugin";
import { persist } from "../cluster-client";
import { told } from "../problems";
import { type Build, buildAndSave } from "./docker-build";
import { buildOnNode } from "./on-node";
import { readSaved, type SavedImage } from "./saved-image";
import { takeSnapshot } from "./snapshot";
import { Upload } from "./upload";

type Terms = Omit<Build, "snapshot" | "platform">;

/** Images often share their base, which then travels once. */
const uploading = new Semaphore(1);

/**
 * Builds the image for each platform, and has the cluster store it.
 * @throws PluginError; the cluster then has the image that it had before
 */
export async function ship(client: CoveyClient, terms: Terms): Promise<ImageView> {
  const { image, deadline, tell } = terms;
  const { name } = image;
  const platforms = image.platforms?.length ? image.platforms : await platformsOf(client, terms);
  if (image.builder === clusterBuilder) return buildOnNode(client, terms, platforms);
  const scratch = await mkdtemp(join(folderThatDockerSees(), "covey-image-"));
  try {
    const snapshot = await takeSnapshot(terms, scratch);
    const saved: SavedImage[] = [];
    for (const platform of new Set(platforms)) {
      tell(`building for ${platform}`);
      const one = await buildAndSave({ ...terms, snapshot, platform }, (tar) =>
        readSaved(tar, scratch),
      );
      if (!runsOn([platform], one.platform)) throw otherPlatform(name, platform, one.platform);
      saved.push(one);
    }
    const layers = new Map(saved.flatMap((one) => [...one.layers]));
    const input = { name, source: snapshot.hash, configs: saved.map(({ config }) => config) };
    return await told(`Image '${name}' is not stored`, () =>
      uploading.run(() => new Upload({ client, layers, deadline, tell }).run(input)),
    );
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Docker's snap has a /tmp of its own. It makes this folder in the user's home at its first run. */
function folderThatDockerSees(): string {
  const ofSnap = join(homedir(), "snap/docker/common");
  return existsSync(ofSnap) ? ofSnap : tmpdir();
}

async function platformsOf(client: CoveyClient, { image, deadline }: Terms): Promise<string[]> {
  const nodes = await told(`Image '${image.name}' could not be built`, () =>
    persist(deadline, () => client.nodes()),
  );
  const platforms = nodes.flatMap(({ platform, gone }) => (gone ? [] : (platform ?? [])));
  if (platforms.length > 0) return platforms.sort();
  throw new PluginError(
    `Image '${image.name}' could not be built`,
    "No node has told its platform. Check with 'covey nodes' that a node is attached, and deploy again.",
  );
}

function otherPlatform(name: string, wanted: string, built: string): PluginError {
  return new PluginError(
    `Image '${name}' is built for another processor`,
    `Docker was asked for ${wanted}, but made ${built}. Use a base image for ${wanted}, and no --platform in the last FROM.`,
  );
}
