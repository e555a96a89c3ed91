import { join } from "node:path";
import { Fn } from "../../../engine";
import { File, given, isLate, loginInUrl } from "../../../kit";
import type { MemberSet, Service, Usable } from "../../../kit";
import { addKeeper, ownerPassword, whenReady } from "../../app-database";
import type { OwnerProps, SqlServer } from "../../app-database";
import { checkedExtension, checkedLocale } from "./names";

export interface DatabaseProps extends OwnerProps {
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
}

/** The PostgreSQL in which a database lies. */
export interface DatabaseServer extends SqlServer {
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
    const { members } = server;
    const title = `${members.title}, database '${name}'`;
    this.password = ownerPassword(server, "postgres", name, props);
    const primary = members.wayTo("primary");
    const database = { name, password: this.password, ...given(props, "startEmpty") };
    this.service = addKeeper(server, database, {
      ...primary.props,
      user: "postgres",
      files: {
        "/program": File.program(join(__dirname, "program")),
        "/program/passwords.py": File.program(join(__dirname, "../program/passwords.py")),
      },
      env: {
        EXTENSIONS: listed(title, props.extensions ?? []),
        ...(props.locale !== undefined && { DATABASE_LOCALE: checkedLocale(title, props.locale) }),
        PGHOST: primary.host,
        PGPORT: `${server.port}`,
        PGUSER: "postgres",
      },
      secrets: { "postgres-password": members.password() },
    });
    this.#login = loginInUrl(name, props.password, this.password);
    this.#port = server.port;
    this.urlQuery = server.urlQuery;
    this.#members = members;
    this.link = whenReady(this.service, `${members.service.name}--primary`);
  }

  /** For `secretEnv` of a client: `{ DATABASE_URL: shop.url }`. It leads to the primary's name in DNS. */
  get url(): string {
    return this.#urlOf(this.#host);
  }

  /** As `url`, for a client that has the database under this name in its `links`. */
  urlAt(link: string): string {
    return this.#urlOf(whenReady(this.service, link));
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
    return whenReady(this.service, this.#members.hostForClients("primary"));
  }

  #urlOf(host: string): string {
    return `postgresql://${this.#login}@${host}:${this.#port}/${this.name}`;
  }
}

/** Another order in the program changes nothing. */
function listed(title: string, extensions: readonly string[]): string {
  if (isLate(extensions)) return Fn.join(",", Fn.sort(extensions as string[]));
  const names = extensions.map((one) => checkedExtension(title, one));
  return [...new Set(names)].sort().join(",");
}
