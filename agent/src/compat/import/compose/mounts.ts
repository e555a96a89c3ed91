/** Decides what each mount of a service becomes. */
import { basename, isAbsolute } from "node:path";
import type { Member } from "./member";
import { type Context, isGlobal, isWithin, pathFrom } from "./context";
import type { Images } from "./images";
import { isStore } from "./known-images";
import type { Mount } from "./load/model";
import type { Found } from "./survey";
import { unsetIn } from "./texts";

export interface Fate {
  readonly mount: Mount;
  /** `node`: a path or a Docker volume of the node. */
  readonly kind: "volume" | "files" | "node" | "tmpfs" | "none";
  /** A path, or the name of a volume. Mounts with the same source share their data. */
  readonly source: string;
  readonly note?: string;
  readonly todo?: string;
}

type Choice = Omit<Fate, "mount" | "source"> & { readonly source?: string };

const ofSystem =
  /^\/(?:$|(?:proc|sys|dev|run|boot|tmp|lib|usr\/src|var\/(?:run|log|lib\/docker))(?:\/|$)|etc\/(?:localtime|timezone|hostname|hosts|machine-id|passwd|group|ssl)\b)/;
const holdsData =
  /^\/var\/(?:lib|log)\/|\/\.?(?:\w*data|db|logs?|uploads?|storage|media|cache|backups?|letsencrypt)(?:\/|$)/;
const looksLikeFile = /[^/.]\.(?!d$)\w{1,8}$|file$/;

export function fatesOf(context: Context, member: Member, images: Images): Fate[] {
  return member.service.volumes.map((mount) => ({
    mount,
    source: mount.source?.text ?? "",
    ...choose(context, member, mount, images),
  }));
}

function choose(context: Context, member: Member, mount: Mount, images: Images): Choice {
  const { type, source } = mount;
  if (type === "tmpfs") return { kind: "tmpfs" };
  if (type === "volume") return ofVolume(context, member, mount);
  if (type !== "bind" || !source)
    return { kind: "none", todo: `Covey has no mounts of type ${type}` };
  const unset = unsetIn(source.parts);
  if (unset.length > 0 || !isAbsolute(source.text))
    return {
      kind: "none",
      todo: `its path needs ${unset.join(" and ")}: set that and import again`,
    };
  const isOwn = mount.relative || isWithin(context.project.directory, source.text);
  if (!isOwn) return ofMachine(member, mount, source.text);
  return ofOwnPath(context, member, mount, images);
}

function ofOwnPath(context: Context, member: Member, mount: Mount, images: Images): Choice {
  const { target } = mount;
  const source = mount.source?.text ?? "";
  const found = context.survey.look(source);
  const path = pathFrom(context.folder, source);
  if (isBuiltIn(member, source, found, images))
    return {
      kind: "none",
      note: `${path} is not mounted at ${target}: the image is built from it`,
    };
  if (found && isWithin(source, context.folder))
    return { kind: "none", todo: `${path} holds Terraform's state: mount the folders below it` };
  return found ? ofProject(mount, found, path) : ofMissing(mount, path);
}

function ofVolume({ project }: Context, { service }: Member, { source, target }: Mount): Choice {
  const keepsImage = { kind: "none", note: "the container uses the image's own folder" } as const;
  // Such a volume only shields the image's packages from a mount of the source code.
  if (basename(target) === "node_modules") return keepsImage;
  if (source && isGlobal(service))
    return { kind: "node", source: `${project.name}_${source.text}` };
  if (source) return { kind: "volume" };
  const isNeeded =
    service.readOnly === true || isStore(service.image?.text) || holdsData.test(target);
  return isNeeded ? { kind: "volume", source: `${service.name}:${target}` } : keepsImage;
}

function ofMachine({ service }: Member, { readOnly, target }: Mount, path: string): Choice {
  const why = "Docker's socket shows only one node's containers, and no Swarm";
  const asksSwarm =
    service.deploy.constraints.some(({ text }) => text.includes("manager")) ||
    service.command?.some(({ text }) => /swarm/i.test(text)) === true;
  if (path.endsWith("/docker.sock")) return { kind: "node", [asksSwarm ? "todo" : "note"]: why };
  if (ofSystem.test(path)) return { kind: "node" };
  if (readOnly || looksLikeFile.test(target))
    return { kind: "node", note: `${path} must exist on every node` };
  return { kind: "volume", note: `a volume takes the place of ${path}, and starts empty` };
}

/** Developers mount their source code over the copy in the image, to see changes without a build. */
function isBuiltIn({ service }: Member, path: string, found: Found | undefined, images: Images) {
  const build = images.buildOf(service);
  if (!build || found?.kind !== "folder" || !isWithin(build.context.text, path)) return false;
  const copies =
    (images.dockerfileOf(build) ?? "").match(/^\s*(?:COPY|ADD)\s(?!.*--from=).*/gim) ?? [];
  const words = copies.flatMap((line) =>
    line
      .trim()
      .split(/[\s",[\]]+/)
      .slice(1, -1),
  );
  const isCopied = words.some((word) => isWithin(`${build.context.text}/${word}`, path));
  const isWritten = service.volumes.some(
    ({ source, target, readOnly }) => source?.text === path && !readOnly && holdsData.test(target),
  );
  return isCopied && !isWritten && (path === build.context.text || !found.texts);
}

function ofProject({ readOnly, target }: Mount, { kind, texts }: Found, path: string): Choice {
  const isEmpty = texts?.length === 0;
  if (kind === "folder" && (isEmpty || (!readOnly && holdsData.test(target))))
    return {
      kind: "volume",
      ...(!isEmpty && { todo: `the files of ${path} are not copied to the volume` }),
    };
  if (!texts)
    return {
      kind: "none",
      todo: `${path} is binary or too large for files: put it into the image, or into a volume`,
    };
  if (texts.some((text) => text.includes("PRIVATE KEY-----")))
    return {
      kind: "none",
      todo: `${path} holds a private key, and files are not secret: use secrets`,
    };
  if (kind === "file") return { kind: "files" };
  return {
    kind: "files",
    note: `the files of ${path} are read-only, and the image's own stay beside them`,
  };
}

/** Docker makes an empty folder where the source is missing. */
function ofMissing({ readOnly, target }: Mount, path: string): Choice {
  if (!readOnly && !looksLikeFile.test(target)) return { kind: "volume" };
  return { kind: "files", todo: `${path} does not exist` };
}
