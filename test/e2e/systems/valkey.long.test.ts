/**
 * Valkey under BullMQ, with isolation enforced and a second Valkey on the same nodes. It grows from one
 * member to three, the primary's host dies, and it is updated, drained, restored and switched off.
 */
import { loadavg } from "node:os";
import { type Cluster, Constraint, Size, type ValkeyProps } from "@covey/constructs";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { ensureValkeyImage } from "../../../scripts/images/valkey-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { containersOf, shellIn } from "../lab-containers";
import { expectDone } from "../terraform-project";
import { ensureBullMqImage } from "./bullmq-image";

jest.setTimeout(900_000);

const place = new LabCluster({
  isStranger: true,
  network: { isolation: "enforce" },
  attributes: (host) => ({ place: host === "h4" ? "apps" : "data" }),
});
const { lab, covey } = place;
const images = { valkey: "", restic: "", app: "" };
const explain = () => place.evidence(["logs queue --tail 40"]);
const patience = { deadlineMs: 240_000, everyMs: 1000, explain };
/** The apps, by the network of their containers. Their host h4 has no member and no voter. */
const apps = ["cluster", "bridge"] as const;
type App = (typeof apps)[number];

function declare(cluster: Cluster, props: ValkeyProps, hasCopy: boolean): void {
  const small = {
    image: place.image(images.valkey),
    memory: Size.mebibytes(128),
    size: Size.mebibytes(256),
    form: "directory",
    constraints: [Constraint.like("place", "data")],
  } as const;
  const queue = cluster.addValkey("queue", {
    ...small,
    password: '#ai%EQie!^i it\'s "a" pass\\word: ü',
    readOnlyRoot: true,
    backup: place.repository(images.restic, "h4"),
    ...props,
  });
  cluster.scope("staging").addValkey("queue", small);
  const restoreFrom = { ...place.repository(images.restic, "h4"), volume: "queue" };
  if (hasCopy) cluster.addValkey("copy", { ...small, port: 6380, restoreFrom });
  for (const app of apps)
    for (const command of ["produce", "work"])
      cluster.addService(`${app}-${command}`, {
        image: place.image(images.app),
        command: [command],
        uses: { REDIS_URL: queue },
        env: { QUEUE: app },
        ...(app === "bridge" && { network: app }),
        cpus: 0.5,
        memory: Size.mebibytes(192),
        constraints: [Constraint.like("place", "apps")],
      });
}

async function deploy(props: ValkeyProps, hasCopy = false): Promise<void> {
  place.write((cluster) => declare(cluster, props, hasCopy));
  const outcome = await place.project.start("apply", "-auto-approve").ended;
  if (outcome.code !== 0) process.stderr.write(await explain());
  expectDone(outcome);
}

/** Waits until this many members are ready. Resolves to the name of the primary's host. */
function whole(members = 3, service = "queue"): Promise<string> {
  return waitFor(`${members} members of ${service}`, patience, async () => {
    const containers = await containersOf(lab, `${service}.`);
    const reports = await Promise.all(containers.map((one) => shellIn(one, "cat /tmp/report")));
    expect(reports.filter((one) => one.includes("isReady=1"))).toHaveLength(members);
    const tasks = await covey.json("tasks", service);
    expect(tasks.filter((one) => one.healthy && one.state === "TASK_RUNNING")).toHaveLength(
      members,
    );
    return containers.find((_, at) => reports[at]?.includes("leads=1"))?.host.name;
  });
}

const cli = (service: string, ...words: string[]) => covey("exec", service, "valkey-cli", ...words);

/** For each event in the app's output, its jobs with their times. */
async function eventsOf(app: App): Promise<Record<string, Map<string, number> | undefined>> {
  const script = `docker ps -q -f name=covey-${app}- | xargs -r -n 1 docker logs 2>/dev/null`;
  const events: Record<string, Map<string, number>> = {};
  for (const line of (await lab.host("h4").shell(script)).split("\n")) {
    const [event = "", job = "", time] = line.split(" ");
    (events[event] ??= new Map()).set(job, Number(time));
  }
  return events;
}

/** Waits for a job that was asked for after this moment, and resolves to the seconds until its end. */
function workGoesOn(app: App, sinceMs = Date.now()): Promise<number> {
  return waitFor(`the app '${app}' to work`, patience, async () => {
    const { asked = [], done, heard } = await eventsOf(app);
    const ends = [...asked]
      .filter(([job, atMs]) => atMs > sinceMs && done?.has(job) && heard?.has(job))
      .map(([job]) => Math.max(done?.get(job) ?? 0, heard?.get(job) ?? 0));
    return ends.length > 0 && (Math.min(...ends) - sinceMs) / 1000;
  });
}

