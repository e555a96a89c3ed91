import { createHash } from "node:crypto";
import { TerraformVariable, type TerraformStack } from "cdktf";
import { type Resource, running, synthesized } from "../../../../test/synthesized";
import { Duration, Size, type YarnApplication, type YarnProps } from "../../../index";

type Given<T> = T | ((stack: TerraformStack) => T);

const jar = { jar: "/count.jar" };
const streaming = { mapper: "map.sh", input: "/in", output: "/out" };
const mib = (amount: number): Size => Size.mebibytes(amount);

function declared(
  props: Given<Partial<YarnProps>> = {},
  application: Given<YarnApplication> = jar,
  form: "small" | "failover" = "small",
) {
  const find = synthesized(
    (cluster, stack) => {
      const storage = cluster.addHdfs("data", {
        ...(form === "failover" && { zookeeper: cluster.addZooKeeper("zk") }),
        dataNodes: { members: 4 },
      });
      const own = typeof props === "function" ? props(stack) : props;
      const yarn = cluster.addYarn("yarn", { storage, ...own });
      const job = typeof application === "function" ? application(stack) : application;
      cluster.addJob("count", yarn.submit(job));
      cluster.addService("app", { image: "app", env: yarn.clientEnv(), files: yarn.clientFiles() });
    },
    { firewall: true },
  );
  return {
    masters: find("service", "yarn"),
    workers: find("service", "yarn-nodemanager"),
    job: find("job", "count"),
    service: find("service", "app"),
  };
}

const filesOf = ({ files }: Resource) => files as { path: string; text?: string }[];

function settingsOf(resource: Resource): Record<string, string> {
  const text = filesOf(resource).reduce((all, file) => all + (file.text ?? ""), "");
  const found = [...text.matchAll(/<name>(.*?)<\/name><value>(.*?)<\/value>/g)];
  return Object.fromEntries(found.map(([, key = "", value = ""]) => [key, value]));
}

const lateNumber = (stack: TerraformStack, id = "n"): number =>
  new TerraformVariable(stack, id, { type: "number" }).numberValue;

describe("YARN", () => {
  it("has one ResourceManager that recovers from its volume, and a NodeManager for each DataNode", () => {
    const { masters, workers } = declared();
    expect(masters).toMatchObject({ instances: 1 });
    expect(masters["image"]).toMatch(/_service-data-namenode_\w+\.image\}$/);
    expect(masters["shared_ports"]).toEqual([8088, 8030, 8031, 8032, 8033, 10020, 19888, 10033]);
    expect(settingsOf(masters)["yarn.resourcemanager.store.class"]).toMatch(/FileSystemRMState/);
    expect(workers).toMatchObject({ instances: 4, kill_grace_ms: 330_000 });
    expect(workers["near"]).toMatch(/covey_volume\.\S*datanode/);
  });

  it("has two ResourceManagers with the ZooKeeper of HDFS, which alone get its login", () => {
    const { masters, workers, job } = declared({}, jar, "failover");
    expect(masters).toMatchObject({ instances: 2, last: "active" });
    expect(masters.secrets).toHaveProperty(["zookeeper-jaas.conf"]);
    for (const one of [workers, job]) {
      expect(one.secrets).toBeUndefined();
      expect(settingsOf(one)["yarn.resourcemanager.hostname.rm1"]).toBe(
        "yarn--at-1.service.consul",
      );
    }
  });

  it("deploys HDFS, the ResourceManagers, the NodeManagers, and then the clients", () => {
    const { masters, workers, job, service } = declared();
    expect(masters.depends_on.join(" ")).toMatch(/covey_service\.\S*datanode/);
    expect(workers.depends_on.join(" ")).toMatch(/covey_service\.\S*yarn_/);
    for (const { env } of [job, service])
      expect(env["YARN_NODEMANAGERS"]).toMatch(/^\$\{covey_service\.\S*nodemanager/);
    expect(settingsOf(service)).toMatchObject({ "mapreduce.framework.name": "yarn" });
  });

  it("derives a NodeManager's offer and ports from its container", () => {
    const { workers } = declared({ cpus: 1.5, memory: mib(3000) });
    expect(settingsOf(workers)).toMatchObject({
      "yarn.nodemanager.resource.memory-mb": "2488",
      "yarn.nodemanager.resource.cpu-vcores": "3",
    });
    expect(workers["ports"]).toHaveLength(13);
    expect(declared({ cpus: 64 }).workers["ports"]).toHaveLength(31);
  });

  it("restarts no daemon that a change does not concern", () => {
    const before = declared();
    const grown = declared({ nodeManagers: 9, taskMemory: mib(2048) });
    expect(grown.masters).toEqual(before.masters);
    expect(grown.workers).toEqual({ ...before.workers, instances: 9 });
    expect(declared({ localityWait: Duration.seconds(0) }).workers).toEqual(before.workers);
    expect(declared({ memory: mib(9000) }).masters).toEqual(before.masters);
  });

  it.each([
    [{}, "180000", "15000"],
    [{ nodeManagers: "everywhere" as const }, "180000", "15000"],
    [{ nodeManagers: 2 }, "15000", "15000"],
    [{ localityWait: Duration.seconds(0) }, "0", "0"],
  ])("with %j waits %s ms for a block's node, and %s ms for its rack", (props, node, rack) => {
    expect(settingsOf(declared(props).masters)).toMatchObject({
      "yarn.scheduler.fair.locality-delay-node-ms": node,
      "yarn.scheduler.fair.locality-delay-rack-ms": rack,
    });
  });

  it("synthesizes what is pinned here: a change restarts daemons, and needs a changeset", () => {
    const digestsOf = (form: "small" | "failover"): string[] => {
      const { masters, workers } = declared({}, jar, form);
      return [masters, workers].map((service) =>
        createHash("sha256")
          .update(JSON.stringify(running(service)))
          .digest("hex")
          .slice(0, 12),
      );
    };
    expect([...digestsOf("small"), ...digestsOf("failover")]).toEqual([
      "35cb3d50b154",
      "6e099188018d",
      "ac3ac376bc40",
      "8f50597ed503",
    ]);
  });

  it("takes late sizes and numbers", () => {
    const { workers, job } = declared((stack) => ({
      cpus: lateNumber(stack, "cpus"),
      memory: mib(lateNumber(stack, "memory")),
      taskMemory: mib(lateNumber(stack, "task")),
      nodeManagers: lateNumber(stack),
    }));
    expect(workers["instances"]).toBe("${var.n}");
    expect(settingsOf(workers)).toMatchObject({
      "yarn.nodemanager.resource.memory-mb": expect.stringContaining("var.memory") as string,
      "yarn.nodemanager.resource.cpu-vcores": expect.stringContaining("ceil(var.cpus)") as string,
    });
    expect(settingsOf(job)["mapreduce.map.memory.mb"]).toContain("var.task");
  });

  it.each<[string, Given<Partial<YarnProps>>]>([
    ["storage is missing", { storage: undefined as never }],
    ["nodeManagers is 'all', must be a number", { nodeManagers: "all" as never }],
    ["memory is 512 MiB, must be 1024 MiB or more", { memory: mib(512) }],
    ["masterMemory is 512 MiB, must be 1024 MiB or more", { masterMemory: mib(512) }],
    ["taskMemory is 1024 MiB, but a NodeManager offers 512 MiB", { memory: mib(1024) }],
    ["the only NodeManager offers 1536 MiB", { nodeManagers: 1, memory: mib(2048) }],
    [
      "settings has 'yarn.nodemanager.address', which Covey sets",
      { settings: { "yarn.nodemanager.address": "a:1" } },
    ],
    [
      "decommissionWithin is known only when",
      (stack) => ({ decommissionWithin: Duration.seconds(lateNumber(stack)) }),
    ],
  ])("refuses: %s", (message, props) => {
    expect(() => declared(props)).toThrow(`YARN 'yarn': ${message}`);
  });
});

