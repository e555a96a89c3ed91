import { join } from "node:path";
import { dependOn } from "../depend-on";
import { File } from "../file";
import { given } from "../given";
import { saysScrub } from "../inherited-backup";
import { checked, holdsAny, isLate } from "../late";
import type { Service, ServiceProps, SystemPart } from "../service";
import type { Size } from "../size";
import { memberUnits, serviceUnits, volumeUnits } from "../units";
import type { DataVolume, DataVolumeProps } from "../volume";
import { inFull, type Units, type Written } from "../written";
import { type BasicGround, nameForClients } from "./ground";
import { inOwnNetwork } from "./isolated";
import { type MemberProps, volumeProps } from "./member-props";
import { type FirstNameProps, type Renaming, systemPartOf } from "./renames";

const programPath = "/program";

/** The numbers of members with which a system works. */
export interface MemberCount {
  /** The number if the user gives none. */
  readonly default: number;
  /** The fewest members. @default 1 */
  readonly least?: number;
  /** The most members. */
  readonly most: number;
  /** Refuses even numbers, for systems that decide by a majority. @default false */
  readonly odd?: boolean;
}

/** Describes the members of one system. The user's `MemberProps` override its defaults. */
export interface MemberDefinition
  extends
    Renaming,
    Omit<
      ServiceProps,
      "instances" | "volumes" | "network" | "everywhere" | "exclusive" | "system" | "scratch"
    > {
  /** The system's name in lower case. Generated passwords depend on it, so it must never change. */
  readonly kind: string;
  /** The system's name in messages. @default `kind` */
  readonly title?: string;
  /** The numbers of members with which the system works. */
  readonly members: MemberCount;
  /** The path at which each member finds its own volume. */
  readonly dataAt: string;
  /** The volume's default size, and further props of it. */
  readonly volume: Omit<DataVolumeProps, "members">;
  /** A folder of the project, which `File.program` brings to `/program`. @default none */
  readonly program?: string;
  /** The command that starts a member, in place of the image's entrypoint. @default the image's */
  readonly start?: readonly string[];
  /**
   * Files in `/run/secrets`. A value that is undefined is generated. A rotation changes it if
   * `keepsFormer` names it.
   * @default none
   */
  readonly passwords?: Readonly<Record<string, string | undefined>>;
  /** Directories in memory, path to size, for what members write outside the volume. @default none */
  readonly scratch?: Readonly<Record<string, Size>>;
  /**
   * TCP ports among which the programs choose by themselves. A firewall closes them on the members'
   * nodes. `"ephemeral"` stands for those that the kernel gives out for port 0.
   * @default none
   */
  readonly chosenPorts?: readonly (readonly [number, number] | "ephemeral")[];
  /**
   * Opens a restored copy of the volume, in a member's container without a network. A drill fails
   * unless it exits with 0. With `COVEY_RESTORE_TIME` it replays the log up to that time.
   * @default only restic checks the files
   */
  readonly checkCopy?: readonly string[];
  /**
   * Runs on the copy of a refresh, in such a container. The words of `refreshFrom.scrub` follow its own, so it
   * can start the server for them. It runs without further words for `scrub: false`.
   * @default the user's command runs alone, on the files
   */
  readonly scrubCopy?: readonly string[];
  /**
   * With `backup.pointInTime`: runs in a member when a backup of it is stored. It sees the same
   * `COVEY_BACKUP` as that backup's `check`.
   * @default none
   */
  readonly afterBackup?: readonly string[];
  /** These are deployed before the members, and destroyed after them. @default none */
  readonly after?: readonly (MemberSet | Service)[];
  /** Time from the signal TERM, which asks a member to end, to KILL. @default 60000 */
  readonly killGraceMs?: number;
}

const definitionUnits: Units<MemberDefinition> = {
  ...serviceUnits,
  volume: volumeUnits,
  scratch: { "*": "size" },
};

/**
 * The numbered members of a system such as a database. Each runs on a node of its own, on that node's
 * network, and always returns to its own volume. Each has `/program/supervise`, which runs a side
 * process in the background and starts it again when it fails.
 */
export class MemberSet {
  /** In messages: `PostgreSQL 'db'`. */
  readonly title: string;
  readonly members: number;
  readonly volume: DataVolume;
  readonly service: Service;
  readonly #passwords: Readonly<Record<string, string>>;
  readonly #hasNames: boolean;
  readonly #isIsolated: boolean;