/** Expects that the worker does every job that Valkey has confirmed since that moment. */
async function expectNoJobLost(event: string, sinceMs: number): Promise<void> {
  for (const app of apps) {
    await workGoesOn(app);
    const added = [...((await eventsOf(app))["added"] ?? [])].filter(([, atMs]) => atMs > sinceMs);
    await waitToPass("all jobs to be done", patience, async () => {
      const { done } = await eventsOf(app);
      expect(added.filter(([job]) => !done?.has(job))).toEqual([]);
    });
    const gapsMs = added.slice(1).map(([, atMs], at) => atMs - (added[at]?.[1] ?? 0));
    report(`${event}: the producer on '${app}' paused for`, Math.max(...gapsMs) / 1000);
  }
}

function report(what: string, seconds: number): void {
  const load = loadavg()[0]?.toFixed(1) ?? "";
  process.stderr.write(`valkey: ${what} ${seconds.toFixed(1)} s, at a load of ${load}\n`);
}

const appContainers = () => lab.host("h4").shell("docker ps -q -f name=-produce -f name=-work");

beforeAll(async () => {
  const quiet = () => undefined;
  images.valkey = await ensureValkeyImage(quiet);
  images.restic = await ensureResticImage(quiet);
  images.app = await ensureBullMqImage();
  await place.up(4, Object.values(images));
}, 1_800_000);
afterAll(() => place.down());

it("serves BullMQ with one member, and the second plan is empty", async () => {
  await deploy({ members: 1 });
  expectDone(await place.project.plan());
  for (const app of apps) await workGoesOn(app);
  expect(await cli("queue", "set", "stage", "production")).toContain("OK");
});

it("grows to three members with its data, beside the Valkey of another scope", async () => {
  const sinceMs = Date.now();
  await deploy({});
  await whole();
  await expectNoJobLost("one member became three", sinceMs);
  expect(await cli("queue", "get", "stage")).toContain("production");
  await whole(3, "staging-queue");
  expect((await cli("staging-queue", "dbsize")).trim()).toBe("0");
});

it.each([1, 2])(
  "goes on without a restart of the apps when the primary's host dies (%i)",
  async () => {
    const former = await whole();
    const { master } = await covey.json("status");
    const event = `the primary's host died${master?.name === former ? " with the master" : ""}`;
    const containers = await appContainers();
    expect(containers.trim().split("\n")).toHaveLength(4);
    const beforeMs = Date.now();
    await lab.host(former).kill();
    // Killing takes a moment, in which the former primary may still do a job.
    const deadMs = Date.now();
    for (const app of apps) {
      const seconds = (await workGoesOn(app, deadMs)) + (deadMs - beforeMs) / 1000;
      report(`${event}: work on '${app}' went on after`, seconds);
    }
    expect(await appContainers()).toBe(containers);
    await lab.boot(former);
    expect(await whole()).not.toBe(former);
  },
);

it("loses no job in an update, or when the primary's node is drained", async () => {
  const sinceMs = Date.now();
  await deploy({ settings: { hz: 20 } });
  const former = await whole();
  expect(await cli("queue", "config", "get", "hz")).toMatch(/^hz\s+20/);
  await expectNoJobLost("an update", sinceMs);
  const drainMs = Date.now();
  await covey("drain", former);
  expect(await whole(2)).not.toBe(former);
  await covey("undrain", former);
  await whole();
  await expectNoJobLost("a drain", drainMs);
});

it("does not let a primary lead that is replaced with an empty volume", async () => {
  const former = await whole();
  const [container] = (await containersOf(lab, "queue.")).filter(
    ({ host }) => host.name === former,
  );
  const member = container ? (await shellIn(container, "echo $COVEY_MEMBER")).trim() : "";
  await covey("volumes", "replace", "queue", "--member", member);
  await waitFor("the member's container to end", patience, async () => {
    return (await containersOf(lab, "queue.")).every(({ id }) => id !== container?.id);
  });
  expect(await whole()).not.toBe(former);
  expect(await cli("queue", "get", "stage")).toContain("production");
});

it("goes back to a backup in all members", async () => {
  await covey("run", "backup-queue");
  await cli("queue", "set", "stage", "a mistake");
  await covey("volumes", "restore", "queue", "--backup", "latest");
  await whole();
  for (const member of await containersOf(lab, "queue."))
    expect(await shellIn(member, "valkey-cli get stage")).toBe("production\n");
  for (const app of apps) await workGoesOn(app);
});

it("has every job after a power cut of its three hosts", async () => {
  const sinceMs = Date.now();
  const hosts = ["h1", "h2", "h3"];
  await workGoesOn("cluster");
  await Promise.all(hosts.map((name) => lab.host(name).kill()));
  await Promise.all(hosts.map((name) => lab.boot(name)));
  await whole();
  await expectNoJobLost("a power cut", sinceMs);
});

it("shrinks to one member, and loses no job", async () => {
  const sinceMs = Date.now();
  await deploy({ settings: { hz: 20 }, members: 1 });
  await whole(1);
  await expectNoJobLost("three members became one", sinceMs);
});

it("changes its password with its clients, and starts another Valkey from its backup", async () => {
  await deploy({ settings: { hz: 20 }, members: 1, password: "the second" }, true);
  for (const app of apps) await workGoesOn(app);
  await whole(3, "copy");
  expect(await cli("copy", "get", "stage")).toContain("production");
});
