/** Gives each service of a project its volumes, files and other mounts. */
import { basename, join } from "node:path";
import type { Expression, Fields, Value } from "../../../../contract/text/typescript";
import { filled, method, size, verbatim } from "../../../../contract/text/typescript";
import { containerPatterns } from "../../../../model/task/container";
import { plainFolder } from "../../../../model/task/image-folders";
import { taskLimits } from "../../../../model/task/limits";
import { type Context, isGlobal, isWithin, mebibytesOf } from "../context";
import { grouped } from "../../grouped";
import type { Images } from "../images";
import { isCache, runsStore } from "../known-images";
import type { Member } from "../member";
import type { Fate } from "./fate";
import { filesOf } from "./files";
import { type Fates, sharedFates, withoutMountsInSecrets } from "./sharing";
import { whyTogether } from "./together";
import { type Use, Volumes } from "./volumes";

const tmpfsMiB = 1024;

export class Storage {
  /** Why a member must run on one node with others. */
  readonly together: ReadonlyMap<Member, string>;
  private readonly fates: Fates;
  private readonly uses: readonly Use[];
  private readonly volumes = new Map<string, { variable: Expression; isShared: boolean }>();

  constructor(
    private readonly context: Context,
    members: readonly Member[],
    private readonly images: Images,
    withSecrets: ReadonlySet<Member>,
  ) {
    this.fates = withoutMountsInSecrets(sharedFates(context, members, images), withSecrets);
    this.uses = [...this.fates].flatMap(([member, all]) => all.map((one) => ({ ...one, member })));
    this.together = whyTogether(members, this.uses);
  }

  declareVolumes(): void {
    const bySource = grouped(this.uses, ({ kind, source }) => (kind === "volume" ? [source] : []));
    const firsts = [...bySource.values()].flatMap((uses) => uses.slice(0, 1));
    const volumes = new Volumes(this.context, firsts);
    for (const [source, uses] of bySource) {
      const [first] = uses;
      const isShared = uses.some(
        ({ member }) => member !== first?.member || (member.service.deploy.replicas ?? 1) > 1,
      );
      if (first) this.volumes.set(source, { variable: volumes.declare(first, isShared), isShared });
    }
  }

  hasVolume(member: Member): boolean {
    return this.of(member, "volume").length > 0;
  }

  /** Whether an update could run two instances on the same data, which Compose never does. */
  sharesVolume(member: Member): boolean {
    return this.of(member, "volume").some(({ source }) => this.volumes.get(source)?.isShared);
  }

  fieldsOf(member: Member): Fields {
    const { notes, service } = member;
    this.noteMounts(member);
    const own = this.of(member, "volume");
    for (const { mount } of own.splice(isGlobal(service) ? 0 : taskLimits.volumes))
      notes.todo(
        `volumes ${mount.target}`,
        isGlobal(service)
          ? "a volume is on one node: mount a path of each node by container.volumes"
          : `a service has at most ${taskLimits.volumes} volumes`,
      );
    const files = filled(filesOf(this.context, member, this.fates.get(member) ?? []));
    return {
      volumes: filled(own.map((one) => this.mountOf(one))),
      scratch: filled(this.scratchOf(member)),
      files: files && verbatim(files),
    };
  }

  /** The mounts that belong into the prop `container`. */
  containerFields(member: Member): Fields {
    // A mounted folder hides the image's files at its path, and so does an empty tmpfs.
    const folders = this.of(member, "files").filter((one) => !this.isFile(one));
    const hiding = [...this.of(member, "empty"), ...folders].map(({ mount: { target } }) => ({
      target,
      readOnly: true,
      tmpfsSizeBytes: 1,
    }));
    const tmpfs = [...this.of(member, "tmpfs").map(({ mount }) => mount), ...hiding];
    const byTarget = (valueOf: (mount: Fate["mount"]) => Value): Fields | undefined =>
      filled(Object.fromEntries(tmpfs.map((mount) => [mount.target, valueOf(mount)])));
    const volumes = this.of(member, "node").map(({ source, mount: { target, readOnly } }) => ({
      source,
      target,
      readOnly: readOnly || undefined,
    }));
    return {
      tmpfs: byTarget(({ tmpfsSizeBytes: bytes }) => size(bytes ? mebibytesOf(bytes) : tmpfsMiB)),
      tmpfsOptions: byTarget((mount) => filled(tmpfsOptionsOf(member, mount))),
      volumes: filled(volumes),
    };
  }

  /** A deploy refuses a `VOLUME` that is neither mounted nor in this list. */
  private scratchOf(member: Member): string[] {
    const declared = member.isJob ? [] : this.images.factsOf(member.service).volumes;
    return [...this.of(member, "scratch"), ...this.of(member, "image")]
      .map(({ mount }) => plainFolder(mount.target))
      .filter((target) => declared.map(plainFolder).includes(target));
  }

  private noteMounts(member: Member): void {
    const { notes, service } = member;
    for (const { mount, note, todo } of this.fates.get(member) ?? []) {
      if (note !== undefined) notes.add(`volumes ${mount.target}`, note);
      if (todo !== undefined) notes.todo(`volumes ${mount.target}`, todo);
    }
    const own = this.of(member, "volume");
    for (const { mount } of own.filter((one) => this.leavesVolume(one)))
      notes.todo(
        `volumes ${mount.target}`,
        "its source is a link that leaves the shared folder: name the real path, and import again",
      );
    if (own.length === 0 && runsStore(service))
      notes[isCache(service) ? "add" : "todo"]("volumes", "without one, a restart loses its data");
  }

  private mountOf(fate: Fate): Value {
    const { source, origin, mount } = fate;
    const volume = this.volumes.get(source)?.variable;
    const subpath = this.isFile(fate) ? basename(source) : mount.subpath;
    const isDockers = origin === "named" || origin === "anonymous";
    const options = {
      subpath,
      readOnly: mount.readOnly || undefined,
      copyFromImage: (isDockers && !mount.noCopy) || undefined,
    };
    return volume && method(volume, "at", mount.target, filled(options));
  }

  private leavesVolume({ origin, source, mount: { subpath } }: Fate): boolean {
    if (origin === "named" || subpath === undefined) return false;
    const [top, part] = [source, join(source, subpath)].map(this.context.survey.real);
    return !!top && !!part && !isWithin(top, part);
  }

  private isFile({ origin, source }: Fate): boolean {
    return origin === "project" && this.context.survey.look(source)?.kind === "file";
  }

  private of(member: Member, kind: Fate["kind"]): Fate[] {
    return (this.fates.get(member) ?? []).filter((one) => one.kind === kind);
  }
}

function tmpfsOptionsOf({ notes }: Member, mount: Fate["mount"]): string[] {
  const { regex, rule } = containerPatterns.tmpfsOption;
  const all = [...(mount.readOnly ? ["ro"] : []), ...(mount.tmpfsOptions ?? [])];
  for (const option of all.filter((one) => !regex.test(one)))
    notes.todo(`tmpfs ${mount.target}`, `'${option}' is left out: it must be ${rule}`);
  return all.filter((one) => regex.test(one));
}
