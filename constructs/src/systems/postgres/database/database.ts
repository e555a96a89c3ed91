import { join } from "node:path";
import { Fn } from "../../../engine";
import { checked, File, given, Health, isLate, loginInUrl, Size } from "../../../kit";
import type {
  BasicGround,
  MemberProps,
  MemberSet,
  Service,
  ServiceProps,
  Usable,
} from "../../../kit";
import { checkedExtension, checkedLocale, keeperName } from "./names";

export interface DatabaseProps {
  /**
   * Extensions of the image, such as `pg_trgm`. One that you take off the list stays installed.
   * @default none
   */
  readonly extensions?: readonly string[];
  /**
   * How the database sorts and classifies text: a locale of the image, such as `C` or `en_US.UTF-8`.
   * An existing database cannot change it, so the deploy refuses another one.
   * @default `C.UTF-8` for a new database, and its own for an existing one
   */
  readonly locale?: string;
  /** The owner's password, in one line. @default generated from the cluster's seed */
  readonly password?: string;
  /** It may take the place of a database of another name, whose data it does not get. @default false */
  readonly startEmpty?: boolean;
}

/** The PostgreSQL in which a database lies. */
export interface DatabaseServer {
  readonly cluster: BasicGround;
  readonly members: MemberSet;
  readonly props: MemberProps;
  readonly port: number;
  readonly urlQuery: string;
}

/** A database with an owner of the same name, closed to other apps. Made by `Postgres.addDatabase`. */
export class Database implements Usable {
  /** The owner's password. */
  readonly password: string;
  /** For `links` of a client: the primary. */
  readonly link: string;
  /** `uses` appends it to the URL: `?sslmode=disable`, unless `parameters` has `ssl`. */
  readonly urlQuery: string;
  /** It sets the database up at the deploy, and again after a restore. */
  readonly service: Service;
  readonly #login: string;
  readonly #members: MemberSet;
  readonly #port: number;

  constructor(
    server: DatabaseServer,
    /** The name of the database and of its owner. */
    readonly name: string,
    props: DatabaseProps,
  ) {
    const { cluster, members } = server;
    const keeper = keeperName(members.title, members.service.name, name);
    const title = `${members.title}, database '${name}'`;
    this.password = checked(
      props.password ?? cluster.passwordFor(`postgres/${members.service.name}/database/${name}`),
      (known) => /^[^\r\n]+$/.test(known),
      () => new Error(`${title}: password must be one line that is not empty`),
    );
    const env = {
      DATABASE: name,
      EXTENSIONS: listed(title, props.extensions ?? []),
      ...(props.locale !== undefined && { DATABASE_LOCALE: checkedLocale(title, props.locale) }),
    };
    const within = members.service.name;
    const content = { kind: "database", name, within, ...given(props, "startEmpty") };
    this.service = addKeeper(server, keeper, { env, content }, this.password);
    this.#login = loginInUrl(name, props.password, this.password);
    this.#port = server.port;
    this.urlQuery = server.urlQuery;
    this.#members = members;
    this.link = this.#whenReady(`${members.service.name}--primary`);
  }

  /** For `secretEnv` of a client: `{ DATABASE_URL: shop.url }`. It leads to the primary's name in DNS. */
  get url(): string {
    return this.#urlOf(this.#host);
  }

  /** As `url`, for a client that has the database under this name in its `links`. */
  urlAt(link: string): string {
    return this.#urlOf(this.#whenReady(link));
  }

  /** For `env` of a client: the variables that libpq reads. */
  clientEnv(): Record<string, string> {
    const { name } = this;
    return { PGHOST: this.#host, PGPORT: `${this.#port}`, PGUSER: name, PGDATABASE: name };
  }

  /** For `secrets` of a client: the file /run/secrets/postgres-password. */
  clientSecrets(): Record<string, string> {
    return { "postgres-password": this.password };
  }

  get #host(): string {
    return this.#whenReady(this.#members.hostForClients("primary"));
  }

  #urlOf(host: string): string {
    return `postgresql://${this.#login}@${host}:${this.#port}/${this.name}`;
  }

  /** The same text with a reference to the service, so Terraform deploys a client after it. */
  #whenReady(text: string): string {
    return Fn.element([text, this.service.resource.name], 0) as string;
  }
}

function addKeeper(
  { cluster, members, props, port }: DatabaseServer,
  name: string,
  { env, content }: Required<Pick<ServiceProps, "env" | "content">>,
  password: string,
): Service {
  const primary = members.wayTo("primary");
  return cluster.addService(name, {
    content,
    ...primary.props,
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
      user: "postgres",
      workdir: "/",
      ...given(props, "readOnlyRoot"),
    },
    files: {
      "/program": File.program(join(__dirname, "program")),
      "/program/passwords.py": File.program(join(__dirname, "../program/passwords.py")),
    },
    env: {
      ...env,
      MEMBERS_SERVICE: members.service.name,
      PGHOST: primary.host,
      PGPORT: `${port}`,
      PGUSER: "postgres",
    },
    secrets: { password, "postgres-password": members.password() },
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

/** Another order in the program changes nothing. */
function listed(title: string, extensions: readonly string[]): string {
  if (isLate(extensions)) return Fn.join(",", Fn.sort(extensions as string[]));
  const names = extensions.map((one) => checkedExtension(title, one));
  return [...new Set(names)].sort().join(",");
}
