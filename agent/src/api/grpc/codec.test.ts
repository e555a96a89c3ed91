import * as fc from "fast-check";
import { containerOptions } from "../../../test/samples/defined";
import { itemSets } from "../../../test/samples/item-sets";
import { reservedPortion } from "../../../test/samples/reserved-portion";
import type { HealthCheck } from "../../model/task/health";
import type { KeyRing } from "../../model/mesh/key-ring";
import type { NodeInfo } from "../../model/node/node-info";
import type { NodeReserved } from "../../model/sharing/reservations";
import type { Portion } from "../../model/sharing/portion";
import type {
  TaskReason,
  TaskRecord,
  TaskSpec,
  TaskState,
  TaskStatus,
} from "../../model/task/task";
import type { AgentMessage, MasterMessage } from "../../ports/master-link";
import { attachMethod, wireMethod } from "./link-service";
import { UnknownKind, WireError } from "./wire";

const text = fc.oneof(fc.string({ unit: "grapheme" }), fc.constantFrom("__proto__", "constructor"));
const filled = text.filter((one) => one !== "");
const amount = fc.double({ min: 0, max: 1e12, noNaN: true });
const count = fc.nat(0xffff_ffff);
const port = fc.integer({ min: 1, max: 65_535 });
const maybe = <T>(one: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(one, { nil: undefined });
const record = fc
  .uniqueArray(fc.tuple(text, text), { selector: ([key]) => key })
  .map((entries): Record<string, string> => Object.fromEntries(entries));
const list = <T>(one: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(one, { maxLength: 4 });

const portions: fc.Arbitrary<readonly Portion[] | undefined> = maybe(
  fc.array(reservedPortion, { minLength: 1, maxLength: 3 }),
);

const nodeInfo: fc.Arbitrary<NodeInfo> = fc.record({
  name: filled,
  address: filled,
  resources: fc.record({
    cpus: amount,
    memMiB: amount,
    diskMiB: amount,
    gpus: amount,
    ports: list(fc.record({ begin: port, end: port })),
    sets: itemSets,
  }),
  attributes: record,
  reserved: portions,
  voter: fc.boolean(),
  version: text,
  unhealthy: maybe(text),
  startedAtMs: maybe(amount),
});

const check: fc.Arbitrary<HealthCheck> = fc.record({
  kind: fc.constantFrom("http", "tcp", "grpc", "command"),
  port: text,
  path: text,
  service: maybe(text),
  command: maybe(list(text)),
  intervalMs: count,
  timeoutMs: count,
  graceMs: count,
  maxFailures: count,
  minSuccesses: maybe(count),
  minFailures: maybe(count),
  delayMs: maybe(count),
  headers: fc.constantFrom(undefined, { Host: "web.example", "x-a": "" }),
});

const taskSpec: fc.Arbitrary<TaskSpec> = fc.record({
  id: filled,
  framework: filled,
  name: maybe(text),
  image: filled,
  command: maybe(list(text)),
  env: record,
  labels: record,
  cpus: amount,
  memMiB: amount,
  ports: list(
    fc.record({
      name: text,
      containerPort: port,
      hostPort: port,
      protocol: fc.constantFrom("tcp", "udp"),
    }),
  ),
  network: fc.constantFrom("bridge", "host"),
  health: maybe(check),
  readiness: maybe(check),
  killGraceMs: count,
  catalogName: maybe(text),
  container: containerOptions,
  portions,
  sets: itemSets.map((sets) => (sets.length === 0 ? undefined : sets)),
});

const taskStatus: fc.Arbitrary<TaskStatus> = fc.record({
  taskId: filled,
  state: fc.constantFrom<TaskState[]>("TASK_STAGING", "TASK_RUNNING", "TASK_FAILED", "TASK_GONE"),
  reason: maybe(fc.constantFrom<TaskReason[]>("image-not-found", "container-oom", "unhealthy")),
  message: text,
  healthy: maybe(fc.boolean()),
  node: filled,
  containerId: maybe(text),
  exitCode: maybe(fc.integer({ min: -255, max: 255 })),
  atMs: amount,
  uuid: text,
});

const taskRecord: fc.Arbitrary<TaskRecord> = fc.record({ spec: taskSpec, status: taskStatus });

const nodeReserved: fc.Arbitrary<NodeReserved> = fc.record({
  node: filled,
  version: fc.maxSafeNat(),
  portions: fc.array(reservedPortion, { maxLength: 3 }),
  discarded: list(text),
  done: list(fc.record({ framework: text, id: text, change: fc.constantFrom("reserve", "grow") })),
});

const agentMessage: fc.Arbitrary<AgentMessage> = fc.oneof(
  fc.record({
    kind: fc.constant("attach" as const),
    node: nodeInfo,
    tasks: list(taskRecord),
    reserved: maybe(nodeReserved),
  }),
  fc.record({ kind: fc.constant("status" as const), status: taskStatus, spec: taskSpec }),
  fc.record({ kind: fc.constant("health" as const), unhealthy: maybe(text) }),
  fc.record({
    kind: fc.constant("health" as const),
    unhealthy: maybe(text),
    largestContainers: text,
    refusedLinks: fc.array(
      fc.record({ target: text, protocol: text, port: fc.nat(65_535), client: maybe(text) }),
      { minLength: 1 },
    ),
    failedChecks: fc.array(
      fc.record({
        check: text,
        status: fc.constantFrom("error" as const, "warning" as const),
        message: text,
      }),
      { minLength: 1 },
    ),
  }),
  fc.record({ kind: fc.constant("kept" as const), tasks: list(text) }),
  fc.record({ kind: fc.constant("keys-taken" as const), version: fc.maxSafeNat() }),
);

const ring: fc.Arbitrary<KeyRing> = fc.record({
  version: fc.maxSafeNat(),
  keys: fc.array(
    fc.constantFrom("a", "b", "0").map((digit) => digit.repeat(64)),
    {
      minLength: 1,
      maxLength: 6,
    },
  ),
  step: fc.constantFrom("added" as const, "switched" as const, undefined),
});

const term = fc.maxSafeNat();
const masterMessage: fc.Arbitrary<MasterMessage> = fc.oneof(
  fc.record({ kind: fc.constant("attached" as const), term }),
  fc.record({ kind: fc.constant("launch" as const), term, spec: taskSpec }),
  fc.record({
    kind: fc.constant("kill" as const),
    term,
    taskId: filled,
    reason: text,
    graceMs: fc.option(count, { nil: undefined }),
  }),
  fc.record({ kind: fc.constant("amend" as const), term, spec: taskSpec }),
  fc.record({ kind: fc.constant("acknowledge" as const), term, taskId: filled, uuid: text }),
  fc.record({ kind: fc.constant("keys" as const), term, ring }),
  fc.record({ kind: fc.constant("reserved" as const), term, reserved: nodeReserved }),
);

test("what an agent sends is what the master receives", async () => {
  await fc.assert(
    fc.property(agentMessage, (message) => {
      const bytes = attachMethod.requestSerialize(message);
      expect(attachMethod.requestDeserialize(bytes)).toEqual(message);
    }),
  );
});

test("what the master sends is what an agent receives", async () => {
  await fc.assert(
    fc.property(masterMessage, (message) => {
      const bytes = attachMethod.responseSerialize(message);
      expect(attachMethod.responseDeserialize(bytes)).toEqual(message);
    }),
  );
});

test("what a task is provided with goes to its agent, and never comes back", async () => {
  const [sample] = await fc.sample(taskSpec, { numRuns: 1 });
  const [status] = await fc.sample(taskStatus, { numRuns: 1 });
  const provision: TaskSpec["provision"] = {
    pull: "always",
    registryAuth: { username: "u", password: { value: "p", digest: "d" } },
    artifacts: [
      { url: "http://a/b", sha256: "c", path: "/d", extract: true, mode: "644" },
      {
        url: "http://a/b",
        sha256: "",
        key: "c",
        path: "/d",
        extract: true,
        beside: true,
        mode: "644",
      },
    ],
    secrets: [{ name: "N", value: "", digest: "e" }],
    files: [
      { path: "/a", text: "\uFEFFü\r\n", mode: "644" },
      { path: "/b", text: "", base64: true, mode: "755" },
    ],
    sandbox: "home",
    secretAccess: { owner: "web", mode: "440" },
  };
  const spec: TaskSpec = { ...sample!, provision };
  const launch: MasterMessage = { kind: "launch", term: 1, spec };
  const there = attachMethod.responseDeserialize(attachMethod.responseSerialize(launch));
  expect(there).toEqual(launch);
  const report: AgentMessage = { kind: "status", status: status!, spec };
  const back = attachMethod.requestDeserialize(attachMethod.requestSerialize(report));
  expect(back).toEqual({ ...report, spec: sample });
});

test("undefined, empty, zero and false stay four different things", async () => {
  const [status] = await fc.sample(taskStatus, { numRuns: 1 });
  const [spec] = await fc.sample(taskSpec, { numRuns: 1 });
  const message: AgentMessage = {
    kind: "status",
    status: { ...status!, exitCode: 0, healthy: false, containerId: undefined, reason: undefined },
    spec: { ...spec!, command: [], catalogName: "", health: undefined },
  };
  const back = attachMethod.requestDeserialize(attachMethod.requestSerialize(message));
  expect(back).toEqual(message);
  expect(back).toMatchObject({
    status: { exitCode: 0, healthy: false },
    spec: { command: [], catalogName: "" },
  });
});

test("arbitrary bytes are a message or a WireError, never a crash", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      const received = attachMethod.requestDeserialize(Buffer.from(bytes));
      expect(received instanceof WireError || typeof received.kind === "string").toBe(true);
    }),
  );
});

