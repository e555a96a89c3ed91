import type { StoredOf } from "../definition/field";
import { choice, flag, list, map, object, text } from "../definition/field";
import { readOptional } from "../definition/read";
import { containerPatterns } from "./container";
import { provisionLimits as limits } from "./limits";

/** The directory for relative paths of a Mesos task. */
export const sandboxDirectory = "/mnt/mesos/sandbox";

/** Where containers find their secrets. */
export const secretsDirectory = "/run/secrets";

/** In place of an artifact's digest: the file is not checked. It is stored as ''. */
export const noDigest = "none";

export const artifactPatterns = {
  url: {
    regex: /^https?:\/\/[^\s/@]+(\/\S*)?$/,
    rule: "a URL of http or https, without a user or password, which everybody could read",
  },
  sha256: {
    regex: /^([0-9a-f]{64}|none)$/,
    rule: "64 of 0-9 and a-f, as sha256sum prints, or 'none'",
  },
  mode: { regex: /^[0-7]{3}$/, rule: "three octal digits, such as 755" },
} as const;

export const artifactDefaults = { extract: false, mode: "644" } as const;

export const secretPatterns = {
  owner: {
    regex: /^([a-z_][a-z0-9_.-]{0,31}|\d{1,9})$/i,
    rule: "a user of the image, by name or number",
  },
  mode: { regex: /^4[04][04]$/, rule: "400, 440, 404 or 444: nobody writes them" },
} as const;

export const secretName = {
  regex: /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/,
  rule: "a file's name: 1 to 64 of letters, digits, '_', '.' and '-', not beginning with '.' or '-'",
} as const;

/**
 * The digest distinguishes values. It is made with a key, so that nobody can test guesses against
 * it.
 */
const secretFields = { value: text({ wire: 1 }), digest: text({ wire: 2 }) } as const;

const artifactFields = {
  url: text({
    wire: 1,
    max: 4096,
    pattern: artifactPatterns.url,
    says: "Where the node fetches it, by http or https. Redirects are followed.",
  }),
  /** '' for a file without a digest, which is identified by `key`. */
  sha256: text({
    wire: 2,
    pattern: artifactPatterns.sha256,
    says: 'The digest of the file as it is downloaded (`sha256sum FILE`). A node that has the file already does not fetch it again. With `"none"`, nothing is checked, and a node keeps the file that the URL gave first.',
  }),
  path: text({
    wire: 3,
    pattern: containerPatterns.target,
    says: "The path in the container, read-only.",
  }),
  extract: flag({
    wire: 4,
    default: artifactDefaults.extract,
    says: "The file is a tar archive of any compression, or a zip archive, and its content goes to `path`.",
  }),
  mode: text({
    wire: 5,
    default: artifactDefaults.mode,
    pattern: artifactPatterns.mode,
    says: "Permissions of a file that is not extracted, octal.",
  }),
  /**
   * Identifies a file without a digest by 64 hexadecimal digits. Tasks with the same key share the
   * file as it was first fetched.
   */
  key: text({ internal: true, optional: true, wire: 6 }),
  /** The archive is extracted beside other files at the same `path`. */
  beside: flag({ internal: true, optional: true, unless: false, wire: 7 }),
} as const;

const fileFields = {
  path: text({
    wire: 1,
    max: 1024,
    pattern: {
      regex: /^(\/(?!\.\.?(\/|$))[^/\0]{1,255})+$/,
      rule: "the absolute path of a file, such as /etc/shop.toml, without '.', '..', '//' or a '/' at its end",
    },
    says: "The path in the container, read-only. Missing directories are made.",
  }),
  text: text({
    wire: 2,
    pattern: { regex: /^[^\0]*$/, rule: "text without NUL: a binary file belongs into artifacts" },
    says: "The content. Whoever may read the service or job can read it.",
  }),
  base64: flag({
    wire: 3,
    optional: true,
    unless: false,
    says: "`text` is in Base64, as `filebase64` returns it. This keeps text that Terraform would normalize, such as a letter with a separate accent.",
  }),
  mode: text({
    wire: 4,
    default: artifactDefaults.mode,
    pattern: artifactPatterns.mode,
    says: "Permissions, octal. The file belongs to the container's user.",
  }),
} as const;

const accessFields = {
  owner: text({
    optional: true,
    unless: "",
    wire: 1,
    pattern: secretPatterns.owner,
    says: "A user of the image, by name or number. Default: the container's user.",
  }),
  mode: text({
    optional: true,
    unless: "",
    wire: 2,
    pattern: secretPatterns.mode,
    says: "Octal. Default: `444` if the files belong to root, which often starts a server of another user; otherwise `400`.",
  }),
} as const;

