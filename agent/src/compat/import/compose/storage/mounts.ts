/** Decides what each mount of one service becomes. Whatever a container may write must be kept. */
import { isAbsolute, resolve } from "node:path";
import { isScratchByName, plainFolder } from "../../../../model/task/image-folders";
import { provisionLimits } from "../../../../model/task/limits";
import { isOfSystem, isOnEveryNode, timezoneFile } from "../../node-paths";
import { type Context, isGlobal, isWithin, pathFrom } from "../context";
import type { Images } from "../images";
import { isCache, undeclaredData } from "../known-images";
import type { Mount } from "../load/model";
import type { Member } from "../member";
import type { Found } from "../survey";
import { unsetIn } from "../texts";
import type { Fate } from "./fate";
import { isBuiltIn } from "./source-code";

type Choice = Pick<Fate, "kind" | "note" | "todo">;

const looksLikeFile = /[^/.]\.(?!d$)[a-z]\w{0,7}$|[A-Z][a-z]+file$/;
/** The programs that read these paths never write them, so people leave out `:ro`. */
const onlyRead = {
  file: /^\/(?:docker-entrypoint|etc\/(?:nginx|caddy|haproxy|traefik|prometheus|alertmanager|grafana|loki|mysql|postgresql|clickhouse-server)\/)(?!.*acme)|\.sh$/,
  folder:
    /^\/(?:docker-entrypoint|etc\/(?:nginx\/templates|mysql\/\S*conf\.d|prometheus|grafana\/provisioning))/,
};
/** A volume at such a path only shields the image's folder from a mount of the source code. */
const isBuildOutput = /\/(?:node_modules|vendor|\.?venv|target|dist|build|\.next)$/;

export function fatesOf(context: Context, member: Member, images: Images): Fate[] {
  const given = member.service.volumes.map((mount) => fateOf(context, member, mount, images));
  const ofImage = member.isJob ? [] : unmounted(member, images);
  return [...given, ...ofImage].map((fate) => {
    const { target } = fate.mount;
    const isShield =
      ["named", "anonymous"].includes(fate.origin) &&
      isBuildOutput.test(target) &&
      given.some(({ kind, mount }) => kind === "image" && isWithin(mount.target, target));
    return isShield ? { ...as(fate, "scratch"), note: "the image has this folder" } : fate;
  });
}

/**
 * Docker makes an anonymous volume for each VOLUME of the image, and Compose keeps it. Only a mount at
 * exactly that path prevents it: the anonymous volume lies over the mount of a parent folder.
 */
function unmounted(member: Member, images: Images): Fate[] {
  const { service } = member;
  const targets = service.volumes.map(({ target }) => plainFolder(target));
  const parentOf = (path: string) => targets.find((one) => isWithin(one, path));
  const paths = [
    ...images.factsOf(service).volumes.map(plainFolder),
    ...undeclaredData(service.image?.text ?? "").filter((path) => parentOf(path) === undefined),
  ];
  return [...new Set(paths)]
    .filter((target) => !targets.includes(target))
    .map((target) => {
      const parent = parentOf(target);
      const note = `the image has this VOLUME, so its files are not in the mount at ${parent}`;
      return { ...anonymous(member, { target, readOnly: false }), ...(parent && { note }) };
    });
}

/** The prop `files` has limits, and cannot be in a volume. What it cannot hold becomes a volume. */
export function withFittingFiles({ survey }: Context, fates: readonly Fate[]): Fate[] {
  // Secrets and configs need the rest.
  const room = {
    files: provisionLimits.files - 8,
    bytes: provisionLimits.secretsAndFilesBytes * 0.75,
  };
  const mounted = ["/run/secrets"];
  const fitted = new Map<Fate, Fate>();
  for (const fate of fates.toSorted((a, b) => a.mount.target.length - b.mount.target.length)) {
    const { kind, source, mount } = fate;
    const texts = kind === "files" ? (survey.look(source)?.texts ?? []) : [];
    room.files -= texts.length;
    room.bytes -= Buffer.byteLength(texts.join(""));
    const holdsMount = fates.some(
      (one) => one !== fate && isWithin(mount.target, one.mount.target),
    );
    const fits = room.files >= 0 && room.bytes >= 0 && !holdsMount;
    if (kind === "files" && (!fits || mounted.some((one) => isWithin(one, mount.target))))
      fitted.set(fate, as(fate, "volume"));
    if (fitted.has(fate) || ["volume", "node"].includes(kind)) mounted.push(mount.target);
  }
  return fates.map((fate) => fitted.get(fate) ?? fate);
}

/** The same mount with another fate, and without the remarks on the first. */
export function as({ mount, origin, source }: Fate, kind: Fate["kind"]): Fate {
  return { mount, origin, source, kind };
}

