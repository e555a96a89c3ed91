/** Declares the volumes of a project, and gives each service its mounts and files. */
import { basename } from "node:path";
import {
  call,
  type Expression,
  type Fields,
  filled,
  method,
  size,
  type Value,
  verbatim,
} from "../../../contract/text/typescript";
import { provisionLimits, taskLimits } from "../../../model/task/limits";
import type { Member } from "./member";
import { type Context, mebibytesOf, pathFrom } from "./context";
import type { Images } from "./images";
import { isStore } from "./known-images";
import type { Grant, Service } from "./load/model";
import { type Fate, fatesOf } from "./mounts";
import { Labels } from "./names";
import { Notes } from "./notes";
import { noteOtherKeys } from "./other-keys";

const volumeMiB = 1024;
const tmpfsMiB = 1024;

interface Use extends Fate {
  readonly member: Member;
}

export class Storage {
  private readonly uses: readonly Use[];
  private readonly volumes = new Map<string, Expression>();

  constructor(
    private readonly context: Context,
    members: readonly Member[],
    images: Images,
  ) {
    const all = members.flatMap((member) =>
      fatesOf(context, member, images).map((fate) => ({ ...fate, member })),
    );
    // A folder that one service writes must be the same volume for those that only read it.
    const written = new Set(
      all.filter(({ kind }) => kind === "volume").map(({ source }) => source),
    );
    this.uses = all.map(({ mount, member, source, ...rest }) =>
      written.has(source) && mount.type === "bind" && rest.kind !== "volume"
        ? { mount, member, source, kind: "volume" }
        : { mount, member, source, ...rest },
    );
  }

  declareVolumes(): void {
    const { project, program } = this.context;
    const labels = new Labels();
    for (const { kind, source } of this.uses) {
      if (kind !== "volume" || this.volumes.has(source)) continue;
      const name = basename(source);
      const notes = new Notes(program, `volume ${name}`);
      this.noteDefinition(notes, source);
      const props = notes.above({
        size: size(volumeMiB),
        form: "directory",
        access: this.isShared(source) ? "shared" : undefined,
      });
      const about =
        "Volumes start empty. As in Docker, a directory may outgrow its size, which the node only reserves.";
      const volume = call("cluster.addVolume", labels.take(`${project.name}-${name}`), props);
      const variable = /data$|volume$/i.test(name) ? name : `${name} volume`;
      this.volumes.set(
        source,
        program.add(variable, volume, this.volumes.size === 0 ? [about] : []),
      );
    }
  }

  /** Whether an update could run two instances on the same data, which Compose never does. */
  sharesVolume(member: Member): boolean {
    return this.of(member, "volume").some(({ source }) => this.isShared(source));
  }

  /** Why the member must run on one node with others. undefined: it need not. */
  whyTogether(member: Member): string | undefined {
    if (this.hasLocalProxy()) return "the proxy finds only the containers of its own node";
    const isShared = this.sharesVolume(member) && this.mayScatter();
    return isShared ? "the shared volumes must be on one node" : undefined;
  }

  fieldsOf(member: Member): Fields {
    const { notes, service } = member;
    for (const { mount, note, todo } of this.uses.filter((one) => one.member === member)) {
      if (note !== undefined) notes.add(`volumes ${mount.target}`, note);
      if (todo !== undefined) notes.todo(`volumes ${mount.target}`, todo);
    }
    const own = this.of(member, "volume");
    if (own.length === 0 && isStore(service.image?.text))
      notes.add("volumes", "it has none, so a new instance starts without data");
    for (const { mount } of own.splice(taskLimits.volumes))
      notes.todo(`volumes ${mount.target}`, `a service has at most ${taskLimits.volumes} volumes`);

    const volumes = own.flatMap(({ source, mount: { target, readOnly } }) => {
      const volume = this.volumes.get(source);
      return volume ? method(volume, "at", target, readOnly ? { readOnly } : undefined) : [];
    });
    const files = filled(this.filesOf(member));
    return { volumes: filled(volumes), files: files && verbatim(files) };
  }

  /** The mounts that belong into the prop `container`. */
  containerFields(member: Member): Fields {
    const tmpfs = this.of(member, "tmpfs").map(({ mount: { target, tmpfsSizeBytes: bytes } }) => {
      return [target, size(bytes ? mebibytesOf(bytes) : tmpfsMiB)] as const;
    });
    const volumes = this.of(member, "node").map(({ source, mount: { target, readOnly } }) => ({
      source,
      target,
      readOnly: readOnly || undefined,
    }));
    return { tmpfs: filled(Object.fromEntries(tmpfs)), volumes: filled(volumes) };
  }

