/** The constructs' addresses are the path's ids, joined by `_`, and a hash of the path. */
import { createHash } from "node:crypto";
import type { Planned } from "./planned";

/** Each further word doubles the paths to try. */
const wordsMax = 10;

/**
 * The ids from the stack to the cluster of the resource at this address. undefined: no construct of a
 * cluster has made the address. `isSure` is false if the address has lost a part of the ids, such as a space.
 */
export function clusterPathIn(
  address: string,
  { type, name = "" }: Planned,
): { readonly path: string; readonly isSure: boolean } | undefined {
  const [, text = "", hash] = /^\w+\.(.+)_resource_([0-9A-F]{8})$/.exec(address) ?? [];
  const words = text.split("_");
  const own = type === "covey_cluster" ? [] : words.splice(-1);
  if (hash === undefined || words.length === 0 || own.some((id) => !id.endsWith(name)))
    return undefined;
  const paths = words.length <= wordsMax ? pathsOf(words).flatMap(withHiddenId) : [];
  const found = paths.find((path) => hashOf([path, ...own, "resource"].join("/")) === hash);
  return { path: found ?? words.join("/"), isSure: found !== undefined };
}

/** An `_` may stand between two ids, or within one. */
function pathsOf([first = "", ...rest]: readonly string[]): string[] {
  if (rest.length === 0) return [first];
  return pathsOf(rest).flatMap((path) => [`${first}/${path}`, `${first}_${path}`]);
}

/** An address leaves out an id with which the one before it ends, as in `my-shop/shop`. */
function withHiddenId(path: string): string[] {
  const last = path.slice(path.lastIndexOf("/") + 1);
  return [path, ...Array.from(last, (_, index) => `${path}/${last.slice(index)}`)];
}

function hashOf(path: string): string {
  return createHash("md5").update(path).digest("hex").slice(0, 8).toUpperCase();
}
