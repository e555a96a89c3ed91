/**
 * Mesos' two containerizers treat the same TaskInfo differently. Frameworks are written for one of
 * them.
 */
import { dockerTask, scalar } from "../../../../test/benches/scheduler-bench";
import type { CommandInfo, ContainerInfo, HealthCheckInfo, TaskInfo } from "../messages";
import { TaskRefused } from "../refusal";
import { toTaskSpec } from "./task-info";

const origin = { framework: "f1-1", node: "n1", role: "*", commandImage: "tools:1" };
const containers: Readonly<Record<string, ContainerInfo | undefined>> = {
  none: undefined,
  MESOS: { type: "MESOS" },
  "MESOS with an image": {
    type: "MESOS",
    mesos: { image: { type: "DOCKER", docker: { name: "web:1" } } },
  },
  DOCKER: { type: "DOCKER", docker: { image: "web:1" } },
};

function spec(container: string, more: Partial<TaskInfo>): ReturnType<typeof toTaskSpec> {
  const { name, task_id, agent_id, resources = [] } = dockerTask("a", "n1");
  const said = containers[container];
  return toTaskSpec(
    { name, task_id, agent_id, resources, ...(said && { container: said }), ...more },
    origin,
  );
}

const run = (container: string, command: CommandInfo): readonly string[] => {
  const made = spec(container, { command });
  return [...(made.container?.entrypoint ?? ["ENTRYPOINT"]), ...(made.command ?? ["CMD"])];
};

describe("a command that is no shell's", () => {
  const sleep = { shell: false, value: "/bin/sleep", arguments: ["sleep", "2"] };

  it.each(["none", "MESOS", "MESOS with an image"])(
    "of container %s begins with its own name, and takes the place of the ENTRYPOINT",
    (container) => {
      expect(run(container, sleep)).toEqual(["/bin/sleep", "2"]);
      expect(run(container, { shell: false, value: "/bin/date" })).toEqual(["/bin/date"]);
    },
  );

  it("of container DOCKER follows on the ENTRYPOINT, all of it", () => {
    expect(run("DOCKER", sleep)).toEqual(["ENTRYPOINT", "/bin/sleep", "sleep", "2"]);
  });

  it("is refused where its own name is not that of its program", () => {
    const busybox = { shell: false, value: "/bin/busybox", arguments: ["sleep", "2"] };
    expect(() => run("MESOS", busybox)).toThrow(TaskRefused);
    expect(() => run("MESOS", busybox)).toThrow("begin with 'busybox', followed by the arguments");
  });

  it("is refused where there is neither a program nor an image of its own", () => {
    expect(() => run("none", { shell: false, arguments: ["2"] })).toThrow("command.value");
  });

  it("checks the health by the same rules", () => {
    const check: HealthCheckInfo = { type: "COMMAND", command: sleep };
    const asked = (container: string): unknown =>
      spec(container, { command: { value: "date" }, health_check: check }).health?.command;
    expect(asked("none")).toEqual(["/bin/sleep", "2"]);
    expect(asked("DOCKER")).toEqual(["/bin/sleep", "sleep", "2"]);
  });
});

describe("a task", () => {
  const command = { value: "./run.sh", user: "centos" };

  it.each([
    ["none", "/mnt/mesos/sandbox", "open"],
    ["MESOS", "/mnt/mesos/sandbox", "open"],
    ["MESOS with an image", undefined, "home"],
    ["DOCKER", undefined, "open"],
  ])(
    "of container %s has a sandbox, and starts there where Mesos has it",
    (container, dir, own) => {
      const made = spec(container, { command });
      expect(made.env).toMatchObject({ MESOS_SANDBOX: "/mnt/mesos/sandbox" });
      expect(made.container?.workdir).toBe(dir);
      expect(made.provision?.sandbox).toBe(own);
    },
  );

  it.each([
    ["none", "centos", 3000],
    ["MESOS with an image", "centos", 3000],
    ["DOCKER", undefined, 5000],
  ])("of container %s runs as user %s, and has %i ms to end", (container, user, graceMs) => {
    const made = spec(container, { command });
    expect(made.container?.user).toBe(user);
    expect(made.killGraceMs).toBe(graceMs);
  });

  it("has the limits of rlimit_info, and of docker.parameters where both name one", () => {
    const rlimits = [
      { type: "RLMT_NOFILE", soft: 1024, hard: 4096 },
      { type: "RLMT_CORE" },
      { type: "RLMT_STACK", soft: 8192, hard: 2 ** 64 },
    ];
    const docker = { image: "web:1", parameters: [{ key: "ulimit", value: "nofile=9" }] };
    const container = { type: "DOCKER", docker, rlimit_info: { rlimits } } as const;
    expect(spec("DOCKER", { command, container }).container?.ulimits).toEqual([
      { name: "core", soft: -1, hard: -1 },
      { name: "stack", soft: 8192, hard: -1 },
      { name: "nofile", soft: 9, hard: 9 },
    ]);
  });

  it("is asked for its health after the delay, and failures count after the grace period", () => {
    const times = (delay_seconds: number, grace_period_seconds: number): unknown =>
      spec("DOCKER", {
        command,
        health_check: { command, delay_seconds, grace_period_seconds },
        resources: [scalar("cpus", 1), scalar("mem", 64)],
      }).health;
    expect(times(0, 10)).toMatchObject({ graceMs: 10_000 });
    expect(times(0, 10)).not.toHaveProperty("delayMs");
    expect(times(15, 10)).toMatchObject({ delayMs: 15_000, graceMs: 15_000 });
    expect(times(5, 60)).toMatchObject({ delayMs: 5000, graceMs: 60_000 });
  });
});
