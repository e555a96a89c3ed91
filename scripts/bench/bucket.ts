import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, Host } from "@covey/constructs";
import { App, TerraformOutput, TerraformStack } from "cdktf";
import { forGarage } from "../../constructs/src/systems/garage/bucket";
import { region } from "../../constructs/src/systems/s3";
import { ask, ensureUploadsImage, type Site } from "../../test/e2e/systems/uploads";
import { type Outcome, TerraformProject } from "../../test/e2e/terraform-project";
import { attempt, run } from "../command";
import { ensureGarageImage } from "../images/garage-image";
import { unmountBelow } from "../lab/mounts";
import { repository } from "../paths";
import { waitFor } from "../wait";
import type { Figure } from "./figure";
import { withScratch } from "./scratch";

const net = "127.89.109";
/** The last numbers of the members' addresses. */
const ends = { covey: [1, 2, 3], byHand: [4, 5, 6] };
const loads = [
  { name: "16 KiB", bytes: 16_384, count: 600 },
  { name: "1 MiB", bytes: 1_048_576, count: 100 },
];
/** The second one shows how much of a gap comes from the volume's own file system. */
const garages = [
  { label: "", props: { port: 3900 } },
  { label: " on directories", props: { port: 3910, form: "directory" } },
] as const;
const patience = { deadlineMs: 120_000, everyMs: 500 };

type Key = readonly [id: string, secret: string];
const keyByHand: Key = [`GK${"1".repeat(24)}`, "2".repeat(64)];
type Rates = Readonly<Record<"uploads" | "downloads", number>>;

/** Starts a container on the machine's network, and resolves to its name. */
type Start = (words: readonly string[]) => Promise<string>;

/** Three nodes of this machine run Garage on defaults. The peer has the same image and settings, on plain folders. */
export async function runBucketBench(rounds: number): Promise<Figure[]> {
  const [image, app] = [await ensureGarageImage(console.error), await ensureUploadsImage()];
  return withScratch(async (signal) => {
    const project = new TerraformProject();
    const containers: string[] = [];
    const start: Start = async (words) => {
      const name = `covey-bench-bucket-${process.pid}-${containers.length}`;
      containers.push(name);
      await run("docker", ["run", "--detach", "--network=host", `--name=${name}`, ...words]);
      return name;
    };
    try {
      const keys = await deploy(project, image);
      const endpoints = [...garages.map(({ props }) => `${net}.1:${props.port}`), `${net}.4:3900`];
      await startByHand(start, image);
      const sites: Site[] = [];
      for (const [at, endpoint] of endpoints.entries()) {
        const site = { address: `${net}.${at + 10}`, port: 8000 };
        await startApp(start, app, site, { endpoint, key: keys[at] ?? keyByHand });
        sites.push(site);
      }
      return await measure(sites, rounds, signal);
    } finally {
      await attempt("docker", ["rm", "--force", ...containers]);
      done(await project.destroy());
      // A node that is removed right after its volume may leave that mounted.
      await unmountBelow(tmpdir());
    }
  });
}

function done({ code, text }: Outcome): string {
  // The plan has the whole text of the programs.
  if (code !== 0) throw new Error(text.slice(-3000));
  return text;
}

async function deploy(project: TerraformProject, image: string): Promise<Key[]> {
  const stack = new TerraformStack(new App({ outdir: join(tmpdir(), "out") }), "bench");
  const cluster = new Cluster(stack, "bench-bucket", { voters: 1, mesh: "lan" });
  for (const end of ends.covey)
    cluster.addNode(`n${end}`, Host.local({ address: `${net}.${end}` }), {
      dataDir: join(tmpdir(), `n${end}`),
    });
  const disposable = { size: "2GiB", onDestroy: "delete", deleteAfter: "0m" } as const;
  const keys = garages.map(({ props }) => {
    const garage = cluster.addGarage(`files-${props.port}`, { image, ...disposable, ...props });
    const media = garage.addBucket("media");
    return [media.accessKey, media.secretKey];
  });
  new TerraformOutput(stack, "keys", { value: keys, sensitive: true });
  const { resource, output } = stack.toTerraform() as Record<string, Record<string, unknown>>;
  project.write(resource ?? {}, { output });
  done(await project.init());
  done(await project.apply());
  return JSON.parse(done(await project.terraform("output", "-json", "keys"))) as Key[];
}

