import { type TerraformStack, TerraformVariable } from "cdktf";
import { synthesized } from "../../../../test/synthesized";
import { type Database, literal, type Postgres, type WorkloadProps } from "../../../index";

type Add = (db: Postgres, stack: TerraformStack) => unknown;

const declared = (add: Add) =>
  synthesized((cluster, stack) => add(cluster.addPostgres("db"), stack));

function urlWith(password: (stack: TerraformStack) => string): string | undefined {
  const find = synthesized((cluster, stack) => {
    const shop = cluster.addPostgres("db").addDatabase("my-shop", { password: password(stack) });
    cluster.addService("web", { image: "web", secretEnv: { DATABASE_URL: shop.url } });
  });
  return find("service", "web").secrets["DATABASE_URL"];
}

describe("addDatabase", () => {
  it("changes nothing about the members", () => {
    const without = declared(() => undefined);
    const find = declared((db) => db.addDatabase("shop", { extensions: ["citext"] }));
    for (const type of ["service", "volume"]) expect(find(type, "db")).toEqual(without(type, "db"));
  });

  it("runs after the members, in their image, with a password for each database", () => {
    const find = declared((db) => ["shop", "My_Blog"].map((name) => db.addDatabase(name)));
    const [shop, blog] = ["shop", "my-blog"].map((name) => find("service", `db-database-${name}`));
    expect(shop?.env["PGHOST"]).toMatch(/^\$\{covey_service\.prod_service-db_\w+\.name\}--primary/);
    expect(shop?.["image"]).toMatch(/^\$\{covey_service\.prod_service-db_\w+\.image\}$/);
    expect(blog?.env["DATABASE"]).toBe("My_Blog");
    expect(shop?.secrets["password"]).toContain("postgres/db/database/shop:");
    expect(blog?.secrets["password"]).toContain("postgres/db/database/My_Blog:");
  });

  it("derives the password from the seed that a rotation changes", () => {
    const find = synthesized((cluster) => cluster.addPostgres("db").addDatabase("shop"), {
      secretsVersion: 2,
    });
    expect(find("service", "db-database-shop").secrets["password"]).toContain(".password_seed}");
  });

  it.each<[string, (shop: Database) => Partial<WorkloadProps>]>([
    ["url", (shop) => ({ secretEnv: { DATABASE_URL: shop.url } })],
    ["urlAt", (shop) => ({ secretEnv: { DATABASE_URL: shop.urlAt("db") } })],
    ["a link", (shop) => ({ links: { db: shop } })],
    ["clientEnv", (shop) => ({ env: shop.clientEnv(), secrets: shop.clientSecrets() })],
  ])("deploys a client with %s after the database, and without the superuser", (_way, use) => {
    const find = synthesized((cluster) => {
      const shop = cluster.addPostgres("db", { password: "super" }).addDatabase("shop");
      cluster.addJob("migrate", { image: "web", ...use(shop) });
    });
    const job = JSON.stringify(find("job", "migrate"));
    expect(job).toMatch(/covey_service\.prod_service-db-database-shop_\w+\.name/);
    expect(job).not.toContain("super");
  });

  it("encodes the password in the URL", () => {
    expect(urlWith(() => literal("a b@/+${c}"))).toMatch(
      /^postgresql:\/\/my-shop:a%20b%40%2F%2B%24%7Bc%7D@.*service-db_resource.*--primary\.service\.consul.*:5432\/my-shop$/,
    );
    expect(urlWith((stack) => new TerraformVariable(stack, "p", {}).stringValue)).toContain(
      ':${replace(urlencode(var.p), "+", "%20")}@',
    );
  });

  it("takes extensions in any order, and from a variable", () => {
    const listed = (extensions: (stack: TerraformStack) => string[]) =>
      declared((db, stack) => db.addDatabase("shop", { extensions: extensions(stack) }))(
        "service",
        "db-database-shop",
      ).env["EXTENSIONS"];
    expect(listed(() => ["uuid-ossp", "citext", "citext"])).toBe("citext,uuid-ossp");
    expect(listed((stack) => new TerraformVariable(stack, "e", {}).listValue)).toContain("var.e");
  });

  it.each<[string, Add]>([
    ["it needs no quotes", (db) => db.addDatabase('"Shop"')],
    ["must have only A-Z", (db) => db.addDatabase("my shop")],
    ["begin with a letter", (db) => db.addDatabase("")],
    ["copy the tables", (db) => db.addDatabase("postgres")],
    ["belongs to PostgreSQL or Patroni", (db) => db.addDatabase("replicator")],
    ["belongs to PostgreSQL or Patroni", (db) => db.addDatabase("pg_shop")],
    ["51 is the most", (db) => db.addDatabase("a".repeat(52))],
    ["must be written out", (db) => db.addDatabase(db.password)],
    ["already has a database 'a_b'", (db) => ["a_b", "A-b"].map((name) => db.addDatabase(name))],
    ["give each its own entry", (db) => db.addDatabase("shop", { extensions: ["citext, cube"] })],
    ['such as "C" or "en_US.UTF-8"', (db) => db.addDatabase("shop", { locale: "" })],
    ["must be one line", (db) => db.addDatabase("shop", { password: "secret\n" })],
  ])("refuses with: %s", (text, add) => {
    expect(() => declared(add)).toThrow(text);
  });
});
