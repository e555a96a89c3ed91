/** A very busy site on very large nodes, after a bad release and several hasty ones. */
import type { RaisedProblem } from "../../../src/contract/index";
import { problemOf } from "../../../src/frameworks/requests/problem";
import { unsearched } from "../../../src/node/logs/week/gaps";
import { ClusterWorld } from "../../simulation/cluster-world";
import { deploy, sized, startAgents, untilAllRun, type LoggedPast, type Scene } from "./scene";
import { webServer } from "./shop-programs";

const hourMs = 3600_000;
const deployedHoursAgo = [150, 52, 7, 6.8, 6.7, 6.6, 6.3, 5.9, 5];
const ids = [
  "7c1e52a0-93bd-4f6e-8a41-d20c6b7e9f13",
  "e4b09d37-1a58-4c02-b7f9-63a8c5d1e024",
] as const;

function failingRequests(atMs: number): RaisedProblem {
  const request = { atMs, tookMs: 30_000, status: 500, method: "GET", path: "/ads/<b>48213</b>/" };
  const failures = ids.map((id) => ({ ...request, id }));
  const counts = { requests: 6_000_000, errors: 2_280_000, withinMs: 120_000 };
  const release = { version: "22fvmwzyhr78u", image: "fleet/ads:1.2", changed: ["image"] };
  return problemOf(
    { ...counts, balancer: "edge", service: "ads-web", failures },
    { ...release, atMs: atMs - hourMs, by: "ci", state: "replaced" },
  );
}

const logged: LoggedPast = {
  incidents: {
    "ads-web": [
      `!\u001b[1;31mERROR\u001b[0m request ${ids[0]} failed`,
      "!Traceback (most recent call last):",
      '!  File "/app/report.py", line 41, in render',
      '!    total = campaign["budget"]',
      "!KeyError: 'budget'",
      "form: <img src=x onerror=alert(1)> \u001b]0;title\u0007\u202eand more",
      `payload ${"A".repeat(9000)} needle ${"B".repeat(6000)}`,
    ],
  },
  gaps: [
    unsearched("n3", "silent"),
    { node: "n1", cause: "budget", message: "node 'n1' removed lines of 'ads-web' for its budget" },
  ],
};

export function incidentScene(): Scene {
  const adjust = sized("ads", { cpus: 128, memMiB: 1024 ** 2 });
  const world = new ClusterWorld({ seed: 1, nodes: 4, unchecked: true, adjust });
  const web = { name: "ads-web", scope: "ads", instances: 12, cpus: 30, memMiB: 240 * 1024 };
  return {
    world,
    programOf: () => webServer,
    logged,
    problems: [failingRequests(Date.now() - 6 * hourMs)],
    play: async (nowMs) => {
      world.clock.setWallMs(nowMs - 200 * hourMs);
      await startAgents(world);
      for (const name of ["mailer", "ads-tools"])
        await deploy(world, "ci", { name, image: `fleet/${name}:1.0`, cpus: 0.01, memMiB: 16 });
      for (const [release, hours] of deployedHoursAgo.entries()) {
        world.clock.setWallMs(nowMs - hours * hourMs);
        await deploy(world, "ci", { ...web, image: `fleet/ads:1.${release}` });
        await untilAllRun(world);
      }
    },
  };
}
