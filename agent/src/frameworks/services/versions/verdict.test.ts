import { serviceSpec } from "../../../../test/samples/specs";
import { InstanceCounts } from "../state/instance-counts";
import { Service } from "../state/service-state";
import { judge } from "./verdict";

it.each([
  { unplaced: true, mostMs: 60_000, why: "no node takes its next instance" },
  { unplaced: false, mostMs: 300_000, why: "no further instance became healthy within 5 min" },
])("a version is bad after $mostMs ms if $why", ({ unplaced, mostMs, why }) => {
  const progress = { ready: 0, waits: false, atMs: 1000 };
  const service = new Service(serviceSpec("web"));
  service.progress = progress;
  service.search.unplaced = unplaced;
  const counts = new InstanceCounts(service.version, { draining: new Set(), reprieved: new Set() });
  const judged = { service, standing: { wanted: 1, isWhole: false }, canary: undefined };
  const againMs = progress.atMs + mostMs;
  expect(judge(judged, counts, { nowMs: againMs - 1, wallMs: 0 })).toEqual({
    kind: "open",
    againMs,
  });
  expect(judge(judged, counts, { nowMs: againMs, wallMs: 0 })).toEqual({
    kind: "bad",
    why: expect.stringContaining(why) as string,
  });
});
