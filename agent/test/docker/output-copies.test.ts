/** Output of a real container that is copied to another node, over the wire and onto its disk. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { openShelf } from "../../src/adapters/disk/shelf";
import { connectGrowingLogs } from "../../src/adapters/docker/tasks/container-log";
import { systemClock } from "../../src/adapters/system/clock";
import { copyService } from "../../src/api/grpc/copy-service";
import { startGrpc } from "../../src/api/grpc/gate";
import { PeerClient } from "../../src/api/grpc/peer-client";
import { serve } from "../../src/api/grpc/peer-server";
import type { CopyKeeper } from "../../src/ports/output-copies";
import type { TaskRecord, TaskSpec, TaskState } from "../../src/model/task/task";
import { taskLabels } from "../../src/model/task/task-labels";
import { OutputKeeper } from "../../src/node/logs/jobs/output-keeper";
import { NodeLogs } from "../../src/node/logs/node-logs";
import type { OutputQuery } from "../../src/ports/task-output";
import { TestAuthority } from "../fakes/certificates";
import { logsWorld } from "../fakes/logs-world";
import { silentLog } from "../fakes/silent-log";
import { describeWith } from "../needs";
import { member, taskStatus } from "../samples/specs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

const [address, keeping] = ["127.79.1.10", "127.79.1.11"];
const log = silentLog;

describeWith("docker", engineProbe, "the output of a real container", () => {
  const engine = new TestEngine("copies", address);
  const containers = engine.connect();
  const root = mkdtempSync(join(tmpdir(), "covey-copies-"));
  const keeper = new OutputKeeper({ clock: systemClock, log, shelf: openShelf(root) });
  const agents: NodeLogs[] = [];
  let close: () => Promise<void>;
  let remote: CopyKeeper;

  beforeAll(async () => {
    buildTestImage();
    const authority = await TestAuthority.make();
    const tls = await authority.issue("n2", keeping);
    const served = serve(copyService, {
      Keep: (piece, from) => keeper.keep(from, piece),
      Find: ({ task }) => keeper.find(task),
    });
    const server = await startGrpc({ address: keeping, port: 0, tls, log, services: [served] });
    const caller = { tls: await authority.issue("n1", address), log };
    const client = new PeerClient(copyService, caller, () => [keeping, server.port]);
    remote = {
      keep: (piece) => client.call("n2", "Keep", piece),
      find: (task) => client.call("n2", "Find", { task }),
    };
    close = () => {
      client.close();
      return server.close();
    };
  });
  afterAll(async () => {
    await Promise.all(agents.map((agent) => agent.stop()));
    keeper.stop();
    await close();
    engine.cleanUp();
    rmSync(root, { recursive: true });
  });

  /** The part of an agent's process that keeps logs. */
  function begin(): NodeLogs {
    const agent = new NodeLogs({
      ...logsWorld(systemClock, new Map()),
      open: connectGrowingLogs(engine.options()),
      ended: async () => (await containers.stock([], [])).ended,
      members: () => [member("n2")],
      dial: () => remote,
    });
    agents.push(agent);
    agent.start();
    return agent;
  }

  function job(id: string, script: string, driver = "json-file"): TaskSpec {
    const labels = {
      [taskLabels.outputCopies]: "n2",
      [taskLabels.outputKiB]: "1024",
      [taskLabels.outputRuns]: "50",
    };
    const command = ["sh", "-c", script];
    const container = { logDriver: { name: driver, options: [] } };
    return {
      ...engine.task(id, { framework: "jobs", labels, command, container }),
      id: `${id}.r1.0.1`,
    };
  }

  async function run(task: TaskSpec): Promise<string> {
    const id = await containers.create(task);
    await containers.start(id);
    return id;
  }

  async function copyOf(task: TaskSpec, query: Partial<OutputQuery> = {}): Promise<string> {
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const chunks: Uint8Array[] = [];
    for await (const chunk of (await keeper.read(task.id, { ...all, ...query })) ?? [])
      chunks.push(chunk);
    return Buffer.concat(chunks).toString();
  }

  const completed = (task: TaskSpec) =>
    waitFor("a complete copy", failFast(30_000), async () =>
      (await keeper.find(task.id))?.isComplete ? true : undefined,
    );

  it.each(["json-file", "local"])(
    "is there after the container, whole, though the agent restarted in between (%s)",
    async (driver) => {
      // The second line is longer than the engine's entries, and the fifo holds the task back.
      const script = `mkfifo /go; echo begins; head -c 50000 /dev/zero | tr '\\0' x; echo;
      cat /go; i=0; while [ $i -lt 2000 ]; do echo out $i; echo err $i >&2; i=$((i+1)); done; exit 3`;
      const task = job(`whole-${driver}`, script, driver);
      const containerId = await run(task);
      const first = begin();
      first.heard(recordOf(task, containerId, "TASK_RUNNING"));
      await waitFor("the beginning", failFast(30_000), async () =>
        (await copyOf(task)).includes("xxx\n(the rest"),
      );
      await first.stop();
      docker("exec", containerId, "sh", "-c", "echo goes on > /go");
      const second = begin();
      second.heard(recordOf(task, containerId, "TASK_RUNNING"));
      docker("wait", containerId);
      second.heard(recordOf(task, containerId, "TASK_FAILED"));
      await completed(task);
      const [stdout, both] = ["2>/dev/null", "2>&1"].map((to) =>
        shell(`docker logs ${containerId} ${to}`),
      );
      await containers.remove(containerId);
      expect(await copyOf(task, { stream: "stdout" })).toBe(stdout);
      expect((await copyOf(task)).split("\n").sort()).toEqual(both?.split("\n").sort());
      expect(await copyOf(task, { stream: "stderr", tail: 1 })).toBe("err 1999\n");
    },
  );

  it("that ended while no agent ran is copied by the next one", async () => {
    const task = job("late", "echo last words");
    const containerId = await run(task);
    docker("wait", containerId);
    await containers.retire(containerId);
    begin();
    await completed(task);
    await containers.remove(containerId);
    expect(await copyOf(task)).toBe("last words\n");
  });
});

function recordOf(spec: TaskSpec, containerId: string, state: TaskState): TaskRecord {
  return { spec, status: taskStatus(spec.id, "n1", state, { containerId }) };
}

function shell(command: string): string {
  return execFileSync("sh", ["-c", command], { encoding: "utf8", maxBuffer: 1e7 });
}
