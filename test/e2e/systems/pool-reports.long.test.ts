/** Faults that users have reported of other autoscalers and schedulers, tried on three hosts. */
import { Constraint, Duration, Health, Load, Size } from "@covey/constructs";
import type { Cluster } from "@covey/constructs";
import type { TaskView } from "../../../agent/src/contract/index";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { PoolWatch, patience } from "./pool-lab";

jest.setTimeout(600_000);

const place = new LabCluster();
const pool = new PoolWatch(place);
const serve = "exec busybox httpd -f -p 80 -h /tmp";
const onSecond = [Constraint.cluster("node", "h2")];
const wished = { min: 0, script: serve, version: "1" };

const running = (script: string) => ({
  image: place.image(demoImage),
  command: ["sh", "-c", script],
  killGraceMs: 2000,
});

function program(cluster: Cluster): void {
  // Has no report until a test writes one, also after a move.
  const counter = cluster.addService("counter", { ...running(serve), port: 80 });
  cluster.addService("follower", {
    ...running(wished.script),
    env: { VERSION: wished.version },
    port: 80,
    health: Health.tcp(),
    memory: Size.mebibytes(600),
    scale: {
      min: wished.min,
      max: 20,
      on: Load.from(counter, "/load", 10),
      downAfter: Duration.seconds(10),
    },
  });
  const large = { memory: Size.mebibytes(1500), constraints: onSecond };
  const untilDone = "trap 'exit 0' TERM; until [ -e /tmp/done ]; do busybox sleep 0.2; done";
  cluster.addJob("patient", { ...running(untilDone), ...large, yields: true, mayRepeat: true });
  cluster.addJob("urgent", { ...running("echo served"), ...large });
}

function deploy(change: Partial<typeof wished>): Promise<Outcome> {
  Object.assign(wished, change);
  place.write(program);
  return place.project.start("apply", "-auto-approve").ended;
}

const say = (text: string) =>
  place.covey("exec", "counter", "sh", "-c", `echo '${text}' >/tmp/load`);

async function runningTasks(workload: string): Promise<TaskView[]> {
  const all = await place.covey.json("tasks");
  return all.filter(({ id, state }) => id.startsWith(`${workload}.`) && state === "TASK_RUNNING");
}

const idsOf = (tasks: readonly TaskView[]): string[] => tasks.map(({ id }) => id).sort();

/** The follower's wishes, and its fewest healthy instances, while `work` runs. */
async function during(work: Promise<Outcome>) {
  const [wishes, healthy] = [new Set<number | undefined>(), [] as number[]];
  let outcome: Outcome | undefined;
  void work.then((ended) => (outcome = ended));
  await waitFor({ what: "the deploy", deadlineMs: 400_000, everyMs: 100 }, async () => {
    const view = await pool.view("follower");
    wishes.add(view?.scale?.wish);
    healthy.push(view?.healthy ?? 0);
    return outcome;
  });
  return { outcome: await work, wishes: [...wishes], fewest: Math.min(...healthy) };
}

beforeAll(async () => {
  await place.up(3, [demoImage]);
  expectDone(await deploy({}));
});
afterAll(() => place.down());

it(
  "reaches its min while the source has never answered (kedacore/keda#5009)",
  pool.watched(async () => {
    expectDone(await deploy({ min: 1 }));
    expect(await pool.has("follower", 1)).toMatchObject({ scale: { cause: "silent" } });
    expectDone(await deploy({ min: 0 }));
  }),
);

it(
  "neither shrinks nor grows in an update, and ends the old version (kubernetes#72231, #72775; milvus-operator#458)",
  pool.watched(async () => {
    await say("40");
    await pool.has("follower", 4);
    const { outcome, ...seen } = await during(deploy({ version: "2" }));
    expectDone(outcome);
    expect(seen).toEqual({ wishes: [4], fewest: 4 });
    expect(await pool.has("follower", 4)).toMatchObject({ updated: 4 });
  }),
);

it(
  "keeps its instances when a bad version comes, though its min is 0",
  pool.watched(async () => {
    const { outcome, ...seen } = await during(deploy({ script: "exit 3" }));
    expect(outcome.code).toBe(1);
    expect(seen).toEqual({ wishes: [4], fewest: 4 });
    expectDone(await deploy({ script: serve }));
  }),
);

it(
  "stops the instance that is idle (kubernetes#45509)",
  pool.watched(async () => {
    const [idle, ...busy] = await runningTasks("follower");
    await say(JSON.stringify({ load: 30, idle: [`${idle?.address}:${idle?.ports[0]?.hostPort}`] }));
    await pool.has("follower", 3);
    expect(idsOf(await runningTasks("follower"))).toEqual(idsOf(busy));
  }),
);

it(
  "shrinks after it has wanted more than fits (XciD/k8s-rmq-autoscaler#1)",
  pool.watched(async () => {
    await say("200");
    expect((await pool.has("follower", 9)).scale?.wish).toBe(20);
    await say("0");
    expect((await pool.has("follower", 0)).scale).not.toHaveProperty("short");
  }),
);

it(
  "takes a job's room for another job, and repeats the first though it ended with 0 (nomad#16232, #9890)",
  pool.watched(async () => {
    const attempt = (other?: string) =>
      waitFor("an attempt", patience, async () =>
        (await runningTasks("patient")).find(({ id }) => id !== other),
      );
    const patient = place.covey("run", "patient");
    const first = await attempt();
    expect(await place.covey("run", "urgent")).toContain("served");
    const second = await attempt(first.id);
    // The container may end before it has answered.
    await place.covey("exec", second.id, "sh", "-c", ": >/tmp/done").catch(String);
    await patient;
    const [run] = await place.covey.json("runs", "patient");
    expect([run?.state, run?.attempts.length]).toEqual(["succeeded", 2]);
  }),
);

it(
  "stops nothing when the source is gone and the master's host dies (kedacore/keda#1850, #5490)",
  pool.watched(async () => {
    await say("30");
    await pool.has("follower", 3);
    await place.covey("exec", "counter", "busybox", "rm", "/tmp/load");
    const { name = "" } = (await place.covey.json("status")).master ?? {};
    const others = (await runningTasks("follower")).filter(({ node }) => node !== name);
    await place.lab.host(name).kill();
    await waitFor("the problem of a silent source", patience, async () =>
      (await pool.problems()).find(({ cause }) => cause === "load-silent"),
    );
    expect(idsOf(await runningTasks("follower"))).toEqual(idsOf(others));
    // The new master has never heard of the dead host's instance, so only the load brings it back.
    await say("30");
    await pool.has("follower", 3);
  }),
);
