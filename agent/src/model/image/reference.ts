import { servicePattern } from "../task/task-names";

/** This domain never resolves (RFC 2606), so no Docker can fetch a stranger's image by such a name. */
const prefix = "covey.invalid/";

export const digestPattern = {
  regex: /^sha256:[0-9a-f]{64}$/,
  rule: "'sha256:' and 64 of 0-9 and a-f",
} as const;

/** One version of an image that the cluster keeps itself. */
export interface OwnImage {
  readonly name: string;
  /** The digest of its index. */
  readonly digest: string;
}

/** The text for `image`: `covey.invalid/NAME@sha256:...`. */
export function referenceOf({ name, digest }: OwnImage): string {
  return `${prefix}${name}@${digest}`;
}

/** undefined: the image comes from a registry. */
export function ownImage(reference: string): OwnImage | undefined {
  if (!reference.startsWith(prefix)) return undefined;
  const [name = "", digest = ""] = reference.slice(prefix.length).split("@");
  const isWhole = servicePattern.regex.test(name) && digestPattern.regex.test(digest);
  return isWhole ? { name, digest } : undefined;
}

/** The name in a reference, or in its `localName`. undefined: the image comes from a registry. */
export function ownImageName(image: string): string | undefined {
  return image.startsWith(prefix) ? image.slice(prefix.length).split(/[@:]/)[0] : undefined;
}

/** The image's name in a node's Docker. Docker gives a name with a digest only to what it has pulled by it. */
export function localName(image: string): string {
  return ownImage(image) ? image.replace("@sha256", "") : image;
}

/** For people: `app@3f2a9c1b07de`. The names of other images stay as they are. */
export function shortName(image: string): string {
  const own = ownImage(image);
  return own ? `${own.name}@${own.digest.replace("sha256:", "").slice(0, 12)}` : image;
}
