/** Builds by the engine's own builder, which needs neither the command `docker` nor buildx. */
import { createHash } from "node:crypto";
import { createInterface } from "node:readline";
import { pipeline, Readable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { createGzip } from "node:zlib";
import type Docker from "dockerode";
import { pack } from "tar-stream";
import type { Built, Recipe } from "../../../model/image/build";
import type { BuildImage } from "../../../ports/images";
import { fine } from "../engine/docker-fault";

const buildWithinMs = 3_600_000;
const linesShown = 25;

interface BuildLine {
  readonly stream?: string;
  readonly error?: string;
  readonly aux?: { readonly ID?: string };
}

export function recipeBuilder(docker: Docker): BuildImage {
  return async (recipe, told, keep) => {
    const id = await build(docker, recipe, told);
    try {
      told("it stores the image");
      return await flatten(docker, id, keep);
    } finally {
      await docker.getImage(id).remove().catch(fine(404, 409));
    }
  };
}

async function build(docker: Docker, recipe: Recipe, told: (step: string) => void) {
  const context = pack();
  for (const [name, text] of Object.entries(recipe.files)) context.entry({ name }, text);
  context.finalize();
  const input = await docker.buildImage(Readable.from(context), {
    // Without the cache, each build asks the package sources again.
    ...{ buildargs: recipe.args, nocache: true, forcerm: true, networkmode: "host" },
    // The node's services come first.
    cpushares: 256,
    abortSignal: AbortSignal.timeout(buildWithinMs),
  });
  return imageIn(createInterface({ input }), told);
}

async function imageIn(lines: AsyncIterable<string>, told: (step: string) => void) {
  let [id, said] = ["", [] as string[]];
  for await (const line of lines) {
    const { stream, error, aux } = JSON.parse(line) as BuildLine;
    const texts = stripVTControlCharacters(stream ?? error ?? "").match(/[^\r\n]+/g) ?? [];
    said = [...said, ...texts.map((one) => one.slice(0, 300))].slice(-linesShown);
    if (stream?.startsWith("Step ")) told(stream.slice(0, 100));
    id = error === undefined ? (aux?.ID ?? id) : "";
  }
  if (id !== "") return id;
  throw new Error(`Docker said last:\n\n${said.map((one) => `  ${one}`).join("\n")}`);
}

/** A container's files are one tar file in every image store, unlike the output of `docker save`. */
async function flatten(
  docker: Docker,
  id: string,
  keep: Parameters<BuildImage>[2],
): Promise<Built> {
  const {
    Os: os,
    Architecture: architecture,
    Config,
    Created,
  } = await docker.getImage(id).inspect();
  const container = await docker.createContainer({ Image: id, Cmd: ["none"] });
  try {
    const hash = createHash("sha256");
    const files = await container.export({});
    // Level 1 needs a third of the processor time of gzip's default.
    const packed = pipeline(files, createGzip({ level: 1, chunkSize: 1 << 20 }), () => undefined);
    files.on("data", (part: Buffer) => hash.update(part));
    const blob = await keep(packed);
    const layer = `sha256:${hash.digest("hex")}`;
    const rootfs = { type: "layers", diff_ids: [layer] };
    const config = { architecture, os, created: Created, config: { ...Config, Image: "" }, rootfs };
    return { config: JSON.stringify(config), layer, blob };
  } finally {
    await container.remove({ v: true });
  }
}
