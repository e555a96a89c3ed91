import * as fc from "fast-check";
import { serviceSchema } from "../../contract/index";
import { InvalidDefinition, readApp } from "./definition";
import { flatten } from "./groups";
import { serviceNameOf } from "./names";
import { readSelector } from "./selector";
import { toService } from "./to-service";

const seeded = { seed: 37, numRuns: 300 };
const docker = { image: "web:1" };
const translated = (app: object): ReturnType<typeof toService> =>
  toService(readApp({ id: "web", container: { docker }, ...app }));

it("the bridge of Marathon 0.8 and that of 1.5 give one service", () => {
  const portMappings = [
    { containerPort: 80, hostPort: 0, name: "http" },
    { containerPort: 53, hostPort: 53, protocol: "udp" },
  ];
  const old = translated({
    container: { docker: { ...docker, network: "BRIDGE", portMappings } },
    ports: [10_000, 10_001],
  });
  const present = translated({
    container: { docker, portMappings },
    networks: [{ mode: "container/bridge" }],
  });
  expect(old).toEqual(present);
  expect(old.service).toMatchObject({
    network: "bridge",
    container: { marathonVariables: true },
    ports: [
      { name: "http", containerPort: 80 },
      { name: "p1", containerPort: 53, hostPort: 53, protocol: "udp" },
    ],
  });
});

it("a port of the host's network is fixed only with requirePorts", () => {
  expect(translated({ ports: [8080] }).service.ports).toEqual([{ name: "8080", containerPort: 0 }]);
  expect(translated({ ports: [8080], requirePorts: true }).service.ports).toEqual([
    { name: "8080", containerPort: 8080, hostPort: 8080 },
  ]);
});

it("checks get Marathon's pace, and one that never kills only keeps traffic away", () => {
  const healthChecks = [
    { protocol: "MESOS_HTTP", path: "ping" },
    { protocol: "TCP", maxConsecutiveFailures: 0 },
  ];
  const pace = { port: "p0", intervalMs: 60_000, timeoutMs: 20_000 };
  const { health, readiness } = translated({ healthChecks }).service;
  expect(health).toEqual({
    kind: "http",
    path: "/ping",
    ...pace,
    graceMs: 300_000,
    maxFailures: 3,
  });
  expect(readiness).toEqual({ kind: "tcp", ...pace });
});

it.each([
  [{ ipAddress: { networkName: "dcos" } }, "ipAddress", "refused"],
  [{ networks: [{ mode: "container", name: "dcos" }] }, "networks", "refused"],
  [
    { container: { docker: { ...docker, privileged: true } } },
    "container.docker.privileged",
    "refused",
  ],
  [{ healthChecks: [{ protocol: "HTTPS" }] }, "healthChecks[0].protocol", "refused"],
  [{ healthChecks: [{ portIndex: 1 }] }, "healthChecks[0]", "refused"],
  [{ healthChecks: [{ intervalSecs: 5 }] }, "healthChecks[0].intervalSecs", "refused"],
  [{ constraints: [["rack", "NEAR", "a"]] }, "constraints[0]", "refused"],
  [{ acceptedResourceRoles: ["slave_public"] }, "acceptedResourceRoles", "unmet"],
  [{ cpus: 0.001 }, "cpus", "changed"],
  [{ disk: 100 }, "disk", "harmless"],
])("%j is named", (app, path, kind) => {
  expect(translated(app).findings).toMatchObject([{ path, kind }]);
});

it("secrets and volumes come back as data for a program", () => {
  const volumes = [
    { containerPath: "data", persistent: { size: 500 } },
    { containerPath: "/var/lib/db", hostPath: "data" },
    { containerPath: "/etc/db", hostPath: "/srv/db", mode: "RO" },
  ];
  const made = translated({
    container: { docker, volumes },
    env: { PASSWORD: { secret: "s" } },
    secrets: { s: { source: "/db/password" } },
  });
  expect(made.volumes).toEqual([
    { name: "data", target: "/var/lib/db", sizeMiB: 500, readOnly: false },
  ]);
  expect(made.secrets).toEqual([{ name: "s", source: "/db/password", variable: "PASSWORD" }]);
  expect(made.service.container?.volumes).toEqual([
    { source: "/srv/db", target: "/etc/db", readOnly: true },
  ]);
  expect(made.findings.map(({ topic }) => topic)).toEqual(["volume", "secret"]);
});

