import { limits } from "./limits";
import { serviceSchema, type ServiceInput } from "./service";

const web: ServiceInput = { name: "web", image: "web:1", instances: 1, cpus: 0.1, memMiB: 16 };

/** The path and message of each refused field. Empty if the input is accepted. */
function refusals(change: Partial<ServiceInput>): string[] {
  const parsed = serviceSchema.safeParse({ ...web, ...change });
  return parsed.success
    ? []
    : parsed.error.issues.map(({ path, message }) => `${path.join(".")}: ${message}`);
}

describe("a service as the API takes it", () => {
  it("needs no more than a name, an image, a number and its resources", () => {
    expect(refusals({})).toEqual([]);
  });

  it.each(["covey", "consul"])("is not named '%s', under which others are found", (name) => {
    expect(refusals({ name })).toEqual([expect.stringMatching(/^name: .*is taken/)]);
  });

  it("asks its instances before a stop only if it has volumes, a command and the name", () => {
    const volumes = [{ volume: "data", target: "/data" }];
    const mayStop = { command: ["ask"] };
    const dnsNames = [{ name: "primary", check: { kind: "command", ...mayStop } }] as const;
    expect(refusals({ volumes, mayStop, dnsNames, last: "primary" })).toEqual([]);
    expect(refusals({ mayStop })).toEqual([expect.stringMatching(/^mayStop: .*with volumes/)]);
    expect(refusals({ volumes, beforeStop: { command: [] } })).toEqual([
      expect.stringMatching(/^beforeStop.command: /),
    ]);
    expect(refusals({ volumes, dnsNames, last: "leader" })).toEqual([
      expect.stringMatching(/^last: 'leader' is none of .* \(primary\)/),
    ]);
  });

  it("reports its own problems by commands with different names", () => {
    const blocks = { name: "blocks", check: { kind: "command", command: ["fsck"] } } as const;
    expect(refusals({ problems: [blocks] })).toEqual([]);
    expect(refusals({ problems: [blocks, blocks] })).toEqual([expect.stringMatching(/twice/)]);
    expect(refusals({ problems: [{ name: "blocks", check: { kind: "tcp" } }] })).toEqual([
      expect.stringMatching(/'tcp' has no output/),
    ]);
  });

  it("checks its health at a port of its own", () => {
    const health = { kind: "http", port: "admin" } as const;
    const ports = [{ name: "http", containerPort: 80 }];
    expect(refusals({ ports, health })).toEqual([
      "health.port: 'admin' is no port of this service; it has http",
    ]);
  });

  it.each<[object, string[]]>([
    [{ kind: "command", command: ["true"] }, []],
    [{ kind: "grpc", port: "http", service: "web" }, []],
    [{ kind: "command" }, ["command: must say what is run"]],
    [
      { kind: "command", command: ["a"], port: "http" },
      ["port: a command asks no port: leave it out"],
    ],
    [{ kind: "grpc" }, ["port: kind 'grpc' needs one"]],
    [
      { kind: "tcp", port: "http", command: ["a"], service: "b" },
      [
        "command: belongs to kind 'command', and this is 'tcp'",
        "service: belongs to kind 'grpc', and this is 'tcp'",
      ],
    ],
  ])("has in a check what its kind needs and nothing else: %j", (check, problems) => {
    const ports = [{ name: "http", containerPort: 80 }];
    for (const field of ["health", "readiness"] as const)
      expect(refusals({ ports, [field]: check })).toEqual(
        problems.map((problem) => `${field}.${problem}`),
      );
  });

  it("names no two ports alike", () => {
    const port = { name: "http", containerPort: 80 };
    expect(refusals({ ports: [port, port] })).toEqual(["ports: two ports are named 'http'"]);
  });

  it("has one number for UDP and TCP, but not twice for the same", () => {
    const port = (name: string, protocol: "tcp" | "udp") =>
      ({ name, containerPort: 53, hostPort: 53, protocol }) as const;
    const both = [port("dns", "udp"), port("dns-tcp", "tcp")];
    expect(refusals({ ports: both })).toEqual([]);
    expect(refusals({ ports: [...both, port("more", "udp")] })).toEqual([
      "ports.2.hostPort: 'dns' has 53/udp already: choose another for 'more'",
    ]);
  });

  it.each(["tcp", "http", "grpc"] as const)(
    "is not asked for its health by %s over UDP",
    (kind) => {
      const ports = [{ name: "dns", containerPort: 53, protocol: "udp" }] as const;
      expect(refusals({ ports: [...ports], health: { kind, port: "dns" } })).toEqual([
        `health.port: 'dns' is a UDP port, which kind '${kind}' cannot ask: name a TCP port, or use kind 'command'`,
      ]);
    },
  );

  it("takes headers of an http check, and none that would end the request early", () => {
    const ports = [{ name: "http", containerPort: 80 }];
    const check = (headers: Record<string, string>, kind = "http") =>
      refusals({ ports, health: { kind, port: "http", headers } } as never);
    expect(check({ Host: "web.example", "X-Forwarded-Proto": "https" })).toEqual([]);
    expect(check({ "a b": "c" })).toEqual([expect.stringContaining("the name of a header")]);
    expect(check({ connection: "x" })).toEqual([expect.stringContaining("other than Connection")]);
    expect(check({ a: "b\r\nc: d" })).toEqual([expect.stringContaining("printable ASCII")]);
    expect(check({ a: "b" }, "tcp")).toEqual([expect.stringContaining("belong to kind 'http'")]);
  });

  it("takes names of the environment as Docker does, and says the rule for others", () => {
    const env = { "discovery.type": "single-node", "my-flag": "1", "0": "", "ü b": "c" };
    expect(refusals({ env })).toEqual([]);
    for (const name of ["", "a=b", "a\0"])
      expect(refusals({ env: { [name]: "1" } })).toEqual([
        expect.stringContaining("must be 1 to 1024 characters other than '=', which ends a name"),
      ]);
    expect(refusals({ env: { A: "b\0" } })).toEqual([
      "env.A: must be text without NUL, which ends a value",
    ]);
  });

  it("bounds environment values in bytes, whatever they are written in", () => {
    expect(refusals({ env: { A: "ü".repeat(limits.envValueBytes / 2) } })).toEqual([]);
    expect(refusals({ env: { A: "ü".repeat(limits.envValueBytes / 2 + 1) } })).toEqual([
      expect.stringMatching(/^env\.A: must be at most 32768 bytes/),
    ]);
  });

  it("takes any tag that Consul takes", () => {
    const rule = "traefik.http.routers.web.rule=Host(`a.example`, `b.example`)";
    expect(refusals({ tags: ["v2", "EU 1", "traefik.enable=true", rule] })).toEqual([]);
    for (const tag of ["", "a\nb", "x".repeat(1025)])
      expect(refusals({ tags: [tag] })).toEqual([
        "tags.0: must be 1 to 1024 characters without control characters",
      ]);
  });

  it("refuses what it does not know", () => {
    expect(refusals({ replicas: 3 } as Partial<ServiceInput>)).toEqual([
      expect.stringMatching(/replicas/),
    ]);
  });

  it("shares ports, and has one drawn for its process, on the host's network only", () => {
    const ports = [{ name: "status", containerPort: 0 }];
    expect(refusals({ network: "host", ports, sharedPorts: [80, 443] })).toEqual([]);
    expect(refusals({ ports, sharedPorts: [80] })).toEqual([
      expect.stringMatching(/^ports.0.containerPort: 0 asks for .* network 'host'/),
      expect.stringMatching(/^sharedPorts: 80 can be shared on network 'host' only/),
    ]);
    expect(refusals({ network: "host", sharedPorts: [80, 80] })).toEqual([
      "sharedPorts: 80 is named twice: name each port once",
    ]);
  });

  it("may call only its own shared ports public", () => {
    const sharing = { network: "host" } as const;
    expect(refusals({ ...sharing, sharedPorts: [80, 443], publicSharedPorts: [443] })).toEqual([]);
    expect(refusals({ ...sharing, sharedPorts: [80], publicSharedPorts: [443] })).toEqual([
      expect.stringMatching(/^publicSharedPorts: 443 is not among sharedPorts/),
    ]);
  });

  it("has one instance at most where it is exclusive, and nothing to share with a successor", () => {
    expect(refusals({ exclusive: true, instances: 0 })).toEqual([]);
    expect(refusals({ exclusive: true, instances: 2 })).toEqual([
      "instances: 2 contradicts exclusive, which lets one run at a time: set it to 1, or leave out exclusive",
    ]);
    expect(refusals({ exclusive: true, network: "host", sharedPorts: [80] })).toEqual([
      "sharedPorts: an exclusive service has no successor to share them with: use ports",
    ]);
  });

  it("has either a number of instances or one everywhere", () => {
    const everywhere = true;
    const like = { attribute: "disk", operator: "LIKE", value: "ssd" } as const;
    expect(refusals({ everywhere, constraints: [like] })).toEqual([]);
    expect(refusals({ everywhere, instances: 3 })).toEqual([
      "instances: 3 contradicts everywhere, which runs one instance on each node: leave out one of the two",
    ]);
    expect(refusals({ everywhere, exclusive: true })).toEqual([
      expect.stringContaining("exclusive: contradicts everywhere"),
    ]);
    const unique = { attribute: "rack", operator: "UNIQUE" } as const;
    expect(refusals({ everywhere, constraints: [like, unique] })).toEqual([
      expect.stringContaining("UNIQUE spreads a number of instances"),
    ]);
  });
});
