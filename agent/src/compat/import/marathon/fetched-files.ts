/** An app's `fetch` and `uris`, as artifacts of its service. */
import { posix } from "node:path";
import type { AppDefinition } from "../../marathon/definition";
import type { Finding } from "../../marathon/findings";
import { toArtifacts } from "../../marathon/to-artifacts";
import { provisionLimits } from "../../../contract/index";
import type { Fields } from "../../../contract/text/typescript";
import { errorMessage } from "../../../model/error-message";
import { type Artifact, noDigest, sandboxDirectory } from "../../../model/task/provision";
import { disguised } from "./placeholders";

export interface FetchedFiles {
  readonly artifacts: readonly (Fields & { readonly url: string })[];
  /** Runs before the app's `cmd`. */
  readonly prelude: string;
  readonly findings: readonly Finding[];
}

const fetchedDirectory = "/mnt/mesos/fetched";

/**
 * Artifacts are read-only, but a command that started in the sandbox often writes there, as
 * `chmod +x` does. So it gets copies.
 */
export function fetchedFiles(app: AppDefinition): FetchedFiles {
  const isCopied = !app.container?.docker && (app.cmd ?? "") !== "";
  const key = app.posted.fetch?.length ? "fetch" : "uris";
  const findings: Finding[] = [];
  const files = app.fetch.flatMap((file, index) => {
    if (isRegistryLogin(file)) {
      findings.push({
        path: `${key}[${index}]`,
        why: `registryAuth takes the place of ${file.uri}`,
        kind: "changed",
      });
      return [];
    }
    try {
      if (index >= provisionLimits.artifacts)
        throw new Error(`a service has at most ${provisionLimits.artifacts} artifacts`);
      if (file.extract && /(?:[>}]|\$[A-Z][A-Z\d_]*)$/.test(file.uri)) {
        const why =
          "the URL ends with a placeholder, so the file is not unpacked: set extract for an archive";
        findings.push({ path: `${key}[${index}]`, why, kind: "unmet" });
      }
      return artifactsOf(file);
    } catch (error) {
      findings.push({ path: `${key}[${index}]`, why: reasonOf(error), kind: "refused" });
      return [];
    }
  });
  const artifacts = files.map(({ url, path, extract, mode }, index) => {
    const name = posix.relative(sandboxDirectory, path);
    // Nothing can be mounted inside an archive, which is read-only.
    const apart = extract && files.length > 1 ? `${path}/archive-${index + 1}` : path;
    if (!isCopied && apart !== path)
      findings.push({ path: key, why: `an archive is unpacked in ${apart}`, kind: "refused" });
    return {
      url,
      sha256: noDigest,
      path: isCopied ? posix.join(fetchedDirectory, String(index + 1), name) : apart,
      ...(extract ? { extract } : mode !== "644" && { mode }),
    };
  });
  if (files.length === 0) return { artifacts, prelude: "", findings };
  const how = isCopied ? "" : ", and the files are read-only";
  const why = `a node fetches each URL once${how}`;
  return {
    artifacts,
    prelude: isCopied ? `cp -R ${fetchedDirectory}/*/. . || exit; ` : "",
    findings: [...findings, { path: key, why, kind: "changed" }],
  };
}

function artifactsOf({ uri, ...how }: AppDefinition["fetch"][number]): readonly Artifact[] {
  const { url, restore } = disguised(uri);
  const all = toArtifacts([{ uri: url, ...how }], "");
  return all.map((one) => ({ ...one, url: restore(one.url), path: restore(one.path) }));
}

/** Mesos read the login for a private registry from such a file of the node. */
export function isRegistryLogin({ uri }: { readonly uri: string }): boolean {
  return /^(?:file:)?\/.*docker(?:cfg|\.tar\.gz|\.tgz)$/.test(uri);
}

function reasonOf(error: unknown): string {
  return errorMessage(error)
    .replace(/^command\.uris: (?:value )?/, "")
    .replace("output_file", "destPath");
}
