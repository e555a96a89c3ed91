/** Clusters in trouble: one in which volumes have had a bad day, and one with every problem at once. */
import type { RaisedProblem } from "../../../src/contract/index";
import { problemTable } from "../../../src/contract/problem-table";
import { VolumeCluster } from "../../simulation/volume-cluster";
import type { Program, ProgramOf } from "./programs";
import { deploy, sized, startAgents, untilAllRun, type Scene } from "./scene";
import { webServer } from "./shop-programs";

const hourMs = 3600_000;
const adjust = sized("shop", { cpus: 4, memMiB: 8192 });
const repository = { repository: "s3:s3.example.org/shop", password: "simulated" };
const on = (value: string) => [{ attribute: "node", operator: "CLUSTER", value } as const];
const failingImport: Program = { everyMs: 7000, exitCode: 3, lines: ["reading", "!no such table"] };
/** The rules of the volumes' simulation end the containers of restic and of checks. */
const ofVolumes: Program = {
  everyMs: 1500,
  lines: ["checking the copy", "!table 'orders' is empty"],
};

const programOf: ProgramOf = ({ image, env }) => {
  if (env["COVEY_VOLUME"] !== undefined) return ofVolumes;
  return image.startsWith("shop/import") ? failingImport : webServer;
};

export function volumesScene(): Scene {
  const cluster = new VolumeCluster(1, 6, { unchecked: true, adjust });
  const { world } = cluster;
  return {
    world,
    programOf,
    play: async (nowMs) => {
      world.clock.setWallMs(nowMs - 5 * hourMs);
      await startAgents(world);
      await declareStages(cluster);
      await failDrillAndRefresh(cluster);
      world.clock.setWallMs(nowMs - hourMs);
      await takeOver(cluster);
      await retryLate(cluster, nowMs);
      world.powerOff("n5");
      await world.settled(world.masterControl().drain("n3", 5000));
      await world.advance(90_000);
    },
  };
}

async function declareStages(cluster: VolumeCluster): Promise<void> {
  const refreshFrom = { ...repository, volume: "prod-db", scrub: ["scrub"] };
  const volumes = [
    ["prod", "db", "n1", { backup: { ...repository, schedule: "0 * * * *" } }],
    ["prod", "uploads", "n4", {}],
    ["prod", "queue", "n3", { standby: false }],
    [
      "staging",
      "db",
      "n2",
      { refreshFrom, standby: false, backup: { ...repository, subfolder: "a" } },
    ],
    [
      "staging-eu",
      "db",
      "n2",
      { refreshFrom, standby: false, backup: { ...repository, subfolder: "b" } },
    ],
  ] as const;
  for (const [scope, part, node, more] of volumes) {
    const name = `${scope}-${part}`;
    await cluster.declare(name, { scope, sizeMiB: 20_480, ...more });
    const service = {
      ...{ name, scope, image: `shop/${part}:1`, env: { COVEY_CHECK_COPY: '["check"]' } },
      volumes: [{ volume: name, target: "/data" }],
    };
    // The constraint only gives the volume its first node.
    for (const constraints of [on(node), []]) {
      await deploy(cluster.world, "ci", { ...service, constraints });
      await untilAllRun(cluster.world);
    }
  }
}

async function failDrillAndRefresh(cluster: VolumeCluster): Promise<void> {
  const { world, jobs } = cluster;
  await world.settled(jobs.startRun("backup-prod-db", { args: [], env: {} }));
  await cluster.until("the backup", () => jobs.job("backup-prod-db").lastSuccessMs !== undefined);
  await world.settled(jobs.pauseJob("backup-prod-db"));
  await cluster.act("staging-db", { action: "refresh" });
  await cluster.until(
    "the refresh",
    () => cluster.volumes.volume("staging-db").refresh?.phase === "done",
  );
  cluster.rules.failingChecks.add("system");
  await cluster.act("prod-db", { action: "drill" });
  await cluster.until(
    "the drill",
    () => cluster.volumes.volume("prod-db").drill?.failure !== undefined,
  );
}

async function takeOver(cluster: VolumeCluster): Promise<void> {
  const { world } = cluster;
  await cluster.pass(45_000);
  world.powerOff("n4");
  await cluster.pass(60_000);
  await world.settled(world.masterControl().forget("n4"));
  await cluster.pass(30_000);
  world.powerOn("n4");
  await cluster.until("n4", () => cluster.member("prod-uploads").takeover?.newerData !== undefined);
}

async function retryLate(cluster: VolumeCluster, nowMs: number): Promise<void> {
  const { world, jobs } = cluster;
  await cluster.putJob({
    name: "staging-import",
    scope: "staging",
    image: "shop/import:1",
    retries: 0,
  });
  const { id } = await world.settled(jobs.startRun("staging-import", { args: [], env: {} }));
  await cluster.pass(20_000);
  world.clock.setWallMs(nowMs - 120_000);
  await world.settled(jobs.retryRun("staging-import", id));
  await cluster.pass(20_000);
}

const subjects: Readonly<Record<string, string>> = {
  ...{ node: "n1", volume: "files", service: "web", job: "report" },
  ...{ cluster: "survival", store: "Consul", image: "web", backup: "voters", receiver: "pager" },
};

/** One for each row of the table, with a message that no other has. */
export const everyProblem = Object.entries(problemTable).flatMap(([kind, causes]) =>
  Object.entries(causes).map(([cause, { meaning }], at) => {
    const name = kind === "cluster" && cause !== "would-not-survive" ? cause : subjects[kind];
    const message = `this is ${kind}/${cause}. ${meaning}`;
    return { kind, name, cause, severity: at % 2 ? "warning" : "error", message } as RaisedProblem;
  }),
);

export function problemsScene(): Scene {
  const cluster = new VolumeCluster(1, 4, { unchecked: true, adjust });
  const { world } = cluster;
  return {
    world,
    programOf,
    problems: everyProblem,
    play: async (nowMs) => {
      world.clock.setWallMs(nowMs - 60_000);
      await startAgents(world);
      await cluster.declare("files");
      const volumes = [{ volume: "files", target: "/files" }];
      await deploy(world, "ci", { name: "web", image: "shop/web:1", volumes });
      await cluster.putJob({ name: "report", image: "shop/report:1" });
      await untilAllRun(world);
    },
  };
}
