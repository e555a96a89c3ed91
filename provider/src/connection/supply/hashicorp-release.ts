import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileDigest } from "../digest";
import { reasonOf } from "../install-error";
import { architectureOf } from "./source";
import { download, shown, type Download } from "./download";
import type { Request, Source } from "./source";
import { unpackEntry } from "./zip-entry";

/** A version of Consul and the checksums of its files. */
export interface Release {
  readonly version: string;
  /** SHA-256 in hex of `consul_VERSION_linux_ARCH.zip`, by ARCH. */
  readonly sums: Readonly<Record<string, string>>;
}

/**
 * The last 1.x. It avoids the bugs of 1.19 (DNS) and of early 1.22 (idle watches are cut), and
 * keeps clusters on their major version; `consul_binary` can name a 2.x. Read
 * docs/decisions/0101-a-cluster-keeps-its-consul.md before you change it. The sums are those of
 * HashiCorp's Homebrew formula (github.com/hashicorp/homebrew-tap, commit f9d692c,
 * Formula/consul.rb), so neither a mirror nor the server has to be trusted.
 */
export const consulRelease: Release = {
  version: "1.22.7",
  sums: {
    amd64: "fe25cecd8dd3552a8e5b0941cde1d79bb6004eac384aa45679dd1398f947201d",
    arm64: "db54c5fb7c5ceaef97a38ca45dcc0f649ff592a48c73ab320e2d535c78e136cc",
  },
};

/** The day of the last search for security notices. `npm run release` refuses an old one. */
export const consulReviewed = "2027-01-02";

const retryAfterMs = 1000;

export const hashicorpReleases = "https://releases.hashicorp.com/consul";

/**
 * HashiCorp's zip from its own server or from `mirror`, which has the same paths. Its checksum is
 * verified in both cases.
 */
export function hashicorpRelease(
  mirror: string | undefined,
  { version, sums } = consulRelease,
): Source {
  return {
    name: `HashiCorp's Consul ${version}`,
    version,
    async fetch({ platform, folder, signal }: Request) {
      const arch = architectureOf(platform);
      const sum = sums[arch];
      if (platform.os !== "linux" || sum === undefined)
        throw new Error(`there is no release for ${platform.os}/${platform.arch}`);
      const url = addressOf(mirror, `${version}/consul_${version}_linux_${arch}.zip`);
      const archive = join(folder, "consul.zip");
      await downloadWithRetry({ url, to: archive, signal, environment: process.env });
      const found = await fileDigest(archive);
      if (found !== sum)
        throw new Error(
          `${shown(url)} was rejected, because it is not the file that HashiCorp published: its SHA-256 is ${found}, not ${sum}`,
        );
      const program = join(folder, "consul");
      await unpackEntry(archive, "consul", program);
      return { program, from: shown(url) };
    },
  };
}

/** One network fault must not leave a cluster with the much older Consul of the next source. */
async function downloadWithRetry(options: Download): Promise<void> {
  try {
    await download(options);
  } catch (error) {
    if (/answered 4\d\d$/.test(reasonOf(error))) throw error;
    await sleep(retryAfterMs, undefined, { signal: options.signal });
    await rm(options.to, { force: true });
    await download(options);
  }
}

function addressOf(mirror: string | undefined, path: string): URL {
  const base = mirror ?? hashicorpReleases;
  if (!/^https?:\/\//i.test(base) || !URL.canParse(base))
    throw new Error(
      `COVEY_CONSUL_MIRROR is not an http or https URL: set it to the mirror's address of ${hashicorpReleases}`,
    );
  const url = new URL(base);
  url.pathname = `${url.pathname.replace(/\/+$/, "")}/${path}`;
  return url;
}
