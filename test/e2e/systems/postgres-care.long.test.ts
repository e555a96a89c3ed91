/** PostgreSQL on one host: a user follows the warning of missing security fixes, and the refusal of an import. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type PostgresProps, Size } from "@covey/constructs";
import { attempt, run } from "../../../scripts/command";
import { ensureUnmendedPostgresImage } from "../../../scripts/images/postgres-variants";
import { projectEnvironment } from "../../../scripts/project-environment";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 1 });
// A deploy builds and uploads an image of PostgreSQL.
place.project.deadlineMs = 800_000;
const { covey } = place;
const patience = { deadlineMs: 180_000, everyMs: 2000 };
let image = "";

function deploy(more: PostgresProps = {}) {
  return place.deploy((cluster) => {
    const small = { members: 1, size: Size.mebibytes(600), form: "directory" } as const;
    const db = cluster.addPostgres("db", { image, ...small, ...more });
    for (const name of ["shop", "blog"]) db.addDatabase(name);
  });
}

const sql = async (database: string, statement: string) =>
  (await covey("exec", "db", "psql", "-qAtc", statement, database)).trim();
const type = (line: string) =>
  run("sh", ["-c", line], { cwd: place.project.dir, env: projectEnvironment() });

const hasNoProblemWith = (version: string) =>
  waitToPass("the status", patience, async () =>
    expect(await covey("status", "--check")).toContain(`SERVICE  db runs PostgreSQL ${version}\n`),
  );

beforeAll(async () => {
  const local = await ensureUnmendedPostgresImage(() => undefined);
  await place.up(1, [local]);
  image = place.image(local);
  // The deploy builds on this machine, whose Docker does not trust the lab's registry.
  await run("docker", ["tag", local, image]);
  expectDone(await deploy());
  await sql("shop", "create table rows as select generate_series(1, 100000) id");
});
afterAll(async () => {
  await attempt("docker", ["rmi", image]);
  await place.down();
});

it("refuses the data folder of another PostgreSQL, and its advice loads a dump", async () => {
  const folder = join(place.project.dir, "pgdata");
  mkdirSync(folder);
  writeFileSync(join(folder, "PG_VERSION"), "15\n");
  const [before] = await covey.json("tasks", "db");
  const { code, stderr } = await covey.tries("volumes", "import", "db", "--from", folder);
  expect([code, stderr]).toEqual([1, expect.stringContaining("needs 'postgres/PG_VERSION'")]);
  expect(await covey.json("tasks", "db")).toMatchObject([{ id: before?.id }]);

  await type("covey exec db pg_dump --format=custom shop > DUMP");
  const [load = ""] = /covey exec .* < DUMP/.exec(stderr) ?? [];
  await type(load.replace("NAME", "blog"));
  expect(await sql("blog", "set role blog; select count(*) from rows")).toBe("100000");
});

it("warns of an old minor version, until the program has the line that the warning gives", async () => {
  const warning = await waitFor("the warning", patience, async () =>
    (await covey.json("problems")).find(({ cause }) => cause === "version"),
  );
  const old = (await sql("shop", "show server_version")).replace(/ .*/, "");
  expect(warning).toMatchObject({ name: "db", severity: "warning" });
  expect(warning.message).toContain(`PostgreSQL ${old} lacks`);
  const [, minorVersion = ""] = /minorVersion: "(.*?)"/.exec(warning.message) ?? [];

  expectDone(await deploy({ allowOldVersion: true }));
  await hasNoProblemWith(old);

  expectDone(await deploy({ minorVersion }));
  const mended = (await sql("shop", "show server_version")).replace(/ .*/, "");
  await hasNoProblemWith(mended);
  expect(mended).not.toBe(old);
  expect(await sql("shop", "select count(*) from rows")).toBe("100000");
  expectDone(await place.project.plan());
});

it("asks the package sources again for the next version, and keeps running if they lack it", async () => {
  const [before] = await covey.json("tasks", "db");
  const { code, text } = await deploy({ minorVersion: "15.99" });
  expect(code).not.toBe(0);
  expect(text.replaceAll(/\s+/g, " ")).toContain("the image's package sources give only 15.");
  expect(await covey.json("tasks", "db")).toMatchObject([{ id: before?.id }]);
});
