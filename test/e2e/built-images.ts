import { attempt, run } from "../../scripts/command";

/** Removes the images of this machine whose Dockerfile has `LABEL test=NAME`. */
export async function removeBuiltImages(name: string): Promise<void> {
  const built = await run("docker", ["images", "--quiet", "--filter", `label=test=${name}`]);
  await attempt("docker", ["rmi", "--force", ...new Set(built.split("\n").filter(Boolean))]);
}
