/** One pool on five hosts: Spark and YARN grow into idle nodes, and give them back to a shop. */
import { join } from "node:path";
import { Constraint, Duration, File, Health, Load, Size } from "@covey/constructs";
import type { Cluster } from "@covey/constructs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { ask } from "../traffic";
import { HadoopLab } from "./hadoop-lab";
import { PoolWatch, report, patience } from "./pool-lab";
import { expectSums, lightJava, sparkIn } from "./spark-lab";

jest.setTimeout(900_000);

const place = new HadoopLab();
const pool = new PoolWatch(place);
const { runJob } = sparkIn(place, "");
const onFirst = [Constraint.cluster("node", "h1")];
const onOthers = [Constraint.unlike("node", "h1")];
const examples = "/opt/hadoop/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.4.2.jar";
const images = { spark: "", haproxy: "" };

/** A node has room for one instance of the shop, or for one worker. */
const slot = { memory: Size.mebibytes(4500), constraints: onOthers };

function shopAndSpark(cluster: Cluster, max: number): void {
  const shop = cluster.addService("shop", {
    ...slot,
    image: place.image(demoImage),
    command: ["sh", "-c", "hostname > /www/index.html; exec httpd -f -p 80 -h /www"],
    port: 80,
    health: Health.tcp(),
    scale: { min: 1, max, on: Load.requests(14), downAfter: Duration.seconds(20) },
  });
  const listeners = [{ port: 80, service: shop }];
  cluster.addLoadBalancer("front", {
    image: place.image(images.haproxy),
    constraints: onFirst,
    listeners,
  });
  const spark = cluster.addSpark("spark", {
    ...slot,
    image: place.image(images.spark),
    cpus: 2,
    workers: { min: 0, max: 4 },
    masterConstraints: onFirst,
    conf: lightJava,
  });
  const application = "/opt/jobs/rounds.py";
  const files = { [application]: File.from(join(__dirname, "spark-rounds.py")) };
  cluster.addJob(
    "rounds",
    spark.submit({ application, files, constraints: onFirst, container: { cpuHardLimit: false } }),
  );
}

function hadoop(cluster: Cluster): void {
  const storage = place.addHdfs(cluster, {
    nameNodes: { constraints: onFirst },
    dataNodes: { members: 2, constraints: onOthers },
    replication: 2,
  });
  const yarn = cluster.addYarn("yarn", {
    storage,
    nodeManagers: { min: 0, max: 2 },
    cpus: 2,
    memory: Size.gibibytes(2),
    taskMemory: Size.mebibytes(512),
    applicationMasterMemory: Size.mebibytes(768),
    masterMemory: Size.gibibytes(1),
    constraints: onOthers,
    masterConstraints: onFirst,
  });
  cluster.addJob(
    "pi",
    yarn.submit({ jar: examples, args: ["pi", "4", "1000"], constraints: onFirst }),
  );
}

/** Requests at a steady rate, whatever the answers take. */
const customers = {
  failures: [] as string[],
  answered: 0,
  timer: undefined as NodeJS.Timeout | undefined,
  send(perSecond: number): void {
    clearInterval(this.timer);
    if (perSecond === 0) return;
    this.timer = setInterval(() => {
      ask({ host: place.lab.host("h1").address, port: 80 }).then(
        ({ status }) => (status === 200 ? this.answered++ : this.failures.push(`${status}`)),
        (error: unknown) => this.failures.push(String(error)),
      );
    }, 1000 / perSecond);
  },
};

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.haproxy = await ensureHaproxyImage(() => undefined);
  await place.start([images.spark, images.haproxy]);
  place.options = { ...place.options, isStranger: false, survives: 0 };
});
afterAll(async () => {
  customers.send(0);
  await place.down();
});

it(
  "deploys a Spark without workers, and a shop at its min",
  pool.watched(async () => {
    expectDone(await place.deploy((cluster) => shopAndSpark(cluster, 3)));
    await pool.has("shop", 1);
    await waitFor(
      "Spark's report",
      patience,
      async () => (await pool.view("spark-worker"))?.scale?.load,
    );
    expect(await pool.view("spark-worker")).toMatchObject({
      running: 0,
      phase: "running",
      scale: { load: 0 },
    });
  }),
);

it(
  "takes Spark's workers for the shop's peak, and gives them back",
  pool.watched(async () => {
    customers.send(8);
    const running = runJob("rounds");
    await pool.has("spark-worker", 3);
    const tasks = await place.covey.json("tasks");
    const driver = tasks.find(({ id }) => id.startsWith("rounds."))?.id ?? "";
    await waitFor("a round", patience, async () =>
      (await place.covey("logs", driver)).includes("sums:"),
    );
    const roseMs = performance.now();
    customers.send(40);
    const consul = `http://${place.lab.host("h1").address}:8500/v1/health/service/shop?passing`;
    await waitFor(
      { what: "a second instance", deadlineMs: 120_000, everyMs: 200 },
      async () => ((await (await fetch(consul)).json()) as unknown[]).length > 1,
    );
    report(
      `the first new instance is ready ${((performance.now() - roseMs) / 1000).toFixed(1)} s after the load rose`,
    );
    await pool.has("shop", 3);
    expect(await pool.has("spark-worker", 1)).toMatchObject({
      failures: 0,
      scale: { takenBack: 2 },
    });
    expect(await place.covey("why", "shop")).toMatch(/it wants 3: a load of \d+ requests a second/);

    expectDone(await place.project.plan());
    expectDone(await place.deploy((cluster) => shopAndSpark(cluster, 4)));
    expect(await pool.view("shop")).toMatchObject({ healthy: 3 });

    customers.send(8);
    await pool.has("shop", 1);
    await pool.has("spark-worker", 3);
    await place.covey("exec", driver, "touch", "/tmp/enough");
    const result = await running;
    expectSums(result);
    expect(new Set(result.stdout.match(/^sums:.*/gm)).size).toBe(1);
    expect(customers.failures).toEqual([]);
    report(`${customers.answered} requests were answered`);
  }),
);

it(
  "holds no worker for an idle Spark",
  pool.watched(async () => {
    customers.send(0);
    await pool.has("spark-worker", 0);
    expect(await pool.problems()).toEqual([]);
  }),
);

it(
  "starts NodeManagers for a job, and holds none for an idle YARN",
  pool.watched(async () => {
    expectDone(await place.deploy(hadoop));
    await pool.has("yarn-nodemanager", 0);
    const { code, stdout, stderr } = await runJob("pi");
    expect([code, stdout + stderr]).toEqual([
      0,
      expect.stringContaining("Estimated value of Pi is 3.14"),
    ]);
    await pool.has("yarn-nodemanager", 0);
    expect(await pool.problems()).toEqual([]);
  }),
);
