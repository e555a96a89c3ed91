import { scalar } from "../../../../test/benches/scheduler-bench";
import { taskSpec } from "../../../../test/samples/specs";
import { portion } from "../../../model/sharing/portion";
import type { TaskSpec } from "../../../model/task/task";
import { toTaskInfo } from "../client/task-writer";
import { decodeCall } from "../codec";
import type { TaskInfo } from "../messages";
import { withExtras } from "./task-extras";
import { toTaskSpec } from "./task-info";

const origin = { framework: "f1", node: "n1", role: "eng" };
const read = (info: TaskInfo): TaskSpec => withExtras(toTaskSpec(info, origin), info);

/** Through the encoding, too. */
function sent(spec: TaskSpec): TaskSpec {
  const task_infos = [toTaskInfo(spec, origin)];
  const call = {
    type: "ACCEPT",
    accept: { operations: [{ type: "LAUNCH", launch: { task_infos } }] },
  };
  const heard = decodeCall("application/json", Buffer.from(JSON.stringify(call)));
  const [task] = heard.accept?.operations?.[0]?.launch?.task_infos ?? [];
  if (!task) throw new Error("no task has arrived");
  return read(task);
}

const check = { path: "/", intervalMs: 1000, timeoutMs: 500, graceMs: 5000, maxFailures: 4 };

const full = taskSpec("web.1.a", {
  image: "web:2",
  command: ["serve", "--now"],
  env: { LEVEL: "info" },
  labels: {
    "covey.service": "web",
    "covey.version": "1",
    "covey.tags": "a,b",
    "covey.exclusive": "web",
    own: "x",
  },
  ports: [
    { name: "http", containerPort: 80, hostPort: 31_005, protocol: "tcp" },
    { name: "dns", containerPort: 53, hostPort: 31_001, protocol: "udp" },
  ],
  health: { ...check, kind: "grpc", port: "http", service: "up", minSuccesses: 2, minFailures: 5 },
  readiness: {
    ...check,
    kind: "http",
    port: "http",
    path: "/ready",
    graceMs: 10_000,
    maxFailures: 1,
  },
  container: { readOnlyRoot: true, shmMiB: 64, tmpfs: [{ path: "/tmp", sizeMiB: 8 }] },
  provision: {
    pull: "always",
    registryAuth: { username: "ann", password: { value: "pw", digest: "none" } },
    secrets: [{ name: "key", value: "s3", digest: "none" }],
    artifacts: [
      {
        url: "https://a.test/f",
        sha256: "0f".repeat(32),
        path: "/f",
        extract: false,
        mode: "644",
      },
    ],
  },
  killGraceMs: 1500,
  catalogName: "web",
});

describe("a task of the services framework", () => {
  it("is the same when it has come through Mesos' messages", () => {
    expect(sent(full)).toEqual({
      ...full,
      id: "f1.web.1.a",
      framework: "f1",
      name: "web",
      role: "eng",
      env: {
        COVEY_SERVICE: "web",
        LEVEL: "info",
        MESOS_TASK_ID: "web.1.a",
        MESOS_SANDBOX: "/mnt/mesos/sandbox",
      },
      provision: { ...full.provision, sandbox: "open" },
      labels: {
        "services.service": "web",
        "services.version": "1",
        "services.tags": "a,b",
        "services.exclusive": "web",
        "services.shape": expect.stringContaining("31005") as string,
        "covey.tags": "a,b",
        "covey.exclusive": "web",
        own: "x",
      },
    });
  });

  it("takes reserved resources as reserved ones", () => {
    const reservations = [{ kind: "static", role: "eng" }] as const;
    const portions = [portion({ reservations, cpus: 1, memMiB: 100 })];
    expect(sent(taskSpec("a", { portions })).portions).toEqual(portions);
  });
});

describe("data of a task", () => {
  const info = (data: string): TaskInfo => ({
    name: "a",
    task_id: { value: "a" },
    agent_id: { value: "n1" },
    resources: [scalar("cpus", 1), scalar("mem", 64)],
    command: { shell: false },
    container: { type: "DOCKER", docker: { image: "web:1" } },
    data: Buffer.from(data).toString("base64"),
  });

  it.each(["", "\u0000\u0001", "{", "7", '{"own":1}', '{"covey":7}'])(
    "are the framework's own where they are not for Covey: %j",
    (data) => {
      expect(read(info(data))).toEqual(toTaskSpec(info(data), origin));
    },
  );

  it.each([
    ['{"covey":{"image":"other"}}', "covey.image is not supported"],
    [
      '{"covey":{"readiness":{"kind":"tcp","port":"web"}}}',
      "covey.readiness.port 'web' is no port",
    ],
    ['{"covey":{"provision":{"secrets":{"../key":"x"}}}}', "covey.provision.secrets"],
  ])("are refused where they break a rule that services keep: %s", (data, message) => {
    expect(() => read(info(data))).toThrow(message);
  });
});
