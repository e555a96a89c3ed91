/** A very busy site on very large nodes, after a bad release and several hasty ones. */
import { reportedCause } from "../../../src/contract/standing-problem";
import { ClusterWorld } from "../../simulation/cluster-world";
import { deploy, sized, startAgents, untilAllRun, type LoggedPast, type Scene } from "./scene";
import { webServer } from "./shop-programs";

const hourMs = 3600_000;
const deployedHoursAgo = [150, 52, 7, 6.8, 6.7, 6.6, 6.3, 5.9, 5];
const ids = [
  "7c1e52a0-93bd-4f6e-8a41-d20c6b7e9f13",
  "e4b09d37-1a58-4c02-b7f9-63a8c5d1e024",
] as const;

const message = [
  "38 % of its requests failed in the last 2 minutes (2280000 of 6000000), after ci deployed image fleet/ads:1.8.",
  "The last ones:",
  ...ids.map(
    (id) => `500 GET ads.example.org/campaigns/<b>48213</b>/report at 10.0.0.3:31004, id ${id};`,
  ),
  `'covey logs ads-web --grep ${ids[0]} --since 1d --context 30' shows what the instance wrote.`,
  "'covey rollback ads-web' returns to the version before",
].join(" ");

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
    { node: "n3", cause: "silent", message: "node 'n3' did not answer" },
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
    problems: [
      {
        kind: "service",
        name: web.name,
        cause: reportedCause("requests-fail"),
        severity: "error",
        message,
      },
    ],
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
