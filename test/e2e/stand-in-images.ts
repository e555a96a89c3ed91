import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { run } from "../../scripts/command";
import type { Lab } from "../../scripts/lab/lab";
import type { LabHost } from "../../scripts/lab/lab-host";
import { dockerSocket } from "../../scripts/paths";

const docker = (...words: string[]) => run("docker", ["-H", `unix://${dockerSocket}`, ...words]);
const exists = async (name: string): Promise<boolean> =>
  (await docker("images", "-q", name)) !== "";

/**
 * Gives a local image an official name in this machine's Docker, unless that has the real image.
 * Two runs may share the engine, so each marks its use by a tag, and the last one removes the name.
 * Resolves to the function that ends this use.
 */
export async function lendName(official: string, local: string): Promise<() => Promise<void>> {
  const marks = `covey-lent-${official.replaceAll(/\W/g, "-")}`;
  if ((await exists(official)) && !(await exists(marks))) return () => Promise.resolve();
  const mark = `${marks}:${randomUUID()}`;
  for (const name of [mark, official]) await docker("tag", local, name);
  return async () => {
    await docker("rmi", "--no-prune", mark);
    if (!(await exists(marks))) await docker("rmi", "--no-prune", official);
  };
}

/**
 * No registry can be reached, so local images get the names of the official ones on all hosts.
 * @param images the local image for each official one
 * @param scratch a folder for their archive
 */
export async function standInForImages(
  lab: Pick<Lab, "hosts">,
  images: Readonly<Record<string, string>>,
  scratch: string,
): Promise<void> {
  const archive = join(scratch, "images.tar");
  const patiently = { deadlineMs: 900_000 };
  const save = ["-H", `unix://${dockerSocket}`, "save", "-o", archive];
  await run("docker", [...save, ...Object.values(images)], patiently);
  const load = async (host: LabHost): Promise<void> => {
    const words = host.enterCommand(["docker", "load"]);
    await run("sh", ["-c", 'exec "$@" <"$0"', archive, ...words], patiently);
    for (const [official, local] of Object.entries(images))
      await host.shell(`docker tag ${local} ${official}`);
  };
  await Promise.all(lab.hosts.map(load));
}
