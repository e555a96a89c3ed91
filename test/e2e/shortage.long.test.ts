/**
 * A host with a disk of 3 GiB and a memory cgroup of its own runs short of both. The task that took too
 * much ends with a message, and the database, the agent and Consul live on.
 */
import { existsSync } from "node:fs";
import { type Cluster, Size } from "@covey/constructs";
import { findAgents, pauseAgentCommand } from "../../scripts/lab/agents";
import { demoImage } from "../../scripts/paths";
import { waitFor, waitToPass } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const place = new LabCluster({ voters: 1, diskMib: 3072 });
const { covey } = place;
const patience = { deadlineMs: 180_000, everyMs: 500 };
const host = () => place.lab.host("h1");
const hostMiB = 704;

/** A process that keeps this much memory, because nobody reads its output. */
const holds = (mebibytes: number): string =>
  `busybox dd if=/dev/zero bs=${mebibytes}M count=1 | sleep 100000`;
const forever = (step: string): string => `while :; do ${step} sleep 0.2; done`;
/** Each of its processes is far smaller than the database, and than its own share. */
const manyProcesses = forever(`${holds(16)} &`);

function program(cluster: Cluster): void {
  const runs = (script: string) => ({
    image: place.image(demoImage),
    command: ["sh", "-c", script],
  });
  const data = cluster.addVolume("data", { size: Size.mebibytes(32) });
  cluster.addService("db", { ...runs(holds(300)), memory: "320MiB", volumes: [data.at("/data")] });
  cluster.addService("app", runs("sleep 100000"));
  cluster.addJob("large", runs("busybox dd if=/dev/zero of=/dev/null bs=300M count=1"));
  cluster.addJob("greedy", runs(manyProcesses));
  const appends = "busybox dd if=/dev/zero bs=16M count=1 2>/dev/null >>/junk;";
  cluster.addJob("writer", runs(forever(appends)));
}

const daemons = (): Promise<string> => host().shell("pgrep -f '[a]gent --config|[c]onsul agent'");

async function running(service: string): Promise<string> {
  const tasks = await covey.json("tasks", service);
  return tasks.find(({ state }) => state === "TASK_RUNNING")?.id ?? "";
}

/** The processes that must outlive every shortage. */
async function innocents(): Promise<string[]> {
  // BusyBox's dd overwrites each '=' of its arguments.
  const db = await host().shell("pgrep -f '^busybox dd if./dev/zero bs.300M'");
  return [await daemons(), db];
}

async function failureOf(job: string): Promise<string> {
  const { code, stdout, stderr } = await covey.tries("run", job);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

async function freeMiB(): Promise<number> {
  return Number(await host().shell("df -m --output=avail /var/lib/docker | tail -n 1"));
}

const containers = (): Promise<string> => host().shell("docker ps -a --format '{{.Names}}'");

/** Puts the agent and Consul beside the containers, so that the kernel could choose them. */
async function limitMemory(): Promise<void> {
  const isV1 = existsSync("/sys/fs/cgroup/memory");
  const group = `/sys/fs/cgroup/${isV1 ? "memory/" : ""}${host().options.cgroup}`;
  const limit = isV1 ? "memory.limit_in_bytes" : "memory.max";
  await host().shell(`set -e; mkdir -p ${group}/daemons
    for folder in ${group} ${group}/daemons; do echo ${hostMiB}M >$folder/${limit}; done
    for pid in ${(await daemons()).split("\n").join(" ")}; do echo $pid >${group}/daemons/cgroup.procs; done`);
}

let before: string[];

beforeAll(async () => {
  await place.up(1, [demoImage]);
  expectDone(await place.deploy(program));
  before = await waitFor("the database", patience, () => innocents().catch(() => undefined));
});
afterEach(async () => expect(await innocents()).toEqual(before));
afterAll(() => place.down());

it("runs a program of 300 MiB that says nothing of memory or processors", async () => {
  await covey("run", "large");
  const format = "{{.HostConfig.Memory}} {{.HostConfig.NanoCpus}}";
  const limits = await host().shell(`docker inspect -f '${format}' covey-${await running("app")}`);
  expect(limits.trim()).toBe(`${1024 * 1024 * 1024} 0`);
});

it("ends a task whose files fill the disk, and gets the room back", async () => {
  expect(await failureOf("writer")).toMatch(
    /ran short of disk, and task writer\.\S+ had written the most into its container: \d{3,} MiB.*'volumes' of job 'writer'/,
  );
  await waitToPass("room", patience, async () => expect(await freeMiB()).toBeGreaterThan(1000));
});

it("frees a disk without a free byte, whose writer ended while the agent did not run", async () => {
  const app = `covey-${await running("app")}`;
  await host().shell(`pid=$(${findAgents}); ${pauseAgentCommand("$pid")}
    docker exec ${app} sh -c 'cat /dev/zero >/junk'; docker kill ${app}; kill -CONT $pid`);
  await waitToPass("room", patience, async () => expect(await freeMiB()).toBeGreaterThan(1000));
  await waitFor("a new instance", patience, async () => {
    const id = await running("app");
    return id !== "" && `covey-${id}` !== app;
  });
});

it("names the largest container of a disk that something else fills, and removes it when it ends", async () => {
  const app = await running("app");
  await host().shell(`docker exec covey-${app} busybox dd if=/dev/zero of=/some bs=1M count=40`);
  await host().shell(`fallocate -l ${(await freeMiB()) - 60}M /var/lib/docker/other`);
  await waitToPass("the problem", patience, async () => {
    const problem = (await covey.json("problems")).find(({ cause }) => cause === "disk-full");
    expect(problem?.message).toContain(`The largest containers: ${app} (40 MiB)`);
  });
  expect(await running("app")).toBe(app);
  await host().shell(`cat /dev/zero >/var/lib/docker/rest; docker kill covey-${app} || true`);
  await waitToPass("its removal", patience, async () =>
    expect((await containers()).split("\n")).not.toContain(`covey-${app}`),
  );
  await host().shell("rm /var/lib/docker/other /var/lib/docker/rest");
});

it("ends an app of many small processes when memory is short, and says what to raise", async () => {
  await limitMemory();
  expect(await failureOf("greedy")).toMatch(
    /ran short of memory, and task greedy\.\S+ was farthest beyond its share: it used \d{3} MiB, and 64 MiB are reserved\. Raise 'memory' of job 'greedy'/,
  );
});

it("leaves the kernel the right victim when the agent is too late", async () => {
  const earlier = await waitFor("the app", patience, async () => (await running("app")) || false);
  await covey("restart", "app");
  const app = await waitFor("an app that knows the host's size", patience, async () => {
    const id = await running("app");
    return id !== earlier && id !== "" && id;
  });
  const code = await host().shell(`pid=$(${findAgents}); ${pauseAgentCommand("$pid")}
    docker exec covey-${app} busybox tail /dev/zero; echo $?; kill -CONT $pid`);
  expect(code.trim()).toBe("137");
});