async function startByHand(start: Start, image: string): Promise<void> {
  const members: string[] = [];
  for (const end of ends.byHand) {
    const folder = join(tmpdir(), `by-hand-${end}`);
    mkdirSync(folder);
    writeFileSync(join(folder, "garage.toml"), settingsFor(`${net}.${end}`));
    const durable = "--env=LD_PRELOAD=/opt/garage/lib/sync-commits.so";
    const env = ["--env=GARAGE_CONFIG_FILE=/data/garage.toml", "--env=RUST_LOG=warn", durable];
    members.push(await start([`--volume=${folder}:/data`, ...env, image, "garage", "server"]));
  }
  const garage = (member: string | undefined, words: string) =>
    waitFor(`garage ${words.split(" ", 2).join(" ")}`, patience, async () => [
      await run("docker", ["exec", member ?? "", "garage", ...words.split(" ")]),
    ]);
  for (const member of members) {
    const [node = ""] = await garage(member, "node id --quiet");
    if (member !== members[0]) await garage(members[0], `node connect ${node.trim()}`);
    await garage(members[0], `layout assign --zone ${member} --capacity 1T ${node.slice(0, 16)}`);
  }
  for (const words of [
    "layout apply --version 1",
    "bucket create media",
    `key import --yes ${keyByHand.join(" ")}`,
    `bucket allow --read --write --key ${keyByHand[0]} media`,
  ])
    await garage(members[0], words);
}

function settingsFor(HOST: string): string {
  const file = join(repository, "constructs/src/systems/garage/program/member/garage.toml");
  const values: Record<string, string> = {
    ...{ HOST, MEMBERS: "3", S3_PORT: "3900", RPC_PORT: "3901", PORT_WEB: "3902", REGION: region },
    ...{ S3_HOST: "s3.invalid", RPC_SECRET: "0".repeat(64), ADMIN_TOKEN: "a token" },
  };
  return readFileSync(file, "utf8").replaceAll(/\$(\w+)/g, (_, name: string) => values[name] ?? "");
}

async function startApp(
  start: Start,
  image: string,
  site: Site,
  { endpoint, key }: { endpoint: string; key: Key },
): Promise<void> {
  const env = [
    ...[`LISTEN=${site.address}`, "S3_BUCKET=media", `AWS_ENDPOINT_URL=http://${endpoint}`],
    ...[`AWS_ACCESS_KEY_ID=${key[0]}`, `AWS_SECRET_ACCESS_KEY=${key[1]}`, `AWS_REGION=${region}`],
    "AWS_EC2_METADATA_DISABLED=true",
    ...Object.entries(forGarage).map((entry) => entry.join("=")),
  ];
  await start([...env.map((one) => `--env=${one}`), image]);
  await waitFor("the app", patience, () => ratesOf(site, { bytes: 16_384, count: 100 }));
}

async function ratesOf(site: Site, load: object): Promise<Rates> {
  const { status, body } = await ask(site, "POST", "/load", Buffer.from(JSON.stringify(load)));
  if (status !== 200) throw new Error(String(body));
  return JSON.parse(String(body)) as Rates;
}

async function measure(sites: Site[], rounds: number, signal: AbortSignal): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const load of loads) {
    const samples = new Map(sites.map((site) => [site, [] as Rates[]]));
    for (let round = 0; round < rounds; round++)
      // The order changes, so that a drift of the machine favours neither.
      for (const site of round % 2 === 0 ? sites : sites.toReversed()) {
        signal.throwIfAborted();
        samples.get(site)?.push(await ratesOf(site, load));
      }
    for (const kind of ["uploads", "downloads"] as const) {
      const rates = [...samples.values()].map((all) => all.map((one) => one[kind]));
      const peer = rates.at(-1) ?? [];
      for (const [at, { label }] of garages.entries())
        figures.push(...compared(`${kind} of ${load.name}${label}`, rates[at] ?? [], peer));
    }
  }
  return figures;
}

function compared(name: string, own: number[], peer: number[]): Figure[] {
  const ratios = own.map((rate, round) => rate / (peer[round] ?? NaN));
  return [
    { name: `${name} a second`, unit: "", samples: own, peer: { name: "by hand", samples: peer } },
    { name: `${name}, as a part of the rate by hand`, unit: "", samples: ratios, least: 0.9 },
  ];
}
