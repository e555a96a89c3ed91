/** The output of ended instances and the past use of resources outlive containers, agents and the master's host. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { json, text } from "node:stream/consumers";
import { type Cluster, Constraint, Size } from "@covey/constructs";
import type { EndedInstance, EndedView, UsageView } from "../../../agent/src/contract/history";
import type {
  AgentConfig,
  AgentView,
  StatusView,
  TaskView,
} from "../../../agent/src/contract/index";
import { defaultPorts } from "../../../agent/src/contract/index";
import { demoImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { overSsh } from "../lab-shell";
import { expectDone } from "../terraform-project";

jest.setTimeout(400_000);

const place = new LabCluster();
/** h1 runs the services and dies. h2 is its neighbour. h3 has no copies, and is asked. */
const on = (host: string, command: string) => overSsh(place.lab, host, command);
let config: AgentConfig;
const tasks = { quiet: "", chatty: "", crash: "" };

const scripts = {
  // It holds 20 MiB, and fills the file cache with 60 MiB more.
  quiet:
    "head -c 20971520 /dev/zero >/dev/shm/held; head -c 62914560 /dev/zero >/cached; sync /cached; echo ready; while sleep 1; do cat /say 2>/dev/null && rm /say; done",
  chatty: "while sleep 0.2; do seq 200; done",
  crash:
    'until [ -f /die ]; do sleep 0.2; done; seq 5000; sleep 0.1; printf %s "$(cat /die)" >&2; exit 3',
};

function program(cluster: Cluster): void {
  for (const [name, script] of Object.entries(scripts))
    cluster.addService(name, {
      image: place.image(demoImage),
      command: ["sh", "-c", script],
      cpus: 0.5,
      memory: Size.mebibytes(128),
      constraints: [Constraint.like("node", "h1")],
    });
}

const patience = { deadlineMs: 180_000, everyMs: 1000 };

async function open(path: string, host = "h3", token = config.token): Promise<IncomingMessage> {
  const url = new URL(path, `https://${place.lab.host(host).address}:${defaultPorts.api}`);
  const headers = { authorization: `Bearer ${token}` };
  const sent = get(url, { ca: config.tls.ca, headers, signal: AbortSignal.timeout(30_000) });
  const [answer] = (await once(sent, "response")) as [IncomingMessage];
  if (answer.statusCode !== 307) return answer;
  return open(answer.resume().headers.location ?? "", host, token);
}

async function ask<T>(path: string, host?: string): Promise<T> {
  const answer = await open(path, host);
  if (answer.statusCode !== 200) throw new Error(await text(answer));
  return (await json(answer)) as T;
}

function runningTask(service: string, other?: string): Promise<string> {
  return waitFor(`an instance of ${service}`, patience, async () => {
    const all = await ask<TaskView[]>(`/v1/tasks?service=${service}`);
    return all.find(({ id, state }) => state === "TASK_RUNNING" && id !== other)?.id;
  });
}

async function ended(service: string): Promise<readonly EndedInstance[]> {
  return (await ask<EndedView>(`/v1/services/${service}/ended`)).instances;
}

async function usage(of: string): Promise<UsageView["points"]> {
  return (await ask<UsageView>(`/v1/${of}/usage?range=day`)).points;
}

function write(task: string, file: string, words: string): Promise<string> {
  const container = `$(docker ps -q --filter label=covey.task=${task})`;
  return on("h1", `docker exec -d ${container} sh -c 'echo ${words} >/new; mv /new ${file}'`);
}

function onNeighbour(words: string, folder: string): Promise<string> {
  const path = `${config.dataDir}/${folder}`;
  return waitFor(`'${words}' in ${path}`, patience, () => on("h2", `grep -rl '${words}' ${path}`));
}

beforeAll(async () => {
  await place.up(3, []);
  expectDone(await place.deploy(program));
  const file = "$(find /var/lib/covey -maxdepth 3 -name agent.json)";
  config = JSON.parse(await on("h2", `cat ${file}`)) as AgentConfig;
  for (const name of ["quiet", "chatty", "crash"] as const) tasks[name] = await runningTask(name);
});
afterAll(() => place.down());

it("keeps the first cause of a crash loop after its container is gone", async () => {
  let task = tasks.crash;
  for (let crash = 0; crash < 7; crash++) {
    await write(task, "/die", crash === 0 ? "the first cause" : "a consequence");
    task = await runningTask("crash", task);
  }
  await waitFor("the first container to be removed", patience, async () => {
    return (await on("h1", `docker ps -aq --filter label=covey.task=${tasks.crash}`)).trim() === "";
  });
  expect(await ended("crash")).toHaveLength(7);
  expect(await place.covey("ended", "crash")).toMatch(
    new RegExp(`${tasks.crash} +h1 .* failed +3`),
  );
  const numbers = Array.from({ length: 5000 }, (_, index) => `${index + 1}\n`).join("");
  expect(await place.covey("logs", tasks.crash)).toBe(`${numbers}the first cause`);
  expect(await place.covey("logs", "--grep", "first cause", "-C", "1")).toMatch(
    /^\S+ crash\S+ h1 - 5000\n\S+ crash\S+ h1 \| the first cause\n$/,
  );
  expect(await place.covey("logs", "crash", "--since", "1d", "--stderr")).toMatch(
    /h1 \| the first cause\n[^]*h1 \| a consequence/,
  );
});

