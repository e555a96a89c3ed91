/** A Spark and its ZooKeeper that the last release has deployed are upgraded while an application runs. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Size } from "@covey/constructs";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { lastRelease } from "../../../scripts/released";
import { LabCluster, type Program } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { Gates } from "./spark-gates";
import { expectSums, lightJava, sparkIn } from "./spark-lab";

jest.setTimeout(900_000);

const place = new LabCluster({ memory: Size.gibibytes(8) });
const gates = new Gates();
const { runJob, runningTasks } = sparkIn(place, "");
const images = { spark: "", zookeeper: "" };

const program: Program = (cluster, covey) => {
  const zookeeper = cluster.addZooKeeper("zk", {
    image: place.image(images.zookeeper),
    members: 1,
    size: covey.Size.mebibytes(300),
    form: "directory",
  });
  const spark = cluster.addSpark("spark", {
    image: place.image(images.spark),
    workers: 2,
    zookeeper,
    conf: lightJava,
  });
  const secrets = { "squares.py": readFileSync(join(__dirname, "spark-squares.py"), "utf8") };
  const application = "/run/secrets/squares.py";
  cluster.addJob("squares", spark.submit({ application, args: ["200000"], secrets }));
};

async function deploy(): Promise<void> {
  place.write(program);
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

async function daemons(): Promise<string[]> {
  const tasks = await Promise.all(["spark", "spark-worker"].map(runningTasks));
  return tasks.flat().map(({ id }) => id);
}

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  await place.up(3, Object.values(images), lastRelease);
  await gates.listen(place.lab.plan.machine);
  await deploy();
});
afterAll(async () => {
  gates.stop();
  await place.down();
});

it("finishes an application that the last release has started, on new masters and workers", async () => {
  gates.reset("between");
  const running = runJob("squares", "--", gates.url);
  await gates.reached("between", 1);
  const before = await daemons();
  await place.use();
  await deploy();
  expect((await daemons()).filter((id) => before.includes(id))).toEqual([]);
  gates.open("between");
  expectSums(await running);
});

it("runs a new application, and plans nothing more", async () => {
  expectSums(await runJob("squares"));
  expectDone(await place.project.plan());
});
