/**
 * A living cluster of the last release, whose program has no flags, moves up under requests. It has
 * jobs, volumes of each form, domains and PostgreSQL. The test takes the steps of
 * docs/operations/upgrade.md, and adds the line that each refusal names.
 */
import { type ApiClient, version } from "../../agent/src/contract/index";
import { storeFormat } from "../../agent/src/migrations/index";
import { run } from "../../scripts/command";
import { ensureOldPostgresImage } from "../../scripts/images/postgres-image";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { lastRelease, releasedVersion } from "../../scripts/released";
import { waitFor, waitToPass } from "../../scripts/wait";
import type { Program } from "./lab-cluster";
import { blog, hostOfForm, ReleasedShop, runsIn, shopDomain } from "./released-shop";
import { expectDone } from "./terraform-project";
import { underLoad } from "./upgrade-load";
import { RowWriter } from "./upgrade-rows";

jest.setTimeout(1_200_000);

const shop = new ReleasedShop();
const { place } = shop;
const { lab, project } = place;
// The upgrade sends a new Node.js to one voter after the other.
project.deadlineMs = 900_000;
const forms = Object.keys(hostOfForm);
const patience = { deadlineMs: 180_000, everyMs: 500 };
let postgres: string;
let restic: string;
let rows: RowWriter;
let client: ApiClient | undefined;

const program: Program = (cluster, covey) => {
  shop.program("hello")(cluster, covey);
  cluster.addPostgres("db", {
    image: place.image(postgres),
    password: rows.password,
    size: "512MiB",
  });
};

async function api(): Promise<ApiClient> {
  return (client ??= await shop.client());
}

/** Each running container of the cluster as `covey-NAME.REST STARTED`. */
async function containers(): Promise<string[]> {
  const inspect = `docker inspect -f '{{.Name}} {{.State.StartedAt}}' $(docker ps -qf name=covey-)`;
  const texts = await Promise.all(lab.hosts.map((host) => host.shell(inspect)));
  return texts.flatMap((text) => text.trim().split("\n")).sort();
}

const serialOf = (domain: string): Promise<string> =>
  lab
    .host("h1")
    .shell(
      `echo | openssl s_client -connect ${domain}:443 2>/dev/null | openssl x509 -serial -noout`,
    );
const certificates = (): Promise<string[]> => Promise.all([shopDomain, blog.domain].map(serialOf));

/** Plans until nothing is refused. Returns the lines that it has added to the program. */
async function followRefusals(): Promise<string[]> {
  const added: string[] = [];
  for (;;) {
    place.write(program);
    const { code, text } = await project.plan();
    if (code !== 1) return added.sort();
    const before = added.length;
    const [line, allow] = /firewall: \{ allow: (\[.*?\]) \}/.exec(text) ?? [];
    if (line && allow && !added.includes(line)) {
      place.options = { ...place.options, firewall: { allow: JSON.parse(allow) as string[] } };
      added.push(line);
    }
    for (const [, name = ""] of text.matchAll(/Service '(\S+)' would fail .*?'network: "bridge"'/g))
      if (!shop.keepsBridge.has(name)) {
        shop.keepsBridge.add(name);
        added.push(`network: "bridge" for ${name}`);
      }
    if (added.length === before) throw new Error(`a refusal names no further line: ${text}`);
  }
}

beforeAll(async () => {
  place.options = { isStranger: true };
  postgres = await ensureOldPostgresImage(() => undefined);
  rows = new RowWriter(place, postgres);
  restic = await ensureResticImage(() => undefined);
  await shop.up(lastRelease, [postgres, restic]);
  expectDone(await place.deploy(program));
  for (const form of forms) await shop.inVolume(form, "echo backed up > note");
  for (const job of ["backup-image", "report", "long"])
    await (await api()).startRun(job, { key: "old" });
  for (const job of ["backup-image", "mail"]) await runsIn(await api(), job, "succeeded");
  await runsIn(await api(), "long", "running");
  for (const form of forms) await shop.inVolume(form, "echo later >> note");
  await rows.start();
});

