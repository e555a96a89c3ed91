/** The npm package `mesos-framework` 0.5.3, connected to a real cluster by `covey mesos-door`. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { demoImage, repository } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { Door } from "./door";
import { operatorCall } from "./operator-call";

jest.setTimeout(180_000);

interface Status {
  readonly state: string;
  readonly task_id: { readonly value: string };
  readonly agent_id: { readonly value: string };
  readonly reason?: string;
  readonly uuid?: string;
}

interface Said {
  readonly what: string;
  readonly more: unknown;
}

const instances = 3;
/** Includes one task that is a command without an image. */
const tasksInAll = instances + 1;
const doorAddress = "127.77.30.50";

/** The framework's process. */
class Framework {
  readonly said: Said[] = [];
  readonly #logFolder = mkdtempSync(join(tmpdir(), "covey-mfw-"));
  #process: ChildProcess | undefined;

  start(): void {
    const settings = { masterUrl: doorAddress, image: demoImage, instances };
    const program = join(repository, "test/e2e/mesos-framework-program.ts");
    const started = spawn(process.execPath, ["--import", "tsx", program], {
      cwd: repository,
      env: {
        ...process.env,
        MESOS_FRAMEWORK: JSON.stringify({ ...settings, logFolder: this.#logFolder }),
      },
      stdio: ["pipe", "pipe", "ignore"],
    });
    this.#process = started;
    createInterface({ input: started.stdout }).on("line", (line) => {
      // The package also logs to standard output.
      if (line.startsWith("{")) this.said.push(JSON.parse(line) as Said);
    });
  }

  tell(words: string): void {
    this.#process?.stdin?.write(`${words}\n`);
  }

  subscriptions(): readonly { readonly frameworkId: string }[] {
    return this.of("subscribed") as { frameworkId: string }[];
  }

  updates(): readonly Status[] {
    return this.of("update") as Status[];
  }

  of(what: string): readonly unknown[] {
    return this.said.filter((one) => one.what === what).map(({ more }) => more);
  }

  readonly patience = { deadlineMs: 60_000, explain: () => `heard last: ${this.last()}` };

  async close(): Promise<void> {
    const running = this.#process;
    if (running?.exitCode === null) {
      running.kill("SIGKILL");
      await once(running, "exit");
    }
    rmSync(this.#logFolder, { recursive: true, force: true });
  }

  private last(): string {
    return JSON.stringify(this.said.filter(({ what }) => what !== "heartbeat").slice(-5));
  }
}

/** Asks until there is an answer: Docker's proxy listens before the container does. */
function page(url: string): Promise<string> {
  return waitFor({ what: url, deadlineMs: 20_000, everyMs: 100 }, async () => {
    const answer = await fetch(url, { signal: AbortSignal.timeout(1000) });
    return answer.text();
  });
}

describeWith("Docker", dockerProbe, "a framework made for Mesos", () => {
  describeWith("Consul", consulProbe, "on a cluster of three", () => {
    const cluster = new LocalAgents({
      title: "mfw",
      net: "127.77.30",
      mesos: { commandImage: demoImage },
    });
    const door = new Door(cluster, `${doorAddress}:5050`);
    const framework = new Framework();
    let containers: string[] = [];

    beforeAll(() => cluster.startAll());
    afterAll(async () => {
      await framework.close();
      await door.close();
      await cluster.close();
    });

    const leader = async (): Promise<string> => (await cluster.master()).name;

    const others = (name: string): string[] =>
      cluster.agents.map((agent) => agent.name).filter((one) => one !== name);

    /** Repeats the question, as Mesos requires: a question is lost while there is no master. */
    const reconciled = async (): Promise<void> => {
      const before = framework.updates().length;
      const wait = { deadlineMs: 60_000, everyMs: 1000 };
      await waitFor({ ...wait, what: "all tasks to be reported running" }, () => {
        const running = framework
          .updates()
          .slice(before)
          .filter(
            ({ state, reason }) => state === "TASK_RUNNING" && reason === "REASON_RECONCILIATION",
          );
        if (new Set(running.map(({ task_id: id }) => id.value)).size === tasksInAll) return true;
        framework.tell("reconcile");
        return undefined;
      });
    };

    it("reaches the master through another agent, and launches containers that serve", async () => {
      await door.open(others(await leader())[0] ?? "");
      framework.start();
      const running = await waitFor("its tasks to run", framework.patience, () => {
        const seen = framework.updates().filter(({ state }) => state === "TASK_RUNNING");
        // An update is repeated until it is acknowledged.
        const tasks = new Set(seen.map(({ task_id: id }) => id.value));
        return tasks.size >= tasksInAll ? tasks : undefined;
      });
      expect(running.size).toBe(tasksInAll);
      await waitFor(
        "its acknowledgements",
        framework.patience,
        () => framework.of("sent_acknowledge").length >= tasksInAll,
      );
      containers = cluster.containers();
      expect(containers).toHaveLength(tasksInAll);
      const tasks = await cluster.withClient((client) => client.tasks());
      const serving = tasks.filter(({ ports }) => ports.length > 0);
      const pages = await Promise.all(
        serving.map(({ address, ports }) => page(`http://${address}:${ports[0]?.hostPort ?? 0}/`)),
      );
      expect(new Set(pages).size).toBe(instances);
    });

    it("can read a task's output as a file of Mesos, from any agent", async () => {
      const [frameworkId = ""] = framework.subscriptions().map((one) => one.frameworkId);
      const task = framework
        .updates()
        .find(({ state, task_id: id }) => state === "TASK_RUNNING" && id.value.includes("web"));
      const executor = `/frameworks/${frameworkId}/executors/${task?.task_id.value ?? ""}`;
      const read_file = { path: `${executor}/runs/latest/stdout`, offset: 0 };
      for (const { name } of cluster.agents) {
        const answer = await operatorCall(cluster, name, { type: "READ_FILE", read_file });
        const { size, data } = (answer as { read_file: { size: number; data: string } }).read_file;
        // The host name of a container is the start of its id.
        expect(Buffer.from(data, "base64").toString()).toMatch(/^[0-9a-f]{12}\n$/);
        expect(size).toBe(13);
      }
    });

    it("gets heartbeats before its own timeout", async () => {
      const subscriptions = framework.subscriptions().length;
      const heard = framework.of("heartbeat").length;
      await waitFor(
        "heartbeats",
        framework.patience,
        () => framework.of("heartbeat").length >= heard + 3,
      );
      expect(framework.subscriptions()).toHaveLength(subscriptions);
    });

    it("loses no task when another agent becomes master", async () => {
      const old = await leader();
      const { name } = await cluster.withClient((client) => client.transfer());
      expect(name).not.toBe(old);
      const again = await waitFor("another subscription", framework.patience, () =>
        framework.subscriptions().at(1),
      );
      expect(again).toEqual(framework.subscriptions()[0]);
      await reconciled();
      expect(cluster.containers()).toEqual(containers);
    });

    it("loses no task when the master dies", async () => {
      const old = await leader();
      const heard = framework.subscriptions().length;
      await cluster.kill(old);
      // A supervisor does the same. The agent's tasks keep running, and it finds them again.
      cluster.start(old);
      const again = await waitFor("another subscription", framework.patience, () =>
        framework.subscriptions().at(heard),
      );
      expect(again).toEqual(framework.subscriptions()[0]);
      await cluster.withClient((client) =>
        waitFor({ what: "all agents to be attached", deadlineMs: 60_000 }, async () => {
          const nodes = await client.nodes();
          return nodes.filter(({ attached }) => attached).length === 3;
        }),
      );
      await reconciled();
      expect(cluster.containers()).toEqual(containers);
    });

    it("kills a task, and all of its tasks end at its teardown", async () => {
      const task = framework.updates().find(({ state }) => state === "TASK_RUNNING");
      framework.tell(`kill ${task?.task_id.value ?? ""} ${task?.agent_id.value ?? ""}`);
      await waitFor("its end", framework.patience, () =>
        framework
          .updates()
          .find(
            ({ state, task_id: id }) => state === "TASK_KILLED" && id.value === task?.task_id.value,
          ),
      );
      framework.tell("teardown");
      await waitFor(
        "the answer",
        framework.patience,
        () => framework.of("sent_teardown").length > 0,
      );
      await waitFor(
        "its containers to end",
        framework.patience,
        () => cluster.containers().length === 0,
      );
      const left = await cluster.withClient((client) => client.frameworks());
      const ours = framework.subscriptions().map(({ frameworkId }) => frameworkId);
      expect(left.filter(({ id }) => ours.includes(id))).toEqual([]);
      expect(await door.close()).toBe(0);
    });
  });
});
