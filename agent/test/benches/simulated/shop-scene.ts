/** A small shop on six nodes, half a day old, on an afternoon on which much is going on. */
import {
  jobSchema,
  toJobSpec,
  type JobInput,
  type ServiceInput,
} from "../../../src/contract/index";
import { jobsFramework } from "../../../src/frameworks/jobs/jobs";
import { VolumeCluster } from "../../simulation/volume-cluster";
import type { ProgramOf } from "./programs";
import { deploy, masterAs, sized, startAgents, untilAllRun, type Scene } from "./scene";
import { failedEnrich, shopPrograms, webServer } from "./shop-programs";

const hourMs = 3600_000;
const hoursPlayed = 12;
/** The runs of `enrich` that fail, counted from 1. */
const failingRuns = [4, hoursPlayed];

function served(name: string, image: string, more: Partial<ServiceInput>): ServiceInput {
  return {
    name,
    image,
    ports: [{ name: "http", containerPort: 8080 }],
    health: { kind: "http", port: "http", path: "/health", intervalMs: 10_000 },
    ...more,
  };
}

const web = served("web", "shop/web:2.4.1", { instances: 8, cpus: 0.5, memMiB: 1024 });
const api = served("api", "shop/api:5.0.3", { instances: 5, cpus: 1, memMiB: 2048 });
const payments = served("payments", "shop/payments:3.1.4", {
  instances: 3,
  cpus: 0.5,
  memMiB: 768,
  env: { GATEWAY_URL: "https://pay.example.org" },
});
const search = served("search", "shop/search:8.2", {
  instances: 4,
  cpus: 2,
  memMiB: 4096,
  constraints: [{ attribute: "node", operator: "UNIQUE" }],
});

const services: readonly ServiceInput[] = [
  {
    name: "database",
    image: "postgres:17",
    cpus: 2,
    memMiB: 6144,
    volumes: [{ volume: "orders", target: "/var/lib/postgresql/data" }],
    constraints: [{ attribute: "node", operator: "CLUSTER", value: "n2" }],
  },
  served("images", "shop/images:1.9", {
    cpus: 1,
    memMiB: 1536,
    volumes: [{ volume: "uploads", target: "/uploads" }],
    constraints: [{ attribute: "node", operator: "CLUSTER", value: "n4" }],
  }),
  search,
  api,
  web,
  payments,
  served("cache", "valkey/valkey:8", { instances: 3, cpus: 0.25, memMiB: 2048 }),
  served("mailer", "shop/mailer:1.2", { instances: 2, cpus: 0.1, memMiB: 256 }),
];

const step = { cpus: 0.5, memMiB: 512 };
const jobs: readonly JobInput[] = [
  {
    name: "ingest",
    image: "shop/ingest:1.8",
    ...step,
    schedule: "0 * * * *",
    timeZone: "Europe/Berlin",
  },
  { name: "clean", image: "shop/clean:1.8", ...step, after: ["ingest"] },
  { name: "enrich", image: "shop/enrich:1.8", ...step, after: ["ingest"] },
  { name: "report", image: "shop/report:1.8", ...step, after: ["clean", "enrich"] },
  { name: "sitemap", image: "shop/sitemap:1.1", ...step, schedule: "0 */3 * * *" },
];

export function shopScene(): Scene {
  const adjust = sized("shop", { cpus: 10, memMiB: 24_576 });
  const cluster = new VolumeCluster(1, 6, { unchecked: true, adjust });
  let enrichRuns = 0;
  const programOf: ProgramOf = ({ image }) => {
    if (image.startsWith("shop/enrich") && failingRuns.includes(++enrichRuns)) return failedEnrich;
    return shopPrograms[image] ?? webServer;
  };
  return {
    world: cluster.world,
    programOf,
    play: async (nowMs) => {
      const lastHourMs = Math.floor((nowMs - 600_000) / hourMs) * hourMs;
      const firstHourMs = lastHourMs - (hoursPlayed - 1) * hourMs;
      cluster.world.clock.setWallMs(firstHourMs - hourMs / 2);
      await open(cluster);
      // The clock skips from one full hour to the next, when the jobs run.
      for (let atMs = firstHourMs; atMs <= lastHourMs; atMs += hourMs) {
        cluster.world.clock.setWallMs(atMs - 65_000);
        await cluster.world.advance(130_000);
      }
      await playAfternoon(cluster, nowMs);
    },
  };
}

async function open(cluster: VolumeCluster): Promise<void> {
  const { world } = cluster;
  await startAgents(world);
  const roles = [
    { name: "services", weight: 3, guarantee: { cpus: 24, memMiB: 49_152 }, limit: {} },
    { name: "jobs", weight: 1, guarantee: {}, limit: { cpus: 8, memMiB: 16_384 } },
    { name: "analytics", weight: 2, guarantee: {}, limit: { cpus: 12 } },
    { name: "analytics/spark", weight: 1, guarantee: {}, limit: { cpus: 8 } },
  ];
  for (const role of roles) await world.settled(masterAs(world, "ann").putRole(role));
  const backup = {
    repository: "s3:s3.example.org/shop",
    password: "simulated",
    schedule: "0 */6 * * *",
  };
  await cluster.declare("orders", { sizeMiB: 102_400, backup });
  await cluster.declare("uploads", { sizeMiB: 51_200 });
  for (const service of services) await deploy(world, "ci", service);
  for (const job of jobs) {
    const spec = toJobSpec(jobSchema.parse(job), () => "digest");
    await world.settled(masterAs(world, "ci").commandsOf(jobsFramework).putJob(spec));
  }
  await untilAllRun(world);
}

async function playAfternoon({ world }: VolumeCluster, nowMs: number): Promise<void> {
  world.clock.setWallMs(nowMs - 300_000);
  await deploy(world, "ci", { ...api, image: "shop/api:5.1.0" });
  await world.advance(90_000);
  await world.settled(masterAs(world, "ann").drain("n5", hourMs));
  await world.advance(45_000);
  await deploy(world, "bob", { ...search, instances: 6 });
  await world.advance(45_000);
  await deploy(world, "ci", {
    ...web,
    image: "shop/web:2.5.0",
    update: { canary: 2, promote: "manual" },
  });
  await world.advance(60_000);
  await deploy(world, "bob", {
    ...payments,
    image: "shop/payments:3.2.0",
    env: {},
    rollback: false,
  });
  await world.advance(55_000);
}