test.each([
  ["an empty message", {}, /kind this version does not know/],
  [
    "a node without resources",
    { attach: { node: { name: "n1", address: "a" } } },
    /resources is missing/,
  ],
  [
    "a state nobody knows",
    { status: { status: { taskId: "t", state: "TASK_DANCING" } } },
    /state must be one of/,
  ],
  ["an empty task id", { status: { status: { taskId: "" } } }, /taskId must not be empty/],
])("%s is refused by name", (_what, wire, rule) => {
  const received = attachMethod.requestDeserialize(wireMethod.requestSerialize(wire));
  expect(received).toBeInstanceOf(WireError);
  expect((received as WireError).message).toMatch(rule);
});

test("an agent of a version without sets has none, and so have its tasks", () => {
  const resources = { cpus: 1, memMiB: 64, diskMiB: 0, gpus: 0, ports: [] };
  const node = { name: "n1", address: "10.0.0.1", resources, version: "0.0.9" };
  const spec = { id: "t", framework: "f", image: "i", network: "host" };
  const status = { taskId: "t", state: "TASK_RUNNING", node: "n1" };
  const received = attachMethod.requestDeserialize(
    wireMethod.requestSerialize({ attach: { node, tasks: [{ spec, status }] } }),
  );
  expect(received).toMatchObject({
    node: { resources: { sets: [] } },
    tasks: [{ spec: { sets: undefined } }],
  });
});

