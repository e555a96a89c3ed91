/** `builder = "cluster"`: the files travel to a node, which builds the image. */
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { type ImageView, recipeLimits } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError } from "../../plugin";
import { callsUntil, persist } from "../cluster-client";
import { told } from "../problems";
import { describeDuration, pause } from "../waiting";
import type { Build } from "./docker-build";
import type { ImageModel } from "./schema";
import { filesOf } from "./source-files";

const pollMs = 500;
/** The images of one apply that have the same files share one fresh build. */
const thisApply = randomBytes(8).toString("hex");

/** @throws PluginError; the cluster then has the image that it had before */
export async function buildOnNode(
  client: CoveyClient,
  { image, isFresh, deadline, tell }: Omit<Build, "snapshot" | "platform">,
  platforms: readonly string[],
): Promise<ImageView> {
  const recipe = {
    ...{ source: image.source_hash ?? "", platforms: [...platforms] },
    ...{ files: textsOf(image), args: image.args ?? {} },
    ...(isFresh && { freshAs: thisApply }),
  };
  const summary = `Image '${image.name}' could not be built`;
  for (let said = ""; ;) {
    const { image: stored, waitsFor = "" } = await told(summary, () =>
      persist(deadline, () => client.buildImage(image.name, recipe, callsUntil(deadline))),
    );
    if (stored) return stored;
    deadline.throwIfInterrupted();
    if (deadline.passed)
      throw new PluginError(
        summary,
        `The build did not end within ${describeDuration(deadline.ms)} (${waitsFor}). The next deploy waits for it again.`,
      );
    if (waitsFor !== said) tell(waitsFor);
    said = waitsFor;
    await pause(pollMs, deadline);
  }
}

function textsOf(image: ImageModel): Record<string, string> {
  const { folder, entries, dockerfile } = filesOf(image);
  const refusal = (why: string): PluginError =>
    new PluginError(
      `Image '${image.name}' cannot be built on a node`,
      `${why}. Change that, or remove 'builder' to build with this machine's Docker.`,
    );
  if (
    image.target !== null ||
    image.secrets !== null ||
    relative(folder, dockerfile) !== "Dockerfile"
  )
    throw refusal("A node takes no 'target', no 'secrets' and no other 'dockerfile'");
  const odd = entries.find(({ path, kind }) => kind !== "file" || !recipeLimits.name.test(path));
  if (odd)
    throw refusal(`A node takes only plain files at the folder's top, but it has ${odd.path}`);
  const texts = entries.map(
    ({ path }) => [path, readFileSync(join(folder, path), "utf8")] as const,
  );
  const bytes = texts.reduce((sum, [, text]) => sum + Buffer.byteLength(text), 0);
  if (texts.length > recipeLimits.files || bytes > recipeLimits.bytes)
    throw refusal(
      `It has ${texts.length} files with ${bytes} bytes, and a node takes ${recipeLimits.files} with ${recipeLimits.bytes}`,
    );
  const binary = texts.find(([, text]) => text.includes("\uFFFD"));
  if (binary) throw refusal(`A node takes only text in UTF-8, but it has ${binary[0]}`);
  return Object.fromEntries(texts);
}