  private of(member: Member, kind: Fate["kind"]): Use[] {
    return this.uses.filter((one) => one.member === member && one.kind === kind);
  }

  private usersOf(source: string): Set<Member> {
    const uses = this.uses.filter((one) => one.kind === "volume" && one.source === source);
    return new Set(uses.map(({ member }) => member));
  }

  private isShared(source: string): boolean {
    const users = [...this.usersOf(source)];
    return users.length > 1 || users.some(({ service }) => (service.deploy.replicas ?? 1) > 1);
  }

  /** A volume is on the node of its first task, so two that one service mounts may lie apart. */
  private mayScatter(): boolean {
    const firsts = new Map<string, Member>();
    const others = new Map<Member, Set<Member>>();
    for (const { source, member } of this.uses.filter(({ kind }) => kind === "volume")) {
      const first = firsts.get(source) ?? member;
      firsts.set(source, first);
      if (first !== member)
        others.set(member, (others.get(member) ?? new Set<Member>()).add(first));
    }
    return [...others.values()].some((one) => one.size > 1);
  }

  /** A proxy such as Traefik finds containers by their labels, and calls them at their addresses. */
  private hasLocalProxy(): boolean {
    const isLabelled = ({ labels, environment }: Service): boolean =>
      environment.has("VIRTUAL_HOST") ||
      [...labels.keys()].some((key) => /^(?:traefik|caddy)/.test(key));
    return (
      this.uses.some(({ source }) => source.endsWith("/docker.sock")) &&
      [...this.context.project.services.values()].some(isLabelled)
    );
  }

  private noteDefinition(notes: Notes, source: string): void {
    const volume = this.context.project.volumes.get(source);
    if (!volume) return;
    const { external, dockerName = source, driver = "local", driverOptions } = volume;
    if (external)
      notes.add("external", `adopt: "${dockerName}" takes over that Docker volume on its node`);
    else if (volume.dockerName !== undefined) notes.add("name", "the volume has a name of Covey's");
    if (driver !== "local") notes.add("driver", `the data is on one node's disk, not in ${driver}`);
    if (driverOptions.size > 0)
      notes[driverOptions.has("device") ? "todo" : "add"]("driver_opts", "they have no effect");
    noteOtherKeys(notes, volume.other, "add");
  }

  private filesOf(member: Member): Fields {
    const { survey, folder, project } = this.context;
    const room = { files: provisionLimits.files, bytes: provisionLimits.secretsAndFilesBytes } as {
      files: number;
      bytes: number;
    };
    const from = (path: string, target: string, options?: Fields): Value => {
      const texts = survey.look(path)?.texts ?? [];
      const bytes = Buffer.byteLength(texts.join(""));
      if (texts.length > room.files || bytes > room.bytes) {
        member.notes.todo(
          target,
          "the service's files exceed their limit: put this into the image",
        );
        return undefined;
      }
      room.files -= texts.length;
      room.bytes -= bytes;
      return call("File.from", pathFrom(folder, path), options);
    };
    const mounted = this.of(member, "files").map(
      ({ source, mount: { target } }) => [target, from(source, target)] as const,
    );
    const configs = member.service.configs.map((grant) => {
      const { file, content } = project.configs.get(grant.source) ?? {};
      const options = this.configOptions(member, grant);
      if (file) return [grant.target, from(file.text, grant.target, options)] as const;
      const text = content && this.context.texts.fields(member, [["content", content]])["content"];
      return [grant.target, options && content ? call("File.text", text, options) : text] as const;
    });
    return Object.fromEntries([...mounted, ...configs]);
  }

  private configOptions({ notes }: Member, { source, uid, gid, mode }: Grant): Fields | undefined {
    const { project, survey, folder } = this.context;
    const { file, content } = project.configs.get(source) ?? {};
    const key = `configs ${source}`;
    if (!file && !content) notes.todo(key, "it is external: add its text to files");
    if (file && !survey.look(file.text)?.texts)
      notes.todo(key, `${pathFrom(folder, file.text)} does not exist, or is binary or too large`);
    if (uid ?? gid) notes.add(key, "the file belongs to the container's user");
    return mode === undefined ? undefined : { mode: (mode & 0o777).toString(8).padStart(3, "0") };
  }
}
