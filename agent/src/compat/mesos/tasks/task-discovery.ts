import { createHash } from "node:crypto";
import { nameSchema } from "../../../contract/index";
import type { TaskInfo } from "../messages";
import { clip, TaskRefused } from "../refusal";

/** Leaves room in a DNS label for the digest, and for `--PORT`. */
const readableLength = 36;
/** The limit of a name in DNS. */
const longest = 253;

/**
 * The service name in NAME.service.consul for a `discovery.name`. A name that is no DNS label gets a
 * digest, so that `a.b`, `A.b` and `a-b` stay three services. Throws TaskRefused.
 */
export function catalogNameOf({ name = "" }: TaskInfo["discovery"] = {}): string | undefined {
  if (name === "") return undefined;
  if (name === "covey" || name === "consul" || name.length > longest)
    throw new TaskRefused(
      `discovery.name '${clip(name)}' cannot be a name of the catalog: must have at most ${longest} characters, and be neither covey nor consul`,
    );
  if (nameSchema.safeParse(name).success) return name;
  const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const lettered = /^[a-z]/.test(words[0] ?? "") ? words : ["task", ...words];
  const readable = lettered.join("-").slice(0, readableLength).replace(/-$/, "");
  return `${readable}-${createHash("sha256").update(name).digest("hex").slice(0, 8)}`;
}
