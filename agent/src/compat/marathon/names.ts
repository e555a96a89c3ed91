/** Marathon's ids are paths, such as `/shop/web`. Covey's names are DNS labels. */
import { createHash } from "node:crypto";

const longest = 63;
/** The catalog shows the agents and Consul under these names. */
const taken: ReadonlySet<string> = new Set(["covey", "consul"]);

/** Marathon's rule for each part of an id (PathId.scala), written so that it matches in linear time. */
export function isIdPart(part: string): boolean {
  return part.split(".").every((label) => /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(label));
}

/** Resolves an id that may be relative, as `../db` is. undefined: it leads above the root. */
export function resolveId(id: string, base: string): string | undefined {
  const parts: string[] = [];
  for (const part of (id.startsWith("/") ? id : `${base}/${id}`).split("/"))
    if (part === "..") {
      if (parts.pop() === undefined) return undefined;
    } else if (part !== "" && part !== ".") parts.push(part);
  return `/${parts.join("/")}`;
}

export function parentOf(id: string): string {
  return id.slice(0, id.lastIndexOf("/")) || "/";
}

/** Whether the id is that of the group, or lies below it. */
export function isWithin(id: string, group: string): boolean {
  return group === "/" || id === group || id.startsWith(`${group}/`);
}

/** The name of an app's service. Two ids may have the same one, as `/a/b` and `/a-b` do. */
export function serviceNameOf(id: string): string {
  const flat = id.slice(1).replaceAll(/[/.]/g, "-");
  const label = /^[a-z]/.test(flat) && !taken.has(flat) ? flat : `app-${flat}`;
  if (label.length <= longest) return label;
  const digest = createHash("sha256").update(id).digest("hex").slice(0, 8);
  return `${label.slice(0, longest - 9).replace(/-+$/, "")}-${digest}`;
}
