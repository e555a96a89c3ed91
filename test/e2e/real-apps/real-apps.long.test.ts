/** Wagtail and Unleash by the manual: one server, three, a release, a dead server and a restore. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { repository } from "../../../scripts/paths";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { sectionOf, type PageStep } from "../page-steps";
import { engine, TutorialReader } from "../tutorial-reader";
import { checkOut, ensurePackages } from "./releases";
import { adminPassword, unleashOf, wagtailOf, type Site } from "./sites";

jest.setTimeout(1_800_000);

const settles = { deadlineMs: 300_000, everyMs: 2000 };
/** In each pair, the second release has migrations that the first lacks. */
const apps = [
  { app: "wagtail", folder: "app", versions: ["7.0.10", "7.4.5"], siteOf: wagtailOf },
  { app: "unleash", folder: "outlet", versions: ["6.6.0", "6.10.1"], siteOf: unleashOf },
] as const;

let reader: TutorialReader;
let sites: Site[];
let release: 0 | 1;
/** The names that both applications have confirmed. */
let added: string[] = [];

beforeAll(async () => {
  reader = await TutorialReader.create();
  sites = apps.map(({ siteOf }) => siteOf(reader));
  for (const { app, versions } of apps)
    for (const version of versions) await ensurePackages({ app, version });
  await reader.setUp({ cloud: true, outside: "h4", entry: "h1" });
});

afterAll(() => reader.leave());

function stepsIn(page: string, title: string, own?: Record<string, string>): PageStep[] {
  const text = readFileSync(join(repository, "docs", page), "utf8");
  return reader.stepsIn(sectionOf(text, title), own);
}

/** Leaves out the files of the tutorial's own app, and the requests to it. */
function tutorial(title: string, own?: Record<string, string>): PageStep[] {
  return stepsIn("start/tutorial.md", title, own).filter((step) =>
    step.kind === "run" ? !/^curl|^cp |covey logs/.test(step.command) : step.file === "main.ts",
  );
}

const editsOf = (steps: PageStep[]): PageStep[] => steps.filter(({ kind }) => kind === "edit");
const deploy = (): Promise<string> => reader.type(`npx ${engine} deploy --auto-approve`);
const hostOf = ({ publicAddress, address }: LabHost): string =>
  `Host.ssh("root@${publicAddress}", { address: "${address}" })`;

async function useRelease(next: 0 | 1): Promise<void> {
  release = next;
  for (const { app, folder, versions } of apps)
    await checkOut({ app, version: versions[release] }, join(reader.project, folder));
}

async function add(name: string): Promise<void> {
  for (const site of sites) await site.add(name);
  added.push(name);
}

/** Each of these servers shows the present release of both applications, with all their data. */
async function expectPages(servers = reader.servers): Promise<void> {
  for (const { publicAddress } of servers)
    for (const [index, site] of sites.entries()) {
      const { version, names } = await site.read(publicAddress);
      expect({ version, names: names.sort() }).toEqual({
        version: apps[index]?.versions[release],
        names: [...added].sort(),
      });
    }
}

function untilNoProblem(): Promise<string> {
  return waitFor({ what: "no problem", ...settles }, () => reader.type("npx covey status --check"));
}

/** The number of migrations that each application has recorded. */
async function migrations(): Promise<number[]> {
  const count = async (database: string, table: string): Promise<number> => {
    const query = `psql -At -d ${database} -c 'select count(*) from ${table}'`;
    return Number(await reader.type(`npx covey exec db ${query} 2>/dev/null`));
  };
  return [await count("shop", "django_migrations"), await count("outlet", "migrations")];
}

it("one server runs both applications, after their own migrations", async () => {
  const first = reader.lab.host("h1");
  await reader.take(tutorial("Write the app"));
  await useRelease(0);
  const [init, ...rest] = tutorial("Deploy it with HTTPS", {
    "root@203.0.113.1 root@203.0.113.2 root@203.0.113.3": `root@${first.publicAddress}`,
  });
  const withDatabase = tutorial("Add PostgreSQL and a migration", {
    '"migrate.py"': '"manage.py", "migrate"',
    "DATABASE_URL: database }":
      'DATABASE_URL: database }, secretEnv: { SECRET_KEY: cluster.secretFor("wagtail") }',
    "members: 3": "members: 1",
    "voters: 3": "voters: 1",
  });
  await reader.take([init!, ...editsOf(rest), ...withDatabase]);
  await reader.take(tutorial("Try the backup"));
  await reader.take(
    tutorial("Add a second app", {
      '"python3", "migrate.py"': '"node", "migrate.cjs"',
      "DATABASE_URL: outletDatabase }": `DATABASE_URL: outletDatabase }, secretEnv: { UNLEASH_DEFAULT_ADMIN_USERNAME: "admin", UNLEASH_DEFAULT_ADMIN_PASSWORD: "${adminPassword}" }`,
      "port: 8000": "port: 4242",
    }),
  );

  const createAdmin =
    "python3 manage.py createsuperuser --no-input --username admin --email a@b.test";
  await reader.type(
    `npx covey exec web env DJANGO_SUPERUSER_PASSWORD=${adminPassword} ${createAdmin}`,
  );
  for (const site of sites) await site.signIn();
  await add("on-one-server");
  await expectPages([first]);
});

it("grows to three servers", async () => {
  const hosts = reader.servers.map((host, index): [string, string] => [
    `Host.ssh("root@203.0.113.${index + 1}")`,
    hostOf(host),
  ]);
  await reader.take(
    stepsIn("operations/servers.md", "Grow from one server to three", Object.fromEntries(hosts)),
  );
  await add("on-three-servers");
  await expectPages();
});

it("a release of each application migrates its database", async () => {
  const before = await migrations();
  await useRelease(1);
  await deploy();
  for (const [index, count] of (await migrations()).entries())
    expect(count).toBeGreaterThan(before[index] ?? Infinity);
  await add("after-the-release");
  await expectPages();
});

it("the first server dies, and a rebuilt one replaces it", async () => {
  const first = reader.lab.host("h1");
  await untilNoProblem();
  await first.kill();
  await waitToPass("the pages of the other servers", settles, () =>
    expectPages(reader.servers.slice(1)),
  );
  await reader.reinstall(first.name);
  await reader.take(
    stepsIn("operations/servers.md", "Replace a dead server", {
      'Host.ssh("root@203.0.113.1")': hostOf(first),
      'Host.ssh("root@203.0.113.4")': hostOf(first),
      "203.0.113.4": first.publicAddress,
    }),
  );
  await untilNoProblem();
  await add("after-the-replacement");
  await expectPages();
});

it("a restored backup has all that was added before it", async () => {
  await reader.type("npx covey run backup-db");
  const backedUp = [...added];
  await add("after-the-backup");
  await reader.take(tutorial("Restore it"));
  added = backedUp;
  await waitToPass("the restored pages", settles, () => expectPages());
  await add("after-the-restore");
  await expectPages();
});

it("ends without a problem, and with an empty plan", async () => {
  await untilNoProblem();
  expect(await reader.type(`npx ${engine} diff`)).toContain("No changes.");
});