afterAll(async () => {
  client?.close();
  await place.down();
});

it("names a line for each refusal, and then loses no request or question", async () => {
  const [before, certificate] = [await containers(), await certificates()];
  const { agent } = await releasedVersion(lastRelease);
  await run(process.execPath, [agent, "backup"], { cwd: project.dir });
  await place.use();
  // The volumes and the database inherit it in the deploy that upgrades the agents.
  place.options = { ...place.options, backup: place.repository(restic) };
  const host = lab.host("h2").address;
  const load = {
    listeners: {
      HTTP: { host, port: 8080 },
      HTTPS: { host, port: 443, tls: { servername: shopDomain, ca: [shop.root] } },
      domain: {
        host,
        port: 443,
        path: blog.page,
        headers: { host: blog.domain },
        tls: { servername: blog.domain, ca: [shop.root] },
      },
      TCP: { host, port: 7000 },
    },
    nodes: lab.hosts.map(({ address }) => address),
    name: "directory.service.consul",
  };
  const { lost, repeated } = await underLoad(load, async () => {
    expect(await followRefusals()).toEqual([
      // This machine asks the name servers.
      `firewall: { allow: ["${lab.plan.machine}"] }`,
      ...[...forms].sort().map((form) => `network: "bridge" for ${form}`),
    ]);
    expectDone(await project.apply());
  });

  expect(lost).toEqual([]);
  // Port 53 passes to the new name server once on each node.
  expect(repeated.length).toBeLessThanOrEqual(lab.hosts.length);
  const isKept = (line: string) => forms.some((name) => line.startsWith(`/covey-${name}.`));
  expect((await containers()).filter(isKept)).toEqual(before.filter(isKept));
  expect(await certificates()).toEqual(certificate);
  expectDone(await project.plan());
});

it("has every row whose commit was confirmed, and takes more", async () => {
  expect(await rows.lost()).toEqual([]);
});

it("backs up the cluster, and a database and a volume that had no backup", async () => {
  for (const name of ["db", "directory"]) {
    await place.covey("run", `backup-${name}`);
    expect(await place.covey.json("volumes backups", name)).not.toEqual([]);
  }
  await place.covey("backup");
});

it("is closed and encrypted, and its next master numbers the store", async () => {
  await waitToPass("the tunnel", patience, async () => {
    expect(await (await api()).status()).toMatchObject({
      version,
      encryption: { state: "encrypted" },
    });
  });
  for (const host of lab.hosts) await host.shell(`nft list table inet covey_lab_${host.name}`);
  await place.covey("master", "transfer");
  const [host, { consul }] = [lab.host("h1"), await shop.agentConfig()];
  const url = `http://${host.address}:8500/v1/kv/covey/lab/items/store%252Fformat?raw`;
  const stored = await waitFor("the number", patience, () =>
    host.shell(`curl -fsS --noproxy '*' -H 'X-Consul-Token: ${consul.token}' '${url}'`),
  );
  expect(JSON.parse(stored)).toEqual({ format: storeFormat });
});

it("has the runs from before, and runs dependent jobs", async () => {
  expect(await (await api()).runs("long")).toMatchObject([{ state: "running", attempts: [{}] }]);
  await (await api()).startRun("report", { key: "new" });
  await runsIn(await api(), "mail", "succeeded", 2);
});

it("has the files of each volume, and restores the backup that the release made", async () => {
  for (const form of forms)
    expect(await shop.inVolume(form, "cat note")).toBe("backed up\nlater\n");
  await place.covey("volumes", "restore", "image", "--backup", "latest");
  expect(await waitFor("the task", patience, () => shop.inVolume("image", "cat note"))).toBe(
    "backed up\n",
  );
});

it("still has every row, and an empty plan", async () => {
  expect(await rows.lost()).toEqual([]);
  expectDone(await project.plan());
});
