/**
 * Records what a cluster of the last release stores after some use, what its API says about that,
 * and its restic repository: `tsx scripts/record-in-use.ts`. It needs the same programs as the lab.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ApiClient } from "../agent/src/contract/index";
import type { Program } from "../test/e2e/lab-cluster";
import { hostOfForm, ReleasedShop, runsIn } from "../test/e2e/released-shop";
import { run } from "./command";
import { textsIn, valuesIn } from "./consul-export";
import { demoImage, repository } from "./paths";
import { projectEnvironment } from "./project-environment";
import { lastRelease } from "./released";

const stem = join(repository, "agent/test/stored", lastRelease);

async function main(): Promise<void> {
  const shop = new ReleasedShop();
  // Nothing listens there, so the notices stay in the store.
  shop.place.options = { notify: "http://127.0.0.1:1/alerts" };
  try {
    await shop.up(lastRelease);
    for (const greeting of ["first", "second"]) {
      const { code, text } = await shop.place.deploy((cluster, covey) => {
        shop.program(greeting)(cluster, covey);
        since030(shop)(cluster, covey);
        since040(shop)(cluster, covey);
        since050(shop)(cluster, covey);
      });
      if (code !== 0) throw new Error(text);
    }
    const client = await shop.client();
    try {
      await useJobs(client);
      await useVolumes(shop, client);
      const recorded = { answers: await answers(client), ...(await stored(shop)) };
      writeFileSync(
        `${stem}-in-use.json`,
        withoutKeys(`${JSON.stringify(recorded, undefined, 2)}\n`),
      );
    } finally {
      client.close();
    }
    const packed = await shop.place.lab.host("h1").shell("tar -czC /tmp/backups . | base64");
    writeFileSync(`${stem}-restic.tar.gz`, Buffer.from(packed, "base64"));
  } finally {
    await shop.place.down();
  }
}

/** An own image, a link, and members that are asked before they stop. */
function since030({ place }: ReleasedShop): Program {
  const folder = join(place.project.dir, "app");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "Dockerfile"), `FROM ${demoImage}\nENV OWN=1\n`);
  return (cluster, { Health, Image, Size }) => {
    const size = Size.mebibytes(16);
    const volume = cluster.addVolume("pair", {
      size,
      form: "directory",
      members: 2,
      owner: "33",
      names: true,
    });
    const agrees = { command: ["true"], timeoutMs: 5000 };
    cluster.addService("pair", {
      image: Image.build(folder),
      instances: 2,
      port: 80,
      volumes: [volume.at("/data")],
      links: { shop: "web" },
      dnsNames: { leader: Health.tcp() },
      mayStop: agrees,
      beforeStop: agrees,
      last: "leader",
    });
  };
}

/** A volume that is filled from a folder, a mount of a part of it, and aliases. */
function since040({ place }: ReleasedShop): Program {
  const folder = join(place.project.dir, "pages");
  mkdirSync(join(folder, "site"), { recursive: true });
  writeFileSync(join(folder, "site/index.html"), "imported\n");
  return (cluster, { Size }) => {
    const size = Size.mebibytes(16);
    const volume = cluster.addVolume("pages", { size, fillFrom: folder, essential: false });
    cluster.addService("pages", {
      image: place.image(demoImage),
      port: 80,
      volumes: [volume.at("/www", { subpath: "site", copyFromImage: true })],
      container: { aliases: ["site"] },
    });
  };
}

/** A scope, and a service with domains. */
function since050({ place }: ReleasedShop): Program {
  return (cluster, { Size }) => {
    const stage = cluster.scope("stage");
    const volume = stage.addVolume("notes", { size: Size.mebibytes(16) });
    stage.addService("notes", {
      image: place.image(demoImage),
      port: 80,
      volumes: [volume.at("/data")],
      domains: ["notes.example.test"],
    });
  };
}

async function useJobs(client: ApiClient): Promise<void> {
  for (const job of ["report", "broken", "long"]) await client.startRun(job, { key: "first" });
  await runsIn(client, "mail", "succeeded");
  await runsIn(client, "broken", "failed");
  await runsIn(client, "long", "running");
  await client.pauseJob("report");
}

/** Leaves two backups with one file each, a drill, a snapshot of each form, and an old copy. */
async function useVolumes(shop: ReleasedShop, client: ApiClient): Promise<void> {
  for (const [index, text] of ["first", "second"].entries()) {
    await shop.inVolume("image", `echo ${text} > note`);
    await client.startRun("backup-image", { key: text });
    await runsIn(client, "backup-image", "succeeded", index + 1);
  }
  await shop.place.covey("volumes", "drill", "image");
  for (const form of Object.keys(hostOfForm)) await shop.place.covey("volumes", "snapshot", form);
  const id = (await client.volume("btrfs")).members[0]?.snapshots[0]?.id ?? "";
  await shop.place.covey("volumes", "restore", "btrfs", "--snapshot", id);
}

async function answers(client: ApiClient): Promise<object> {
  const jobs = await client.jobs();
  const runs = jobs.map(async ({ spec }) => [spec.name, await client.runs(spec.name)] as const);
  return {
    versions: Object.fromEntries(
      (await client.services()).map((one) => [one.spec.name, one.version]),
    ),
    history: await client.serviceHistory("web"),
    jobs,
    runs: Object.fromEntries(await Promise.all(runs)),
    volumes: await client.volumes(),
  };
}

async function stored(shop: ReleasedShop): Promise<object> {
  const { consul } = await shop.agentConfig();
  const address = `-http-addr=http://${shop.place.lab.host("h1").address}:8500`;
  const env = { ...projectEnvironment(), CONSUL_HTTP_TOKEN: consul.token };
  const exported = (prefix: string) => run("consul", ["kv", "export", address, prefix], { env });
  const [values, records] = ["covey/lab/", "covey/lab.records/"];
  return {
    values: valuesIn(await exported(values), values),
    records: textsIn(await exported(records), records),
  };
}

/** The lab's keys open nothing, but scanners for secrets would report them. */
function withoutKeys(text: string): string {
  return text.replace(/-----BEGIN [A-Z ]*PRIVATE KEY-----.*?PRIVATE KEY-----/g, "a private key");
}

void main();
