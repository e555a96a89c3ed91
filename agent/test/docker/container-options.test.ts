import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { connectLogDriver } from "../../src/adapters/docker/log-driver";
import type { TaskSpec } from "../../src/model/task/task";
import type { OutputQuery } from "../../src/ports/task-output";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

describeWith("docker", engineProbe, "containers with options of their own", () => {
  const engine = new TestEngine("options", "127.77.3.7");
  const containers = engine.connect({ dns: "10.77.3.53", dnsSearch: ["service.consul"] });

  beforeAll(() => buildTestImage());
  afterEach(() => engine.cleanUp());

  it("find their aliases without a name server, and get the options of a tmpfs", async () => {
    docker("network", "create", "--label", `covey.cluster=${engine.cluster}`, engine.cluster);
    const plain = engine.connect({ network: engine.cluster });
    const tmpfs = [{ path: "/run", sizeMiB: 2, options: ["exec", "uid=1000"] }];
    for (const network of ["bridge", "host"] as const) {
      const container = { aliases: ["My_Db"], tmpfs, capAdd: ["NET_RAW"] };
      const spec = engine.task(network, { network, container });
      const id = await plain.create(spec);
      await plain.start(id);
      const inside = (...words: string[]) => docker("exec", id, "busybox", ...words);
      const own = network === "host" ? engine.address : inside("hostname", "-i");
      for (const name of ["My_Db", "my_db"])
        expect(inside("ping", "-c1", name)).toContain(`(${own})`);
      expect(inside("grep", " /run ", "/proc/mounts")).toMatch(/^(?!.*noexec).*uid=1000/);
    }
  });

  it.each([
    [{}, false],
    [{ capAdd: ["NET_ADMIN"], capDrop: ["CHOWN"] }, false],
    [{ capAdd: ["NET_RAW"] }, true],
  ])("with %j have raw sockets: %s", async (container, hasRaw) => {
    const plain = engine.connect();
    const id = await plain.create(engine.task("raw", { container }));
    await plain.start(id);
    const mask = docker("exec", id, "busybox", "grep", "CapEff", "/proc/self/status").split(
      /\s/,
    )[1];
    // NET_RAW has the number 13 (linux/capability.h).
    expect((BigInt(`0x${mask}`) >> 13n) & 1n).toBe(hasRaw ? 1n : 0n);
  });

  it("get every option their task asks for, and the process in them sees it", async () => {
    docker("network", "create", "--label", `covey.cluster=${engine.cluster}`, engine.cluster);
    const source = mkdtempSync(join(tmpdir(), "covey-volume-"));
    writeFileSync(join(source, "word"), "bound");
    chmodSync(source, 0o777);
    const spec = engine.task("options", {
      command: [
        "id -u; id -g; pwd; hostname; cat /data/word; echo; cat /proc/1/comm; ulimit -n; ulimit -Hn;" +
          "touch /new 2>&1; touch /data/new 2>&1; touch /scratch/new && echo scratch;" +
          "df -m /scratch /dev/shm | awk '/%/ && !/Use/ {print $2}'; cat /sys/fs/cgroup/pids/pids.max /sys/fs/cgroup/pids.max 2>/dev/null;" +
          "grep ^CapEff /proc/self/status; grep -c db.example /etc/hosts; ls /dev/fuse; sleep 600",
      ],
      containerLabels: { "com.example.team": "web, and more" },
      container: {
        user: "1234:2345",
        readOnlyRoot: true,
        capAdd: ["NET_ADMIN"],
        capDrop: ["ALL"],
        ulimits: [{ name: "nofile", soft: 100, hard: 200 }],
        shmMiB: 3,
        pidsLimit: 77,
        cpuHardLimit: false,
        tmpfs: [{ path: "/scratch", sizeMiB: 2 }],
        volumes: [{ source, target: "/data", readOnly: true }],
        devices: ["/dev/fuse"],
        extraHosts: [{ name: "db.example", address: "10.9.8.7" }],
        hostname: "alone",
        dnsSearch: ["corp.example"],
        network: engine.cluster,
        entrypoint: ["/bin/sh", "-c"],
        workdir: "/bin",
        stopSignal: "INT",
        init: false,
        logs: { maxSizeMiB: 1, maxFiles: 2 },
      },
    });
    const id = await containers.create(spec);
    await containers.start(id);
    const said = await waitFor("its words", failFast(20_000), () => {
      const lines = docker("logs", id).split("\n");
      return lines.includes("/dev/fuse") ? lines : undefined;
    });
    rmSync(source, { recursive: true });
    expect(said).toEqual([
      ...["1234", "2345", "/bin", "alone", "bound", "sh", "100", "200"],
      expect.stringMatching(/new: Read-only file system/),
      expect.stringMatching(/data\/new: Read-only file system/),
      ...["scratch", "2", "3", "77"],
      expect.stringMatching(/^CapEff:\s+0{16}$/),
      ...["1", "/dev/fuse"],
    ]);
    expect(engine.inspect(spec, ".HostConfig")).toMatchObject({
      CapAdd: ["NET_ADMIN"],
      CapDrop: ["ALL"],
      NanoCpus: 0,
      CpuShares: 256,
      NetworkMode: engine.cluster,
      DnsSearch: ["corp.example", "service.consul"],
      LogConfig: { Type: "json-file", Config: { "max-size": "1m", "max-file": "2" } },
    });
    expect(engine.inspect(spec, ".Config.StopSignal")).toBe("SIGINT");
    expect(engine.inspect(spec, ".Config.Labels")).toMatchObject({
      "com.example.team": "web, and more",
    });
    expect((await containers.look(spec.id))?.spec).toEqual(spec);
  });

  it("have kernel parameters of their own", async () => {
    const spec = engine.task("sysctls", {
      command: ["cat", "/proc/sys/net/core/somaxconn", "/proc/sys/kernel/msgmax"],
      container: {
        sysctls: [
          { name: "kernel.msgmax", value: "4321" },
          { name: "net.core.somaxconn", value: "1234" },
        ],
      },
    });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor("its words", failFast(20_000), () => docker("logs", id).includes("4321"));
    expect(docker("logs", id).split("\n")).toEqual(["1234", "4321"]);
  });

  it("run with the runtime that they name, and fail if the node lacks it", async () => {
    const runtime = "io.containerd.runc.v2";
    const spec = engine.task("runtime", { command: ["echo", "ran"], container: { runtime } });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor("its word", failFast(20_000), () => docker("logs", id).includes("ran"));
    expect(engine.inspect(spec, ".HostConfig.Runtime")).toBe(runtime);
    const lacking = engine.task("lacking", { container: { runtime: "absent" } });
    await expect(containers.create(lacking)).rejects.toThrow(/runtime.*absent/);
  });

  const syslogAt = (address: string) => ({
    name: "syslog",
    options: { "syslog-address": address },
  });

  it("get the node's log driver unless they name one, and are found if they lack it", async () => {
    const driver = syslogAt("udp://127.77.3.7:51400");
    const shipping = engine.connect({ logDriver: { usable: () => Promise.resolve(driver) } });
    const of = (name: string) => engine.task(name, { labels: { "covey.service": name } });
    const own = { ...of("own"), container: { logDriver: { name: "json-file", options: [] } } };
    await containers.start(await containers.create(of("early")));
    for (const spec of [of("late"), own]) await shipping.start(await shipping.create(spec));
    expect(engine.inspect(own, ".HostConfig.LogConfig.Type")).toBe("json-file");
    expect(engine.inspect(of("late"), ".HostConfig.LogConfig")).toMatchObject({
      Type: "syslog",
      Config: { tag: of("late").id, mode: "non-blocking" },
    });
    const lacking = (one: typeof driver) =>
      connectLogDriver(engine.options(), one).servicesWithoutDriver();
    expect(await lacking(driver)).toEqual(["early"]);
    expect((await lacking(syslogAt("udp://127.77.3.7:1"))).toSorted()).toEqual(["early", "late"]);
  });

  it("are preceded by a trial of the node's log driver, which leaves nothing behind", async () => {
    const tried = (address: string) =>
      connectLogDriver(engine.options(), syslogAt(address)).tryDriver();
    expect(await tried("udp://127.77.3.7:51400")).toBeUndefined();
    expect(await tried("tcp://127.77.3.7:51400")).toMatch(/^dial tcp.*connection refused$/);
    expect(await tried("ftp://127.77.3.7")).toContain("ftp");
    expect(docker("ps", "-aqf", `name=${engine.cluster}`)).toBe("");
  });

  /** Runs the script to its end. */
  async function ended(name: string, script: string, container: TaskSpec["container"]) {
    const spec = engine.task(name, { command: ["sh", "-c", script], container });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor(
      "its end",
      failFast(40_000),
      () => engine.inspect(spec, ".State.Running") === false,
    );
    return spec;
  }

  async function linesOf({ id }: TaskSpec, part: Partial<OutputQuery> = {}) {
    const query = { follow: false, stream: "both", tail: undefined, sinceMs: undefined } as const;
    const log = await engine.output().lines(id, { ...query, ...part }, AbortSignal.timeout(40_000));
    const lines = [];
    for await (const some of log ?? [])
      for (const one of some) lines.push({ ...one, text: Buffer.from(one.text).toString() });
    return lines;
  }

  it.each([
    ["local", []],
    ["json-file", [{ name: "compress", value: "true" }]],
  ])("keep a single file with the driver %s", async (name, options) => {
    const logs = { maxSizeMiB: 1, maxFiles: 1 };
    const spec = await ended("single", "echo kept", { logs, logDriver: { name, options } });
    expect(await linesOf(spec)).toMatchObject([{ text: "kept" }]);
  });

  it("that send their output away can be read whole, also after their end and the receiver's", async () => {
    const receiver = createServer((socket) => socket.on("error", () => undefined).resume());
    await once(receiver.listen(0, engine.address), "listening");
    const { port } = receiver.address() as AddressInfo;
    const options = [
      { name: "syslog-address", value: `tcp://${engine.address}:${port}` },
      // Otherwise Docker drops lines of a burst from its copy.
      { name: "mode", value: "blocking" },
    ];
    // 24 MB fill Docker's first file. Each long line has several parts.
    const script = `for i in $(seq 600); do printf '%40000s\\n' "$i"; done; sleep 1; echo; echo crash >&2; sleep 0.1; printf end`;
    const container = {
      logs: { maxSizeMiB: 1, maxFiles: 2 },
      logDriver: { name: "syslog", options },
    };
    const spec = await ended("sent", script, container).catch((error: unknown) => {
      receiver.close();
      throw error;
    });
    const read = async (sinceMs: number) =>
      Promise.all([{}, { tail: 2 }, { tail: 700 }, { sinceMs }].map((one) => linesOf(spec, one)));
    const sinceMs = Date.parse(String(engine.inspect(spec, ".State.FinishedAt"))) - 1000;
    const byDocker = await read(sinceMs).finally(() => receiver.close());
    const texts = byDocker[0]?.map(({ text }) => text.trim()).filter((text) => text !== "");
    // No notice says that lines may be missing.
    expect(texts).toEqual([...Array.from({ length: 600 }, (_, i) => `${i + 1}`), "crash", "end"]);
    expect(() => docker("logs", "--tail=1", String(engine.inspect(spec, ".Id")))).toThrow();
    // A difference of megabytes would take minutes to print. Docker 20.10 loses the end of a long line.
    const brief = (all: typeof byDocker) =>
      all.map((lines) =>
        lines.map((one) => [one.time, one.stream, one.text.length, one.text.trim()]),
      );
    const fromDisk = await read(sinceMs);
    expect(brief(fromDisk)).toEqual(brief(byDocker));
    const ends = fromDisk[0]?.filter(({ isEnd }) => isEnd).map(({ text }) => text.trim());
    expect(ends?.slice(598, 602)).toEqual(["599", "600", "", "crash"]);
  });
});
