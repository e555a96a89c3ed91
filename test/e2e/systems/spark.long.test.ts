/** Spark on five hosts: alone and with ZooKeeper, its pages and secrets, and an update under a job. */
import { Resolver } from "node:dns/promises";
import { Duration, Size } from "@covey/constructs";
import type { Cluster, Spark, SparkProps } from "@covey/constructs";
import type { CommandResult } from "../../../scripts/command";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { Gates } from "./spark-gates";
import {
  expectSums,
  frontPlacement,
  mapTasks,
  report,
  sparkIn,
  squaresOn,
  patience,
} from "./spark-lab";

jest.setTimeout(900_000);

const place = new LabCluster({ memory: Size.gibibytes(8) });
const { lab } = place;
const gates = new Gates();
const webPassword = 'it\'s "a" pass:word ü';
const { runJob, runningTasks, get, front, masterPage, aliveWorkers } = sparkIn(place, webPassword);
const images = { spark: "", zookeeper: "", haproxy: "" };

/** The program's present settings. Each test changes a part of them. */
const wanted = {
  // A test delays the master's connection to the worker, which must not end that worker.
  spark: { workers: 1, webPassword, conf: { "spark.worker.timeout": "240" } } as SparkProps,
  hasZooKeeper: false,
};

function program(cluster: Cluster): void {
  const zookeeper = wanted.hasZooKeeper && {
    zookeeper: cluster.addZooKeeper("zk", {
      image: place.image(images.zookeeper),
      readOnlyRoot: true,
      size: Size.mebibytes(300),
      form: "directory",
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
    }),
  };
  const spark = cluster.addSpark("spark", {
    image: place.image(images.spark),
    masterReadOnlyRoot: true,
    ...zookeeper,
    ...wanted.spark,
  });
  cluster.addLoadBalancer("front", {
    image: place.image(images.haproxy),
    ...frontPlacement,
    listeners: [{ port: 80, service: spark.webPage }],
  });
  addJobs(cluster, spark);
}

function addJobs(cluster: Cluster, spark: Spark): void {
  const squares = squaresOn("h5");
  cluster.addJob("squares", spark.submit(squares));
  cluster.addJob(
    "pi",
    spark.submit({
      application: "local:///opt/spark/examples/src/main/python/pi.py",
      cores: 1,
    }),
  );
  const withoutSecret = { "spark.authenticate": "false", "spark.network.crypto.enabled": "false" };
  cluster.addJob("stranger", spark.submit({ ...squares, conf: withoutSecret }));
}

