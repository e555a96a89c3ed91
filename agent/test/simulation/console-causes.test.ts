/** The console takes its headlines and its advice from the data beside the master's sentences. */
import { editsForFailure, editsForRefusals } from "../../../console/src/views/why/advice";
import { jobSchema, toJobSpec } from "../../src/contract/index";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { jobProblems } from "../../src/frameworks/jobs/problems";
import { emptyScene } from "../benches/simulated/plain-scenes";
import { deploy } from "../benches/simulated/scene";

const scene = emptyScene();
const { world } = scene;
const small = { image: "shop:7", cpus: 0.1, memMiB: 64 };
const jobs = () => world.masterControl().commandsOf(jobsFramework);
const why = (service: string) => world.services().why(service);

function briefOf(service: string): string {
  const services = world.services().services();
  return services.find(({ spec }) => spec.name === service)?.brief ?? "";
}

function killAllForMemory(): void {
  for (const node of world.names) {
    const { engine } = world.machine(node);
    for (const { spec, state } of engine.all())
      if (state === "running") engine.exit(spec.id, { exitCode: 137, oomKilled: true });
  }
}

beforeAll(async () => {
  await scene.play(Date.UTC(2026, 0, 1));
  await deploy(world, "ci", { ...small, name: "tall", memMiB: 9000 });
  await deploy(world, "ci", { ...small, name: "wide", cpus: 5 });
  await deploy(world, "ci", { ...small, name: "greedy" });
  for (const job of [{ name: "huge", cpus: 5 }, { name: "hungry" }]) {
    const spec = toJobSpec(jobSchema.parse({ ...small, ...job }), () => "digest");
    await world.settled(jobs().putJob(spec));
    await world.settled(jobs().startRun(job.name, { args: [], env: {} }));
  }
  for (let round = 0; round < 6; round++) {
    await world.advance(5000);
    killAllForMemory();
  }
  await world.advance(500);
});

it("names one node that lacks memory, and suggests the memory that is free", () => {
  expect(briefOf("tall")).toMatch(/^no node .*\. On n\d: needs 9000 MiB of memory, 8192 free$/);
  expect(editsForRefusals(why("tall").refusals)).toEqual({ set: { memory: '"8GiB"' } });
});

it("suggests the processors that are free", () => {
  expect(editsForRefusals(why("wide").refusals)).toEqual({ set: { cpus: "4" } });
});

it("names the last end of a failing service, and suggests twice its memory", () => {
  expect(briefOf("greedy")).toMatch(/^instances end again and again, \d+ so far\. The last, on n/);
  expect(editsForFailure(why("greedy").failures[0]?.reason, 64)).toEqual({
    set: { memoryLimit: '"2GiB"' },
  });
});

it.each([
  ["huge", /^its run waits, because no node/],
  ["hungry", /^its last run failed: .*memory/],
])("leaves the run's id out of the problem of job '%s'", (job, brief) => {
  expect(jobs().job(job).brief).toMatch(brief);
  expect(jobProblems(jobs().job(job))[0]?.brief).toMatch(brief);
});

it("suggests twice the memory limit for a job whose last run the kernel killed", () => {
  expect(editsForFailure(jobs().job("hungry").last?.reason, 64)).toEqual({
    set: { memoryLimit: '"2GiB"' },
  });
});
