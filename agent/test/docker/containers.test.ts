import { connect } from "node:net";
import Docker from "dockerode";
import { failFast, waitFor } from "../../../scripts/wait";
import { kernelOoms } from "../../src/adapters/docker/kernel-ooms";
import { createProber } from "../../src/adapters/system/prober";
import type { TaskSpec } from "../../src/model/task/task";
import { ContainerError } from "../../src/ports/containers";
import type { OutputQuery } from "../../src/ports/task-output";
import type { ContainerEvent } from "../../src/ports/containers";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

describeWith("docker", engineProbe, "containers on a real engine", () => {
  const engine = new TestEngine("containers", "127.77.3.1");
  const containers = engine.connect({ dns: "10.77.3.53", dnsSearch: ["service.consul"] });

  beforeAll(() => buildTestImage());
  afterEach(() => engine.cleanUp());

  async function started(spec: TaskSpec): Promise<string> {
    const id = await containers.create(spec);
    await containers.start(id);
    return id;
  }

  const httpd = (hostPort: number): Partial<TaskSpec> => ({
    command: ["httpd", "-f", "-p", "80", "-h", "/"],
    ports: [{ name: "http-main", containerPort: 80, hostPort, protocol: "tcp" }],
  });

  it("answer a ping", async () => {
    expect(await containers.ping()).toBeUndefined();
  });

  it("get the task's limits, an init, its ports, its resolver and bounded logs", async () => {
    const spec = engine.task("limits", { ...httpd(31801), cpus: 0.5, memMiB: 48 });
    await started(spec);
    expect(engine.inspect(spec, ".HostConfig")).toMatchObject({
      NanoCpus: 500_000_000,
      CpuShares: 512,
      Memory: 48 * 1024 * 1024,
      MemorySwap: 48 * 1024 * 1024,
      PidsLimit: 4096,
      Init: true,
      RestartPolicy: { Name: "no" },
      PortBindings: { "80/tcp": [{ HostIp: "127.77.3.1", HostPort: "31801" }] },
      Dns: ["10.77.3.53"],
      DnsSearch: ["service.consul"],
      LogConfig: { Type: "json-file", Config: { "max-size": "10m", "max-file": "3" } },
    });
  });

  it("are refused if a path to mount does not exist on the node, with the way out", async () => {
    const volumes = [{ source: "/no/such/path", target: "/data", readOnly: false }];
    const refused = await containers
      .create(engine.task("unbound", { container: { volumes } }))
      .catch((error: unknown) => error);
    expect(refused).toMatchObject({ fault: "refused" });
    expect(String(refused)).toMatch(/\/no\/such\/path.*node n1.*constraint/);
  });

  it("are reached on the node's address", async () => {
    await started(engine.task("port", httpd(31802)));
    await waitFor("a connection", failFast(20_000), () => canConnect("127.77.3.1", 31802));
    expect(await canConnect("127.77.3.2", 31802)).toBeUndefined();
  });

  it("fail a TCP check while nothing listens in them, although Docker's proxy accepts connections", async () => {
    await started(engine.task("idle", { ...httpd(31808), command: ["sleep", "100"] }));
    await waitFor("the proxy", failFast(20_000), () => canConnect("127.77.3.1", 31808));
    const problem = await createProber().tcp("127.77.3.1", 31808, 2000);
    expect(problem).toMatch(/closed at once|reset/);
  });

  it("carry their task whole, but keep the values of its environment out of the labels", async () => {
    const spec = engine.task("spec", {
      ...httpd(31803),
      env: { PASSWORD: "s3cret=1", EMPTY: "" },
      labels: { service: "web" },
      catalogName: "web",
    });
    await started(spec);
    expect((await containers.look(spec.id))?.spec).toEqual(spec);
    expect(JSON.stringify(engine.inspect(spec, ".Config.Labels"))).not.toContain("s3cret");
    expect(engine.inspect(spec, ".Config.Env")).toEqual(
      expect.arrayContaining([
        `COVEY_TASK_ID=${spec.id}`,
        "COVEY_ADDRESS=127.77.3.1",
        "PORT0=31803",
        "PORT_HTTP_MAIN=31803",
        "PASSWORD=s3cret=1",
      ]),
    );
  });

  it("are listed from created over running to exited, only those of the own node", async () => {
    const spec = engine.task("life");
    const other = engine.connect({ node: "n2" });
    const id = await containers.create(spec);
    expect(await containers.list()).toMatchObject([{ id, state: "created", error: "" }]);
    expect(await other.list()).toEqual([]);
    expect(await other.look(spec.id)).toBeUndefined();
    await containers.start(id);
    const [running] = await containers.list();
    expect(running).toMatchObject({ state: "running", exitCode: undefined });
    expect(running?.startedAtMs).toBe(Date.parse(String(engine.inspect(spec, ".State.StartedAt"))));
    await containers.stop(id, 0);
    expect(await containers.list()).toMatchObject([{ state: "exited", oomKilled: false }]);
    await containers.stop(id, 0);
    await containers.remove(id);
    await containers.remove(id);
    expect(await containers.list()).toEqual([]);
  });

  it.each(["before", "after"])(
    "are listed as ended although Docker's list is stale, if events flow from %s the end",
    async (when) => {
      const [agent, over] = [engine.connect(), new AbortController()];
      const events: ContainerEvent[] = [];
      const heard = (count: number) =>
        waitFor("an event", failFast(30_000), () => events[count - 1]);
      const watch = () => {
        agent.watch((event) => events.push(event), over.signal);
        return heard(1);
      };
      const id = await started(engine.task("stale"));
      const list = jest.spyOn(Docker.prototype, "listContainers");
      try {
        if (when === "before") await watch();
        expect(await agent.list()).toMatchObject([{ state: "running" }]);
        // Docker updates its list only after it has written the container's state to the disk.
        list.mockReturnValue(list.mock.results[0]?.value as never);
        await containers.stop(id, 0);
        await (when === "before" ? heard(2) : watch());
        expect(await agent.list()).toMatchObject([{ state: "exited" }]);
      } finally {
        list.mockRestore();
        over.abort();
      }
    },
  );

  it("get TERM before KILL", async () => {
    const spec = engine.task("term", {
      command: ["sh", "-c", "trap 'exit 5' TERM; while true; do sleep 0.05; done"],
    });
    const id = await started(spec);
    await waitFor(
      "the trap",
      failFast(20_000),
      async () => (await containers.look(spec.id))?.state === "running",
    );
    docker("exec", `covey-${spec.id}`, "sh", "-c", "true");
    await containers.stop(id, 5000);
    expect(await containers.look(spec.id)).toMatchObject({ exitCode: 5, oomKilled: false });
  });

  it("report by an event that they were killed, and how they ended", async () => {
    const spec = engine.task("event");
    const watching = new AbortController();
    const events: ContainerEvent[] = [];
    containers.watch((event) => void events.push(event), watching.signal);
    await waitFor("the stream", failFast(20_000), () =>
      events.find(({ kind }) => kind === "resync"),
    );
    const id = await started(spec);
    await waitFor("the start", failFast(20_000), () =>
      events.find(({ kind }) => kind === "changed"),
    );
    events.length = 0;
    docker("kill", id);
    const event = await waitFor("the end", failFast(20_000), () => events[0]);
    watching.abort();
    expect(event).toEqual({
      kind: "changed",
      taskId: spec.id,
      ended: { containerId: id, exitCode: 137, oomKilled: false },
    });
  });

  it.each([
    ["the main process", 137, "sleep 0.3; x=a; while true; do x=$x$x; done"],
    ["a child", 3, "sleep 0.3; sh -c 'x=a; while true; do x=$x$x; done'; exit 3"],
  ])("say when the kernel killed %s for its memory", async (_which, exitCode, script) => {
    const spec = engine.task(`oom-${exitCode}`, { memMiB: 16, command: ["sh", "-c", script] });
    const watching = new AbortController();
    const events: ContainerEvent[] = [];
    containers.watch((event) => void events.push(event), watching.signal);
    await waitFor("the stream", failFast(20_000), () => events[0]);
    // The engine itself sometimes misses the kernel's notice (containerd/containerd#8893).
    await waitFor("an end that the engine has flagged", failFast(40_000), async () => {
      engine.cleanUp();
      docker("wait", await started(spec));
      return engine.inspect(spec, ".State.OOMKilled") === true;
    });
    const ended = await containers.look(spec.id);
    watching.abort();
    expect(ended).toMatchObject({ state: "exited", oomKilled: true, exitCode });
    // Only root can read the kernel's log, and not from a container.
    expect(kernelOoms()(ended?.id ?? "")).not.toBe(0);
    // A client that connects only now has missed the event, and asks the engine.
    expect(await engine.connect().list()).toMatchObject([{ oomKilled: true, exitCode }]);
  });

  it("are heard while they run and after they ended: both streams, one, the last lines, since when; and say what they use", async () => {
    const output = engine.output();
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const spec = engine.task("logs", {
      command: [
        "sh",
        "-c",
        "echo out 1; echo out 2; echo err >&2; trap 'echo bye; exit 0' TERM; echo ready; while :; do sleep 0.05; done",
      ],
    });
    const read = async (query: Partial<OutputQuery> = {}): Promise<string> => {
      const words = await output.logs(spec.id, { ...all, ...query }, new AbortController().signal);
      const chunks: Uint8Array[] = [];
      for await (const chunk of words ?? []) chunks.push(chunk);
      return Buffer.concat(chunks).toString();
    };
    const id = await started(spec);
    const followed = read({ follow: true });
    await waitFor("readiness", failFast(20_000), async () => (await read()).includes("ready"));
    expect(await read({ stream: "stderr" })).toBe("err\n");
    expect(await read({ stream: "stdout" })).toBe("out 1\nout 2\nready\n");
    expect(await read({ sinceMs: Date.now() + 60_000 })).toBe("");
    const used = await output.usage(spec.id);
    expect(used).toMatchObject({ memLimitMiB: 32 });
    expect(used?.pids).toBeGreaterThanOrEqual(2);
    expect(used?.memMiB).toBeGreaterThan(0);
    const left = new AbortController();
    const going = await output.logs(spec.id, { ...all, follow: true }, left.signal);
    const abandoned = (async () => {
      for await (const part of going ?? []) if (part.length > 0) left.abort();
    })();
    await expect(abandoned).rejects.toThrow(/broke off/);
    await containers.stop(id, 5000);
    expect((await followed).split("\n").sort()).toEqual([
      "",
      "bye",
      "err",
      "out 1",
      "out 2",
      "ready",
    ]);
    expect(await read({ tail: 1 })).toBe("bye\n");
    const timed = await output.lines(
      spec.id,
      { ...all, stream: "stderr" },
      new AbortController().signal,
    );
    const lines = [];
    for await (const part of timed ?? []) lines.push(...part);
    expect(lines).toEqual([
      {
        time: expect.stringMatching(/^\d{4}-.*\.\d{9}Z$/) as unknown,
        stream: "stderr",
        text: Buffer.from("err"),
        isEnd: true,
        number: 1,
      },
    ]);
    expect(await output.logs(`${spec.id}-none`, all, left.signal)).toBeUndefined();
  });

  it("run a command: its exit code, the end of its output, and one at a time where it is late", async () => {
    const id = await started(engine.task("exec"));
    const ended = await containers.exec(id, ["sh", "-c", "echo out; echo err >&2; exit 3"], 5000);
    expect(ended.exitCode).toBe(3);
    expect(ended.output.split(" ").sort()).toEqual(["err", "out"]);
    const told = await containers.exec(id, ["sh", "-c", "echo $WHY"], 5000, { WHY: "a drain" });
    expect(told.output).toBe("a drain");
    expect(await containers.exec(id, ["true"], 5000)).toEqual({ exitCode: 0, output: "" });
    const slow = ["sh", "-c", "echo begun; sleep 300"];
    expect(await containers.exec(id, slow, 5000)).toEqual({ exitCode: undefined, output: "begun" });
    expect(await containers.exec(id, slow, 500)).toEqual({ exitCode: undefined, output: "" });
    expect(docker("exec", id, "ps").match(/sleep 300$/gm)).toHaveLength(1);
    const missing = await containers.exec(id, ["/no/such"], 5000);
    // Docker 20.10 answers 126, and Docker 28 answers 127.
    expect([126, 127]).toContain(missing.exitCode);
    expect(missing.output).toContain("no such file");
    const gone = await containers
      .exec("0".repeat(64), ["true"], 5000)
      .catch((error: unknown) => error);
    expect(gone).toMatchObject({ fault: "not-found" });
  });

  it("refuse an image that cannot be found, with its name and the way out", async () => {
    const refused = await containers
      .ensureImage({ image: "localhost:1/covey-no-such-image:7", always: false })
      .catch((error: unknown) => error);
    expect(refused).toBeInstanceOf(ContainerError);
    expect(refused).toMatchObject({ fault: "image-not-found" });
    expect(String(refused)).toMatch(/localhost:1\/covey-no-such-image:7.*node n1.*docker load/);
  });

  it("take an image that is there without asking a registry", async () => {
    const want = { image: "covey-test-busybox:1", always: false };
    await expect(containers.ensureImage(want)).resolves.toBeUndefined();
  });

  it("refuse a port that is taken, naming it, and can be removed", async () => {
    await started(engine.task("first", httpd(31804)));
    const second = engine.task("second", httpd(31804));
    const id = await containers.create(second);
    const refused = await containers.start(id).catch((error: unknown) => error);
    expect(refused).toMatchObject({ fault: "port-taken" });
    expect(String(refused)).toMatch(/127\.77\.3\.1:31804.*ss -ltnp/);
    expect((await containers.look(second.id))?.error).not.toBe("");
    await containers.remove(id);
    expect(await containers.look(second.id)).toBeUndefined();
  });

  it("refuse a second container for one task", async () => {
    const spec = engine.task("twice");
    await containers.create(spec);
    await expect(containers.create(spec)).rejects.toMatchObject({ fault: "name-taken" });
    expect(engine.ids()).toHaveLength(1);
  });

  it("with a command that is not in the image end with exit code 127", async () => {
    const spec = engine.task("command", { command: ["/no/such/program"] });
    await started(spec);
    const ended = await waitFor("the end", failFast(20_000), async () => {
      const found = await containers.look(spec.id);
      return found?.state === "exited" ? found : undefined;
    });
    expect(ended.exitCode).toBe(127);
  });
});

function canConnect(host: string, port: number): Promise<true | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: 1000 });
    socket.on("connect", () => {
      resolve(true);
      socket.destroy();
    });
    socket.on("error", () => resolve(undefined));
    socket.on("timeout", () => socket.destroy());
  });
}
