/**
 * The Redis of examples/own-system on four hosts. A client writes while the primary's host dies, the
 * members are updated, the primary moves and loses its volume, and all hosts restart.
 */
import { Resolver } from "node:dns/promises";
import { Duration, Size } from "@covey/constructs";
import { Redis } from "../../../examples/own-system/redis";
import { ensureRedisImage } from "../../../scripts/images/redis-image";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { type Command, send, Writer } from "./redis-client";

jest.setTimeout(600_000);

const place = new LabCluster();
const { lab } = place;
const passwords = ['#ai%EQie!^i it\'s "a" pass\\word: ü', "the second"] as const;
/** One of these works at each member, before and after the update. */
const login = passwords.map((password) => ["auth", "app", password]);
const members = [0, 1, 2];
const ping =
  'REDISCLI_AUTH=$(cat /run/secrets/redis-password) redis-cli -h "$REDIS_HOST" -p "$REDIS_PORT" --user "$REDIS_USER" ping';
let image: string;
let writer: Writer | undefined;

function deploy(password: string): Promise<Outcome> {
  place.write((cluster) => {
    const redis = new Redis(cluster, "cache", {
      image: place.image(image),
      password,
      size: Size.mebibytes(200),
      form: "directory",
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
    });
    cluster.addJob("ping", {
      image: place.image(image),
      env: redis.clientEnv(),
      secrets: redis.clientSecrets(),
      command: ["sh", "-c", ping],
    });
  });
  return place.project.start("apply", "-auto-approve").ended;
}

const patience = { deadlineMs: 180_000, everyMs: 500 };

function addressesOf(name: string): Promise<string[]> {
  const dns = new Resolver({ timeout: 1000, tries: 2 });
  dns.setServers(lab.hosts.filter(({ isUp }) => isUp).map(({ address }) => address));
  return dns.resolve4(`${name}.service.consul`);
}

async function addressOf(member: number | "primary"): Promise<string> {
  const [address = ""] = await addressesOf(`cache--${member}`);
  return address;
}

function hostAt(address: string): LabHost {
  return lab.host(lab.hosts.find((host) => host.address === address)?.name ?? address);
}

async function ask(address: string, command: Command): Promise<string[]> {
  return (await send(address, [...login, command])).slice(login.length);
}

async function infoOf(address: string, field: string): Promise<string | undefined> {
  const line = (await ask(address, ["info"])).find((one) => one.startsWith(`${field}:`));
  return line?.slice(field.length + 1);
}

/** Runs a Docker command for the member on this host; `$id` is its container. */
function docker(address: string, words: string): Promise<string> {
  return hostAt(address).shell(`id=$(docker ps -q -f name=covey-cache); docker ${words}`);
}

/** Waits until three members are ready and exactly one leads. Resolves to its address. */
function whole(): Promise<string> {
  return waitFor("a primary with two replicas", patience, async () => {
    const ready = await addressesOf("cache");
    const roles = await Promise.all(ready.map((address) => infoOf(address, "role")));
    expect(roles.sort()).toEqual(["master", "slave", "slave"]);
    const primary = await addressOf("primary");
    expect(await infoOf(primary, "connected_slaves")).toBe("2");
    // Each Sentinel knows exactly two others, so a replaced one has left no vote behind.
    await docker(primary, "exec $id sh /program/member.sh may_stop");
    return primary;
  });
}

function waitsForPrimary(address: string): Promise<true> {
  return waitFor(`the member at ${address} to wait`, patience, async () => {
    const log = await docker(address, "logs $id 2>&1");
    return /\+sdown master[^]*waiting for a primary/.test(log);
  });
}

async function expectWritesGoOnAndNoneIsLost(event: string): Promise<void> {
  if (!writer) throw new Error("nobody writes");
  const { confirmed } = writer;
  const before = confirmed.length;
  await waitFor("more writes", patience, () => confirmed.length > before + 5);
  const wanted = [...confirmed];
  const stored = new Set(await ask(await addressOf("primary"), ["smembers", "numbers"]));
  expect(wanted.filter((number) => !stored.has(number))).toEqual([]);
  const pauseS = (writer.takeLongestPauseMs() / 1000).toFixed(1);
  process.stderr.write(`own-system: ${event}: longest pause ${pauseS} s, ${before} writes\n`);
}

beforeAll(async () => {
  image = await ensureRedisImage(() => undefined);
  await place.up(4, [image]);
});
afterAll(async () => {
  await writer?.stop();
  await place.down();
});

it("is deployed with a read-only root, and the second plan is empty", async () => {
  expectDone(await deploy(passwords[0]));
  expectDone(await place.project.plan());
  const primary = await whole();
  expect(await docker(primary, "inspect -f {{.HostConfig.ReadonlyRootfs}} $id")).toMatch(/^true/);
  writer = new Writer(() => addressOf("primary"), login);
  await expectWritesGoOnAndNoneIsLost("the deploy");
});

