/** Declares a project's volumes, and says how each gets the data that Compose has. */
import { basename } from "node:path";
import { shellWord } from "../../../../contract/text/shell-word";
import { type Expression, size, verbatim } from "../../../../contract/text/typescript";
import { type Claim, renamedRemark } from "../../unique-names";
import { type Context, pathFrom } from "../context";
import { isCache, runsStore } from "../known-images";
import type { Member } from "../member";
import { Labels } from "../names";
import { Notes } from "../notes";
import { noteOtherKeys } from "../other-keys";
import type { Fate } from "./fate";

/** A project may have dozens of small filled volumes, and the node reserves the size of each. */
const sizesMiB = { filled: 128, other: 1024 };
/** A copy of a running database may be corrupt, so no deploy takes one along unasked. */
const ofDatabase = /(?:PG_VERSION|ibdata1|WiredTiger|\.rdb|\.aof|-wal|MANIFEST-\d+|node\.lock)$/;

/** People and scripts bring files to such folders, or take them from there. */
const forExchange = /^(?:consume|imports?|exports?|watch|inbox|downloads?|backups?)$/i;
/** On the host, collections are theirs too, and whatever is in a home or on a further disk. */
const ofCollection =
  /^(?:media|music|movies|videos|tv|photos|pictures|books|documents|shared?|public|www)$/i;
const ofPeople = /^\/(?:home|Users|mnt|media|volume\d)\//;

export interface Use extends Fate {
  readonly member: Member;
}

export class Volumes {
  private readonly labels: Labels;
  private isFirst = true;

  /** @param firsts one use of each volume */
  constructor(
    private readonly context: Context,
    firsts: readonly Use[],
  ) {
    this.labels = new Labels(
      context.project.name,
      firsts.map((one) => this.claimOf(one)),
    );
  }

  declare(first: Use, isShared: boolean): Expression {
    const { program } = this.context;
    const { origin, source } = first;
    const { id, plain: name, fuller } = this.claimOf(first);
    const [label, plain] = [this.labels.of(id), this.labels.plain(name)];
    const notes = new Notes(program, `volume ${label === plain ? name : fuller}`);
    if (label !== plain) notes.todo("name", renamedRemark(plain));
    const command = `covey volumes import ${label}`;
    if (origin === "named") this.noteNamed(notes, source, command);
    if (origin === "anonymous") this.noteAnonymous(notes, first, command);
    else noteReach(notes, first);
    const fillFrom = ["project", "host"].includes(origin) && this.filling(notes, first, command);
    const props = notes.above({
      size: size(fillFrom ? sizesMiB.filled : sizesMiB.other),
      owner: this.ownerOf(first),
      form: "directory",
      access: isShared ? "shared" : undefined,
      fillFrom: fillFrom ? verbatim(fillFrom) : undefined,
    });
    const about = "As in Docker, a directory may outgrow its size, which the node only reserves.";
    const comments = this.isFirst ? [about] : [];
    this.isFirst = false;
    const variable = /data$|volume$/i.test(name) ? name : `${name} volume`;
    return program.addVolume(variable, label, props, comments);
  }

  /** A path of the project counts from the project's folder, so each checkout gets the same names. */
  private claimOf({ origin, source }: Use): Claim & { readonly fuller: string } {
    const id = origin === "project" ? pathFrom(this.context.project.directory, source) : source;
    const owner = origin === "anonymous" ? `${source.slice(0, source.indexOf(":"))}-` : "";
    const plain = `${owner}${basename(source)}`;
    const isPath = origin === "project" || origin === "host";
    return { id, plain, fuller: isPath ? id.split("/").slice(-2).join("/") : plain };
  }

  /** People make an empty folder beforehand so that the container's user owns it. */
  private ownerOf({ origin, source, member }: Use): string | undefined {
    const isEmpty = origin === "project" && this.context.survey.look(source)?.files?.length === 0;
    return isEmpty ? /^[1-9]\d*(?::\d+)?$/.exec(member.service.user?.text ?? "")?.[0] : undefined;
  }

  /** The path from which the first deploy fills the volume. */
  private filling(notes: Notes, { origin, source }: Use, command: string): string | undefined {
    const { survey, folder } = this.context;
    const path = origin === "host" ? source : pathFrom(folder, source);
    const copy = `${command} --from ${shellWord(path)}`;
    const { files } = origin === "host" ? {} : (survey.look(source) ?? { files: [] });
    if (files?.length && !files.some((one) => ofDatabase.test(one))) {
      notes.add("data", `it is filled once; for later changes, run ${copy}`);
      return path;
    }
    noteData(notes, files?.length !== 0, copy);
    return undefined;
  }

  private noteAnonymous(notes: Notes, { member: { service }, mount }: Use, command: string): void {
    const name = this.context.docker.container(service.name)?.volumes.get(mount.target);
    if (name !== undefined) noteData(notes, true, `${command} --docker-volume ${shellWord(name)}`);
    else
      notes[isCache(service) ? "add" : "todo"](
        "data",
        "it starts empty; if Compose has data, import the anonymous volume that docker inspect names",
      );
  }

  private noteNamed(notes: Notes, source: string, command: string): void {
    const { project, docker } = this.context;
    const volume = project.volumes.get(source);
    if (!volume) return;
    const { external, driver = "local", driverOptions } = volume;
    const name = volume.dockerName ?? (external ? source : `${project.name}_${source}`);
    const copy = `${command} --docker-volume ${shellWord(name)}`;
    const hasData = external || docker.hasVolume(name);
    if (hasData !== undefined) noteData(notes, hasData, copy);
    else
      notes.todo(
        "data",
        `it starts empty, and Docker could not be asked whether Compose has data; if so, deploy, stop Compose, and run ${copy}`,
      );
    if (
      driver !== "local" ||
      (driverOptions.has("device") && driverOptions.get("type")?.text !== "tmpfs")
    )
      notes.todo(
        "driver",
        "the data is on one node's disk; to keep its place, mount the Docker volume by container.volumes",
      );
    else if (driverOptions.size > 0) notes.add("driver_opts", "they have no effect");
    noteOtherKeys(notes, volume.other, "add");
  }
}

/** Any folder of the host may be shared with people or scripts, unless a database keeps its files there. */
function noteReach(notes: Notes, { origin, source, member, mount }: Use): void {
  const isOfHost = origin === "host" && !runsStore(member.service);
  if (!isOfHost && origin !== "project") return;
  const names = [...source.split("/"), basename(mount.target)];
  const isLikely = isOfHost
    ? ofPeople.test(source) || names.some((one) => forExchange.test(one) || ofCollection.test(one))
    : forExchange.test(basename(source));
  if (isLikely || isOfHost)
    notes[isLikely ? "todo" : "add"](
      "folder",
      "only containers reach a volume: if people or scripts use this folder, mount a node's by container.volumes",
    );
}

function noteData(notes: Notes, hasData: boolean, command: string): void {
  if (hasData)
    notes.todo("data", `it starts empty; check its size, deploy, stop Compose, and run ${command}`);
  else notes.add("data", `if Compose has any, run ${command}`);
}
