import * as fc from "fast-check";
import { setsByName } from "../../model/sharing/item-set";
import { portion } from "../../model/sharing/portion";
import type { TaskSpec } from "../../model/task/task";
import { containerOptions } from "../../../test/samples/defined";
import { taskSpec as taskSpecOf } from "../../../test/samples/specs";
import { createOptions } from "./create-options";
import { containerErrorOf } from "./engine/docker-fault";
import { imageReference } from "./images/image-pull";
import { decodeSpec, encodeSpec } from "./spec-label";
import { splitLines } from "./engine/split-lines";

const place = {
  cluster: "prod",
  node: "n1",
  address: "10.0.0.1",
  network: undefined,
  dns: undefined,
  dnsSearch: [],
};
const word = fc.string({ minLength: 1, maxLength: 20 });
const name = fc.stringMatching(/^[A-Za-z_][A-Za-z0-9_]{0,10}$/);
const port = fc.record({
  name: fc.stringMatching(/^[a-z][a-z0-9-]{0,5}$/),
  containerPort: fc.nat(65535),
  hostPort: fc.nat(65535),
  protocol: fc.constantFrom("tcp", "udp"),
});
const taskSpec: fc.Arbitrary<TaskSpec> = fc.record({
  id: word,
  framework: word,
  image: word,
  command: fc.option(fc.array(word), { nil: undefined }),
  env: fc.dictionary(name, fc.string(), { noNullPrototype: true }),
  labels: fc.dictionary(name, fc.string(), { noNullPrototype: true }),
  cpus: fc.integer({ min: 1, max: 64 }),
  memMiB: fc.integer({ min: 4, max: 4096 }),
  ports: fc.uniqueArray(port, { selector: (one) => one.name }),
  network: fc.constantFrom("bridge", "host"),
  health: fc.constant(undefined),
  killGraceMs: fc.nat(60_000),
  catalogName: fc.option(word, { nil: undefined }),
  container: containerOptions,
});

describe("a task's spec", () => {
  it("comes back whole from the container's label and environment", async () => {
    await fc.assert(
      fc.property(taskSpec, (spec) => {
        const { Env } = createOptions(spec, place);
        const read = decodeSpec(encodeSpec(spec), ["PATH=/bin", ...(Env ?? [])]);
        expect(read).toEqual(spec);
      }),
    );
  });

  it("comes back with the items it has, also from a container of a version without sets", () => {
    const sets = setsByName({ licences: ["a"] });
    const portions = [portion({ cpus: 1, sets, reservations: [{ kind: "static", role: "eng" }] })];
    for (const spec of [taskSpecOf("t", { sets }), taskSpecOf("t", { sets, portions })])
      expect(decodeSpec(encodeSpec(spec), [])).toEqual(spec);
    const old = JSON.stringify({ ...taskSpecOf("t"), env: [], portions: [{ cpus: 1, sets: {} }] });
    expect(decodeSpec(old, [])).toMatchObject({ portions: [portion({ cpus: 1 })] });
  });

  it("comes back from a container of a version that knew no options, and with those of today", () => {
    const old = encodeSpec(taskSpecOf("t"));
    expect(old).not.toContain("container");
    expect(decodeSpec(old, []).container).toBeUndefined();
    const spec = taskSpecOf("t", { container: { user: "1", tmpfs: [{ path: "/t", sizeMiB: 1 }] } });
    expect(decodeSpec(encodeSpec(spec), [])).toEqual(spec);
  });

  it.each(["", "{}", "null", '{"id":"x"}', "[1]"])("is not read from '%s'", (text) => {
    expect(() => decodeSpec(text, [])).toThrow(/./);
  });
});

describe("a container's memory", () => {
  it.each([
    [4, 16],
    [64, 64],
  ])("is limited for a task of %i MiB to %i: its start takes some, too", (memMiB, limitMiB) => {
    const { HostConfig } = createOptions(taskSpecOf("t", { memMiB }), place);
    expect(HostConfig?.Memory).toBe(limitMiB * 1024 * 1024);
    expect(HostConfig?.MemorySwap).toBe(HostConfig?.Memory);
  });
});

describe("a container's environment", () => {
  it("has the task's facts under Covey's and Mesos' names, and the service's own words go before them", () => {
    const labels = { "covey.service": "web" };
    const ports = [{ name: "a-b", containerPort: 80, hostPort: 31000, protocol: "tcp" as const }];
    const { Env } = createOptions(
      taskSpecOf("web.1.a", { labels, ports, env: { HOST: "mine" } }),
      place,
    );
    expect(Env).toEqual([
      "COVEY_TASK_ID=web.1.a",
      "COVEY_NODE=n1",
      "COVEY_SERVICE=web",
      "MESOS_TASK_ID=web.1.a",
      "COVEY_ADDRESS=10.0.0.1",
      "PORTS=31000",
      "PORT0=31000",
      "PORT_A_B=31000",
      "HOST=mine",
    ]);
  });

  it("has what to listen on as HOST and PORT on the host's network alone", () => {
    const ports = [31000, 31001].map((hostPort, index) => {
      return { name: `p${index}`, containerPort: hostPort, hostPort, protocol: "tcp" as const };
    });
    const on = (network: TaskSpec["network"]) =>
      createOptions(taskSpecOf("t", { network, ports }), place).Env;
    expect(on("host")).toEqual(
      expect.arrayContaining(["HOST=10.0.0.1", "PORT=31000", "PORTS=31000,31001"]),
    );
    expect(on("bridge")?.filter((line) => /^(HOST|PORT)=/.test(line))).toEqual([]);
  });
});

