import { TerraformVariable, type TerraformStack } from "cdktf";
import { running, synthesized, type Resource } from "../../../test/synthesized";
import { Constraint, Schedule, Size } from "../../index";
import type { Cluster, SparkApplication, SparkProps } from "../../index";

function withJob(props: SparkProps, application: Partial<SparkApplication> = {}) {
  const find = synthesized((cluster) => {
    const spark = cluster.addSpark("spark", props);
    cluster.addJob("count", spark.submit({ application: "/count.py", ...application }));
  });
  return {
    masters: find("service", "spark"),
    workers: find("service", "spark-worker"),
    job: find("job", "count"),
  };
}

function withZooKeeper(props: SparkProps) {
  return synthesized((cluster) => {
    const spark = cluster.addSpark("spark", { zookeeper: cluster.addZooKeeper("zk"), ...props });
    cluster.addJob("count", spark.submit({ application: "/count.py" }));
  });
}

const settingsOf = ({ env }: Resource): string[] => env["SPARK_SETTINGS"]?.split("\n") ?? [];
const pathsOf = ({ files }: Resource): string[] =>
  (files as { path: string }[]).map(({ path }) => path);

describe("Spark", () => {
  it("has one master that recovers from its volume, unless it has ZooKeeper", () => {
    const { masters, workers } = withJob({});
    expect(masters).toMatchObject({ instances: 1, shared_ports: [8080, 7077] });
    expect(settingsOf(masters)).toContain("spark.deploy.recoveryDirectory=/var/lib/spark/recovery");
    expect(settingsOf(masters).join()).not.toContain("zookeeper");
    expect(workers).toMatchObject({ instances: 2, update: { at_once: 1 } });
  });

  it("has three masters with ZooKeeper, which alone get its login and follow its deploy", () => {
    const find = withZooKeeper({ workers: "everywhere" });
    const masters = find("service", "spark");
    const workers = find("service", "spark-worker");
    expect(find("volume", "spark")).toMatchObject({ members: 3 });
    expect(masters.depends_on).toContainEqual(expect.stringContaining("service-zk"));
    expect(masters.secrets).toHaveProperty(["zookeeper-jaas.conf"]);
    expect(settingsOf(masters)).toContainEqual(expect.stringMatching(/zookeeper\.url=zk--0\./));
    expect(workers).toMatchObject({ everywhere: true });
    expect(workers.depends_on).toContainEqual(expect.stringContaining("service-spark_"));
    expect(Object.keys(workers.secrets).sort()).toEqual(["spark-secret", "spark-web-password"]);
  });

  it("changes nothing but the counts when it grows", () => {
    const small = withZooKeeper({ masters: 3, workers: 2 });
    const large = withZooKeeper({ masters: 5, workers: 9 });
    expect(large("service", "spark")).toEqual({ ...small("service", "spark"), instances: 5 });
    expect(large("service", "spark-worker")).toEqual({
      ...small("service", "spark-worker"),
      instances: 9,
    });
    expect(large("job", "count")).toEqual(small("job", "count"));
  });

  it("has its credentials only among the secrets", () => {
    for (const { secrets, ...rest } of Object.values(withJob({ webPassword: "open sesame" }))) {
      expect(secrets["spark-secret"]).toContain("sha256");
      expect(secrets["spark-web-password"]).toBe("open sesame");
      expect(JSON.stringify(rest)).not.toMatch(/sha256|open sesame/);
    }
  });

  it("places masters by their own constraints, or else by the workers'", () => {
    const constraints = [Constraint.like("kind", "spot")];
    const masterConstraints = [Constraint.like("kind", "steady")];
    expect(withJob({ constraints }).masters).toMatchObject({ constraints: [{ value: "spot" }] });
    expect(withJob({ constraints, masterConstraints })).toMatchObject({
      masters: { constraints: [{ value: "steady" }] },
      workers: { constraints: [{ value: "spot" }] },
    });
  });

  it("offers whole cores, and the memory that Java and Python leave", () => {
    const { workers, job } = withJob({ cpus: 2.5, memory: Size.gibibytes(4) });
    expect(workers.env).toMatchObject({ SPARK_WORKER_CORES: "3", SPARK_WORKER_MEMORY: "2688m" });
    expect(settingsOf(job)).toEqual(
      expect.arrayContaining(["spark.executor.cores=3", "spark.executor.memory=2688m"]),
    );
  });

  it("leaves the arithmetic to Terraform if sizes are known only later", () => {
    const find = synthesized((cluster, stack) => {
      const size = new TerraformVariable(stack, "size", {}).numberValue;
      const props = { workers: size, cpus: size, memory: Size.mebibytes(size), port: size };
      const spark = cluster.addSpark("spark", props);
      cluster.addJob("count", spark.submit({ application: "/count.py", cores: size }));
    });
    expect(find("service", "spark-worker").env).toMatchObject({
      SPARK_RPC_PORT: "${var.size}",
      SPARK_WORKER_CORES: "${ceil(var.size)}",
      SPARK_WORKER_MEMORY: "${floor(((var.size - 512) * 0.75))}m",
    });
    expect(settingsOf(find("job", "count"))).toContain("spark.cores.max=${var.size}");
  });

  it.each<[SparkProps, string]>([
    [{ masters: 3 }, "masters is 3, but without ZooKeeper each of them would lead"],
    [{ masters: 0 }, "masters is 0, must be a whole number, 1 or more"],
    [{ workers: 1.5 }, "workers is 1.5, must be a whole number, 0 or more"],
    [
      { workers: "all" as never },
      `workers is 'all', must be a number, { min, max } or "everywhere"`,
    ],
    [{ memory: Size.gibibytes(1) }, "memory is 1 GiB, but a worker of Spark needs 1280 MiB"],
    [{ masterMemory: Size.mebibytes(256) }, "masterMemory is 256 MiB, but a master"],
    [{ webPassword: "" }, "webPassword is empty"],
    [{ conf: { "fs.defaultFS": "x" } }, "conf has 'fs.defaultFS', but a property of Spark begins"],
    [{ conf: { "spark.authenticate.secret": "x" } }, "conf has 'spark.authenticate.secret', which"],
  ])("refuses %j", (props, message) => {
    expect(() => withJob(props)).toThrow(`Spark 'spark': ${message}`);
  });

  it("gives each container only the programs that it runs", () => {
    const { masters, workers, job } = withJob({});
    const common = ["DeadHosts.java", "WebLogin.java", "common.sh", "prepare.sh", "known-spark.sh"];
    const only = (...own: string[]) => [...common, ...own].map((name) => `/program/${name}`).sort();
    expect(pathsOf(masters)).toEqual(
      only(
        "start.sh",
        "health.sh",
        "leads.sh",
        "load.sh",
        "may-stop.sh",
        "Recovery.java",
        "EarlyRegistrations.java",
        "supervise",
      ),
    );
    const ofApplications = ["find-masters.sh", "ApplicationWatch.java"];
    expect(pathsOf(workers)).toEqual(
      only("worker.sh", "worker-health.sh", "executor/bin/java", ...ofApplications),
    );
    expect(workers["files"]).toContainEqual(
      expect.objectContaining({ path: "/program/executor/bin/java", mode: "755" }),
    );
    expect(pathsOf(job)).toEqual(only("driver.sh", ...ofApplications));
  });

  it.each([
    { cpus: 1, gibibytes: 8, executors: 1 },
    { cpus: 4, gibibytes: 2, executors: 2 },
    { cpus: 64, gibibytes: 256, executors: 30 },
  ])("declares the ports of drivers, and of the executors that fit in %j", (size) => {
    const { workers, job } = withJob({ cpus: size.cpus, memory: Size.gibibytes(size.gibibytes) });
    const namesOf = ({ ports }: Resource) => (ports as { name: string }[]).map(({ name }) => name);
    expect(namesOf(job)).toEqual(["driver", "blocks", "web"]);
    const executors = Array.from({ length: size.executors }, (_, index) => `executor-${index}`);
    expect(namesOf(workers)).toEqual(["web", "rpc", ...executors]);
  });

  it("asks a master before it stops, and updates the leader last", () => {
    const { masters, workers } = withJob({ masterReadOnlyRoot: true });
    expect(masters).toMatchObject({
      may_stop: { command: ["bash", "/program/may-stop.sh"] },
      last: "leader",
      container: { read_only_root: true },
    });
    expect(workers["container"]).not.toHaveProperty("read_only_root");
  });
});