describe("an application of YARN", () => {
  it("is a job with the jar, its class and its arguments as the command", () => {
    const { job } = declared({}, { ...jar, mainClass: "Count", args: ["a b"], retries: 2 });
    expect(job).toMatchObject({ command: ["/count.jar", "Count", "a b"], retries: 2 });
    expect(job.env).toMatchObject({ HADOOP_USER_NAME: "app", YARN_OUTPUT: "" });
  });

  it("has its own sizes and settings over those of YARN", () => {
    const { job } = declared(
      { taskMemory: mib(300), settings: { "mapreduce.a": "1", "mapreduce.b": "1" } },
      { ...jar, applicationMasterMemory: mib(1000), settings: { "mapreduce.b": "<2>" } },
    );
    expect(settingsOf(job)).toMatchObject({
      "mapreduce.reduce.memory.mb": "300",
      "yarn.app.mapreduce.am.command-opts": "-Xmx716000k",
      "mapreduce.a": "1",
      "mapreduce.b": "&lt;2&gt;",
    });
  });

  it("ships the files with plain names to the tasks of a streaming job", () => {
    const files = { "map.sh": "cat", "/etc/own": "text" };
    const { job } = declared({}, { ...streaming, input: ["/a", "/b"], files });
    expect((job["command"] as string[]).join(" ")).toBe(
      "streaming -files /streaming/map.sh -mapper map.sh -reducer NONE -output /out -input /a -input /b",
    );
    expect(filesOf(job).map(({ path }) => path)).toEqual(
      expect.arrayContaining(["/streaming/map.sh", "/etc/own"]),
    );
    expect(job.env["YARN_OUTPUT"]).toBe("/out");
  });

  it("takes a late input", () => {
    const { job } = declared({}, (stack) => ({
      ...streaming,
      input: new TerraformVariable(stack, "v", { type: "string" }).stringValue,
    }));
    expect((job["command"] as string[]).at(-1)).toBe("${var.v}");
  });

  it.each<[string, YarnApplication]>([
    ["set either jar, or mapper", { ...jar, ...streaming }],
    ["jar must be an absolute path", { jar: "https://example.org/count.jar" }],
    ["needs a mapper, an input and an output", { ...streaming, input: [] }],
    ["files has 'a,b'", { ...streaming, files: { "a,b": "" } }],
    ["taskMemory is 8192 MiB, but a NodeManager offers 3584", { ...jar, taskMemory: mib(8192) }],
    ["settings has 'mapreduce.job.tags'", { ...jar, settings: { "mapreduce.job.tags": "x" } }],
  ])("is refused: %s", (message, application) => {
    expect(() => declared({}, application)).toThrow(message);
  });

  it("is refused if the job's files replace the client's program", () => {
    let refusals: string[] = [];
    synthesized(
      (cluster) => {
        const yarn = cluster.addYarn("yarn", { storage: cluster.addHdfs("data") });
        cluster.addJob("right", yarn.submit(jar));
        cluster.addJob("count", { ...yarn.submit(jar), files: { "/a": "a" } });
        refusals = yarn.nodeManagers.node.validate();
      },
      { trustedNetwork: true },
    );
    expect(refusals).toEqual([expect.stringContaining("job 'count' sets files beside the result")]);
  });
});
