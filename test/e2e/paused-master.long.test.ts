/** A master that is paused through its own succession, and one that dies while Consul hangs. */
import { readFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { createConsulStore } from "../../agent/src/adapters/consul/store/store";
import { createLog } from "../../agent/src/adapters/log/log";
import { type GrpcOptions, type GrpcServer, startGrpc } from "../../agent/src/api/grpc/gate";
import type { ServiceInput } from "../../agent/src/contract/index";
import type { TaskSpec } from "../../agent/src/model/task/task";
import type { AgentConnection, AgentMessage } from "../../agent/src/ports/master-link";
import type { Store } from "../../agent/src/ports/store";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { silentLog } from "../../agent/test/fakes/silent-log";
import { signalProcess } from "../../scripts/demo/processes";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.88.${100 + (process.pid % 100)}`;
const image = "covey-test-busybox:1";

function sleeper(name: string, instances: number): ServiceInput {
  return { name, image, instances, command: ["sleep", "600"], cpus: 0.1, memMiB: 16 };
}

jest.setTimeout(180_000);

describeWith("Docker", engineProbe, "a master that is paused", () => {
  describeWith("Consul", consulProbe, "through its own succession (SIGSTOP, SIGCONT)", () => {
    const cluster = new LocalAgents({ title: "paused", net });

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
    });
    afterAll(() => cluster.close());

    test("is refused by the store after its pause, steps down, and other nodes keep their tasks", async () => {
      const client = cluster.client();
      const long = { signal: AbortSignal.timeout(120_000) };
      await client.putService(sleeper("web", 3), long);
      await waitFor({ what: "three tasks", deadlineMs: 60_000, everyMs: 100 }, async () => {
        const running = (await client.tasks()).filter(({ state }) => state === "TASK_RUNNING");
        return running.length === 3;
      });
      const { name: old, term } = await cluster.master();
      const others = cluster.agents.map(({ name }) => name).filter((name) => name !== old);
      const before = others.flatMap((name) => cluster.containers(name));
      expect(before).toHaveLength(2);
      // Writes to the store in the old master's name and term, as that master would after its
      // pause.
      const store = storeOf(cluster, old);
      expect(await store.claim(term)).toMatchObject({ kind: "claimed" });
      const line = new KeptLine(cluster, old);
      expect((await line.ask("GET", "/v1/services")).status).toBe(200);

      cluster.signal(old, "SIGSTOP");
      const written = line.ask("PUT", "/v1/services/late", sleeper("late", 1));
      const rest = cluster.client(...others);
      const next = await successor(cluster, others, term);
      await rest.putService(sleeper("during", 1), { signal: AbortSignal.timeout(60_000) });
      await waitFor({ what: "its task", deadlineMs: 60_000, everyMs: 100 }, async () => {
        const tasks = await rest.tasks("during");
        return tasks[0]?.state === "TASK_RUNNING";
      });
      cluster.signal(old, "SIGCONT");

      // The old master must not answer this write, which arrived during its pause, as master.
      const answer = await written;
      expect([307, 503]).toContain(answer.status);
      // The store has a newer term, so Consul applies nothing of this.
      expect(await store.commit(term, [{ kind: "delete-service", name: "web" }])).toMatchObject({
        kind: "fenced",
        term: next.term,
      });
      await waitFor({ what: "the old master to follow", deadlineMs: 30_000 }, () =>
        cluster.withClient(async (own) => {
          const status = await own.status();
          const { attached } = await own.agent();
          return status.master?.name === next.name && status.term === next.term && attached
            ? true
            : undefined;
        }, old),
      );
      expect(cluster.log(old)).toContain("no longer master");
      const services = await rest.services();
      expect(services.map(({ spec }) => spec.name).sort()).toEqual(["during", "web"]);
      // A pause of some seconds counts as a death, and the paused node's task is then replaced.
      await waitFor(
        { what: "exactly four containers", deadlineMs: 60_000, everyMs: 200 },
        () => cluster.containers().length === 4,
      );
      expect(cluster.containers()).toEqual(expect.arrayContaining(before));
      line.close();
      client.close();
      rest.close();
    });

    test("and dies while Consul hangs has a successor, and its tasks run elsewhere", async () => {
      // Each agent restarts its hanging Consul after half a minute, which is long enough for this
      // test.
      for (const { pid } of cluster.consuls()) signalProcess(pid, "SIGSTOP");
      const { name: old, term } = await cluster.master();
      const others = cluster.agents.map(({ name }) => name).filter((name) => name !== old);
      await cluster.kill(old);
      const next = await successor(cluster, others, term);
      expect(others).toContain(next.name);
      const moved = await cluster.withClient(
        (client) =>
          waitFor(
            { what: "four tasks on two nodes", deadlineMs: 25_000, everyMs: 100 },
            async () => {
              const tasks = await client.tasks();
              const left = tasks.filter(
                ({ node, state }) => node !== old && state === "TASK_RUNNING",
              );
              return left.length === 4 ? left : undefined;
            },
          ),
        ...others,
      );
      expect(new Set(moved.map(({ node }) => node))).toEqual(new Set(others));
      const refused = cluster.withClient((client) => client.putService(sleeper("x", 1)), ...others);
      await expect(refused).rejects.toThrow(/store|Consul|answer/);
    });

    test("and sends commands of an old term is refused by the agent", async () => {
      const { name: gone, term } = await cluster.master();
      const [last = ""] = cluster.agents
        .map(({ name }) => name)
        .filter((name) => name !== gone && cluster.runs(name));
      // A single agent of three cannot elect a master. It keeps looking for the old one, whose
      // place this test takes.
      await cluster.kill(gone);
      const late = await LateMaster.of(cluster, gone);
      const { connection, task } = await late.attached(last, term);
      const before = cluster.containers();
      const refusals = (): number =>
        cluster.log(last).split("refused a command of a deposed master").length - 1;
      const known = refusals();
      const id = `${task.id}-late`;
      connection.send({ kind: "launch", term: term - 1, spec: { ...task, id, ports: [] } });
      const kill = { kind: "kill", taskId: task.id, reason: "scaled-down" } as const;
      connection.send({ ...kill, term: term - 1 });
      await waitFor(
        { what: "both to be refused", deadlineMs: 10_000 },
        () => refusals() === known + 2,
      );
      expect(cluster.containers()).toEqual(before);
      connection.send({ ...kill, term });
      await waitFor(
        { what: "the same of this term to be obeyed", deadlineMs: 20_000 },
        () => cluster.containers().length === before.length - 1,
      );
      await late.close();
    });
  });
});

async function successor(
  cluster: LocalAgents,
  others: readonly string[],
  after: number,
): Promise<{ name: string; term: number }> {
  return cluster.withClient(
    (client) =>
      waitFor({ what: "a successor", deadlineMs: 30_000 }, async () => {
        const { master, term } = await client.status();
        return master && term > after ? { name: master.name, term } : undefined;
      }),
    ...others,
  );
}

function storeOf(cluster: LocalAgents, node: string): Store {
  return createConsulStore({
    address: `http://${cluster.agent(node).address}:8500`,
    token: cluster.consulToken,
    cluster: cluster.cluster,
    node,
    log: createLog({ level: "error", name: "test" }),
  });
}

