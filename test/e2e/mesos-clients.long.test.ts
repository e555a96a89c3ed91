/**
 * Unchanged clients from PyPI on a real cluster of three: pymesos and chronos-python do their work
 * through `covey mesos-door`, and go on after the master is killed.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { attempt, run } from "../../scripts/command";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { Door } from "./door";
import { clientsPython } from "./mesos-clients/python";

jest.setTimeout(240_000);

const doorAt = "127.77.37.50:5050";
const volume = "mesos-clients-data";
const programs = join(__dirname, "mesos-clients");
const wait = { deadlineMs: 90_000, everyMs: 500 };

const job = {
  name: "Nightly_Sum",
  command: 'test "$WORD" = hello',
  owner: "ann@example.com",
  disabled: false,
  schedule: "R//PT24H",
  container: {
    type: "DOCKER",
    image: demoImage,
    parameters: [{ key: "env", value: "WORD=hello" }],
  },
};

interface Status {
  readonly state: string;
  readonly task_id: { readonly value: string };
  readonly reason?: string;
  readonly container_status?: { readonly container_id: { readonly value: string } };
}

let python: string;
let scheduler: ChildProcess | undefined;
const heard: { readonly what: string; readonly more: unknown }[] = [];

const of = (kind: string): unknown[] =>
  heard.filter(({ what }) => what === kind).map(({ more }) => more);

function order(name: string, argument: object): void {
  scheduler?.stdin?.write(`${JSON.stringify([name, argument])}\n`);
}

/** Waits for a matching status among all that were heard. `ask` is repeated meanwhile. */
function status(id: string, wanted: Partial<Status>, ask?: () => void): Promise<Status> {
  const fits = (one: Status): boolean =>
    one.task_id.value === id &&
    Object.entries(wanted).every(([field, value]) => one[field as keyof Status] === value);
  return waitFor({ ...wait, what: `${id} to be ${JSON.stringify(wanted)}` }, () => {
    ask?.();
    return (of("update") as Status[]).find(fits);
  }).catch((cause: unknown) => {
    throw new Error(`${id}: heard last ${JSON.stringify(heard.slice(-4))}`, { cause });
  });
}

function launch(id: string, value: string, docker: object, container: object = {}): void {
  const scalar = (name: string, amount: number): object => ({
    name,
    type: "SCALAR",
    scalar: { value: amount },
  });
  order("launch", {
    name: id,
    task_id: { value: id },
    resources: [scalar("cpus", 0.1), scalar("mem", 32)],
    command: { value },
    discovery: { visibility: "EXTERNAL", name: `shop.${id}` },
    container: {
      type: "DOCKER",
      docker: { image: demoImage, ...docker },
      linux_info: {},
      ...container,
    },
  });
}

async function chronosAt(options: object, password: string, call: unknown[]): Promise<unknown> {
  const [method, ...words] = call;
  const args = [JSON.stringify(options), String(method), JSON.stringify(words)];
  const env = { ...process.env, CHRONOS_PASSWORD: password };
  return JSON.parse(await run(python, [join(programs, "call_chronos.py"), ...args], { env }));
}

const chronos = (...call: unknown[]): Promise<unknown> => chronosAt({ servers: doorAt }, "", call);

function successes(count: number): Promise<true> {
  return waitFor({ ...wait, what: `${count} successes of the job` }, async () => {
    const { counters } = (await chronos("metrics")) as {
      counters: Record<string, { count: number } | undefined>;
    };
    return counters["jobs.run.success.Nightly_Sum"]?.count === count;
  });
}

async function fromDoor(path: string, method = "GET"): Promise<unknown> {
  return (await fetch(`http://${doorAt}${path}`, { method })).json();
}

