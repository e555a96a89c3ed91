/** Clusters without a story: one that runs nothing, and one that runs very much. */
import { ClusterWorld } from "../../simulation/cluster-world";
import { slowTiming, VolumeCluster } from "../../simulation/volume-cluster";
import { deploy, sized, startAgents, untilAllRun, type Scene } from "./scene";
import { webServer } from "./shop-programs";

const teams = [
  "search",
  "billing",
  "catalog",
  "media",
  "mail",
  "ads",
  "auth",
  "geo",
  "feed",
  "risk",
];
/** Each team has a scope with these services, which are 500 tasks. */
const parts = [
  { part: "web", instances: 160, cpus: 0.25, memMiB: 512 },
  { part: "api", instances: 120, cpus: 0.5, memMiB: 1024 },
  { part: "worker", instances: 100, cpus: 0.5, memMiB: 2048 },
  { part: "cache", instances: 40, cpus: 0.25, memMiB: 4096 },
  { part: "stream", instances: 30, cpus: 1, memMiB: 2048 },
  { part: "proxy", instances: 20, cpus: 0.25, memMiB: 256 },
  { part: "index", instances: 12, cpus: 2, memMiB: 8192 },
  { part: "admin", instances: 8, cpus: 0.1, memMiB: 256 },
  { part: "export", instances: 6, cpus: 0.5, memMiB: 1024 },
  { part: "cron", instances: 4, cpus: 0.1, memMiB: 128 },
] as const;

export function emptyScene(): Scene {
  const adjust = sized("new", { cpus: 4, memMiB: 8192 });
  return emptyOn(new ClusterWorld({ seed: 1, nodes: 4, unchecked: true, adjust }));
}

/** As `emptyScene`, on machines that can keep volumes. */
export function diskScene(): Scene {
  const adjust = sized("new", { cpus: 4, memMiB: 8192 });
  return emptyOn(new VolumeCluster(1, 4, { unchecked: true, adjust }).world);
}

function emptyOn(world: ClusterWorld): Scene {
  return {
    world,
    programOf: () => webServer,
    play: async (nowMs) => {
      world.clock.setWallMs(nowMs - 60_000);
      await startAgents(world);
    },
  };
}

/** 50 nodes with 100 services and 5,000 tasks. */
export function largeScene(): Scene {
  const adjust = sized("fleet", { cpus: 64, memMiB: 262_144 });
  const world = new ClusterWorld({
    seed: 1,
    nodes: 50,
    timing: slowTiming,
    unchecked: true,
    adjust,
  });
  return {
    world,
    programOf: () => webServer,
    play: async (nowMs) => {
      world.clock.setWallMs(nowMs - 3600_000);
      await startAgents(world);
      for (const team of teams)
        for (const { part, ...size } of parts) {
          const name = `${team}-${part}`;
          await deploy(world, "ci", { name, scope: team, image: `fleet/${name}:1.0`, ...size });
        }
      await untilAllRun(world);
    },
  };
}