it("one instance that writes to its node and allows no overlap is exclusive", () => {
  const upgradeStrategy = { minimumHealthCapacity: 0, maximumOverCapacity: 0 };
  const container = { docker, volumes: [{ containerPath: "/data", hostPath: "/srv/data" }] };
  expect(translated({ upgradeStrategy, container }).service.exclusive).toBe(true);
  expect(translated({ upgradeStrategy }).service.exclusive).toBeUndefined();
});

it("every id gives a valid name", async () => {
  const part = fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?(\.[a-z0-9])?$/);
  const property = fc.property(
    fc.array(fc.oneof(part, fc.constant("consul")), { minLength: 1 }),
    (parts) => {
      const name = serviceNameOf(`/${parts.join("/")}`);
      expect(serviceSchema.safeParse({ name, image: "a" }).success).toBe(true);
    },
  );
  await fc.assert(property, seeded);
});

it("any JSON under any key is translated, or refused with its path", async () => {
  const keys = fc.constantFrom(
    ...Object.keys(readApp({ id: "a", cmd: "a" }).posted),
    "container",
    "ports",
    "networks",
    "fetch",
  );
  const property = fc.property(keys, fc.jsonValue(), (key, value) => {
    try {
      translated({ [key]: value });
    } catch (error) {
      expect(error).toBeInstanceOf(InvalidDefinition);
    }
  });
  await fc.assert(property, { ...seeded, numRuns: 2000 });
});

describe("a group", () => {
  const app = (id: string, ...dependencies: string[]): object => ({ id, cmd: "run", dependencies });
  const waits = (json: object): unknown =>
    flatten(json).apps.map(({ app: { id }, after }) => [id, after]);

  it("passes its dependencies on to its apps, which follow those that they wait for", () => {
    const groups = [
      { id: "service", dependencies: ["../database"], apps: [app("web")] },
      { id: "database", apps: [app("mongo"), app("mysql")] },
    ];
    expect(waits({ id: "/product", groups })).toEqual([
      ["/product/database/mongo", []],
      ["/product/database/mysql", []],
      ["/product/service/web", ["/product/database/mongo", "/product/database/mysql"]],
    ]);
  });

  // mesosphere/marathon#2543 and #3367
  it.each(["db", "../db", "/shop/db"])("finds the app that '%s' names", (name) => {
    expect(waits({ id: "shop", apps: [app("web", name), app("db")] })).toEqual([
      ["/shop/db", []],
      ["/shop/web", ["/shop/db"]],
    ]);
  });

  it("is refused with a cycle, or with an app twice", () => {
    expect(() => flatten([app("a", "b"), app("b", "a")])).toThrow("a cycle, /a -> /b -> /a");
    expect(() => flatten([app("a"), app("/a")])).toThrow("'/a' is defined twice");
  });
});

it.each([
  ["tier", true],
  ["tier==web", true],
  ["tier != web", false],
  ["other!=web", false],
  ["tier in (db, web), note==a\\ b", true],
  ["tier notin (db, web)", false],
  ["constructor", false],
])("the selector '%s' gives %s", (text, isSelected) => {
  expect(readSelector(text)({ tier: "web", note: "a b" })).toBe(isSelected);
});

it("Docker's parameters become options, and one that cannot hides no other", () => {
  const pairs = { "log-opt": "tag=web", "log-driver": "syslog", pid: "host", env: "A=1=2" };
  const parameters = Object.entries(pairs).map(([key, value]) => ({ key, value }));
  const { service, findings } = translated({ container: { docker: { ...docker, parameters } } });
  expect(findings).toMatchObject([{ path: "container.docker.parameters[2]", kind: "refused" }]);
  expect(service).toMatchObject({
    env: { A: "1=2" },
    container: { logDriver: { name: "syslog", options: [{ name: "tag", value: "web" }] } },
  });
});