describe("an application of Spark", () => {
  it("is a job with the application's words, and all else that a job can have", () => {
    const { job } = withJob(
      { image: "own-spark:1" },
      {
        application: "local:///jobs.jar",
        mainClass: "org.example.Count",
        args: ["--day", "a b"],
        schedule: Schedule.cron("0 3 * * *", "Asia/Shanghai"),
        env: { MODE: "full" },
        secrets: { key: "value" },
        container: { workdir: "/tmp" },
      },
    );
    expect(job).toMatchObject({
      image: "own-spark:1",
      command: ["--class", "org.example.Count", "local:///jobs.jar", "--day", "a b"],
      schedule: "0 3 * * *",
      env: { MODE: "full", SPARK_WORKERS: expect.stringContaining("${covey_service.") as string },
      container: { workdir: "/tmp", entrypoint: ["bash", "/program/driver.sh"] },
    });
    expect(Object.keys(job.secrets).sort()).toEqual(["key", "spark-secret", "spark-web-password"]);
  });

  it("has its own files beside the driver's program", () => {
    const { job } = withJob({}, { files: { "/count.py": "print(1)" } });
    expect(pathsOf(job)).toEqual(expect.arrayContaining(["/count.py", "/program/driver.sh"]));
  });

  it("is refused if files beside the result of submit drop the driver's program", () => {
    let declared!: TerraformStack;
    synthesized((cluster, stack) => {
      declared = stack;
      const job = cluster.addSpark("spark").submit({ application: "/count.py" });
      cluster.addSpark("other");
      const files = { "/count.py": "print(1)" };
      cluster.addJob("lost", { ...job, files });
      cluster.addJob("merged", { ...job, files: { ...job.files, ...files } });
    });
    expect(declared.node.findAll().flatMap(({ node }) => node.validate())).toEqual([
      expect.stringMatching(/^Spark 'spark': job 'lost' sets files .* pass them to submit/),
    ]);
  });

  it("puts its conf over Spark's, and that over the defaults", () => {
    const { job } = withJob(
      { conf: { "spark.log.level": "INFO", "spark.task.maxFailures": "8" } },
      { conf: { "spark.task.maxFailures": "2" } },
    );
    expect(settingsOf(job).filter((line) => /log\.level|maxFailures/.test(line))).toEqual([
      "spark.log.level=INFO",
      "spark.task.maxFailures=2",
    ]);
  });

  it("fetches packages into a folder that its user may write", () => {
    const conf = { "spark.jars.packages": "org.postgresql:postgresql:42.7.4" };
    for (const { job } of [withJob({ conf }, {}), withJob({}, { conf })])
      expect(settingsOf(job)).toContain("spark.jars.ivy=/tmp/ivy");
    expect(settingsOf(withJob({}, {}).job).join()).not.toContain("ivy");
  });

  it("keeps each value of conf on its line", () => {
    const { job } = withJob({}, { conf: { "spark.app.name": "a\\b\nspark.authenticate=false" } });
    expect(settingsOf(job)).toContain("spark.app.name=a\\\\b\\nspark.authenticate=false");
  });

  it.each<[Partial<SparkApplication>, string]>([
    [{ application: "--verbose" }, "application must be a Python file or a jar"],
    [{ executorCores: 3 }, "executorCores is 3, but a worker has 2"],
    [{ executorMemory: Size.gibibytes(2) }, "is 2048 MiB, but a worker offers 1152 MiB"],
    [{ executorMemory: Size.mebibytes(256) }, "is 256 MiB, must be 512 MiB or more"],
    [{ cores: 1 }, "cores is 1, but one executor takes 2"],
    [{ memory: Size.mebibytes(512) }, "memory is 512 MiB, but a driver of Spark needs 1024 MiB"],
    [{ conf: { "spark.executor.memory": "8g" } }, "set executorMemory of submit"],
  ])("is refused with %j", (application, message) => {
    expect(() => withJob({ cpus: 2 }, application)).toThrow(message);
  });
});

