/** Services of the compose project `shop`, and the lines that an import offers for them. */

interface Offered {
  readonly title: string;
  readonly services: Readonly<Record<string, object>>;
  readonly lines: readonly string[];
}

const one = (title: string, image: string, environment: object, line: string): Offered => ({
  title,
  services: { db: { image, environment } },
  lines: [`cluster.${line};`],
});
const mariadb = (name: string): string => `addMariaDb("shop-db").addDatabase("${name}")`;
const postgres = (name: string): string => `addPostgres("shop-db").addDatabase("${name}")`;
const longest = "d".repeat(46);

export const offered: readonly Offered[] = [
  one("MariaDB", "mariadb:11.8", { MARIADB_DATABASE: "blog" }, mariadb("blog")),
  one("MySQL", "docker.io/library/mysql:8", { MYSQL_DATABASE: "My_Blog" }, mariadb("My_Blog")),
  one("MySQL without a database", "mysql", {}, mariadb("app")),
  one("MySQL's own database", "mysql", { MYSQL_DATABASE: "mysql" }, mariadb("app")),
  one("a name with a dot", "mariadb", { MYSQL_DATABASE: "example.org" }, mariadb("app")),
  one("the longest name", "mariadb", { MYSQL_DATABASE: longest }, mariadb(longest)),
  one("a longer name", "mariadb", { MYSQL_DATABASE: `${longest}d` }, mariadb("app")),
  one("PostgreSQL", "postgres:17", { POSTGRES_USER: "a", POSTGRES_DB: "b" }, postgres("b")),
  one("a database named by its user", "postgres", { POSTGRES_USER: "a" }, postgres("a")),
  one("PostgreSQL's own database", "postgres", { POSTGRES_DB: "postgres" }, postgres("app")),
  one(
    "pgvector",
    "pgvector/pgvector:pg17",
    {},
    'addPostgres("shop-db").addDatabase("app", { extensions: ["vector"] })',
  ),
  one("Valkey", "valkey/valkey:9", {}, 'addValkey("shop-db")'),
  {
    title: "two of Redis",
    services: {
      cache: { image: "redis:8-alpine" },
      queue: { image: "redis", command: "redis-server --appendonly yes" },
    },
    lines: ['cluster.addValkey("shop-cache");', 'cluster.addValkey("shop-queue", { port: 6380 });'],
  },
];

/** The statements in comments that add a system. A long one takes several lines. */
export function offersIn(program: string): string[] {
  const found = program.matchAll(/^ *\/\/ (cluster\.add[^;]*;)$/gm);
  return [...found].map(([, text = ""]) => text.replaceAll(/\n *\/\//g, ""));
}