  /** @throws RangeError if the system does not work with this number of members */
  constructor(
    cluster: BasicGround,
    name: string,
    writtenProps: Written<MemberProps & FirstNameProps, string>,
    written: Written<MemberDefinition>,
  ) {
    this.title = `${written.title ?? written.kind} '${name}'`;
    const props = inFull<MemberProps & FirstNameProps>(this.title, writtenProps, memberUnits);
    const definition = inFull(this.title, written, definitionUnits);
    const { kind, title = kind, volume, after = [], partOf = name } = definition;
    // A system uses its name in many places, so a prefix on only some of them would mix two stages.
    if ("nameOf" in cluster)
      throw new Error(
        `${title} '${name}' was given a scope as its cluster; write scope.addSystem(CLASS, "${name}", props) in place of new CLASS(scope, "${name}", props)`,
      );
    const part = systemPartOf(cluster, { kind: title, name: partOf }, props, definition);
    const { system, formerVolume } = takeOverOf(name, part, definition);
    this.#isIsolated = definition.isolated === true;
    this.members = membersOf(this.title, props, definition);
    this.#passwords = passwordsOf(cluster, `${kind}/${name}`, definition);
    this.#hasNames = volume.names === true;
    this.volume = cluster.addVolume(name, {
      ...(definition.disposable && { backup: false }),
      ...volume,
      ...withScrub(this.title, volume.refreshFrom, definition.scrubCopy),
      ...given(props, "size", "startEmpty", ...volumeProps),
      ...(formerVolume !== undefined && { renamedFrom: formerVolume }),
      members: this.members,
    });
    const service = this.#serviceProps(props, withRename(this.title, props, definition));
    this.service = cluster.addService(name, {
      ...(this.#isIsolated ? inOwnNetwork(service) : service),
      system,
    });
    // Members pull their image one after the other, and each may have to copy the data. An apply
    // that makes no progress fails much sooner.
    this.service.resource.putTimeouts({ create: "30m", update: "2h" });
    for (const one of after)
      dependOn(this.service.resource, one instanceof MemberSet ? one.service : one);
  }

  /**
   * The name in DNS of a member by its number, of those with one of `dnsNames` or of a port, or else
   * of all members that are ready.
   */
  hostOf(member?: number | string): string {
    return hostName(this.service.name, member);
  }

  /**
   * The name in DNS of the node that holds this member's volume. Unlike `hostOf`, it also answers
   * while the member is stopped or its host is dead.
   * @throws Error if the definition's `volume` lacks `names`
   */
  addressOf(member: number | string): string {
    if (this.#hasNames) return hostName(this.service.name, `at-${member}`);
    throw new Error(`${this.title}: its members have no lasting names; set names in its volume`);
  }

  /**
   * As `hostOf`, for a client's `env`: Terraform then deploys the client when the members are ready.
   * @throws Error if the member is isolated
   */
  hostForClients(member?: number | string): string {
    if (!this.#isIsolated) return hostName(nameForClients(this.service), member);
    throw new Error(
      `${this.title} is isolated, so its name in DNS does not lead to its port; give it to the client by uses: { NAME_URL: ... }, or by links and urlAt`,
    );
  }

  /** The props and the host by which a service or job of the system itself reaches a member, or any that is ready. */
  wayTo(member?: string): {
    readonly host: string;
    readonly props: Pick<ServiceProps, "network" | "links">;
  } {
    if (!this.#isIsolated)
      return { host: this.hostForClients(member), props: { network: "bridge" } };
    const target = member === undefined ? this.service.link : `${this.service.link}--${member}`;
    return { host: "member", props: { links: { member: target } } };
  }

  /** @throws Error if `passwords` has no such entry */
  password(name = "password"): string {
    const value = this.#passwords[name];
    if (value !== undefined) return value;
    throw new Error(`${this.title}: there is no password '${name}'; add it to passwords`);
  }

  #serviceProps(props: MemberProps, definition: MemberDefinition): ServiceProps {
    const { dataAt, program, start, scratch = {}, container, ...rest } = definition;
    const { kind: _kind, title: _title, members: _members, volume: _volume, ...more } = rest;
    const { passwords: _passwords, after: _after, formerImages, mayChangeImage, ...withOwn } = more;
    const { chosenPorts, checkCopy, scrubCopy: _scrubCopy, afterBackup, ...service } = withOwn;
    return {
      killGraceMs: 60_000,
      ...service,
      ...(props.image === undefined &&
        given({ formerImages, mayChangeImage }, "formerImages", "mayChangeImage")),
      ...given(props, "image", "cpus", "memory", "constraints", "registryAuth", "sharedWith"),
      ...given(props, "survives"),
      instances: this.members,
      volumes: [this.volume.at(dataAt)],
      network: "host",
      ...((chosenPorts ?? checkCopy ?? afterBackup) && {
        env: { ...service.env, ...variablesForAgents(this.title, definition) },
      }),
      secrets: { ...service.secrets, ...this.#passwords },
      files: {
        ...(program !== undefined && { [programPath]: File.program(program) }),
        // npm does not keep the mode of a package's files.
        [`${programPath}/supervise`]: File.program(join(__dirname, "program/supervise"), {
          mode: "755",
        }),
        ...service.files,
      },
      container: {
        ...container,
        ...(start && { entrypoint: start }),
        ...(holdsAny(scratch) && { tmpfs: { ...container?.tmpfs, ...scratch } }),
        ...given(props, "readOnlyRoot"),
      },
    };
  }
}

/**
 * The volume that a set takes over in a rename. A definition that names it wins over the user's
 * `renamedFrom`, which is the same for all sets of a system.
 */
function takeOverOf(
  name: string,
  system: SystemPart,
  { volume, disposable }: MemberDefinition,
): { readonly system: SystemPart; readonly formerVolume?: string } {
  if (system.renamedFrom === undefined || disposable) return { system };
  const formerVolume = volume.renamedFrom ?? system.renamedFrom + name.slice(system.name.length);
  // The plan takes a set without `partOf` for a whole system, and compares its former name.
  const isWhole = system.name === name;
  return { formerVolume, system: isWhole ? { ...system, renamedFrom: formerVolume } : system };
}

/** The definition without its parts of `Renaming`, and with the script before its `start`. */
function withRename(title: string, props: MemberProps, all: MemberDefinition): MemberDefinition {
  const { partOf: _of, disposable: _left, keepsFirstName: _kept, ...more } = all;
  const { afterRename, ...rest } = more;
  if (afterRename === undefined || props.renamedFrom === undefined) return rest;
  if (!rest.start) throw new Error(`${title}: afterRename runs before start, so set start too`);
  const script = `${programPath}/after-rename.sh`;
  return {
    ...rest,
    start: ["sh", "-c", `sh ${script} && exec "$@"`, "sh", ...rest.start],
    env: { ...rest.env, RENAMED_FROM: props.renamedFrom },
    files: { ...rest.files, [script]: File.program(afterRename) },
  };
}

function withScrub(
  title: string,
  source: DataVolumeProps["refreshFrom"],
  first: readonly string[] | undefined,
): Pick<DataVolumeProps, "refreshFrom"> {
  // The volume refuses a missing or empty scrub.
  if (!source || !first || !saysScrub(source)) return {};
  const own = source.scrub || [];
  // Such a list could turn out empty, and nothing would notice that behind the system's own words.
  if (isLate(own))
    throw new Error(
      `${title}: refreshFrom.scrub is a list that is known only later; write the list itself, whose words may be late`,
    );
  return { refreshFrom: { ...source, scrub: [...first, ...own] } };
}

function variablesForAgents(
  title: string,
  { chosenPorts, checkCopy, afterBackup }: MemberDefinition,
): Record<string, string> {
  const ports = chosenPorts?.map((one) => choiceOf(title, one));
  return {
    ...(ports && { COVEY_CHOSEN_PORTS: ports.join() }),
    ...(checkCopy && { COVEY_CHECK_COPY: JSON.stringify(checkCopy) }),
    ...(afterBackup && { COVEY_AFTER_BACKUP: JSON.stringify(afterBackup) }),
  };
}

function choiceOf(title: string, choice: readonly [number, number] | "ephemeral"): string {
  if (choice === "ephemeral") return choice;
  const [first, last] = choice;
  if (choice.every(Number.isInteger) && first >= 1 && first <= last && last <= 65_535)
    return `${first}-${last}`;
  throw new RangeError(
    `${title}: chosenPorts has [${first}, ${last}]; give the first and the last port as plain numbers from 1 to 65535, such as [6000, 6500]`,
  );
}

function hostName(service: string, member: number | string | undefined): string {
  return `${service}${member === undefined ? "" : `--${member}`}.service.consul`;
}

function passwordsOf(
  cluster: BasicGround,
  purpose: string,
  { passwords = {}, keepsFormer = [] }: MemberDefinition,
): Record<string, string> {
  const generated = (name: string): string => {
    const whole = name === "password" ? purpose : `${purpose}/${name}`;
    return keepsFormer.includes(name) ? cluster.passwordFor(whole) : cluster.secretFor(whole);
  };
  return Object.fromEntries(
    Object.entries(passwords).map(([name, value]) => [name, value ?? generated(name)]),
  );
}

function membersOf(title: string, { members }: MemberProps, definition: MemberDefinition): number {
  const count = definition.isolated ? { default: 1, most: 1 } : definition.members;
  const whose = definition.isolated ? `${title} with isolated` : title;
  return checkedMembers(whose, members ?? count.default, count);
}

function checkedMembers(title: string, members: number, count: MemberCount): number {
  const { least = 1, most, odd = false } = count;
  const rule = odd
    ? `an odd number from ${least} to ${most}; an even number survives no more failures than the odd one below it`
    : `a whole number from ${least} to ${most}`;
  const isInRange = Number.isInteger(members) && members >= least && members <= most;
  return checked(
    members,
    () => isInRange && (!odd || members % 2 === 1),
    () =>
      new RangeError(`${title}: members is ${members}, must be ${least === most ? most : rule}`),
  );
}
