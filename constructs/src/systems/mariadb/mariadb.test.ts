import { synthesized } from "../../../test/synthesized";
import { type Cluster, type MariaDb, textVariable } from "../../index";

type Props = Parameters<Cluster["addMariaDb"]>[1];

const backup = { repository: "s3:host/bucket", password: "p" };
const declared = (props: Props = {}, add: (db: MariaDb) => unknown = () => undefined) =>
  synthesized((cluster) => add(cluster.addMariaDb("db", props)), { backup });

function optionsOf(props: Props): string[] {
  const files = declared(props)("service", "db")["files"] as { path: string; text: string }[];
  return files.find(({ path }) => path === "/program/server.cnf")?.text.split("\n") ?? [];
}

describe("addMariaDb", () => {
  it("has one member with a standby copy, the cluster's backup and a drill", () => {
    const find = declared();
    const volume = find("volume", "db");
    expect(volume).toMatchObject({
      members: 1,
      backup: { subfolder: "volume-db", check: ["mariadb-admin", "ping"], drill: {} },
    });
    expect([volume["standby"], volume["essential"]]).toEqual([undefined, undefined]);
    expect(find("service", "db").env["COVEY_CHECK_COPY"]).toContain("check-copy.sh");
  });

  it("goes without a backup only by the word", () => {
    const volume = declared({ backup: false })("volume", "db");
    expect([volume["backup"], volume["without_backup"]]).toEqual([undefined, true]);
  });

  it("has a node build its image, unless the user brings one", () => {
    expect(declared()("image", "db-mariadb")).toMatchObject({ builder: "cluster" });
    const find = declared({ image: "own:1" }, (db) => db.addDatabase("blog"));
    expect(() => find("image", "db-mariadb")).toThrow("has no image");
    expect(find("service", "db-database-blog")["image"]).toBe("own:1");
  });

  it("puts the user's settings in the place of its own, in any spelling", () => {
    const settings = {
      "InnoDB-Log-File-Size": "1G",
      init_connect: 'SET @a = "#\\"',
      log_bin: false,
    };
    const options = optionsOf({ memory: "1GiB", settings });
    expect(options.filter((one) => /log_file_size|pool_size|^init|^log|_commit/.test(one))).toEqual(
      [
        "innodb_flush_log_at_trx_commit=1",
        'innodb_log_file_size="1G"',
        "innodb_buffer_pool_size=536870912",
        'init_connect="SET @a = \\"#\\\\\\""',
        "log_bin=OFF",
      ],
    );
  });

  it("runs isolated, with a link from the service of each database", () => {
    const find = declared({ isolated: true }, (db) => db.addDatabase("blog"));
    const [member, keeper] = [find("service", "db"), find("service", "db-database-blog")];
    expect([member["network"], member["shared_ports"]]).toEqual(["bridge", undefined]);
    expect(keeper.env["SERVER_HOST"]).toBe("member");
    expect(keeper["links"]).toEqual({
      member: expect.stringMatching(/service-db_\w+\.name\}$/) as string,
    });
  });

  it("gets a port of its own in a scope, also if the scope's name is late", () => {
    const find = synthesized((cluster, stack) => {
      cluster.scope("staging").addMariaDb("db");
      cluster.scope(textVariable(stack, "branch")).addMariaDb("db").addDatabase("blog");
    });
    expect(Number(find("service", "staging-db").env["MYSQL_TCP_PORT"])).toBeGreaterThan(9999);
  });

  it.each<[string, Props]>([
    ["must be 256 MiB or more", { memory: "128MiB" }],
    ["password is empty", { password: "" }],
    ["members is 3, must be 1", { members: 3 } as Props],
    ["set the prop 'port' instead", { settings: { port: 1 } }],
    ["Covey declares the users", { settings: { "loose-skip-grant-tables": true } }],
    ["need all data in the volume", { settings: { datadir: "/tmp" } }],
    ["must be an option of mariadbd", { settings: { "--wait_timeout": 1 } }],
    ["must be one line", { settings: { sql_mode: "a\nport=1" } }],
  ])("refuses with: %s", (text, props) => {
    expect(() => declared(props)).toThrow(text);
  });
});

describe("addDatabase", () => {
  const afterKeeper = /covey_service\.prod_service-db-database-blog_\w+\.name/;

  it("changes nothing about the member", () => {
    const find = declared({}, (db) => db.addDatabase("blog"));
    for (const type of ["service", "volume"])
      expect(find(type, "db")).toEqual(declared()(type, "db"));
  });

  it("gives a client the URL or its parts, after the database, and without root's password", () => {
    const find = synthesized((cluster) => {
      const db = cluster.addMariaDb("db", { password: "super", port: 3307 });
      const blog = db.addDatabase("blog", { password: "a b@" });
      const { host, port } = blog.parts;
      const uses = { URL: blog, H: host, P: port, ...blog.variables("WP_") };
      cluster.addService("web", { image: "web", uses });
    });
    const { secrets, links } = find("service", "web");
    expect(secrets).toEqual({
      URL: expect.stringMatching(
        /^mysql:\/\/blog:a%20b%40@.*url\.uses\.internal.*:3307\/blog$/,
      ) as string,
      H: "h.uses.internal",
      P: "3307",
      WP_HOST: "wp-host.uses.internal:3307",
      WP_NAME: "blog",
      WP_USER: "blog",
      WP_PASSWORD: "a b@",
    });
    expect((links as Record<string, string>)["wp-host.uses.internal"]).toMatch(afterKeeper);
  });

  it("derives both passwords from the seed that a rotation changes, and keeps the former ones", () => {
    const find = synthesized((cluster) => cluster.addMariaDb("db").addDatabase("blog"), {
      secretsVersion: 2,
    });
    for (const one of [find("service", "db"), find("service", "db-database-blog")]) {
      expect(one.secrets["password"]).toContain(".password_seed}");
      expect(one["keeps_former"]).toEqual(["password"]);
    }
  });

  it.each(["mysql", "Root", "covey"])("refuses the name '%s'", (name) => {
    expect(() => declared({}, (db) => db.addDatabase(name))).toThrow("belongs to MariaDB or Covey");
  });
});