const common = {
  pull: choice({
    inPlace: true,
    wire: 1,
    words: ["missing", "always"],
    default: "missing",
    unless: "missing",
    says: '`"missing"`: a node pulls the image if it lacks it. `"always"`: a node asks the registry at each start of an instance, which fails if the registry does not answer.',
  }),
  secretAccess: object({
    optional: true,
    wire: 6,
    fields: accessFields,
    says: "Who owns the files of `secrets`, and who in the container may read them. Other containers never can.",
  }),
  secretEnv: list({
    optional: true,
    wire: 8,
    of: text({ pattern: containerPatterns.envName }),
    max: limits.secrets,
    says: "Names of `secrets` that also become environment variables. Docker keeps those on the node's disk, and `docker inspect` shows them.",
  }),
  artifacts: list({
    optional: true,
    wire: 4,
    of: object({ fields: artifactFields }),
    max: limits.artifacts,
    says: "Files that a node fetches before an instance starts.",
  }),
  files: list({
    optional: true,
    wire: 7,
    of: object({ fields: fileFields }),
    max: limits.files,
    says: "Text files in the container, such as its configuration or a script. A changed file replaces the instances.",
  }),
} as const;

const credential = { min: 1, max: limits.credentialCharacters } as const;

/** The provision as a service's user writes it: secrets by name, without digests. */
export const provisionInputFields = {
  ...common,
  registryAuth: object({
    inPlace: true,
    optional: true,
    fields: {
      username: text({ ...credential, says: "The registry's user." }),
      password: text({ ...credential, sensitive: true, says: "The password, or a token." }),
    },
    says: "The account with which nodes pull the image.",
  }),
  secrets: map({
    optional: true,
    sensitive: true,
    keys: secretName,
    of: text({ maxBytes: limits.secretBytes }),
    max: limits.secrets,
    says: "Name to value. Each instance finds a secret as the file `/run/secrets/NAME`; it is in no label and, unless it is made a variable, on no disk of the node. A changed secret replaces the instances.",
  }),
} as const;

/**
 * Things that a task needs on its node before its container starts. Afterwards nobody needs them:
 * neither the container's label nor an agent's report contains them.
 */
export const provisionFields = {
  ...common,
  registryAuth: object({
    inPlace: true,
    optional: true,
    wire: 2,
    fields: { username: text({ wire: 1 }), password: object({ wire: 2, fields: secretFields }) },
  }),
  /** Each becomes the file NAME in `secretsDirectory`. */
  secrets: list({
    optional: true,
    wire: 3,
    max: limits.secrets,
    of: object({
      fields: { name: text({ wire: 1 }), value: text({ wire: 2 }), digest: text({ wire: 3 }) },
    }),
  }),
  /**
   * The task gets its own directory at `sandboxDirectory`, which every user may write. `home`: the
   * process starts there unless the image sets a directory.
   */
  sandbox: choice({
    internal: true,
    optional: true,
    wire: 5,
    words: ["open", "home"],
  }),
} as const;

export type Provision = StoredOf<typeof provisionFields>;
export type SecretFile = NonNullable<Provision["secrets"]>[number];
export type TextFile = NonNullable<Provision["files"]>[number];
export type Artifact = NonNullable<Provision["artifacts"]>[number];

/** Identifies a stored artifact by its content and by its form on the node. */
export function artifactId({ sha256, key = "", extract, mode }: Artifact): string {
  return `artifact:${sha256 === "" ? `url-${key}` : sha256}-${extract ? "extracted" : mode}`;
}

const eachTask = "each-";

/** The key of a file that each task of a job fetches anew, because its URL may lead to another. */
export function eachTaskKey(key: string): string {
  return eachTask + key;
}

export function isForEachTask({ key = "" }: Pick<Artifact, "key">): boolean {
  return key.startsWith(eachTask);
}

/** The provision of a job's task, with its own files where `eachTaskKey` made their keys. */
export function provisionOf(provision: Provision | undefined, task: string): Provision | undefined {
  const { artifacts = [] } = provision ?? {};
  if (!artifacts.some(isForEachTask)) return provision;
  return {
    ...provision,
    artifacts: artifacts.map((one) =>
      isForEachTask(one) ? { ...one, key: `${one.key ?? ""}.${task}` } : one,
    ),
  };
}

/** The URL without its query, which may contain a signature. */
export function artifactName({ url }: Artifact): string {
  return url.replace(/[?#].*$/, "");
}

/**
 * A provision without the values of its secrets. Only this form is shown, and versions are made
 * from it.
 */
export interface ShownProvision extends Omit<Provision, "registryAuth" | "secrets"> {
  readonly registryAuth?: { readonly username: string; readonly passwordDigest: string };
  readonly secrets?: readonly Pick<SecretFile, "name" | "digest">[];
}

/** Throws Error naming the field. */
export function readProvision(value: unknown): Provision | undefined {
  return readOptional(provisionFields, value, "provision");
}

export function shownProvision(provision: Provision | undefined): ShownProvision | undefined {
  if (!provision) return undefined;
  const { registryAuth, secrets, ...open } = provision;
  return {
    ...open,
    ...(registryAuth && {
      registryAuth: {
        username: registryAuth.username,
        passwordDigest: registryAuth.password.digest,
      },
    }),
    ...(secrets && { secrets: secrets.map(({ name, digest }) => ({ name, digest })) }),
  };
}

/** The task without its provision, for everybody but its own agent. */
export function withoutProvision<S extends { readonly provision?: Provision | undefined }>(
  spec: S,
): S {
  return spec.provision === undefined ? spec : { ...spec, provision: undefined };
}