function fateOf(context: Context, member: Member, mount: Mount, images: Images): Fate {
  const { type, source } = mount;
  const plain = { mount, origin: "system", source: source?.text ?? "" } as const;
  if (type === "tmpfs") return { ...plain, kind: "tmpfs" };
  if (type === "volume") return ofVolume(context, member, mount);
  if (type !== "bind" || !source)
    return { ...plain, kind: "none", todo: `Covey has no mounts of type ${type}` };
  const unset = unsetIn(source.parts);
  if (unset.length > 0 || !isAbsolute(source.text)) {
    const todo = `its path needs ${unset.join(" and ")}: set that and import again`;
    return { ...plain, kind: "none", todo };
  }
  const path = resolve(source.text);
  if (mount.relative || isWithin(context.project.directory, path))
    return { mount, source: path, origin: "project", ...ofProject(context, member, mount, images) };
  if (isOfSystem(path)) return { ...plain, ...ofNode(member, path) };
  return { mount, source: path, origin: "host", ...ofHost(member, mount, path) };
}

function ofVolume({ project }: Context, member: Member, mount: Mount): Fate {
  const source = mount.source?.text;
  if (source === undefined) return anonymous(member, mount);
  return isGlobal(member.service)
    ? { mount, origin: "system", kind: "node", source: `${project.name}_${source}` }
    : { mount, origin: "named", kind: "volume", source };
}

function anonymous({ service }: Member, mount: Fate["mount"]): Fate {
  const fate = { mount, origin: "anonymous", source: `${service.name}:${mount.target}` } as const;
  if (!isGlobal(service) && (service.deploy.replicas ?? 1) <= 1) return { ...fate, kind: "volume" };
  if (isCache(service) || isScratchByName(mount.target)) return { ...fate, kind: "scratch" };
  const todo = `to keep each instance's files, mount a volume with members; if they may be lost, add scratch: [${JSON.stringify(mount.target)}]`;
  return { ...fate, kind: "none", todo };
}

function ofNode({ service }: Member, path: string): Choice {
  if (path.startsWith("/var/lib/docker/volumes"))
    return { kind: "node", todo: `Covey's volumes are not in ${path}: mount them` };
  if (path === timezoneFile) {
    const hasZone =
      service.environment.has("TZ") ||
      service.volumes.some(({ target }) => target === "/etc/localtime");
    const why = "it is left out, because many systems lack this file";
    return hasZone
      ? { kind: "none", note: why }
      : { kind: "none", todo: `${why}: set TZ in env, as in Europe/Berlin` };
  }
  if (path.endsWith("/docker.sock")) return ofDockerSocket(service);
  return isOnEveryNode(path)
    ? { kind: "node" }
    : { kind: "node", todo: `put ${path} on the nodes that may run the service` };
}

function ofDockerSocket(service: Member["service"]): Choice {
  const asksSwarm =
    service.deploy.constraints.some(({ text }) => text.includes("manager")) ||
    service.command?.some(({ text }) => /swarm/i.test(text)) === true;
  // The import keeps such a proxy on one node with the containers that it must find.
  if (!asksSwarm && /traefik|-proxy/.test(service.image?.text ?? "")) return { kind: "node" };
  if (asksSwarm)
    return {
      kind: "node",
      todo: "Docker's socket finds no Swarm: list the service's targets in its settings, or remove the service",
    };
  const reach = isGlobal(service) ? "" : ", and set everywhere if it must see all nodes";
  const todo = `Docker's socket shows one node's containers, without Compose's names and labels: change the settings that use those${reach}`;
  return { kind: "node", todo };
}

function ofHost({ service }: Member, { readOnly, target }: Mount, path: string): Choice {
  const isFile = looksLikeFile.test(target) && looksLikeFile.test(path);
  if (!readOnly && !isFile && !isGlobal(service)) return { kind: "volume" };
  return { kind: "node", todo: `put ${path} on the nodes that may run the service` };
}

function ofProject(context: Context, member: Member, mount: Mount, images: Images): Choice {
  const source = mount.source?.text ?? "";
  const found = context.survey.look(source);
  const path = pathFrom(context.folder, source);
  if (isBuiltIn(context, member.service, mount, images))
    return mount.readOnly
      ? { kind: "image", note: `the image has ${path}` }
      : {
          kind: "image",
          todo: `the image has the code of ${path}, so writes there are lost at a restart: mount a volume wherever it saves data`,
        };
  if (found && isWithin(source, context.folder))
    return { kind: "none", todo: `${path} holds Terraform's state: mount the folders below it` };
  if (found) return ofFound(mount, found);
  // Docker makes an empty folder where the source is missing.
  const kind = mount.readOnly ? "empty" : "volume";
  return looksLikeFile.test(path) && looksLikeFile.test(mount.target)
    ? { kind, todo: `${path} does not exist, so it is an empty folder: add it and import again` }
    : { kind };
}

function ofFound({ readOnly, target }: Mount, { kind, texts }: Found): Choice {
  if (texts?.length === 0) return { kind: readOnly ? "empty" : "volume" };
  // The prop `files` is not secret.
  if (!texts || texts.some((text) => text.includes("PRIVATE KEY-----"))) return { kind: "volume" };
  if (readOnly) return { kind: "files" };
  return onlyRead[kind].test(target) && !texts.includes("")
    ? { kind: "files", note: "it is read-only" }
    : { kind: "volume" };
}
