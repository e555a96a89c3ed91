import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sampleAgentFigures, sampleMasterFigures } from "../../../test/samples/figures";
import { FakeControl } from "../../../test/fakes/control";
import { sampleNode } from "../../../test/samples/views";
import { FakeJobs } from "../../../test/fakes/fake-jobs";
import { sampleJob } from "../../../test/samples/jobs";
import { backupMetrics } from "../../frameworks/backups/metrics";
import { jobMetrics } from "../../frameworks/jobs/metrics";
import { certificateMetrics } from "../../frameworks/certificates/metrics";
import { scaleMetrics } from "../../frameworks/services/scale/metrics";
import { volumeMetrics } from "../../frameworks/volumes/metrics";
import { silentLog } from "../../../test/fakes/silent-log";
import {
  agentSamples,
  masterSamples,
  mesosSnapshot,
  metricDefinitions,
  serviceMetrics,
  serviceSamples,
} from "../../api/metrics/index";
import { problemMetric, problemSamples } from "../../master/problems/metrics";
import { createMetrics } from "./metrics";

const page = readFileSync(join(__dirname, "../../../../docs/reference/metrics.md"), "utf8");
const jobs = new FakeJobs();
jobs.views = [{ ...sampleJob("nightly"), nextMs: [1000], lastSuccessMs: 1000 }];
const volume = {
  spec: { name: "data", sizeMiB: 2, backup: {} },
  members: [{ member: 0, usedMiB: 1, standby: { copy: { atMs: 1000 }, everyMs: 1000 } }],
  lastRestore: { atMs: 1000, tookMs: 1000 },
  drill: {},
};
const certificate = { domains: ["shop.test"], notAfterMs: 1000, problem: "no", delivered: true };
const scaled = { spec: { name: "shop" }, scale: { load: 1, wish: 1, cause: "load", takenBack: 0 } };
const control = new FakeControl();
control.nodeViews = [{ ...sampleNode("n1"), status: "dead" }];
const samples = [
  ...[...problemSamples(control.control(), [])].filter((sample) => sample !== undefined),
  ...agentSamples(sampleAgentFigures()),
  ...serviceSamples([
    {
      service: "shop",
      cpuMs: 0,
      memMiB: 1,
      restarts: 0,
      requests: { errors: 0, totalMs: 1, buckets: [1] },
    },
  ]),
  ...masterSamples(sampleMasterFigures()),
  ...certificateMetrics.samples({
    certificateProblems: () => [],
    certificates: () => [{ service: "front", ...certificate }],
  }),
  ...backupMetrics.samples(control as never),
  ...jobMetrics.samples(jobs),
  ...scaleMetrics.samples({ scaledServices: () => [scaled] } as never),
  ...volumeMetrics.samples({ volumes: () => [volume] } as never),
];

/** The rows that describe metrics: name, type, and the text of the next column. */
const described = page.split("\n").flatMap((line) => {
  const row = /^\| `(\w+)` +\| (gauge|counter|histogram) +\| ([^|]*?) *\|/.exec(line);
  return row ? [{ name: row[1]!, kind: row[2]!, third: row[3]! }] : [];
});

async function exposed(): Promise<string> {
  const metrics = createMetrics({
    definitions: [
      ...metricDefinitions,
      ...serviceMetrics,
      problemMetric,
      ...certificateMetrics.definitions,
      ...backupMetrics.definitions,
      ...jobMetrics.definitions,
      ...scaleMetrics.definitions,
      ...volumeMetrics.definitions,
    ],
    sources: [() => samples],
    log: silentLog,
  });
  metrics.answered({ method: "GET", route: "/v1/nodes", status: 200, seconds: 0.1 });
  return (await metrics.exposition()).text;
}

describe("docs/reference/metrics.md", () => {
  test("describes the metrics there are, each once and of its kind", async () => {
    const found = [...(await exposed()).matchAll(/^# TYPE (\w+) (\w+)$/gm)];
    const there = found.map(([, name = "", kind = ""]) => `${name} ${kind}`).sort();
    expect(described.map(({ name, kind }) => `${name} ${kind}`).sort()).toEqual(there);
  });

  test("says which labels ours have", async () => {
    const text = await exposed();
    for (const { name, third } of described.filter((one) => one.name.startsWith("covey_"))) {
      const sample = new RegExp(`^${name}(?:_count)?(?:\\{(.*)\\})? `, "m").exec(text);
      const labels = [...(sample?.[1] ?? "").matchAll(/(\w+)="/g)].map(([, label]) => label);
      expect([name, labels.join(", ")]).toEqual([name, third]);
    }
  });

  test("names no metric that is not there in what to watch", () => {
    const names = [...page.matchAll(/covey_\w+[a-z]/g)].map(([name]) =>
      name.replace(/_bucket$/, ""),
    );
    const known = new Set(described.map(({ name }) => name));
    expect(
      names.filter((name) => !known.has(name) && !/_$|^covey_(master|job)$/.test(name)),
    ).toEqual([]);
  });

  test("lists Mesos' names that are served, and no others", () => {
    const names = [...page.matchAll(/`(master\/\w+)`/g)].map(([, name]) => name).sort();
    expect(names).toEqual(Object.keys(mesosSnapshot(samples)).sort());
  });
});