test("a reason of a newer version is left out, the status stays", async () => {
  const [status] = await fc.sample(taskStatus, { numRuns: 1 });
  const [spec] = await fc.sample(taskSpec, { numRuns: 1 });
  const sent = { ...status!, reason: "eaten-by-a-grue" as TaskReason };
  const bytes = attachMethod.requestSerialize({ kind: "status", status: sent, spec: spec! });
  expect(attachMethod.requestDeserialize(bytes)).toMatchObject({
    kind: "status",
    status: { taskId: sent.taskId, reason: undefined },
  });
});

describe("a task of a newer version", () => {
  const resources = { cpus: 1, memMiB: 64, diskMiB: 0, gpus: 0, ports: [] };
  const node = { name: "n1", address: "10.0.0.1", resources, version: "9.0.0" };
  const health = { kind: "telepathy", port: "http" };
  const spec = { id: "t", framework: "f", image: "i", network: "quantum", health };

  test("is known all the same to the master that its agent comes with it to", () => {
    const record = { spec, status: { taskId: "t", state: "TASK_RUNNING", node: "n1" } };
    const reserved = { portions: [{ reservations: [{ kind: "lease" }] }] };
    const wire = { attach: { node, tasks: [record], reserved } };
    const attach = attachMethod.requestDeserialize(wireMethod.requestSerialize(wire));
    expect(attach).toMatchObject({
      kind: "attach",
      tasks: [{ spec: { id: "t", network: "quantum", health: { kind: "telepathy" } } }],
      reserved: undefined,
    });
  });

  test("is turned down by name where it is to be launched, and the stream goes on", () => {
    const wire = { term: 3, launch: { spec } };
    const launch = attachMethod.responseDeserialize(wireMethod.responseSerialize(wire));
    expect(launch).toMatchObject({
      kind: "launch",
      spec: { id: "t" },
      unreadable: expect.stringMatching(/network is none of bridge, host/) as string,
    });
  });

  test("does not end the stream by what is reserved for it", () => {
    const reserved = { node: "n1", portions: [{ reservations: [{ kind: "lease" }] }] };
    const wire = { term: 3, reserved };
    const received = attachMethod.responseDeserialize(wireMethod.responseSerialize(wire));
    expect(received).toBeInstanceOf(UnknownKind);
  });
});
