import type Docker from "dockerode";
import { errorMessage } from "../../../model/error-message";
import { localName, type OwnImage, referenceOf, shortName } from "../../../model/image/reference";
import { ContainerError } from "../../../ports/containers";
import type { OpenClusterBlob } from "../../../ports/images";
import { fine } from "../engine/docker-fault";
import { imageReference, pullImage, type PullTerms } from "./image-pull";
import { serveImages } from "./loopback-registry";

/**
 * Lets Docker pull an image that the cluster keeps, and leaves it under its `localName`. Throws
 * ContainerError `image-not-found`.
 */
export async function pullOwnImage(
  docker: Docker,
  own: OwnImage,
  terms: PullTerms & { readonly open: OpenClusterBlob },
): Promise<void> {
  const { node, open, signal: abortSignal } = terms;
  const refusal = (why: string, cause?: unknown): ContainerError =>
    new ContainerError(
      "image-not-found",
      `image '${shortName(referenceOf(own))}' could not be brought to node ${node}: ${why}`,
      { cause },
    );
  if (!(await open(own.digest, 0)))
    throw refusal("no available node has it; see 'covey images', or deploy again to build it anew");
  const registry = await serveImages(open);
  const image = `${registry.host}/${own.name}@${own.digest}`;
  try {
    await pullImage(docker, { image, always: false, auth: registry.auth }, terms);
  } catch (error) {
    if (!(error instanceof ContainerError)) throw error;
    throw refusal(registry.fault ?? explain(errorMessage(error.cause).trim()), error);
  } finally {
    registry.close();
  }
  const { fromImage: repo, tag } = imageReference(localName(referenceOf(own)));
  await docker.getImage(image).tag({ repo, tag, abortSignal });
  // The name with the port would keep the image when its tag is removed.
  await docker.getImage(image).remove({ abortSignal }).catch(fine(404, 409));
}

function explain(said: string): string {
  return said.includes("connection refused")
    ? `${said}; Docker must share 127.0.0.1 with the agent, which rootless Docker and Docker Desktop do not`
    : said;
}
