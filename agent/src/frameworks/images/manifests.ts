/** The documents of the OCI image format that lead from an image's digest to its layers. */
import { type Blob, imageLimits } from "../../model/image/blob";
import { platformPattern } from "../../model/image/platform";
import { digestPattern } from "../../model/image/reference";
import { ControlError } from "../../ports/control";
import type { ImageVersion } from "./records";

const types = {
  index: "application/vnd.oci.image.index.v1+json",
  manifest: "application/vnd.oci.image.manifest.v1+json",
  config: "application/vnd.oci.image.config.v1+json",
  layer: "application/vnd.oci.image.layer.v1.tar+gzip",
} as const;

/** The image for one platform. */
export interface Config {
  readonly text: string;
  readonly platform: string;
  /** The digests of the layers' tar files. */
  readonly layers: readonly string[];
}

interface ConfigJson {
  readonly os?: unknown;
  readonly architecture?: unknown;
  readonly variant?: unknown;
  readonly rootfs?: { readonly diff_ids?: unknown } | null;
}

/** Sorted by platform, so that the same images give the same index. Throws ControlError `invalid`. */
export function readConfigs(texts: readonly string[]): Config[] {
  const configs = texts.map(readConfig).sort((a, b) => (a.platform < b.platform ? -1 : 1));
  const twice = configs.find(({ platform }, index) => configs[index - 1]?.platform === platform);
  if (!twice) return configs;
  throw new ControlError("invalid", `configs has two for ${twice.platform}: send one for each`);
}

function readConfig(text: string, index: number): Config {
  const wrong = (rule: string): ControlError =>
    new ControlError("invalid", `configs[${index}] must be an image's configuration ${rule}`);
  const { os, architecture, variant, rootfs } = parsed(text) ?? {};
  const parts = [os, architecture, variant].filter(Boolean);
  const platform = parts.every((part) => typeof part === "string") ? parts.join("/") : "";
  if (!platformPattern.regex.test(platform)) throw wrong(`for ${platformPattern.rule}`);
  const layers = rootfs?.diff_ids;
  if (!isDigests(layers) || layers.length > imageLimits.layers)
    throw wrong(`with 1 to ${imageLimits.layers} layers in rootfs.diff_ids`);
  return { text, platform, layers };
}

function parsed(text: string): ConfigJson | null {
  try {
    return JSON.parse(text) as ConfigJson | null;
  } catch {
    return null;
  }
}

function isDigests(value: unknown): value is string[] {
  const isDigest = (one: unknown): boolean =>
    typeof one === "string" && digestPattern.regex.test(one);
  return Array.isArray(value) && value.length > 0 && value.every(isDigest);
}

/**
 * Writes the configurations, a manifest for each, and the index.
 * @param layers has the blob of every layer
 */
export async function assemble(
  configs: readonly Config[],
  layers: ReadonlyMap<string, Blob>,
  keep: (text: string) => Promise<Blob>,
): Promise<Pick<ImageVersion, "digest" | "platforms" | "blobs">> {
  const documents: Blob[] = [];
  const write = async (mediaType: string, text: string): Promise<Descriptor> => {
    const blob = await keep(text);
    documents.push(blob);
    return descriptor(mediaType, blob);
  };
  const manifests: object[] = [];
  for (const config of configs) {
    const manifest = documentOf(types.manifest, {
      config: await write(types.config, config.text),
      layers: config.layers.map((layer) => descriptor(types.layer, layers.get(layer) as Blob)),
    });
    const [os, architecture, variant] = config.platform.split("/");
    const platform = { os, architecture, variant };
    manifests.push({ ...(await write(types.manifest, manifest)), platform });
  }
  const { digest } = await write(types.index, documentOf(types.index, { manifests }));
  return {
    digest,
    platforms: configs.map(({ platform }) => platform),
    blobs: [...documents, ...[...layers].map(([layer, blob]) => ({ ...blob, layer }))],
  };
}

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

function descriptor(mediaType: string, { digest, bytes }: Blob): Descriptor {
  return { mediaType, digest, size: bytes };
}

function documentOf(mediaType: string, fields: object): string {
  return JSON.stringify({ schemaVersion: 2, mediaType, ...fields });
}
