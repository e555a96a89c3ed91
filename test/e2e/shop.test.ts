/** The README's shop on one host: a certificate by ACME, PostgreSQL with a backup, and the console. */
import type { Browser } from "playwright-core";
import { load, newPage, openBrowser } from "../../scripts/console/browser";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import { ensureOldPostgresImage } from "../../scripts/images/postgres-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { AcmeServer, ensureCaddy } from "../../scripts/lab/acme-server";
import { demoImage, haproxyImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { expectShown, viewLink, watchForFaults } from "./console-browser";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";
import { ask } from "./traffic";

// The first run on a machine builds the images.
jest.setTimeout(900_000);

const domain = "shop.example.test";
const place = new LabCluster({ voters: 1 });
let root: string;
let browser: Browser | undefined;

async function sql(statements: string): Promise<string> {
  return (await place.covey("exec", "db", "psql", "-qAt", "-c", statements)).trim();
}

beforeAll(async () => {
  const quietly = () => undefined;
  // It is the smaller image, and needs only Debian's packages.
  const postgres = await ensureOldPostgresImage(quietly);
  const restic = await ensureResticImage(quietly);
  await ensureHaproxyImage(quietly);
  await ensureCaddy();
  await place.up(1, [postgres, restic, haproxyImage]);
  const host = place.lab.host("h1");
  await host.shell(`echo '${host.address} ${domain}' >> /etc/hosts`);
  const authority = new AcmeServer(host);
  root = await authority.start();
  const deployed = await place.deploy((cluster, { Health, Size }) => {
    cluster.addPostgres("db", {
      image: place.image(postgres),
      members: 1,
      readOnlyRoot: true,
      size: Size.mebibytes(256),
      memory: Size.mebibytes(512),
      backup: place.repository(restic),
    });
    const image = place.image(demoImage);
    const web = cluster.addService("web", { image, port: 80, health: Health.http("/") });
    cluster.addLoadBalancer("front", {
      image: place.image(haproxyImage),
      address: "any",
      listeners: [{ port: 443, service: web }],
      https: { domains: [domain], directory: authority.directory, directoryCa: root },
    });
  });
  expectDone(deployed);
});

afterAll(async () => {
  await browser?.close();
  await place.down();
});

it("serves HTTPS with the authority's certificate when the deploy returns", async () => {
  const { address: host } = place.lab.host("h1");
  const answer = await ask({ host, port: 443, tls: { servername: domain, ca: [root] } });
  expect(answer.status).toBe(200);
});

it("brings a dropped table back from the database's backup", async () => {
  await sql("create table orders as select generate_series(1, 270) as id");
  await place.covey("run", "backup-db");
  await sql("drop table orders");
  await place.covey("volumes", "restore", "db", "--backup", "latest");
  const count = await waitFor({ what: "the database", deadlineMs: 180_000, everyMs: 1000 }, () =>
    sql("select count(*) from orders"),
  );
  expect(count).toBe("270");
});

it("shows its services in a browser that follows the link of 'covey console'", async () => {
  browser = await openBrowser();
  const page = await newPage(browser);
  const faults: string[] = [];
  watchForFaults(page, faults);
  await load(page, (await place.covey("console", "--no-open")).trim());
  await viewLink(page, "Services").click();
  for (const name of ["db", "web", "front"])
    await expectShown(page.getByRole("link", { name, exact: true }));
  expect(faults).toEqual([]);
});
