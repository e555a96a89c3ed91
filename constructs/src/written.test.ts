import { App, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { synthesized } from "../test/synthesized";
import { Cluster, Duration, Health, Host, MemberSet, Schedule, Size } from "./index";
import type { ServiceProps, Written } from "./index";

type Time = Duration | "10m";
/** Each prop gets 4 GiB or 10 minutes, in one of the two spellings. */
interface Spelling {
  readonly size: Size | "4GiB";
  readonly time: Time;
  readonly ms: <Name extends string>(...names: Name[]) => Partial<Record<Name, Time>>;
}

const long: Spelling = {
  size: Size.gibibytes(4),
  time: Duration.minutes(10),
  ms: (...names) => Object.fromEntries(names.map((name) => [`${name}Ms`, 600_000])) as never,
};
const short: Spelling = {
  size: "4GiB",
  time: "10m",
  ms: (...names) => Object.fromEntries(names.map((name) => [name, "10m"])) as never,
};

const backupOf = ({ size, time }: Spelling) => ({
  ...{ repository: "/backups", password: "secret", memory: size, every: time },
  notify: { url: "http://pager.example", lateAfter: time },
});

function workloads(cluster: Cluster, spelling: Spelling): void {
  const { size, time, ms } = spelling;
  const container = { shm: size, tmpfs: { "/tmp": size }, logs: { maxSize: size, maxFiles: 2 } };
  const app = { image: "app", memory: size, memoryLimit: size, container, ...ms("killGrace") };
  const stop = { command: ["true"], ...ms("timeout") };
  const check = ms("interval", "timeout", "grace");
  for (const place of [cluster, cluster.scope("staging")]) {
    place.addService("web", {
      ...app,
      ...{ port: 80, mayStop: stop, beforeStop: stop, health: Health.http("/", check) },
      scale: { min: 1, max: 2, downAfter: time },
      update: ms("pause", "watch"),
    });
    place.addJob("report", {
      ...app,
      ...{ timeout: time, retryDelay: time, startWithin: time, missedWithin: time },
      schedule: Schedule.every(time),
      notify: backupOf(spelling).notify,
    });
    place.addVolume("data", {
      ...{ size, replaceAfter: time, deleteAfter: time, snapshots: { every: time, keep: 1 } },
      backup: backupOf(spelling),
      restoreFrom: backupOf(spelling),
    });
  }
  const rateLimit = { requests: 1, ...ms("per") };
  cluster.addLoadBalancer("front", {
    memory: size,
    ...ms("drain", "connectTimeout", "clientTimeout", "serverTimeout", "streamTimeout"),
    listeners: [{ port: 80, rateLimit, rules: [{ path: "/a", service: "web", rateLimit }] }],
  });
}

function machines(cluster: Cluster, { size }: Spelling): void {
  const amounts = { memory: size, disk: size };
  const [node] = cluster.addNodes("big", [Host.docker(undefined, { memory: size })], {
    resources: amounts,
  });
  cluster.addRole("team", { guarantee: amounts, limit: amounts });
  cluster.addFramework("own", { share: { limit: amounts } }).reserveOn(node!, amounts);
}

function systems(cluster: Cluster, spelling: Spelling): void {
  const { size, time, ms } = spelling;
  const member = { size, memory: size, replaceAfter: time, deleteAfter: time };
  const range = { min: 1, max: 2, downAfter: time };
  const zookeeper = cluster.addZooKeeper("zk", member);
  cluster.addPostgres("db", { ...member, backup: backupOf(spelling) });
  cluster.scope("staging").addValkey("queue", { ...member, backup: backupOf(spelling) });
  cluster.addRabbitMQ("bus", member);
  cluster.addCeph("ceph", { size, osdMemory: size, metadataMemory: size, replaceAfter: time });
  const storage = cluster.addHdfs("hdfs", {
    dataNodes: member,
    nameNodes: member,
    deadAfter: time,
  });
  const compute = { storage, memory: size, masterMemory: size, decommissionWithin: time };
  const yarn = cluster.addYarn("yarn", { ...compute, nodeManagers: range, localityWait: time });
  const spark = cluster.addSpark("spark", { ...compute, workers: range, historyMemory: size });
  const job = { memory: size, timeout: time, ...ms("killGrace") };
  cluster.addJob("count", yarn.submit({ ...job, jar: "/a.jar", taskMemory: "1GiB" }));
  cluster.addJob("pi", spark.submit({ ...job, application: "/a.py", executorMemory: "1GiB" }));
  cluster
    .addStorm("storm", { ...member, zookeeper, nimbusMemory: size, supervisors: range })
    .addTopology("words", { jar: "/a.jar", mainClass: "A", memory: size });
  new MemberSet(cluster, "own", member, {
    ...{ kind: "own", image: "own", members: { default: 1, most: 1 }, dataAt: "/data" },
    ...{ volume: { size }, scratch: { "/tmp": size }, ...ms("killGrace") },
  });
}

it.each([workloads, machines, systems])("texts give the same plan as objects: %p", (declare) => {
  const planIn = (spelling: Spelling): string => {
    const stack = new TerraformStack(new App(), "stack");
    const cluster = new Cluster(stack, "prod", {
      ...{ voters: 1, trustedNetwork: true, backup: backupOf(spelling) },
      notify: { heartbeat: "http://monitor.example", heartbeatEvery: spelling.time },
    });
    cluster.addNodes("node", [Host.local(), Host.local(), Host.local()]);
    declare(cluster, spelling);
    return Testing.synth(stack);
  };
  expect(planIn(short)).toBe(planIn(long));
});

const web = (props: Omit<Written<ServiceProps, string>, "image">) =>
  synthesized((cluster) => cluster.addService("web", { image: "web", ...props }))("service", "web");

describe("a text in props", () => {
  it("may stand in an object that is spread later, and the construct still gives a Size", () => {
    const app = { image: "app", memory: "512MiB", killGrace: "30s", update: { pause: "1m" } };
    const find = synthesized((cluster) => {
      const { memory } = cluster.addService("web", { ...app, port: 8000 });
      expect(memory.toMebibytes()).toBe(512);
    });
    const expected = { memory_mib: 512, kill_grace_ms: 30_000, update: { pause_ms: 60_000 } };
    expect(find("service", "web")).toMatchObject(expected);
  });

  it("is an error of types and of synthesis if it is wrong in its place", () => {
    synthesized((cluster) => {
      const refused = (add: () => unknown, text: string) => expect(add).toThrow(text);
      const app = { image: "app", memory: "512MiB" };
      // @ts-expect-error this is no size
      refused(() => cluster.addService("a", { image: "a", memory: "lots" }), '"lots"');
      // @ts-expect-error another unit
      refused(() => cluster.addService("a", { ...app, memory: "512MB " }), 'write "512MiB"');
      // @ts-expect-error a size for a time
      refused(() => cluster.addJob("a", { image: "a", timeout: "1GiB" }), "no unit of time");
      // @ts-expect-error the unit is missing
      refused(() => cluster.addVolume("a", { size: 512 }), `volume 'a': size is "512", which has`);
      // @ts-expect-error the unit is missing
      refused(() => Health.tcp({ grace: "90" }), 'Health: grace is "90"');
      // @ts-expect-error the unit is missing
      refused(() => Schedule.every("90"), 'Schedule.every: the distance is "90"');
      // @ts-expect-error the prop for a number
      refused(() => Health.tcp({ graceMs: "30s" }), 'write grace: "30s"');
      // @ts-expect-error this is no size
      refused(() => cluster.addPostgres("a", { size: "big" }), `PostgreSQL 'a': size is "big"`);
      // @ts-expect-error a prop that does not exist
      cluster.addService("b", { ...app, update: { pauses: "1s" } });
    });
  });

  it("is named by its path in an error", () => {
    expect(() => web({ container: { tmpfs: { "/tmp": "1G" } } })).toThrow(
      `service 'web': container.tmpfs./tmp is "1G"`,
    );
    const listeners = [{ port: 80, service: "web", rateLimit: { requests: 1, per: "x" } }];
    expect(() => synthesized((cluster) => cluster.addLoadBalancer("lb", { listeners }))).toThrow(
      `load balancer 'lb': listeners[0].rateLimit.per is "x"`,
    );
  });

  it("is refused beside its twin in milliseconds", () => {
    expect(() => web({ killGrace: "1s", killGraceMs: 1000 })).toThrow(
      "service 'web': killGrace and killGraceMs mean the same; keep only one of them",
    );
  });

  it("stays a text in the user's own maps", () => {
    const own = { memory: "lots", timeout: "90" };
    expect(web({ env: own, labels: own })).toMatchObject({ env: own, labels: own });
  });

  it("may have a number that is known only later", () => {
    const find = synthesized((cluster, stack) => {
      const { numberValue } = new TerraformVariable(stack, "n", {});
      const props = { memory: `${numberValue}GiB`, killGrace: `${numberValue}s` };
      cluster.addService("web", { image: "web", ...props });
    });
    const expected = { memory_mib: "${(var.n * 1024)}", kill_grace_ms: "${(var.n * 1000)}" };
    expect(find("service", "web")).toMatchObject(expected);
  });
});
