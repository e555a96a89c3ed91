import type { LiveJob, ServiceView } from "../contract";
import { jobCall, serviceCall } from "./calls";
import { linesOfCall } from "./lines";

const workload = { name: "web", image: "shop:7", cpus: 0.5, memMiB: 2048, constraints: [] };
const service = (more: object = {}): ServiceView =>
  ({ spec: { ...workload, instances: 3, ...more } }) as unknown as ServiceView;

it("writes a service as its program has it, with an edit as a difference", () => {
  const lines = linesOfCall(serviceCall(service()), { set: { instances: "5", cpus: "0.5" } });
  expect(lines.map(({ mark, text }) => `${mark ?? ""}|${text}`)).toEqual([
    '|cluster.addService("web", {',
    '|  image: "shop:7",',
    "removed|  instances: 3,",
    "added|  instances: 5,",
    "|  cpus: 0.5,",
    '|  memory: "2GiB",',
    "|  // Other properties stay as they are.",
    "|});",
  ]);
});

it("writes the things of a scope, and the names in their props, as the scope takes them", () => {
  const spec = { ...workload, name: "pr-1-report", scope: "pr-1", after: ["pr-1-load", "clean"] };
  const lines = linesOfCall(jobCall({ spec } as unknown as LiveJob)).map(({ text }) => text);
  expect(lines[0]).toBe('cluster.scope("pr-1").addJob("report", {');
  expect(lines).toContain('  after: ["load", "/clean"],');
});

it("names a property to check even if the call does not list it", () => {
  const lines = linesOfCall(serviceCall(service()), { review: ["image", "env.LEVEL"] });
  expect(lines.filter(({ mark }) => mark === "review").map(({ text }) => text)).toEqual([
    '  image: "shop:7", // Check this.',
    "  // Check env.LEVEL.",
  ]);
});

it("quotes users' text, and leaves the numbers of constraints bare", () => {
  const constraints = [
    { attribute: "rack", operator: "MAX_PER", value: "2" },
    { attribute: "node", operator: "LIKE", value: String.raw`n\d"` },
  ];
  expect(serviceCall(service({ constraints })).properties["constraints"]).toBe(
    String.raw`[Constraint.maxPer("rack", 2), Constraint.like("node", 'n\\d"')]`,
  );
});

it.each([
  [{ schedule: "0 2 * * *", timeZone: "Asia/Tokyo" }, 'Schedule.cron("0 2 * * *", "Asia/Tokyo")'],
  [{ schedule: "R//PT60S" }, 'Schedule.repeat("R//PT60S")'],
])("writes the schedule %j", (when, code) => {
  const job = { spec: { ...workload, ...when } } as unknown as LiveJob;
  expect(jobCall(job).properties["schedule"]).toBe(code);
});
