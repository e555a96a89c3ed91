import type { ImageBuild } from "../../../model/task/task";
import { ContainerError } from "../../../ports/containers";
import { imageReference } from "./image-pull";

/** The fields of an image that tell builds apart, as the engine names them. */
export interface BuildFacts {
  readonly Id?: string | undefined;
  readonly RepoDigests?: readonly string[] | null | undefined;
  readonly Created?: string | undefined;
  readonly Metadata?: { readonly LastTagTime?: string } | undefined;
}

/** `web@sha256:...` for `web:1`. */
export function withDigest(image: string, digest: string): string {
  return `${repositoryOf(image)}@${digest}`;
}

/**
 * The image's digest in the repository that `image` names. A digest in another repository does not
 * count, because the service's credentials must not be sent there.
 */
export function digestIn(image: string, { RepoDigests: names }: BuildFacts): string | undefined {
  const [, named] = image.split("@");
  const own = `${shortened(repositoryOf(image))}@`;
  return named ?? names?.find((name) => shortened(name).startsWith(own))?.split("@")[1];
}

/**
 * Whether the image was built and tagged before the version became good. Nodes that each build an
 * image have different ids for it, and a node that has not run the version yet must still do so.
 */
export function isOlderThan({ atMs }: ImageBuild, { Created, Metadata }: BuildFacts): boolean {
  return ![Created, Metadata?.LastTagTime].some((time) => Date.parse(time ?? "") > atMs);
}

export function buildMissing(
  image: string,
  { ids, digest }: ImageBuild,
  node: string,
  cause?: Error,
): ContainerError {
  const why = cause ? `its registry does not give it: ${cause.message}` : "no registry has it";
  return new ContainerError(
    "image-not-found",
    `image '${image}' has changed since this version became good. The version runs ${digest ?? ids.join(" or ")}, which is not on node ${node}: load it there (\`docker load\`), or run 'covey restart SERVICE' to take the image that has the tag now; ${why}`,
    { cause },
  );
}

function repositoryOf(image: string): string {
  const [tagged = ""] = image.split("@");
  return imageReference(tagged).fromImage;
}

/** The engine leaves out Docker Hub's name. */
function shortened(name: string): string {
  return name.replace(/^((index\.)?docker\.io\/)?(library\/)?/, "");
}