/**
 * A master in the place of a dead agent, with its address and certificate. Agents that follow that
 * master attach here.
 */
class LateMaster {
  private constructor(private readonly server: GrpcServer) {}

  static async of(cluster: LocalAgents, node: string): Promise<LateMaster> {
    const { address, dataDir } = cluster.agent(node);
    const text = readFileSync(join(dataDir, "agent.json"), "utf8");
    const { tls } = JSON.parse(text) as Pick<GrpcOptions, "tls">;
    return new LateMaster(await startGrpc({ address, port: 7441, tls, log: silentLog }));
  }

  /** Resolves when that agent has attached with a running task. */
  attached(node: string, term: number): Promise<{ connection: AgentConnection; task: TaskSpec }> {
    return new Promise((resolve) => {
      const message = (connection: AgentConnection, said: AgentMessage): void => {
        if (said.kind !== "attach" || connection.node !== node) return;
        connection.send({ kind: "attached", term });
        const task = said.tasks.find(({ status }) => status.state === "TASK_RUNNING");
        if (task) resolve({ connection, task: task.spec });
      };
      this.server.gate.serve({ message, closed: () => undefined });
    });
  }

  close(): Promise<void> {
    return this.server.close();
  }
}

/**
 * A connection to an agent that stays open, so that a request waits in the socket while the agent
 * is paused.
 */
class KeptLine {
  readonly #agent: Agent;

  constructor(
    private readonly cluster: LocalAgents,
    private readonly node: string,
  ) {
    this.#agent = new Agent({ ca: cluster.ca, keepAlive: true, maxSockets: 1 });
  }

  ask(method: string, path: string, body?: unknown): Promise<{ status: number }> {
    const headers = {
      authorization: `Bearer ${this.cluster.token}`,
      ...(body === undefined ? {} : { "content-type": "application/json" }),
    };
    return new Promise((resolve, reject) => {
      const url = `${this.cluster.apiOf(this.node)}${path}`;
      const asked = request(url, { agent: this.#agent, method, headers }, (response) => {
        response.resume().on("end", () => resolve({ status: response.statusCode ?? 0 }));
      });
      asked.on("error", reject);
      asked.end(body === undefined ? undefined : JSON.stringify(body));
    });
  }

  close(): void {
    this.#agent.destroy();
  }
}
