import { join } from "node:path";
import { Annotations, Op, Token } from "../../engine";
import {
  checked,
  defaultPort,
  File,
  given,
  Health,
  isLate,
  loginInUrl,
  MemberSet,
  Size,
} from "../../kit";
import type {
  BasicGround,
  DataVolume,
  DataVolumeProps,
  Image,
  IsolatedProps,
  MemberDefinition,
  MemberProps,
  Service,
  Usable,
} from "../../kit";
import { defaultImages } from "../default-images";
import { settingsFile, type ValkeySettings } from "./settings";

const ofData = ["snapshots", "backup", "restoreFrom", "refreshFrom", "renamedFrom"] as const;

export interface ValkeyProps
  extends MemberProps, IsolatedProps, Pick<DataVolumeProps, (typeof ofData)[number]> {
  /** 1, or 3 for failover. A change keeps the data. @default 3 */
  readonly members?: number;
  /** The password of the user `default`. @default generated from the cluster's seed */
  readonly password?: string;
  /** The size of each member's volume. Give it twice `memory` or more. @default 2 GiB */
  readonly size?: Size;
  /** The port for clients. @default 6379; in a scope, one that follows from the name */
  readonly port?: number;
  /** The port on which members watch each other. @default `port` + 10000, or as `port` in a scope */
  readonly peerPort?: number;
  /** Valkey 9 or later, in the layout of the official Debian image. @default "valkey/valkey:9.1.4" */
  readonly image?: string | Image;
  /** The processors that are reserved for each member. It may also use idle ones. @default 0.1 */
  readonly cpus?: number;
  /** The memory of each member, 64 MiB or more. The data may take half of it. @default 512 MiB */
  readonly memory?: Size;
  /** Settings of valkey.conf, such as `maxmemory-policy`. @default none */
  readonly settings?: ValkeySettings;
}

/** Valkey, the open-source successor of Redis, with failover. Made by `Cluster.addValkey`. */
export class Valkey implements Usable {
  readonly volume: DataVolume;
  readonly service: Service;
  readonly port: number;
  readonly password: string;
  /** A DNS name that follows the primary. */
  readonly primary: string;
  /** For `links` of a client: the primary. */
  readonly link: string;
  readonly #set: MemberSet;
  readonly #login: string;

