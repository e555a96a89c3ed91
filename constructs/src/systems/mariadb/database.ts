import { join } from "node:path";
import { File, given, loginInUrl } from "../../kit";
import type { Service, Usable } from "../../kit";
import { addKeeper, ownerPassword, whenReady } from "../app-database";
import type { OwnerProps, SqlServer } from "../app-database";

/** For `uses` of an app that takes no URL: `{ DB_HOST: blog.parts.host }`. Each gives its variable one value. */
export interface ConnectionParts {
  /** `HOST:PORT`. */
  readonly address: Usable;
  /** The host alone. Give the app `port` too, because a scope changes it. */
  readonly host: Usable;
  /** The port alone. */
  readonly port: Usable;
  /** The name of the database. */
  readonly name: Usable;
  /** The name of its owner. */
  readonly user: Usable;
  /** The owner's password. */
  readonly password: Usable;
}

/** A database with an owner of the same name, closed to other apps. Made by `MariaDb.addDatabase`. */
export class MariaDbDatabase implements Usable {
  /** The owner's password. */
  readonly password: string;
  /** For `links` of a client. */
  readonly link: string;
  /** The parts of the URL, each for a variable of its own in `uses`. */
  readonly parts: ConnectionParts;
  /** It sets the database up at the deploy, and again after each start of MariaDB. */
  readonly service: Service;
  readonly #login: string;
  readonly #port: number;

  constructor(
    server: SqlServer,
    /** The name of the database and of its owner. */
    readonly name: string,
    props: OwnerProps,
  ) {
    const { members, port } = server;
    this.password = ownerPassword(server, "mariadb", name, props);
    const way = members.wayTo();
    const database = { name, password: this.password, ...given(props, "startEmpty") };
    this.service = addKeeper(server, database, {
      ...way.props,
      user: "mysql",
      files: {
        "/program": File.program(join(__dirname, "program/keeper")),
        "/program/logins.sh": File.program(join(__dirname, "program/logins.sh")),
      },
      env: { SERVER_HOST: way.host, SERVER_PORT: `${port}` },
      secrets: { "root-password": members.password() },
    });
    this.#login = loginInUrl(name, props.password, this.password);
    this.#port = port;
    this.link = whenReady(this.service, members.service.name);
    const part = (urlAt: Usable["urlAt"]): Usable => ({ link: this.link, urlAt });
    this.parts = {
      address: part((host) => `${host}:${port}`),
      host: part((host) => host),
      port: part(() => `${port}`),
      name: part(() => name),
      user: part(() => name),
      password: part(() => this.password),
    };
  }

  /** The URL with the password, for a client that has the database under this name in its `links`. */
  urlAt(host: string): string {
    return `mysql://${this.#login}@${whenReady(this.service, host)}:${this.#port}/${this.name}`;
  }

  /**
   * For `uses` of WordPress, Joomla and the like. `variables("WORDPRESS_DB")` sets `WORDPRESS_DB_HOST`
   * to `HOST:PORT`, and sets `WORDPRESS_DB_NAME`, `WORDPRESS_DB_USER` and `WORDPRESS_DB_PASSWORD`.
   */
  variables(prefix: string): Record<string, Usable> {
    const { address, name, user, password } = this.parts;
    const stem = prefix.replace(/_$/, "");
    return {
      [`${stem}_HOST`]: address,
      [`${stem}_NAME`]: name,
      [`${stem}_USER`]: user,
      [`${stem}_PASSWORD`]: password,
    };
  }
}

export function whyReserved(name: string): string | undefined {
  return /^(mysql|sys|(information|performance)_schema|root|public|covey)$/i.test(name)
    ? "belongs to MariaDB or Covey; choose another name"
    : undefined;
}