describe("Spark with storage", () => {
  function onHdfs(props: SparkProps = {}, application: Partial<SparkApplication> = {}) {
    const declare = (cluster: Cluster): void => {
      const storage = cluster.addHdfs("data", { dataNodes: { members: 5 } });
      const spark = cluster.addSpark("spark", { storage, ...props });
      cluster.addJob("count", spark.submit({ application: "hdfs:///count.py", ...application }));
    };
    const find = synthesized(declare, { firewall: true });
    return {
      masters: find("service", "spark"),
      workers: find("service", "spark-worker"),
      history: find("service", "spark-history"),
      job: find("job", "count"),
    };
  }

  it("has a worker for each DataNode, near it and deployed after it", () => {
    const { workers } = onHdfs();
    expect(workers).toMatchObject({
      instances: 5,
      near: expect.stringContaining("volume-data-datanode") as string,
      env: { HDFS_DATANODES: expect.stringContaining("service-data-datanode") as string },
    });
    expect(onHdfs({ workers: 2 }).workers).toMatchObject({ instances: 2 });
  });

  it("gives Hadoop's files to all but the masters, which stay as they are", () => {
    const { masters, ...clients } = onHdfs();
    for (const client of Object.values(clients)) {
      expect(client.env).toMatchObject({ HADOOP_CONF_DIR: "/etc/hadoop" });
      expect(pathsOf(client)).toContain("/etc/hadoop/hdfs-site.xml");
    }
    expect(running(masters)).toEqual(running(withJob({}).masters));
  });

  it("lets the history server read the event logs of any user, behind the login", () => {
    const { history, job } = onHdfs({}, { env: { HADOOP_USER_NAME: "ada" } });
    const folder = "hdfs://data/spark-events/spark";
    expect(settingsOf(job)).toContain(`spark.eventLog.dir=${folder}`);
    expect(job.env).toMatchObject({
      HADOOP_USER_NAME: "ada",
      SPARK_HISTORY: expect.stringContaining("service-spark-history") as string,
    });
    expect(history.env).toMatchObject({ HADOOP_USER_NAME: "hadoop", SPARK_EVENT_LOGS: folder });
    expect(settingsOf(history)).toEqual(
      expect.arrayContaining([
        `spark.history.fs.logDirectory=${folder}`,
        "spark.ui.filters=WebLogin",
      ]),
    );
  });

  it.each<[SparkProps, string]>([
    [{ storage: "hdfs://data" as never }, "storage must be the result of addHdfs"],
    [{ historyMemory: Size.mebibytes(256) }, "historyMemory is 256 MiB, but a history server"],
  ])("refuses %j", (props, message) => {
    expect(() => onHdfs(props)).toThrow(`Spark 'spark': ${message}`);
  });

  it("has no history page without storage", () => {
    expect(() => synthesized((cluster) => cluster.addSpark("spark").historyPage)).toThrow(
      "Spark 'spark': there is no historyPage",
    );
  });
});