  /** @throws Error if the props cannot work */
  constructor(cluster: BasicGround, name: string, props: ValkeyProps) {
    const title = `Valkey '${name}'`;
    this.port = props.port ?? defaultPort(cluster, name, usual.port);
    const peerPort =
      props.peerPort ??
      (props.port === undefined
        ? defaultPort(cluster, name, usual.port + peerOffset)
        : peerPortFor(title, props.port));
    if (peerPort === this.port && !isLate(peerPort))
      throw new Error(`${title}: port and peerPort are both ${peerPort}; give one another number`);
    const usuals = { ...(cluster.backup && { backup: {} }), ...(props.isolated && { members: 1 }) };
    const definition = membersOf(title, { ...usuals, ...props }, this.port, peerPort);
    this.#set = new MemberSet(cluster, name, props, {
      ...definition,
      // Members recognize each other by it, also while their password changes.
      secrets: { ...definition.secrets, group: cluster.secretFor(`valkey/${name}/members`) },
    });
    this.volume = this.#set.volume;
    this.service = this.#set.service;
    this.password = this.#set.password();
    this.primary = this.#set.hostOf("primary");
    this.link = `${this.service.link}--primary`;
    this.#login = loginInUrl("default", props.password, this.password);
    const shortage = shortageOf(props);
    if (shortage) Annotations.of(this.service).addWarning(`${title}: ${shortage}`);
  }

  /** For `secretEnv` of a client without a link. It leads to the primary's name in DNS. */
  get url(): string {
    return this.urlAt(this.#set.hostForClients("primary"));
  }

  /** As `url`, for a client that has Valkey under this name in its `links`. */
  urlAt(host: string): string {
    return `redis://${this.#login}@${host}:${this.port}`;
  }

  /** For `env` of a client that takes no URL. */
  clientEnv(): Record<string, string> {
    return { REDIS_HOST: this.#set.hostForClients("primary"), REDIS_PORT: `${this.port}` };
  }

  /** For `secrets` of such a client: the file /run/secrets/redis-password. */
  clientSecrets(): Record<string, string> {
    return { "redis-password": this.password };
  }
}

const program = join(__dirname, "program");
const usual = { port: 6379, memory: Size.mebibytes(512), size: Size.gibibytes(2) };
const peerOffset = 10_000;
const members = { default: 3, most: 3, odd: true };
const ask = (question: string) => ["perl", "/program/ask.pl", question];

function peerPortFor(title: string, port: number): number {
  if (isLate(port)) return Token.asNumber(Op.add(port, peerOffset));
  if (port + peerOffset <= 65_535) return port + peerOffset;
  throw new RangeError(
    `${title}: port is ${port}, so the members cannot use the port ${peerOffset} above it; set peerPort too`,
  );
}

function membersOf(
  title: string,
  props: ValkeyProps,
  port: number,
  peerPort: number,
): MemberDefinition {
  const { backup, settings = {} } = props;
  const memory = checkedMemory(title, props.memory ?? usual.memory);
  const password = checked(
    props.password,
    (known) => known !== "",
    () => new Error(`${title}: password is empty; give one, or leave it out for a generated one`),
  );
  return {
    kind: "valkey",
    title: "Valkey",
    members,
    ...defaultImages.valkey,
    ...given(props, "isolated"),
    cpus: 0.1,
    memory,
    dataAt: "/data",
    volume: {
      size: usual.size,
      ...given(props, ...ofData),
      ...(backup && { backup: { check: ask("is-current"), ...backup } }),
    },
    scratch: { "/tmp": Size.mebibytes(1) },
    program: join(program, "member"),
    files: {
      "/usr/local/sbin/valkey-cli": File.program(join(program, "valkey-cli.sh"), { mode: "755" }),
    },
    start: ["perl", "/program/member.pl"],
    checkCopy: ["sh", "/program/check-copy.sh"],
    sharedPorts: [port, peerPort],
    ports: [{ name: "status", port: 0 }],
    passwords: { password, members: undefined },
    keepsFormer: ["password", "members"],
    secrets: { "settings.conf": settingsFile(title, memory, settings) },
    env: {
      MEMBERS: `${props.members ?? members.default}`,
      VALKEY_PORT: `${port}`,
      PEER_PORT: `${peerPort}`,
    },
    container: { user: "999:999" },
    ...roles,
  };
}

/** While a member saves, its volume holds the former data, the writes since then, and the new data. */
function shortageOf({ size = usual.size, memory = usual.memory }: ValkeyProps): string | undefined {
  const [has, needs] = [size.toMebibytes(), memory.toMebibytes()];
  if (isLate(has) || isLate(needs) || has >= 2 * needs) return undefined;
  const enough = Size.mebibytes(2 * needs).toString();
  return `a volume of ${size.toString()} can fill up with memory of ${memory.toString()}, which stops its member; set size to ${enough} or more`;
}

function checkedMemory(title: string, memory: Size): Size {
  checked(
    memory.toMebibytes(),
    (known) => known >= 64,
    () => new RangeError(`${title}: memory is ${memory.toString()}, must be 64 MiB or more`),
  );
  return memory;
}

const patient = { timeoutMs: 3000 };

const roles = {
  readiness: Health.http("/ready", patient),
  health: Health.http("/alive", { ...patient, intervalMs: 2000, graceMs: 60_000, maxFailures: 3 }),
  // After a failover, clients wait until this check has passed on the new primary.
  dnsNames: { primary: Health.http("/primary", { ...patient, intervalMs: 250 }) },
  problems: {
    memory: Health.command(ask("has-memory"), { intervalMs: 20_000, timeoutMs: 30_000 }),
  },
  last: "primary",
  mayStop: { command: ask("may-stop") },
  beforeStop: { command: ask("hand-over") },
} satisfies Partial<MemberDefinition>;