describe("a container on the host's network", () => {
  it("publishes nothing", async () => {
    await fc.assert(
      fc.property(taskSpec, (spec) => {
        const { HostConfig } = createOptions({ ...spec, network: "host" }, place);
        expect(HostConfig).toMatchObject({ NetworkMode: "host", PortBindings: {} });
      }),
    );
  });
});

describe("a container's search domains", () => {
  it("are the service's own and then the node's", () => {
    const spec = taskSpecOf("t", { container: { dnsSearch: ["corp.example"] } });
    const withDns = { ...place, dns: "10.0.0.1", dnsSearch: ["service.consul"] };
    expect(createOptions(spec, withDns).HostConfig?.DnsSearch).toEqual([
      "corp.example",
      "service.consul",
    ]);
    expect(createOptions(spec, place).HostConfig?.DnsSearch).toEqual(["corp.example"]);
    const optionsOn = (network: string | undefined) =>
      createOptions(spec, { ...withDns, network }).HostConfig?.DnsOptions;
    expect([optionsOn("covey"), optionsOn(undefined)]).toEqual([["ndots:1"], undefined]);
  });
});

describe("a container's resolver", () => {
  it.each([
    ["bridge", "10.0.0.1", ["10.0.0.1"]],
    ["bridge", "127.0.0.1", undefined],
    ["host", "127.0.0.1", ["127.0.0.1"]],
  ] as const)("on network %s, where the node's is %s, is %j", (network, dns, given) => {
    const { HostConfig } = createOptions(taskSpecOf("t", { network }), { ...place, dns });
    expect(HostConfig?.Dns).toEqual(given);
  });
});

describe("an image's name", () => {
  it.each([
    ["web", "web", "latest"],
    ["web:2", "web", "2"],
    ["registry:5000/team/web", "registry:5000/team/web", "latest"],
    ["registry:5000/web:2", "registry:5000/web", "2"],
    ["web@sha256:abc", "web", "sha256:abc"],
  ])("%s is asked for as %s, tag %s", (image, fromImage, tag) => {
    expect(imageReference(image)).toEqual({ fromImage, tag });
  });
});

describe("what the engine says", () => {
  const operation = {
    doing: "starting container covey-t1",
    image: "web:1",
    socket: "/var/run/docker.sock",
    node: "n1",
    deadlineMs: 30_000,
  };

  it.each([
    ["Bind for 10.0.0.1:80 failed: port is already allocated", "port-taken", /ss -ltnp/],
    ["listen tcp4 10.0.0.1:80: bind: address already in use", "port-taken", /10\.0\.0\.1:80/],
    ["bind: cannot assign requested address", "refused", /not an address of this machine/],
    ["No such image: web:1", "image-not-found", /docker load/],
    ["connect ECONNREFUSED /var/run/docker.sock", "unavailable", /systemctl start docker/],
    ["connect EACCES /var/run/docker.sock", "unavailable", /group docker/],
    ['The container name "/covey-t1" is already in use by container "x"', "name-taken", /covey-t1/],
    ["No such container: x", "not-found", /removed/],
    ["something new", "refused", /something new/],
  ])("'%s' is %s, with the node and the way out", (said, fault, message) => {
    const error = containerErrorOf(new Error(said), operation);
    expect(error.fault).toBe(fault);
    expect(error.message).toMatch(message);
    expect(error.message).toContain("node n1");
  });
});

describe("lines of a stream", () => {
  it("are the same however the bytes arrive", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.stringMatching(/^[a-zäöü€]{1,9}$/)),
        fc.integer({ min: 1, max: 7 }),
        async (lines, size) => {
          const bytes = Buffer.from(lines.map((line) => `${line}\r\n`).join(""));
          const read: string[] = [];
          for await (const line of splitLines(chunks(bytes, size), 100)) read.push(line);
          expect(read).toEqual(lines);
        },
      ),
    );
  });

  it("are refused above their limit", async () => {
    const reading = splitLines(chunks(Buffer.alloc(200, "x"), 50), 100).next();
    await expect(reading).rejects.toThrow(/longer than 100/);
  });
});

async function* chunks(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size)
    yield await Promise.resolve(bytes.subarray(at, at + size));
}

it("gives a container the files that were fetched for it beside its own mounts", () => {
  const own = { source: "/srv", target: "/data", readOnly: false };
  const artifacts = [{ source: "/kept/a", target: "/opt/tool", readOnly: true }];
  const spec = taskSpecOf("t", { container: { volumes: [own] } });
  expect(createOptions(spec, place, { artifacts }).HostConfig?.Mounts).toEqual([
    { Type: "bind", Source: "/srv", Target: "/data", ReadOnly: false },
    { Type: "bind", Source: "/kept/a", Target: "/opt/tool", ReadOnly: true },
  ]);
});

test("the node's limit of open files yields to the task's own, and is no part of its spec", () => {
  const given = { openFiles: 9000 };
  const { HostConfig, Labels } = createOptions(taskSpecOf("t"), place, given);
  expect(HostConfig?.Ulimits).toEqual([{ Name: "nofile", Soft: 9000, Hard: 9000 }]);
  expect(Labels).toEqual(createOptions(taskSpecOf("t"), place).Labels);
  const own = taskSpecOf("t", { container: { ulimits: [{ name: "nofile", soft: 1, hard: 2 }] } });
  expect(createOptions(own, place, given).HostConfig?.Ulimits).toEqual([
    { Name: "nofile", Soft: 1, Hard: 2 },
  ]);
});
