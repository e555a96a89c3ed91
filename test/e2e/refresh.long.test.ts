/**
 * Follows docs/guides/refresh.md on two hosts: staging gets production's PostgreSQL and files, scrubbed.
 * Both databases have a replica, so the backup comes from one, and staging's must copy the scrubbed data.
 */
import type { Cluster, RefreshSource } from "@covey/constructs";
import { Size } from "@covey/constructs";
import { describeWith } from "../../agent/test/needs";
import { ensurePostgresImage } from "../../scripts/images/postgres-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(900_000);

const memory = Size.gibibytes(4);
const site = new LabCluster({ voters: 1, survives: 0, memory, diskMib: 16_384 });
const covey = site.covey.with({ deadlineMs: 600_000 });
const looks = { deadlineMs: 240_000, everyMs: 1000 };
const personal = "ada@private.example";
let image = "";

const scrubs = {
  db: ["psql", "shop", "-c", "update users set email = id || '@example.org'"],
  files: ["sh", "-c", "rm -r /files/passports"],
  // This volume never has a file.
  spool: ["touch", "/spool/scrubbed"],
};

function addStages(cluster: Cluster): void {
  for (const name of ["prod", "staging"]) {
    const stage = cluster.scope(name);
    const from = (volume: keyof typeof scrubs): { refreshFrom?: RefreshSource } =>
      name === "staging"
        ? { refreshFrom: { volume: `prod-${volume}`, scrub: scrubs[volume] } }
        : {};
    const common = { form: "directory", backup: { drill: false } } as const;
    const db = stage.addPostgres("db", {
      ...{ ...common, image, members: 2, size: "600MiB", memory: "512MiB" },
      ...from("db"),
    });
    const files = stage.addVolume("files", { ...common, size: "64MiB", ...from("files") });
    const spool = stage.addVolume("spool", { ...common, size: "64MiB", ...from("spool") });
    stage.addService("web", {
      image,
      container: { entrypoint: ["sleep", "infinity"], init: true },
      uses: { DATABASE_URL: db.addDatabase("shop") },
      volumes: [files.at("/files"), spool.at("/spool")],
    });
  }
}

const sh = async (service: string, line: string, ...words: string[]): Promise<string> =>
  (await covey("exec", service, "sh", "-c", line, ...words)).trim();
/** As the app, with its stage's own password. */
const sql = (stage: string, text: string): Promise<string> =>
  sh(`${stage}-web`, 'psql -qAtc "$0" "$DATABASE_URL"', text);
const dataOf = (stage: string): Promise<string[]> =>
  waitFor(`the app of ${stage}`, looks, async () => [
    await sql(stage, "select string_agg(email, ' ' order by id) from users"),
    await sh(`${stage}-web`, "cd /files && find . -type f | sort | xargs"),
  ]);
const refresh = ["volumes", "refresh", "--scope", "staging"];
const backUp = () =>
  Promise.all(Object.keys(scrubs).map((one) => covey("run", `backup-prod-${one}`)));
const repositories = (): Promise<unknown> =>
  site.lab.host("h1").shell("find /tmp/backups/volume-prod-* -type f | sort | xargs sha256sum");
/** The files with the personal value, in all copies that the stage's database has on any host. */
async function traces(stage: string): Promise<string> {
  const line = `for record in $(find /var/lib/covey* -maxdepth 4 -name copy.json | xargs grep -l '"${stage}-db"'); do grep -rl ${personal} $(dirname $record); done`;
  const found = await Promise.all(
    site.lab.livingHosts.map((host) => host.exec(["sh", "-c", line])),
  );
  return found.map(({ stdout }) => stdout).join("");
}

describeWith("a lab", missingForLab, "a refresh of staging", () => {
  beforeAll(async () => {
    const postgres = await ensurePostgresImage(() => undefined);
    const restic = await ensureResticImage(() => undefined);
    await site.up(2, [postgres, restic]);
    await site.lab.host("h1").shell("mkdir /tmp/backups");
    image = site.image(postgres);
    site.options = { ...site.options, backup: site.repository(restic) };
    site.project.deadlineMs = 800_000;
    expectDone(await site.deploy(addStages));
    await sql("staging", "create table users as select 1 as id, 'tester' as email");
    await sh("prod-web", "mkdir /files/passports && touch /files/passports/ada /files/logo");
  });

  afterAll(() => site.down());

  it("refuses production, and changes no plan", async () => {
    const { code, stderr } = await covey.tries("volumes", "refresh", "--scope", "prod");
    expect([code, stderr]).toEqual([1, expect.stringContaining("nothing was changed")]);
    expectDone(await site.project.plan());
  });

  it("replaces nothing if the database's scrub fails", async () => {
    // The scrub finds no table.
    await backUp();
    const { code, stderr } = await covey.tries(...refresh);
    const [, run = ""] = /staging-db: its scrub failed .*'covey logs (\S+)'/.exec(stderr) ?? [];
    expect({ code, stderr, run }).toMatchObject({
      code: 1,
      run: expect.stringMatching(/./) as string,
    });
    const logs = await covey.tries("logs", run);
    expect(logs.stdout + logs.stderr).toContain('relation "users" does not exist');
    expect(await dataOf("staging")).toEqual(["tester", ""]);
  });

  it("gives staging the scrubbed database and files, and only reads production's repository", async () => {
    const rows = `select id, '${personal}' as email from generate_series(1, 2) as id`;
    await sql("prod", `create table users as ${rows}; analyze users`);
    await backUp();
    const before = await repositories();
    const volumes = await covey.json("volumes refresh", "--scope", "staging");
    expect(volumes.map(({ spec, refresh: own }) => [spec.name, own?.phase])).toEqual([
      ["staging-db", "done"],
      ["staging-files", "done"],
      ["staging-spool", "done"],
    ]);
    expect(await dataOf("staging")).toEqual(["1@example.org 2@example.org", "./logo"]);
    expect(await dataOf("prod")).toEqual([`${personal} ${personal}`, "./logo ./passports/ada"]);
    await waitToPass("the replica", looks, async () => {
      const { members } = await covey.json("volumes why", "staging-db");
      expect(members.map(({ state }) => state)).toEqual(["claimed", "claimed"]);
      expect((await covey.json("services")).filter(({ phase }) => phase !== "running")).toEqual([]);
    });
    await covey("run", "backup-staging-db");
    expect(await repositories()).toEqual(before);
  });

  it("leaves the personal value in no file of staging", async () => {
    expect(await traces("prod")).not.toBe("");
    expect(await traces("staging")).toBe("");
  });

  it("ends a further refresh whose command was killed, and has no standing problem", async () => {
    await sql("staging", "delete from users");
    const view = async () => (await covey.json("volumes why", "staging-db")).refresh;
    const { id } = (await view()) ?? {};
    const stop = new AbortController();
    const killed = covey.with({ signal: stop.signal }).tries(...refresh);
    await waitFor("the refresh", looks, async () => (await view())?.phase === "staging");
    stop.abort();
    await killed;
    await waitFor("its end", looks, async () => (await view())?.phase === "done");
    expect((await view())?.id).not.toBe(id);
    expect(await dataOf("staging")).toEqual(["1@example.org 2@example.org", "./logo"]);
    await waitToPass("the problems to end", looks, async () => {
      const problems = await covey.json("problems");
      expect(problems.filter(({ name }) => name.includes("staging"))).toEqual([]);
    });
  });
});
