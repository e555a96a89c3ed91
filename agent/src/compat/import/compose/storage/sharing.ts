/** Mounts of the same or of nested paths get one volume. */
import { dirname, posix } from "node:path";
import { secretsDirectory } from "../../../../model/task/provision";
import { type Context, isWithin, pathFrom } from "../context";
import { grouped } from "../../grouped";
import type { Images } from "../images";
import type { Member } from "../member";
import type { Fate } from "./fate";
import { as, fatesOf, withFittingFiles } from "./mounts";

export type Fates = ReadonlyMap<Member, readonly Fate[]>;

/** @param members each after those that it depends on */
export function sharedFates(context: Context, members: readonly Member[], images: Images): Fates {
  const byName = new Map<string, readonly Fate[]>();
  for (const member of members) {
    const own = fatesOf(context, member, images);
    byName.set(member.service.name, withVolumesFrom(member, own, byName));
  }
  const first = new Map(members.map((one) => [one, byName.get(one.service.name) ?? []]));
  // The files in a folder that has become a volume need a volume too.
  const fitted = mapped(joined(first), (fates) => withFittingFiles(context, fates));
  return withVolumesInCode(joined(fitted));
}

/** @param keepers the members that have secrets, whose folder can hold no mount */
export function withoutMountsInSecrets(all: Fates, keepers: ReadonlySet<Member>): Fates {
  const todo = `Covey keeps the secrets in ${secretsDirectory}, so this is left out: list its files under secrets, or mount it elsewhere, and import again`;
  const leftOut = (fate: Fate): Fate =>
    isWithin(secretsDirectory, fate.mount.target) ? { ...as(fate, "none"), todo } : fate;
  return new Map(
    [...all].map(([one, fates]) => [one, keepers.has(one) ? fates.map(leftOut) : fates]),
  );
}

/** The path and the folders above it, from the top down. */
export function pathsDownTo(path: string): string[] {
  return dirname(path) === path ? [] : [...pathsDownTo(dirname(path)), path];
}

function mapped(all: Fates, change: (fates: readonly Fate[]) => readonly Fate[]): Fates {
  return new Map([...all].map(([member, fates]) => [member, change(fates)]));
}

function withVolumesFrom(
  { service, notes }: Member,
  own: readonly Fate[],
  others: ReadonlyMap<string, readonly Fate[]>,
): Fate[] {
  const inherited = service.volumesFrom.flatMap((entry) => {
    const [name = "", mode] = entry.split(":");
    const fates = (others.get(name) ?? []).filter(({ kind }) => kind !== "tmpfs");
    if (fates.length === 0 || fates.some(({ kind }) => kind === "image"))
      notes.todo("volumes_from", `not all volumes of ${entry} are known: mount them in both`);
    return fates.map((fate) => ({
      ...fate,
      mount: { ...fate.mount, readOnly: fate.mount.readOnly || mode === "ro" },
    }));
  });
  const isGiven = ({ mount }: Fate) => service.volumes.some((one) => one.target === mount.target);
  const all = [...own, ...inherited, ...own.filter(isGiven)];
  return [...new Map(all.map((fate) => [fate.mount.target, fate])).values()];
}

/** If one of some nested paths needs a volume, the topmost becomes it, and the rest its subpaths. */
function joined(all: Fates): Fates {
  const isPath = ({ origin, kind }: Fate) =>
    ["project", "host"].includes(origin) && kind !== "none";
  const mounted = [...all.values()].flat().filter((one) => isPath(one) && one.kind !== "image");
  const origins = new Map(mounted.map(({ source, origin }) => [source, origin]));
  const topOf = ({ source }: Fate) => pathsDownTo(source).find((one) => origins.has(one)) ?? "";
  const volumes = new Set(mounted.filter(({ kind }) => kind === "volume").map(topOf));
  const join = (fate: Fate): Fate => {
    const source = isPath(fate) ? topOf(fate) : "";
    if (!volumes.has(source)) return fate;
    const below = pathFrom(source, fate.source).slice("./".length);
    return {
      ...(fate.kind === "volume" ? fate : as(fate, "volume")),
      source,
      origin: origins.get(source) ?? fate.origin,
      mount: {
        ...fate.mount,
        ...(below && { subpath: posix.join(below, fate.mount.subpath ?? "") }),
      },
    };
  };
  return mapped(all, (fates) => fates.map(join));
}

/** A service that had a folder as a part of its source code must still see what others write there. */
function withVolumesInCode(all: Fates): Fates {
  const ofProject = [...all.values()].flat().filter(({ origin }) => origin === "project");
  const written = new Set(
    ofProject
      .filter(({ kind, mount }) => kind === "image" && !mount.readOnly)
      .map((one) => one.source),
  );
  const volumes = new Set(
    ofProject.filter(({ kind }) => kind === "volume").map((one) => one.source),
  );
  const below = grouped(volumes, pathsDownTo);
  const withInner = (fate: Fate): Fate[] => {
    const { kind, source, mount } = fate;
    if (["files", "empty"].includes(kind) && pathsDownTo(source).some((one) => written.has(one)))
      return [{ ...fate, todo: "it does not see what others write there: give them one volume" }];
    const inner = (kind === "image" ? (below.get(source) ?? []) : []).map((path) => ({
      ...as(fate, "volume"),
      source: path,
      mount: { ...mount, target: posix.join(mount.target, pathFrom(source, path)) },
    }));
    return [fate, ...inner];
  };
  return mapped(all, (fates) => {
    const targets = new Set(fates.map(({ mount }) => mount.target));
    return fates.flatMap((fate) =>
      withInner(fate).filter(({ mount }, index) => index === 0 || !targets.has(mount.target)),
    );
  });
}