describeWith("Docker", dockerProbe, "clients from PyPI", () => {
  describeWith("Consul", consulProbe, "on a cluster of three", () => {
    const cluster = new LocalAgents({ title: "mcl", net: "127.77.37" });
    const door = new Door(cluster, doorAt);
    const mounted = {
      volumes: [
        {
          mode: "RW",
          container_path: "/data",
          source: { type: "DOCKER_VOLUME", docker_volume: { name: volume, driver: "local" } },
        },
      ],
    };
    let first: Status;

    beforeAll(async () => {
      python = await clientsPython();
      await cluster.startAll();
      await door.open((await cluster.master()).name);
      const started = spawn(python, [join(programs, "scheduler.py"), doorAt], {
        stdio: ["pipe", "pipe", "inherit"],
      });
      scheduler = started;
      createInterface({ input: started.stdout }).on("line", (line) => {
        heard.push(JSON.parse(line) as (typeof heard)[number]);
      });
    }, 900_000);

    afterAll(async () => {
      scheduler?.kill("SIGKILL");
      await door.close();
      await cluster.close();
      await attempt("docker", ["volume", "rm", volume]);
    });

    it("pymesos runs a task with a volume and Docker's parameters, and asks for GPUs", async () => {
      const parameters = [
        { key: "env", value: "WORD=a=b" },
        { key: "label", value: "team=shop" },
        { key: "volume-driver", value: "local" },
        { key: "log-opt", value: "max-size=1m" },
        { key: "tmpfs", value: "/scratch" },
      ];
      const user = { ...mounted, network_infos: [{ name: "default" }] };
      const command = 'echo "$WORD" >/data/word && touch /scratch/a && exec sleep 600';
      launch("web", command, { network: "USER", parameters }, user);
      first = await status("web", { state: "TASK_RUNNING" });
      const id = first.container_status?.container_id.value ?? "";
      expect(
        JSON.parse(execFileSync("docker", ["inspect", id], { encoding: "utf8" })),
      ).toMatchObject([
        {
          Config: { Labels: { team: "shop" } },
          HostConfig: { LogConfig: { Config: { "max-size": "1m" } } },
        },
      ]);
      const address = { ip_address: expect.stringMatching(/^127\.77\.37\./) as string };
      const container_status = { network_infos: [{ ip_addresses: [address] }] };
      expect(first).toMatchObject({ container_status });
      expect(await fromDoor("/tasks/?task_id=web", "POST")).toMatchObject({
        tasks: [{ discovery: { name: "shop.web" }, statuses: [{ container_status }] }],
      });
      expect(await fromDoor("/frameworks")).toMatchObject({
        frameworks: expect.arrayContaining([
          expect.objectContaining({ name: "pymesos", capabilities: ["GPU_RESOURCES"] }),
        ]) as unknown,
      });
    });

    it("the operator sees why a task is TASK_ERROR", async () => {
      launch("root", "true", { privileged: true });
      await status("root", { state: "TASK_ERROR" });
      const why = "docker.privileged is not supported";
      const { tasks } = (await fromDoor("/tasks?task_id=root")) as {
        tasks: { framework_id: string }[];
      };
      expect(JSON.stringify(tasks)).toContain(why);
      const { name } = await cluster.master();
      expect(await cluster.coveyOn(name)("why", tasks[0]?.framework_id ?? "")).toContain(why);
      expect(cluster.log(name)).toContain(why);
    });

    it("chronos-python adds a job, and reads its metrics at the door and at each agent", async () => {
      await chronos("add", job);
      await successes(1);
      for (const { name, dataDir } of cluster.agents) {
        const config = readFileSync(join(dataDir, "agent.json"), "utf8");
        const { token } = JSON.parse(config) as { token: string };
        const direct = {
          servers: new URL(cluster.apiOf(name)).host,
          proto: "https",
          username: "ann",
          validate_ssl_certificates: false,
        };
        expect(await chronosAt(direct, token, ["metrics"])).toMatchObject({
          histograms: { "jobs.run.time.Nightly_Sum": { count: 1 } },
        });
      }
      expect(await fromDoor("/v1/scheduler/leader")).toEqual({ leader: doorAt });
      expect(await (await fetch(`http://${doorAt}/ping`)).text()).toBe("pong");
    });

    it("pymesos finds its task after a kill -9 of the master, and launches another", async () => {
      const { name } = await cluster.master();
      await cluster.kill(name);
      // Its agent comes back, because the task may run there.
      await cluster.master();
      cluster.start(name);
      const reconciled = { state: "TASK_RUNNING", reason: "REASON_RECONCILIATION" };
      const found = await status("web", reconciled, () => {
        order("reconcile", [{ task_id: { value: "web" } }]);
      });
      expect(found).toMatchObject({ container_status: first.container_status });
      expect(of("subscribed").length).toBeGreaterThan(1);
      const alone = 'test "$(cat /data/word)" = a=b && test ! -e /sys/class/net/eth0';
      launch("alone", alone, { network: "NONE" }, mounted);
      await status("alone", { state: "TASK_FINISHED" });
      order("kill", { value: "web" });
      await status("web", { state: "TASK_KILLED" });
    });

    it("chronos-python runs its job under the new master, and deletes it", async () => {
      // The store elects a leader of its own, which may take longer than the door waits.
      await waitFor({ ...wait, what: "the new master to store a job" }, async () => {
        await chronos("add", { ...job, name: "later", disabled: true });
        return true;
      });
      await chronos("run", "Nightly_Sum");
      await successes(2);
      expect(await chronos("job_stat", "Nightly_Sum")).toMatchObject({ histogram: { count: 2 } });
      await chronos("delete", "Nightly_Sum");
      expect(await chronos("list")).toMatchObject([{ name: "later" }]);
    });

    it("pymesos tears its framework down without an error", async () => {
      scheduler?.stdin?.end();
      if (scheduler) expect(await once(scheduler, "close")).toEqual([0, null]);
      expect(of("error")).toEqual([]);
      expect(JSON.stringify(await fromDoor("/frameworks"))).not.toContain("pymesos");
    });
  });
});
