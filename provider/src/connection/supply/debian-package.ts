import { existsSync } from "node:fs";
import { reasonOf } from "../install-error";
import { runProgram } from "../local-program";
import { Apt, askedMs, isOwnKind } from "./apt";
import type { Fetched, Source } from "./source";

export interface DebianArchive {
  /** Asked in order until one has the package. */
  readonly mirrors: () => Promise<readonly string[]>;
  /** The keys by which apt verifies Debian's suites. */
  readonly keyring: string;
  /** A server that is silent for this long is asked once more, then given up. */
  readonly silentSeconds: number;
}

/** The last Debian with a Consul package is 11, which moves from the mirrors to the archive. */
const suite = "bullseye";

/**
 * Where this machine looks for Debian 11: at the mirror that the user has set, else at those of its
 * own sources, and then in Debian's archive.
 * @param mirror COVEY_DEBIAN_MIRROR
 */
export function debianArchive(mirror: string | undefined): DebianArchive {
  return {
    mirrors: async () => [
      ...(mirror === undefined || mirror === "" ? await ownMirrors() : [checked(mirror)]),
      "http://archive.debian.org/debian",
    ],
    keyring: "/usr/share/keyrings/debian-archive-keyring.gpg",
    silentSeconds: 5,
  };
}

/** White space would begin another address, or another field, in apt's sources. */
function checked(mirror: string): string {
  if (/^https?:\/\/\S+$/i.test(mirror) && URL.canParse(mirror)) return mirror;
  throw new Error(
    "COVEY_DEBIAN_MIRROR is not an http or https URL: set it to the address of a Debian mirror, as in apt's sources",
  );
}

/**
 * Debian's Consul package, unpacked but not installed: from this system's own sources if they have
 * a supported version, else from Debian 11. apt verifies both by their signatures. It works in
 * folders of its own, so the system's sources, lists and packages stay unchanged, and needs no
 * root.
 */
export function debianPackage({ mirrors, keyring, silentSeconds }: DebianArchive): Source {
  return {
    name: "Debian's Consul",
    // Debian 11 and Ubuntu 22.04 have it, and their later releases have none.
    version: "1.8.7",
    async fetch(request) {
      for (const tool of ["apt-get", "dpkg-deb"])
        if ((await runProgram(tool, ["--version"], askedMs)).code !== 0)
          throw new Error(`there is no ${tool} on this machine`);
      const failures: string[] = [];
      const attempt = async (from: string, sources?: string): Promise<Fetched | undefined> => {
        try {
          return await new Apt(request, `from-${failures.length}`, silentSeconds).fetch(
            from,
            sources,
          );
        } catch (error) {
          request.signal.throwIfAborted();
          failures.push(`${from}: ${reasonOf(error)}`);
          return undefined;
        }
      };
      const installable = isOwnKind(request) ? await attempt("apt's own sources") : undefined;
      if (installable !== undefined) return installable;
      if (!existsSync(keyring)) {
        failures.push(
          `Debian 11's packages are verified by ${keyring}, which is missing: install debian-archive-keyring`,
        );
        throw new Error(failures.join("; "));
      }
      for (const mirror of new Set(await mirrors())) {
        const fetched = await attempt(
          withoutLogin(mirror),
          `Types: deb\nURIs: ${mirror}\nSuites: ${suite}\nComponents: main\nSigned-By: ${keyring}\n`,
        );
        if (fetched !== undefined) return fetched;
      }
      throw new Error(failures.join("; "));
    },
  };
}

function withoutLogin(mirror: string): string {
  return mirror.replace(/\/\/[^/]*@/, "//");
}

/**
 * The Debian mirrors among this system's sources. apt knows a source's label only once it has its
 * lists, and without `--no-release-info` it leaves out the sources that have none, as in a new
 * container.
 * @param options more options for apt-get
 */
export async function ownMirrors(options: readonly string[] = []): Promise<readonly string[]> {
  const format = "$(LABEL)\t$(COMPONENT)\t$(REPO_URI)";
  const targets = [...options, "indextargets", "--format", format, "Created-By: Packages"];
  const lines: string[] = [];
  for (const args of [targets, ["--no-release-info", ...targets]])
    lines.push(...(await runProgram("apt-get", args, askedMs)).stdout.split("\n"));
  return lines.flatMap((line) => {
    const [label, component, uri = ""] = line.split("\t");
    const mirror = uri.replace(/\/+$/, "");
    return component === "main" && (label === "Debian" || mirror.endsWith("/debian"))
      ? [mirror]
      : [];
  });
}
