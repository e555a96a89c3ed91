import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failFast, waitFor } from "../../../scripts/wait";
import { connectLogDriver } from "../../src/adapters/docker/log-driver";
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
      Config: { tag: of("late").id, mode: "non-blocking", "cache-max-size": "10m" },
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

  it("send their output through the log driver that they name, and can still be read", async () => {
    const options = [{ name: "syslog-address", value: "udp://127.77.3.7:51400" }];
    const spec = engine.task("sent", {
      command: ["echo", "away"],
      container: { logs: { maxSizeMiB: 1, maxFiles: 2 }, logDriver: { name: "syslog", options } },
    });
    const id = await containers.create(spec);
    await containers.start(id);
    await waitFor("its word", failFast(20_000), () => docker("logs", id).includes("away"));
    expect(engine.inspect(spec, ".HostConfig.LogConfig")).toEqual({
      Type: "syslog",
      Config: {
        "syslog-address": "udp://127.77.3.7:51400",
        "cache-max-size": "1m",
        "cache-max-file": "2",
      },
    });
  });
});
