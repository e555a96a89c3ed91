import { join } from "node:path";
import { lanMembership } from "../../../agent/src/cluster/membership/options";
import { bundleProgram } from "../../bundle";
import { run } from "../../command";
import { median, type Figure } from "../figure";
import { withScratch } from "../scratch";
import { formatTable } from "../table";
import type { Scale } from "./scale-run";

const sizes = [10, 100, 1000, 5000];
/** A mesh of this size must run at ten times real time. */
const speedSize = 1000;
/**
 * Options for V8. 5000 members hold 25 million views of each other, which take 5 GB. Large heaps
 * need fewer collections, which run on the one core that is measured. Pretenuring is off: while
 * members start all objects survive, and V8 would then also treat short-lived timers and packets as
 * old objects, which are ten times as slow to collect.
 */
const heap = [
  "--max-old-space-size=16384",
  "--max-semi-space-size=64",
  "--single-threaded-gc",
  "--no-allocation-site-pretenuring",
];
const deadlineMs = 3_600_000;

/** Load and speed of growing meshes, with the code and options of agents on one site. */
export function runScaleBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (interrupted) => {
    // Bundled as agents are, and each mesh in a process of its own: a heap's size must be set
    // before it begins.
    const program = join(process.env["TMPDIR"] ?? "", "scale-run.js");
    await bundleProgram(join(__dirname, "scale-run.ts"), program);
    const scales: Scale[] = [];
    for (let round = 1; round <= rounds; round++)
      for (const members of sizes) {
        interrupted.throwIfAborted();
        const args = [...heap, program, String(members), String(round)];
        const printed = await run(process.execPath, args, { deadlineMs, signal: interrupted });
        process.stderr.write(`${members} members: ${printed}`);
        scales.push(JSON.parse(printed) as Scale);
      }
    console.log(`${scaleTable(scales)}\n`);
    return figuresOf(scales);
  });
}

function scaleTable(scales: readonly Scale[]): string {
  const rows = scales.map((scale) => [
    String(scale.members),
    scale.bytesPerSecond.toFixed(0),
    scale.packetsPerSecond.toFixed(2),
    median(scale.goodbyesMs).toFixed(0),
    median(scale.firstMs).toFixed(0),
    median(scale.fullMs).toFixed(0),
    `${scale.restSpeed.toFixed(0)} x`,
    `${scale.speed.toFixed(0)} x`,
  ]);
  const head = ["members", "B/s a member", "packets/s a member", "goodbye known, ms"];
  const more = ["death first seen, ms", "seen by all, ms", "speed at rest", "speed in all"];
  return formatTable([[...head, ...more], ...rows]);
}

function figuresOf(scales: readonly Scale[]): Figure[] {
  const of = (members: number, key: "goodbyesMs" | "fullMs"): number =>
    median(scales.filter((one) => one.members === members).flatMap((one) => one[key]));
  const loads = scales.map(({ bytesPerSecond }) => bytesPerSecond);
  const [small = 0, large = 0] = [sizes[1], sizes.at(-1)];
  const growth = of(large, "goodbyesMs") / of(small, "goodbyesMs");
  const periodsPerSecond = 1000 / lanMembership.probeIntervalMs;
  const speeds = scales.filter((one) => one.members === speedSize).map(({ speed }) => speed);
  return [
    {
      name: "load a member, most over least",
      unit: "x",
      samples: [Math.max(...loads) / Math.min(...loads)],
      goal: 1.2,
    },
    {
      name: "packets a member sends a probe interval",
      unit: "",
      samples: scales.map(({ packetsPerSecond }) => packetsPerSecond / periodsPerSecond),
      // Das, Gupta, Motivala, DSN 2002, section 5: as many received, and the same up to 55 members.
      peer: { name: "SWIM's paper", samples: [2] },
    },
    {
      // Growth with log N would be log(5000) / log(100) = 1.85. A fifth more is allowed.
      name: `goodbye known, ${large} over ${small} members`,
      unit: "x",
      samples: [growth],
      goal: (1.2 * Math.log(large)) / Math.log(small),
    },
    {
      name: `core time a simulated second, ${speedSize} members`,
      unit: "ms",
      samples: speeds.map((speed) => 1000 / speed),
      goal: 100,
    },
    {
      name: `death known to all, ${small} members`,
      unit: "ms",
      samples: [of(small, "fullMs")],
      // Its state machine in a discrete-event model: SuspicionMult 4, 128 members, 1 to 16 of them
      // dead at once.
      peer: { name: "memberlist's, modelled", samples: [10_680] },
    },
    {
      name: `death known to all, ${large} members`,
      unit: "ms",
      samples: [of(large, "fullMs")],
      // suspicionTimeout in its util.go, SuspicionMult 4 and ProbeInterval 1 s (DefaultLANConfig);
      // until it suspects comes before that.
      peer: { name: "memberlist's shortest suspicion", samples: [4 * Math.log10(large) * 1000] },
    },
  ];
}
