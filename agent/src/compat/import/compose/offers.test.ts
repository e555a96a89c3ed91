import { image, imported } from "../../../../test/samples/compose-project";
import { offered, offersIn } from "../../../../test/samples/offered-systems";

it.each(offered)("offers a system for $title", ({ services, lines }) => {
  expect(offersIn(imported(services).program)).toEqual(lines);
});

it("keeps the service, puts the offer above it, and says so in the summary", () => {
  const { flat, summary } = imported({ db: { image: "mariadb:11" }, web: { image } });
  expect(flat).toMatch(
    /replace this service .* cluster\.addMariaDb\("shop-db"\)\S+ cluster\.addService\("shop-db"/,
  );
  expect(summary).toContain("db: Covey's MariaDB can take its place; a comment has the line");
});

it.each<[string, object]>([
  ["another program", { image: "mongo:8" }],
  ["an extension that Covey's image lacks", { image: "postgis/postgis:17-3.5" }],
  ["modules that Valkey lacks", { image: "redis/redis-stack" }],
  ["a client", { image: "mariadb:11", command: "mariadb-dump -h db shop" }],
  ["a script", { image: "postgres:17", entrypoint: "/backup.sh" }],
  ["an image that the project builds", { image: "postgres:own", build: "." }],
])("offers nothing for %s", (_, db) => {
  const { program, summary } = imported({ db }, {}, { Dockerfile: "FROM postgres:17\n" });
  expect([offersIn(program), summary.filter((line) => line.includes("its place"))]).toEqual([
    [],
    [],
  ]);
});

it("does not show a password that is also the database's name", () => {
  const environment = { MYSQL_PASSWORD: "s3cret-pw", MYSQL_DATABASE: "s3cret-pw" };
  const { program } = imported({ db: { image: "mysql:8", environment } });
  expect(offersIn(program)).toEqual(['cluster.addMariaDb("shop-db").addDatabase("app");']);
  expect(program).not.toContain("s3cret-pw");
});