async function deploy(change: SparkProps = {}): Promise<void> {
  wanted.spark = { ...wanted.spark, ...change };
  place.write(program);
  // An update with a failover can outlast the deadline of `apply`.
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

function resolver(): Resolver {
  const dns = new Resolver({ timeout: 500, tries: 1 });
  dns.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return dns;
}

async function hostsOf(service: string): Promise<string[]> {
  const addresses = await resolver().resolve4(`${service}.service.consul`);
  return lab.hosts.filter((one) => addresses.includes(one.address)).map(({ name }) => name);
}

/** During `work`, new connections to the worker wait. The worker's own connections get through. */
async function whileWorkerAcceptsNothing(work: () => Promise<unknown>): Promise<void> {
  const [worker] = await runningTasks("spark-worker");
  const host = lab.host(worker?.node ?? "");
  const port = worker?.ports.find(({ name }) => name === "rpc")?.hostPort;
  const rule = `INPUT -p tcp --syn --dport ${port} -j DROP`;
  await host.shell(`iptables -w 5 -I ${rule}`);
  try {
    await work();
  } finally {
    await host.shell(`iptables -w 5 -D ${rule}`);
  }
}

async function expectEmptyPlan(): Promise<void> {
  expectDone(await place.project.plan());
}

beforeAll(async () => {
  images.spark = await ensureSparkImage(() => undefined);
  images.zookeeper = await ensureZooKeeperImage(() => undefined);
  images.haproxy = await ensureHaproxyImage(() => undefined);
  await place.up(5, Object.values(images));
  await gates.listen(lab.plan.machine);
});
afterAll(async () => {
  gates.stop();
  await place.down();
});

describe("without ZooKeeper", () => {
  let stranger: Promise<CommandResult>;

  it("is deployed with one master and one worker, and runs Spark's own example", async () => {
    await deploy();
    await expectEmptyPlan();
    // It takes a minute to give up, so a later test waits for it.
    stranger = runJob("stranger");
    const { code, stdout } = await runJob("pi");
    expect(stdout).toMatch(/Pi is roughly 3\.1/);
    expect(code).toBe(0);
  });

  describe("while an application runs", () => {
    let running: Promise<CommandResult>;

    beforeAll(async () => {
      gates.reset("squaring", "between");
      running = runJob("squares", "--env", "EXIT_CODE=7", "--", gates.url);
      await gates.reached("squaring");
    });

    it("shows the pages of master, worker and application through one listener", async () => {
      const { workers, activeapps } = await masterPage();
      const pages = {
        "/": "Spark Master at spark://",
        [`/proxy/${workers[0]?.id}/`]: "Spark Worker at",
        [`/proxy/${activeapps[0]?.id}/jobs/`]: "Active Jobs",
      };
      for (const [path, text] of Object.entries(pages))
        expect(await (await get(front() + path)).text()).toContain(text);
    });

    it("serves metrics at the addresses that DNS gives to Prometheus", async () => {
      const metrics = {
        spark: 'metrics_master_aliveWorkers_Value{type="gauges"} 1',
        "spark-worker": 'metrics_worker_coresUsed_Value{type="gauges"} 1',
      };
      for (const [service, line] of Object.entries(metrics)) {
        const [record] = await resolver().resolveSrv(`${service}.service.consul`);
        const [address] = await resolver().resolve4(record?.name ?? "");
        const answer = await get(`http://${address}:${record?.port}/metrics/prometheus/`);
        expect(await answer.text()).toContain(line);
      }
      const [application] = (await masterPage()).activeapps;
      const path = `/proxy/${application?.id}/metrics/executors/prometheus/`;
      expect(await (await get(front() + path)).text()).toContain("executor_activeTasks");
    });

    it("answers HTTP on no port without the password", async () => {
      const statuses: number[] = [];
      for (const host of lab.hosts) {
        const listening = await host.shell(
          "ss --no-header --listening --tcp --numeric --processes",
        );
        const ofJava = listening.split("\n").filter((line) => line.includes('"java"'));
        const ports = ofJava.map((line) => /:(\d+) /.exec(line)?.[1]);
        for (const port of ports) {
          const answer = await get(`http://${host.address}:${port}/`, "wrong").catch(() => {
            // Spark's own protocol, or a port on the loopback address.
          });
          if (answer) statuses.push(answer.status);
        }
      }
      // The stranger's driver has a page, too, until it gives up.
      expect(statuses.length).toBeGreaterThanOrEqual(3);
      expect(new Set(statuses)).toEqual(new Set([401]));
      expect((await fetch(front())).status).toBe(401);
    });

    it("has its credentials in no command line and no log", async () => {
      const [worker] = await runningTasks("spark-worker");
      const secret = await place.covey(
        "exec",
        worker?.id ?? "",
        "cat",
        "/run/secrets/spark-secret",
      );
      expect(secret).toMatch(/^[0-9a-f]{64}$/);
      const commands = await Promise.all(lab.hosts.map((host) => host.shell("ps -eww -o args")));
      const logs = ["spark", "spark-worker", "squares"].map((name) => place.covey("logs", name));
      const seen = [...commands, ...(await Promise.all(logs))].join("\n");
      expect(seen).toContain("CoarseGrainedExecutorBackend");
      expect(seen).not.toContain(secret);
      expect(seen).not.toContain(webPassword);
    });

    it("refuses an application without the secret", async () => {
      const { code, stdout, stderr } = await stranger;
      expect(stdout + stderr).toContain("All masters are unresponsive");
      expect(code).not.toBe(0);
      const { activeapps, completedapps } = await masterPage();
      expect([...activeapps, ...completedapps].map(({ name }) => name)).toEqual([
        "squares",
        "PythonPi",
      ]);
    });

    it("keeps the executor of a worker that registers before a new master has asked it", async () => {
      await whileWorkerAcceptsNothing(async () => {
        const [former] = await runningTasks("spark");
        await place.covey("restart", "spark");
        const { id } = await waitFor("the next master", patience, async () =>
          (await runningTasks("spark")).find((task) => task.id !== former?.id),
        );
        await waitFor("the worker's registration", patience, async () => {
          const recovery = (await place.covey("logs", id)).split("elected leader")[1] ?? "";
          return /Registering worker|ignoring its registration/.test(recovery);
        });
      });
      await waitFor(
        "the new master to know the application",
        patience,
        async () => (await masterPage()).activeapps.length === 1,
      );
      gates.open("squaring");
      await gates.reached("between");
      expect(gates.arrivals("squaring")).toHaveLength(mapTasks);
    });

    it("hands the data of the only worker to its successor, and passes on the exit code", async () => {
      const before = gates.arrivals("squaring").length;
      const [former] = await aliveWorkers(1);
      await place.covey("restart", "spark-worker");
      await waitFor("the former worker's end", patience, async () =>
        (await masterPage()).workers.find(({ id, state }) => id === former?.id && state === "DEAD"),
      );
      gates.open("between");
      expectSums(await running, 7);
      expect(gates.arrivals("squaring")).toHaveLength(before);
    });
  });
});

describe("with ZooKeeper", () => {
  it("grows to three masters and two workers", async () => {
    wanted.hasZooKeeper = true;
    await deploy({ workers: 2, conf: {} });
    await aliveWorkers(2);
    expect(await hostsOf("spark")).toHaveLength(3);
    expect(await hostsOf("spark--leader")).toHaveLength(1);
    await expectEmptyPlan();
  });

  it("replaces all masters and workers under an application, which computes nothing twice", async () => {
    gates.reset("between");
    const running = runJob("squares", "--", gates.url);
    await gates.reached("between");
    const services = ["spark", "spark-worker"];
    const tasks = async () => (await Promise.all(services.map(runningTasks))).flat();
    const before = (await tasks()).map(({ id }) => id);
    const startedMs = performance.now();
    await deploy({ conf: { "spark.deploy.retainedApplications": "50" } });
    report("update done", startedMs);
    expect((await tasks()).filter(({ id }) => before.includes(id))).toEqual([]);
    gates.open("between");
    expectSums(await running);
    expect(gates.arrivals("squaring")).toHaveLength(mapTasks);
  });

  it("grows to a worker on every node, without a restart of the others", async () => {
    const before = await aliveWorkers(2);
    await deploy({ workers: "everywhere" });
    const after = await aliveWorkers(5);
    expect(after.map(({ id }) => id)).toEqual(expect.arrayContaining(before.map(({ id }) => id)));
  });

  it("shrinks to one master and one worker", async () => {
    await deploy({ masters: 1, workers: 1 });
    // A surplus master does not stop while another one recovers.
    await waitFor("one master", patience, async () => (await hostsOf("spark")).length === 1);
    await aliveWorkers(1);
    expectSums(await runJob("squares"));
  });
});

it("leaves nothing behind", async () => {
  expectDone(await place.project.destroy());
  for (const host of lab.hosts) {
    expect(await host.shell("find /var/lib/covey -mindepth 3")).toBe("");
    expect(await host.shell("docker ps --all --quiet")).toBe("");
  }
});
