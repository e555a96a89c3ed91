import { type Fields, lastOfEach, present } from "./fields";
import type { Grant, Mount, Text } from "./model";
import { refusal, shown } from "./refusal";
import { slice } from "./text";
import { type Node, stringAt, textIn } from "./tree";
import {
  boolean,
  bytes,
  bytesIn,
  cleanPath,
  fileMode,
  hostPath,
  isAnchored,
  type Read,
  string,
} from "./values";

export function mountsOf(service: Fields): Mount[] {
  const volumes = service.list(
    "volumes",
    (node, key) => {
      const { mount, options } = shortMount(node, key);
      // Docker ignores `cached`, `delegated` and `consistent` on Linux.
      const value = options
        .filter((one) => !/^(r[ow]|nocopy|cached|delegated|consistent)$/.test(one))
        .join(",");
      if (value !== "")
        service.note({ key: `${key.slice(key.lastIndexOf(".") + 1)}.options`, value, at: node.at });
      return options.includes("nocopy") ? { ...mount, noCopy: true } : mount;
    },
    longMount,
  );
  const tmpfs = service.list("tmpfs", (node, key): Mount => {
    const [target = "", ...rest] = string(node, key).split(":");
    const options = rest.join(":").split(",").filter(Boolean);
    const sizeOf = (option: string) =>
      option.startsWith("size=") ? bytesIn(option.slice("size=".length)) : undefined;
    const others = options.filter((one) => !/^r[ow]$/.test(one) && sizeOf(one) === undefined);
    const tmpfsSizeBytes = options.map(sizeOf).findLast((size) => size !== undefined);
    return present({
      type: "tmpfs",
      relative: false,
      target: cleanPath(target),
      readOnly: options.includes("ro"),
      tmpfsSizeBytes,
      tmpfsOptions: others.length > 0 ? others : undefined,
      at: node.at,
    });
  });
  return lastOfEach([...volumes, ...tmpfs], (mount) => mount.target);
}

function splitMount(whole: Text, key: string): { source?: Text; target: Text; options: string[] } {
  const [first, target, flags, surplus] = sectionsOf(whole);
  if (!first?.parts.length || (target ?? first).text === "" || surplus) {
    throw refusal(whole.at, `${key} is ${shown(whole)}, but must be [SOURCE:]TARGET[:OPTIONS]`);
  }
  if (target === undefined) return { target: first, options: [] };
  return { source: first, target, options: flags?.text.split(",").filter(Boolean) ?? [] };
}

function shortMount(node: Node, key: string): { mount: Mount; options: string[] } {
  const { source, target, options } = splitMount(textIn(node, key), key);
  const type = source && (source.text.startsWith(".") || isAnchored(source)) ? "bind" : "volume";
  const mount = {
    type,
    ...sourceOf(type, source && stringAt(node, source), key),
    target: cleanPath(string(stringAt(node, target), key)),
    readOnly: options.findLast((option) => option === "ro" || option === "rw") === "ro",
    at: node.at,
  };
  return { mount, options };
}

/** The colon after a single letter belongs to a drive of Windows, for Compose on Linux too. */
function sectionsOf(whole: Text): Text[] {
  const sections: Text[] = [];
  const section = /(?:\p{L}:)?[^:]*/uy;
  while (section.lastIndex <= whole.text.length && sections.length <= 3) {
    const start = section.lastIndex;
    section.exec(whole.text);
    sections.push(slice(whole, start, section.lastIndex++));
  }
  return sections;
}

function longMount(entry: Fields): Mount {
  const type = entry.need("type", string);
  const source: Read<Pick<Mount, "source" | "relative">> = (node, key) => sourceOf(type, node, key);
  // An import makes a folder or reports its absence, whatever this key says.
  entry.below("bind").get("create_host_path", boolean);
  const [volume, tmpfs] = [entry.below("volume"), entry.below("tmpfs")];
  const mode = tmpfs.get("mode", fileMode);
  return present({
    type,
    ...(type === "bind"
      ? entry.need("source", source)
      : (entry.get("source", source) ?? { relative: false })),
    target: cleanPath(entry.need("target", string)),
    readOnly: entry.get("read_only", boolean) ?? false,
    subpath: volume.get("subpath", string),
    noCopy: volume.get("nocopy", boolean),
    tmpfsSizeBytes: tmpfs.get("size", bytes),
    tmpfsOptions: mode === undefined ? undefined : [`mode=${mode.toString(8)}`],
    at: entry.at,
  });
}

function sourceOf(
  type: string,
  node: Node | undefined,
  key: string,
): Pick<Mount, "source" | "relative"> {
  if (node === undefined) return { relative: false };
  const source = textIn(node, key);
  if (type === "bind") return { source: hostPath(node, key), relative: !isAnchored(source) };
  return source.text === "" ? { relative: false } : { source, relative: false };
}

export function grantsOf(service: Fields, key: "secrets" | "configs"): Grant[] {
  const targetOf = (name: string) =>
    name.startsWith("/") ? name : `${key === "secrets" ? "/run/secrets" : ""}/${name}`;
  const grants = service.list<Grant>(
    key,
    (node, where) => ({
      source: string(node, where),
      target: targetOf(string(node, where)),
      at: node.at,
    }),
    (entry) => {
      const source = entry.need("source", string);
      return present({
        source,
        target: targetOf(entry.get("target", string) ?? source),
        uid: entry.get("uid", string),
        gid: entry.get("gid", string),
        mode: entry.get("mode", fileMode),
        at: entry.at,
      });
    },
  );
  return lastOfEach(grants, (grant) => grant.target);
}