it("serves a job that has clientEnv and clientSecrets, and no client without a password", async () => {
  expect(await place.covey("run", "ping")).toContain("PONG");
  const primary = await addressOf("primary");
  for (const port of [6379, 26379])
    expect(await docker(primary, `exec $id redis-cli -p ${port} ping`)).toMatch(/^NOAUTH/);
  expect(await ask(primary, ["replicaof", "no", "one"])).toEqual([
    expect.stringMatching(/^-NOPERM/),
  ]);
});

it("starts a Sentinel again that has died", async () => {
  const primary = await addressOf("primary");
  // Each line of a Sentinel's log begins with its process id.
  const [pid] = /^\d+(?=:X )/m.exec(await docker(primary, "logs $id 2>&1")) ?? [];
  await docker(primary, `exec $id sh -c 'kill -KILL ${pid}'`);
  await waitFor("the supervisor's line", patience, async () => {
    return (await docker(primary, "logs $id 2>&1")).includes("starts again");
  });
  expect(await whole()).toBe(primary);
});

it("has one primary again after the primary's container is killed", async () => {
  const former = await whole();
  await docker(former, "kill $id");
  await whole();
  await expectWritesGoOnAndNoneIsLost("the primary's container was killed");
});

it("survives the primary's host, whose member returns as a replica", async () => {
  const former = await whole();
  await hostAt(former).kill();
  await expectWritesGoOnAndNoneIsLost("the primary's host died");
  await lab.boot(hostAt(former).name);
  expect(await whole()).not.toBe(former);
  await expectWritesGoOnAndNoneIsLost("the host returned");
});

it("changes the password by an update that takes the primary last", async () => {
  const former = await whole();
  const changes = writer?.primaries.length;
  expectDone(await deploy(passwords[1]));
  const primary = await whole();
  await expectWritesGoOnAndNoneIsLost("an update");
  expect(writer?.primaries.slice(changes)).toEqual([primary]);
  const starts: [string, string][] = [];
  for (const address of await addressesOf("cache"))
    starts.push([await docker(address, "inspect -f {{.Created}} $id"), address]);
  expect(starts.sort().at(-1)?.[1]).toBe(former);
  expect(await send(primary, login)).toEqual([expect.stringMatching(/^-WRONGPASS/), "+OK"]);
  expectDone(await place.project.plan());
});

it("fails over before the primary's volume moves, and finds the member at its new address", async () => {
  const former = await whole();
  const addresses = await Promise.all(members.map(addressOf));
  const member = addresses.indexOf(former);
  const free = lab.hosts.find(({ address }) => !addresses.includes(address));
  await place.covey("volumes", "move", "cache", "--member", `${member}`, "--to", free?.name ?? "");
  expect([former, free?.address]).not.toContain(await whole());
  expect(await addressOf(member)).toBe(free?.address);
  await expectWritesGoOnAndNoneIsLost("the primary was moved");
});

it("does not let a primary lead that is replaced with an empty volume", async () => {
  const former = await whole();
  const member = (await Promise.all(members.map(addressOf))).indexOf(former);
  const run = await infoOf(former, "run_id");
  await place.covey("volumes", "replace", "cache", "--member", `${member}`);
  await waitFor("a new server", patience, async () => {
    return (await infoOf(await addressOf(member), "run_id")) !== run;
  });
  expect(await whole()).not.toBe(await addressOf(member));
  await expectWritesGoOnAndNoneIsLost("the primary was replaced");
});

it("has the same primary after a power cut, although its host returns last", async () => {
  const primary = await whole();
  const replicas = (await addressesOf("cache")).filter((address) => address !== primary);
  await Promise.all(lab.hosts.map((host) => host.kill()));
  const others = lab.hosts.filter(({ address }) => address !== primary);
  await Promise.all(others.map(({ name }) => lab.boot(name)));
  for (const address of replicas) await waitsForPrimary(address);
  await lab.boot(hostAt(primary).name);
  expect(await whole()).toBe(primary);
  await expectWritesGoOnAndNoneIsLost("all hosts restarted");
});

it("lets an operator start the replicas of a primary that never returns", async () => {
  const primary = await whole();
  const replicas = (await addressesOf("cache")).filter((address) => address !== primary);
  await writer?.stop();
  await send(primary, [...login, ["set", "last", "word"], ["wait", "2", "3000"]]);
  await Promise.all([
    hostAt(primary).kill(),
    ...replicas.map((address) => docker(address, "kill $id")),
  ]);
  for (const address of replicas) await waitsForPrimary(address);
  for (const address of replicas) await docker(address, "exec $id touch /tmp/force");
  await waitFor("a new primary with the data", patience, async () => {
    const next = await addressOf("primary");
    expect(replicas).toContain(next);
    expect(await ask(next, ["get", "last"])).toContain("word");
    return true;
  });
});