it("measures memory without the file cache, and sees no spike when instances restart", async () => {
  const quiet = await waitFor("a sample", patience, async () =>
    (await usage("services/quiet")).at(-1),
  );
  expect(quiet.peakMemMiB).toBeGreaterThan(20);
  expect(quiet.peakMemMiB).toBeLessThan(40);
  expect(quiet).toMatchObject({ reservedMemMiB: 128, reservedCpus: 0.5 });
  expect((await usage("services/chatty")).at(-1)?.cpus).toBeGreaterThan(0);
  await waitFor("a sample", patience, async () => (await usage("services/crash")).at(-1));
  expect((await usage("services/crash")).filter(({ cpus }) => cpus < 0 || cpus > 0.5)).toEqual([]);
});

it("keeps usage and goes on copying when an agent restarts", async () => {
  const before = (await usage("nodes/h1")).map(({ atMs }) => atMs);
  const { pid } = await ask<AgentView>("/v1/agent", "h1");
  await on("h1", `kill ${pid}; while kill -0 ${pid}; do sleep 0.1; done`);
  // The supervisor leaves an agent alone that has stopped in order.
  expectDone(await place.deploy(program));
  await waitFor("the next agent", patience, async () => {
    const agent = await ask<AgentView>("/v1/agent", "h1");
    return agent.pid !== pid && agent.attached;
  });
  expect(before).not.toEqual([]);
  expect((await usage("nodes/h1")).map(({ atMs }) => atMs)).toEqual(expect.arrayContaining(before));
  for (const name of ["quiet", "chatty"] as const) tasks[name] = await runningTask(name);
  // Only the watch on the log can bring the second one.
  for (const words of ["still here", "last words"]) {
    await write(tasks.quiet, "/say", words);
    await onNeighbour(words, "instance-output/quiet");
  }
  const said = await place.covey("logs", tasks.quiet, "--grep", "r");
  expect(said.match(/(?<=\| ).*/g)).toEqual(["ready", "still here", "last words"]);
  await onNeighbour("quiet=", "usage/h1");
});

describe("after the death of the host, which was the master", () => {
  beforeAll(async () => {
    const master = async () => (await ask<StatusView>("/v1/status")).master?.name;
    if ((await master()) !== "h1") await place.covey("master", "transfer", "h1");
    await place.lab.host("h1").kill();
    await waitFor("another master", patience, async () => ((await master()) ?? "h1") !== "h1");
    await waitFor("h1 to count as dead", patience, async () => {
      return (await ask<EndedView>("/v1/services/quiet/ended")).silent.length === 0;
    });
  });

  it("shows the last lines of the instances that died with it", async () => {
    expect(await place.covey("logs", "quiet")).toMatch(/last words\n.*any output after .* 'h1'/);
    expect((await ended("quiet"))[0]).toMatchObject({ task: tasks.quiet, outcome: "lost" });
    const lines = (await place.covey("logs", tasks.chatty)).trim().split("\n");
    expect(lines).toHaveLength(202);
    expect(lines[0]).toContain("earlier output is missing");
  });

  it("shows the first cause, also in the console's streams", async () => {
    expect(await place.covey("logs", tasks.crash)).toMatch(
      /^\(earlier output is missing.*\n3002\n[\d\n]+\n5000\nthe first cause$/,
    );
    expect(await place.covey("logs", "crash", "--tail", "1")).toContain("h1 | the first cause");
    expect(await text(await open(`/v1/tasks/${tasks.crash}/lines`))).toContain("the first cause");
    let events = "";
    for await (const chunk of await open("/v1/services/quiet/lines")) {
      events += String(chunk);
      if (events.includes("last words")) break;
    }
    expect(events).toMatch(/"node":"h1"[^}]*last words/);
  });

  it("shows what the host and its services used", async () => {
    expect((await usage("nodes/h1")).at(-1)?.memMiB).toBeGreaterThan(20);
    expect((await usage("services/quiet")).at(-1)?.peakMemMiB).toBeGreaterThan(20);
  });

  it.each([
    ["jobs", 403],
    ["services", 200],
  ])("answers a reader of %s with %i", async (role, status) => {
    const made = await waitFor("the store", patience, () =>
      place.covey.json("principals set", `of-${role}`, "--may", `read=${role}`),
    );
    const { token } = made;
    const statusOf = async (path: string, host?: string) =>
      (await open(`/v1/${path}`, host, token)).resume().statusCode;
    for (const host of ["h2", "h3"])
      await waitFor(
        "the principal",
        patience,
        async () => (await statusOf("identity", host)) === 200,
      );
    const paths = ["logs", "lines"].map((end) => `tasks/${tasks.crash}/${end}`);
    for (const path of [...paths, "services/crash/ended", "services/crash/usage"])
      expect([path, await statusOf(path)]).toEqual([path, status]);
  });
});
