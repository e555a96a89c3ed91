import { createHash } from "node:crypto";
import { createReadStream, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { createGzip } from "node:zlib";
import { run } from "../command";
import { dockerSocket } from "../paths";

const callWithinMs = 60_000;
/** An image with Java has most of a gigabyte. */
const saveWithinMs = 300_000;
const media = "application/vnd.docker";

interface Saved {
  readonly Config: string;
  readonly Layers: readonly string[];
}

/**
 * Copies an image from this machine's engine to a registry, through the registry's own API. `docker
 * push` would need other settings of the engine, because the registry has no certificate. Temporary
 * files are in the lab's folder, so that they are removed with it even after a SIGKILL.
 */
export async function pushImage(
  image: string,
  registryUrl: string,
  labFolder: string,
): Promise<void> {
  const { repository, tag } = imageName(image);
  const base = `${registryUrl}/v2/${repository}`;
  const folder = mkdtempSync(join(labFolder, "push-"));
  try {
    const unpack = 'docker -H "$1" save "$2" | tar -xf - -C "$3"';
    await run("sh", ["-c", unpack, "sh", `unix://${dockerSocket}`, image, folder], {
      deadlineMs: saveWithinMs,
    });
    const [saved] = JSON.parse(readFileSync(join(folder, "manifest.json"), "utf8")) as Saved[];
    if (!saved) throw new Error(`docker save ${image} left no manifest`);
    const config = await putBlob(base, readFileSync(join(folder, saved.Config)));
    const layers = await Promise.all(
      saved.Layers.map(async (layer) => putBlob(base, await packed(join(folder, layer)))),
    );
    const manifest = {
      schemaVersion: 2,
      mediaType: `${media}.distribution.manifest.v2+json`,
      config: { mediaType: `${media}.container.image.v1+json`, ...config },
      layers: layers.map((layer) => ({
        mediaType: `${media}.image.rootfs.diff.tar.gzip`,
        ...layer,
      })),
    };
    const body = Buffer.from(JSON.stringify(manifest));
    await call("PUT", `${base}/manifests/${tag}`, body, manifest.mediaType);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** `web`, `team/web:1`. @throws Error for an image with a registry or a digest in its name */
export function imageName(image: string): { readonly repository: string; readonly tag: string } {
  const found = /^([a-z0-9][a-z0-9._-]*(?:\/[a-z0-9][a-z0-9._-]*)*)(?::([\w][\w.-]*))?$/.exec(
    image,
  );
  const [, repository = "", tag = "latest"] = found ?? [];
  if (!found || /^[^/]*\.[^/]*\//.test(image))
    throw new Error(`image '${image}' must be one of this machine's engine, as NAME:TAG`);
  return { repository, tag };
}

/** It must not block, because the deadlines of the other layers' calls run meanwhile. */
function packed(file: string): Promise<Buffer> {
  const chunk = 1024 * 1024;
  const gzip = createGzip({ level: 1, chunkSize: chunk });
  return buffer(createReadStream(file, { highWaterMark: chunk }).compose(gzip));
}

async function putBlob(
  base: string,
  bytes: Buffer,
): Promise<{ readonly digest: string; readonly size: number }> {
  const digest = `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
  const started = await call("POST", `${base}/blobs/uploads/`);
  const place = new URL(started.headers.get("location") ?? "", base);
  place.searchParams.set("digest", digest);
  await call("PUT", place.href, bytes, "application/octet-stream");
  return { digest, size: bytes.length };
}

async function call(method: string, url: string, body?: Buffer, type?: string): Promise<Response> {
  const answer = await fetch(url, {
    method,
    signal: AbortSignal.timeout(callWithinMs),
    ...(body ? { body: new Uint8Array(body), headers: { "content-type": type ?? "" } } : {}),
  });
  if (!answer.ok)
    throw new Error(`registry: ${method} ${url}: ${answer.status} ${await answer.text()}`);
  return answer;
}
