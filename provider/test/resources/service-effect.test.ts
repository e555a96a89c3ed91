import {
  inheritVersion,
  specVersion,
} from "../../../agent/src/frameworks/services/versions/version";
import { serviceSchema, toServiceSpec } from "@covey/agent/contract";
import type { ServiceSpec } from "../../../agent/src/model/service";
import { UNKNOWN } from "../../src/plugin";
import { accessOf } from "../../src/resources/cluster-client";
import { accessKey, type Driver } from "./driver";
import type { Model, Outcome } from "./driver";
import type { FakeCluster } from "./fake-cluster";
import { aService } from "./a-service";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let config: Model;
let terraform: Driver;
let web: Outcome;

beforeEach(async () => {
  ({ cluster, config, terraform } = await aService());
  config = { ...config, env: { LEVEL: "info" } };
  web = await terraform.apply(config);
});
afterEach(() => cluster.close());

async function effectOf(change: Model, prior = web): Promise<unknown> {
  const { planned } = await terraform.plan({ ...config, ...change }, prior);
  return (planned as Model)["effect"];
}

const rolling = "instances are replaced one by one";
const health = { http: "/", port: "http" };

/** Each change, and its effect. */
const changes: readonly (readonly [Model, string])[] = [
  [{ instances: 5 }, "nothing restarts"],
  [{ tags: ["blue"], kill_grace_ms: 7, before_update: "migrate" }, "nothing restarts"],
  [{ rollback: false, pull: "always", container: {} }, "nothing restarts"],
  [{ health: { ...health, interval_ms: 2000, max_failures: 9 } }, "nothing restarts"],
  [{ registry_auth: { username: "u", password: "p" } }, "nothing restarts"],
  [{ rebalance: false, update: { canary: 1, pause_ms: 5 } }, "nothing restarts"],
  [
    { image: "demo:2", update: { canary: 1, at_once: 3 } },
    "instances are replaced 3 at a time after a canary of 1, because image changes",
  ],
  [{ image: "demo:2" }, `${rolling}, because image changes`],
  [{ image: "demo:2", env: { LEVEL: "debug" } }, `${rolling}, because image and env change`],
  [{ memory_mib: 99, secrets: { DB: "x" } }, `${rolling}, because memory_mib and secrets change`],
  [{ health: { ...health, http: "/ready" } }, `${rolling}, because health changes`],
  [{ revision: "2", instances: 9 }, "instances are replaced 3 at a time, because revision changes"],
  [
    { exclusive: true, instances: 1 },
    "each instance ends first, then starts, because exclusive changes",
  ],
];

test.each(changes)("the plan of %j says what it does", async (change, effect) => {
  expect(await effectOf(change)).toBe(effect);
  const changed = await terraform.apply({ ...config, ...change }, web);
  expect(changed).toMatchObject({ error: "", state: { effect } });
  const next = { ...config, ...change };
  expect(await terraform.isSettled(next, changed)).toBe(true);
  expect(await terraform.isSettled(next, await terraform.read(changed))).toBe(true);
});

test.each(changes)("the master does with %j what the plan says", async (change, effect) => {
  const before = stored();
  await terraform.apply({ ...config, ...change }, web);
  const isKept = specVersion(inheritVersion(before, stored())) === specVersion(before);
  expect(isKept).toBe(effect === "nothing restarts");
});

/** The last put service, as the master stores it. */
function stored(): ServiceSpec {
  return toServiceSpec(serviceSchema.parse(cluster.puts.at(-1)), (what, value) => what + value);
}

test("constraints replace instances only where they do not meet them", async () => {
  const constraints = [{ attribute: "rack", operator: "LIKE", value: "r1" }];
  expect(await effectOf({ constraints })).toBe(
    `${rolling}, if one of them does not meet the new constraints`,
  );
  expect(await effectOf({ constraints, everywhere: true, instances: null })).toBe(
    "nothing restarts",
  );
});

test("a fixed port on every node is free only when the old instance has ended", async () => {
  const ports = [{ name: "http", container_port: 80, host_port: 31_000 }];
  expect(await effectOf({ ports, everywhere: true, instances: null })).toBe(
    "each instance ends first, then starts, because ports changes",
  );
});

test("a value that is known later leaves the effect open until then", async () => {
  expect(await effectOf({ image: UNKNOWN })).toBe(UNKNOWN);
  expect(await effectOf({ cluster: UNKNOWN })).toBe(UNKNOWN);
});

test("a refresh forgets the last effect, even if the cluster is silent", async () => {
  const changed = await terraform.apply({ ...config, image: "demo:2" }, web);
  expect((await terraform.read(changed)).state).toMatchObject({ effect: null });
  await cluster.close();
  const read = await terraform.read(changed);
  expect(read.state).toMatchObject({ effect: null });
  expect(await effectOf({ image: "demo:3" }, read)).toBe(`${rolling}, because image changes`);
  await cluster.listen();
});

test("a state without the attribute needs no change", async () => {
  const older = {
    ...web,
    prior: { ...web.prior, state: { ...(web.prior.state as Model), effect: null } },
  };
  expect(await terraform.isSettled(config, older)).toBe(true);
  expect(await terraform.isSettled(config, await terraform.read(older))).toBe(true);
});

test("another way to the same cluster restarts nothing", async () => {
  const { endpoints } = accessOf(String(config["cluster"]));
  const moved = accessKey([...endpoints, ...endpoints]);
  expect(moved).not.toBe(config["cluster"]);
  expect(await effectOf({ cluster: moved })).toBe("nothing restarts");
});

test("the plan says that members restart one by one", async () => {
  const members = { volumes: [{ volume: "data", target: "/data" }], instances: 3 };
  expect(await effectOf(members)).toBe(
    "each instance ends first, then starts, one by one, because volumes changes",
  );
});
