/** The parts of `addDatabase` that PostgreSQL and MariaDB share. A small service, the keeper, sets each database up. */
import { Fn } from "../engine";
import { checked, given, Health, isLate, Size } from "../kit";
import type { BasicGround, MemberProps, MemberSet, Service, ServiceProps } from "../kit";

export interface OwnerProps {
  /** The owner's password, in one line. @default generated from the cluster's seed */
  readonly password?: string;
  /** It may take the place of a database of another name, whose data it does not get. @default false */
  readonly startEmpty?: boolean;
}

/** The system in which a database lies. */
export interface SqlServer {
  readonly cluster: BasicGround;
  readonly members: MemberSet;
  readonly props: MemberProps;
  readonly port: number;
}

const pattern = /^[A-Za-z]([\w-]*[A-Za-z0-9])?$/;
const labelMost = 63;

/** The names of one system's databases. */
export class DatabaseNames {
  /** By the names of their keepers. */
  readonly #taken = new Map<string, string>();

  /** @param whyReserved ends the sentence that refuses a name of the system's own */
  constructor(
    private readonly members: MemberSet,
    private readonly whyReserved: (name: string) => string | undefined,
  ) {}

  /** @throws Error if the name is taken, or no database can have it */
  take(name: string): void {
    const { title } = this.members;
    const why = this.#whyNot(name);
    if (why !== undefined) throw new Error(`${title}: the database's name '${name}' ${why}`);
    const keeper = keeperName(this.members, name);
    const other = this.#taken.get(keeper);
    if (other !== undefined)
      throw new Error(
        `${title} already has a database '${other}', so it cannot have '${name}'; names must differ in more than case, '_' and '-'`,
      );
    this.#taken.set(keeper, name);
  }

  #whyNot(name: string): string | undefined {
    if (isLate(name)) return "is known only at the deploy, but must be written out";
    if (!pattern.test(name))
      return "must have only A-Z, a-z, 0-9, '_' and '-', begin with a letter, and end with a letter or digit; it needs no quotes";
    const prefix = keeperName(this.members, "");
    const most = isLate(prefix) ? labelMost : labelMost - prefix.length;
    if (name.length > most)
      return `has ${name.length} characters, but beside this system's name ${most} is the most`;
    return this.whyReserved(name);
  }
}

function keeperName({ service }: MemberSet, database: string): string {
  // Two hyphens in a row would name a member in DNS.
  return `${service.name}-database-${database.toLowerCase().replaceAll(/[_-]+/g, "-")}`;
}

/**
 * @param kind the system's, on which a generated password depends
 * @throws Error if the user's password is not one line
 */
export function ownerPassword(
  { cluster, members }: SqlServer,
  kind: string,
  name: string,
  { password }: OwnerProps,
): string {
  const rule = "password must be one line that is not empty";
  return checked(
    password ?? cluster.passwordFor(`${kind}/${members.service.name}/database/${name}`),
    (known) => /^[^\r\n]+$/.test(known),
    () => new Error(`${members.title}, database '${name}': ${rule}`),
  );
}

interface Keeper extends Pick<ServiceProps, "network" | "links" | "env" | "secrets" | "files"> {
  /** The user in its container. */
  readonly user: string;
}

/**
 * Adds the keeper. Its `files` have `/program/keep.sh`, which creates `/dev/shm/ready` when the
 * database is set up, and `/program/check.sh`, which prints a standing problem.
 */
export function addKeeper(
  { cluster, members, props }: SqlServer,
  database: OwnerProps & { readonly name: string; readonly password: string },
  { user, env, secrets, ...own }: Keeper,
): Service {
  const { name, password } = database;
  const within = members.service.name;
  return cluster.addService(keeperName(members, name), {
    content: { kind: "database", name, within, ...given(database, "startEmpty") },
    ...own,
    image: members.service.runningImage,
    ...given(props, "registryAuth", "constraints"),
    // The members' nodes have the image already.
    near: members.volume,
    rebalance: false,
    cpus: 0.01,
    memory: Size.mebibytes(32),
    container: {
      entrypoint: ["sh", "/program/keep.sh"],
      init: true,
      user,
      workdir: "/",
      ...given(props, "readOnlyRoot"),
    },
    env: { DATABASE: name, MEMBERS_SERVICE: within, ...env },
    secrets: { password, ...secrets },
    keepsFormer: ["password"],
    readiness: Health.command(["test", "-e", "/dev/shm/ready"], {
      intervalMs: 5000,
      timeoutMs: 5000,
    }),
    problems: {
      database: Health.command(["sh", "/program/check.sh"], {
        intervalMs: 30_000,
        // On a busy node, this small share of the processors may have to wait for long.
        timeoutMs: 60_000,
        minFailures: 2,
      }),
    },
  });
}

/** The same text with a reference to the keeper, so Terraform deploys a client after it. */
export function whenReady(keeper: Service, text: string): string {
  return Fn.element([text, keeper.resource.name], 0) as string;
}
