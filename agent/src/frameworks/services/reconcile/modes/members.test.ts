import { servicesBench } from "../../../../../test/benches/services-bench";
import { serviceSpec, taskStatus } from "../../../../../test/samples/specs";
import { readStored } from "../../../../model/definition/read";
import { recordFields } from "../../../../model/volume/record";
import { serviceProblems } from "../../views/problems";

const times = { intervalMs: 1000, timeoutMs: 1000, graceMs: 0, maxFailures: 3 };
const web = serviceSpec("web", {
  instances: 3,
  volumes: [{ volume: "data", target: "/data" }],
  readiness: { kind: "command", command: ["ready"], port: "", path: "", ...times },
});

function threeMembers(problem?: string) {
  const bench = servicesBench("n1", "n2", "n3");
  const { scheduler, world, want } = bench;
  const states = ["n1", "n2", "n3"].map((node) => ({
    epoch: 1,
    problem,
    copy: { id: node, node, sizeMiB: 1 },
  }));
  const volume = { name: "data", sizeMiB: 1, members: 3, uid: "1", states };
  scheduler.setVolumes(new Map([["data", readStored(recordFields, volume)]]));
  want(web);
  world.settle();
  const tasks = () => [...world.tasks.values()];
  return {
    ...bench,
    idOf: (member: number) => tasks().find(({ spec }) => spec.member === member)?.spec.id ?? "",
    stopping: () => tasks().flatMap(({ dying, spec }) => (dying ? [spec.member] : [])),
  };
}

it("tells each member the size of its volume", () => {
  const sizes = [...threeMembers().world.tasks.values()].map(
    ({ spec }) => spec.env["COVEY_MEMBER_MIB"],
  );
  expect(sizes).toEqual(["1", "1", "1"]);
});

describe("a service with fewer members", () => {
  it("stops the surplus ones only when the one that stays is ready in the new version", () => {
    const { world, want, idOf, stopping } = threeMembers();
    want({ ...web, instances: 1, env: { MEMBERS: "1" } });
    expect(stopping()).toEqual([0]);
    world.settle().become(idOf(0), "TASK_RUNNING", false).pass(60_000);
    expect(stopping()).toEqual([]);
    world.become(idOf(0), "TASK_RUNNING", true);
    expect(stopping().sort()).toEqual([1, 2]);
  });

  it("stops none while a member that stays is not ready, unless no member is to stay", () => {
    const { world, want, idOf, stopping } = threeMembers();
    world.become(idOf(1), "TASK_RUNNING", false);
    want({ ...web, instances: 2 });
    expect(stopping()).toEqual([]);
    want({ ...web, instances: 0 });
    expect(stopping()).toHaveLength(3);
  });
});

describe("members that run but are not ready", () => {
  it("are named as a problem once that has lasted longer than a failover", () => {
    const { scheduler, world, idOf } = threeMembers();
    const kernel = () => ({ refusals: [], recovering: false, nowMs: world.nowMs });
    const summary = () => scheduler.queries.why("web", kernel())?.summary;
    world.become(idOf(1), "TASK_RUNNING", false).pass(100_000);
    expect(summary()).toBe("2 of 3 instances are ready, the others are starting");
    for (const member of [0, 1, 2]) world.become(idOf(member), "TASK_RUNNING", false);
    world.pass(20_000);
    expect(summary()).toContain(`task ${idOf(1)} on n2 runs, but has not been ready`);
    world.pass(100_000);
    expect(summary()).toBe(
      "0 of 3 instances are ready: 3 instances run, but have not been ready for more than 2 minutes: 'covey logs web' may say why",
    );
    const view = scheduler.queries.view("web", kernel());
    expect(view && serviceProblems(view)).toMatchObject([
      { cause: "not-ready", severity: "error" },
    ]);
  });
});

it.each([
  ["pulling image web:1: 1 of 7 layers", "deploying"],
  ["waits for volume 'data'", "unplaceable"],
])("a member whose volume has a problem, and whose agent says %j, is %s", (message, phase) => {
  const { scheduler, world, idOf } = threeMembers("the agent did not answer");
  world.end(idOf(1), "TASK_FAILED").pass(100);
  const { spec, node } = world.tasks.get(idOf(1))!;
  world.tell({
    kind: "update",
    spec,
    status: taskStatus(spec.id, node, "TASK_STAGING", { message }),
  });
  const kernel = { refusals: [], recovering: false, nowMs: world.nowMs };
  expect(scheduler.queries.view("web", kernel)?.phase).toBe(phase);
});
