import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type Docker from "dockerode";
import { progressFault } from "../../client";
import type { ProgressLine } from "../../client";
import { InstallError, reasonOf } from "../install-error";
import { KeyedMutex } from "../keyed-mutex";
import { defaultNodeImage, nodeDockerfile } from "./machine-recipe";
import type { OuterEngine } from "./outer-engine";

const step = "find the node's image";
const pullDeadlineMs = 300_000;
/** The build downloads 90 MB of Debian packages. */
const buildDeadlineMs = 900_000;

/** Nodes that are made at the same time share one pull or build. */
const turns = new KeyedMutex();

/**
 * Makes sure that the engine has the image: pulls a missing one. The default image is built there
 * instead, because no registry has it, and an image that somebody else publishes under its name
 * must not run.
 */
export function ensureImage(
  engine: OuterEngine,
  image: string,
  note: (message: string) => void,
): Promise<void> {
  return turns.take(`${engine.description} ${image}`, async () => {
    const found = await engine.find(step, (docker) => docker.getImage(image).inspect());
    if (found) return;
    if (image === defaultNodeImage) await buildImage(engine, image, nodeDockerfile, note);
    else await pullImage(engine, image, note);
  });
}

async function pullImage(
  engine: OuterEngine,
  image: string,
  note: (message: string) => void,
): Promise<void> {
  note(`pulling image ${image} to Docker at ${engine.description}`);
  try {
    await engine.call(step, (...given) => pull(image, ...given), pullDeadlineMs);
  } catch (error) {
    if (engine.signal?.aborted === true) throw error;
    throw new InstallError(
      step,
      `Docker at ${engine.description} does not have image ${image}, and could not pull it (${reasonOf(error)}). 'docker save ${image} | docker -H ${engine.description} load' copies it from an engine that has it; without docker.image the node's image is built there`,
      "docker",
      { cause: error },
    );
  }
}

/** The engine itself builds the image, so its own network settings apply. */
export async function buildImage(
  engine: OuterEngine,
  image: string,
  dockerfile: string,
  note: (message: string) => void,
): Promise<void> {
  note(`building image ${image} at Docker at ${engine.description} (a minute or two, once)`);
  const context = await mkdtemp(join(tmpdir(), "covey-image-"));
  try {
    await writeFile(join(context, "Dockerfile"), dockerfile);
    const act = (docker: Docker, abandoned: AbortSignal): Promise<void> =>
      build({ context, image }, docker, abandoned);
    await engine.call(step, act, buildDeadlineMs);
  } catch (error) {
    if (engine.signal?.aborted === true) throw error;
    throw new InstallError(
      step,
      `Docker at ${engine.description} does not have image ${image}, and could not build it (${reasonOf(error)}). The build needs access to Docker Hub and to Debian's packages. Without that, 'docker save ${image} | docker -H ${engine.description} load' copies the image from an engine that has it, or docker.image names another one`,
      "docker",
      { cause: error },
    );
  } finally {
    await rm(context, { recursive: true, force: true });
  }
}

/**
 * The engine gives up a pull when its request ends (Docker's API, ImageCreate), and keeps finished
 * layers for the next.
 */
async function pull(image: string, docker: Docker, abandoned: AbortSignal): Promise<void> {
  await finished(docker, await docker.pull(image, { abortSignal: abandoned }));
}

interface Recipe {
  /** Folder of the Dockerfile. */
  readonly context: string;
  readonly image: string;
}

/**
 * Builds with the host's network, because a bridge may lack a route or DNS. Ends with its request,
 * like a pull.
 */
async function build(recipe: Recipe, docker: Docker, abandoned: AbortSignal): Promise<void> {
  const stream = await docker.buildImage(
    { context: recipe.context, src: ["Dockerfile"] },
    { t: recipe.image, networkmode: "host", forcerm: true, abortSignal: abandoned },
  );
  await finished(docker, stream);
}

function finished(docker: Docker, stream: NodeJS.ReadableStream): Promise<void> {
  return new Promise<void>((resolve, reject) => {
    docker.modem.followProgress(stream, (error, told: readonly ProgressLine[]) => {
      const failure = told.map(progressFault).find((fault) => fault !== undefined);
      if (error) reject(error);
      else if (failure !== undefined) reject(new Error(failure));
      else resolve();
    });
  });
}
