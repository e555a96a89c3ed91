import { Load } from "./scale";
import { Construct } from "constructs";
import { App, TerraformStack, TerraformVariable, Testing, Token } from "cdktf";
import { Cluster, Dns, Constraint, Duration, Health, Host, Schedule, Size } from "./index";
import type {
  ClusterProps,
  ContainerOptions,
  DataVolumeProps,
  DockerHostOptions,
  FrameworkProps,
  JobProps,
  LoadBalancerProps,
  NodeOptions,
  Rfc2136Props,
  NodeReservation,
  NodeResources,
  RoleProps,
  ServiceProps,
  SshHostOptions,
  WorkloadProps,
} from "./index";

/** A variable without a known value, in the engine's code for each type. */
interface Unknowns {
  readonly text: string;
  readonly number: number;
  readonly list: string[];
  readonly map: Record<string, string>;
  readonly value: unknown;
}

type Build<P> = (scope: Construct, props: P) => void;
type Fields = Record<string, unknown>;

function unknownsOf(variable: TerraformVariable): Unknowns {
  return {
    text: variable.stringValue,
    number: variable.numberValue,
    list: variable.listValue,
    map: Token.asStringMap(variable.value),
    value: variable.value,
  };
}

type Path = readonly string[];

/** Names of props that are maps from names that users choose. */
const maps = new Set([
  "env",
  "secrets",
  "secretEnv",
  "links",
  "attributes",
  "extraHosts",
  "options",
  "sets",
  "licences",
  "users",
]);

const leaves = [Constraint, Health, Size, Duration, Schedule];

type Make = (unknowns: Unknowns) => unknown;

/** Each place in `value` that may be late, with a function that makes the late value. */
function placesIn(value: unknown, path: Path = []): (readonly [Path, Make])[] {
  const isLeaf = typeof value !== "object" || leaves.some((one) => value instanceof one);
  const within = Object.entries(isLeaf ? {} : (value as object));
  return [
    ...within.flatMap(([key, one]) => placesIn(one, [...path, key])),
    ...lateFormsOf(value, path.at(-1)).map((make) => [path, make] as const),
  ];
}

function lateFormsOf(value: unknown, name = ""): readonly Make[] {
  const whole: Make = (unknowns) => unknowns.value;
  if (typeof value === "string") return [({ text }) => text, () => "${var.late}"];
  if (typeof value === "number") return [({ number }) => number];
  if (typeof value === "boolean") return [whole];
  if (value instanceof Size)
    return [({ number }) => Size.mebibytes(number), ({ number }) => Size.gibibytes(number)];
  if (value instanceof Duration)
    return [({ number }) => Duration.milliseconds(number), ({ number }) => Duration.days(number)];
  if (value instanceof Schedule)
    return [
      ({ text }) => Schedule.cron(text),
      ({ text }) => Schedule.cron(value.text, text),
      ({ number }) => Schedule.every(Duration.minutes(number)),
    ];
  if (Array.isArray(value))
    return typeof value[0] === "string" ? [whole, ({ list }) => list] : [whole];
  return maps.has(name) ? [whole, ({ map }) => map] : [];
}

function replaced(value: unknown, [first, ...rest]: Path, by: unknown): unknown {
  if (first === undefined) return by;
  const copy = (Array.isArray(value) ? [...(value as unknown[])] : { ...(value as object) }) as {
    [name: string]: unknown;
  };
  copy[first] = replaced(copy[first], rest, by);
  return copy;
}

/** Differences between `late` and `known` in places that Terraform does not fill in. */
function differences(late: unknown, known: unknown, path = ""): string[] {
  if (isFilledIn(late)) return [];
  if (typeof late !== "object" || late === null || typeof known !== "object" || known === null)
    return late === known ? [] : [`${path}: ${String(late)}, not ${String(known)}`];
  const [ours, theirs] = [late as Fields, known as Fields];
  // A map's own names may be late, so the result may have names that `known` lacks.
  const more = Object.keys(ours).filter((name) => !(name in theirs));
  const isRenamed = more.some(isFilledIn);
  return [
    ...more.filter((name) => !isFilledIn(name) && !isFilledIn(ours[name])),
    ...Object.entries(theirs).flatMap(([name, value]) =>
      name in ours || !isRenamed ? differences(ours[name], value, `${path}.${name}`) : [],
    ),
  ];
}

function isFilledIn(value: unknown): boolean {
  return typeof value === "string" && value.includes("var.late");
}

/** Builds `sample`, and once more for each place in it that may be late. */
function expectAllMayBeLate<P>(sample: P, build: Build<P>): void {
  const stack = new TerraformStack(new App(), "stack");
  const unknowns = unknownsOf(new TerraformVariable(stack, "late", {}));
  const places = placesIn(sample).map(([path, make], index) => {
    const [scope, where] = [`v${index}`, path.join(".")];
    try {
      build(new Construct(stack, scope), replaced(sample, path, make(unknowns)) as P);
    } catch (error) {
      throw new Error(`${where} cannot be late: ${String(error)}`, { cause: error });
    }
    return { scope, where };
  });
  build(new Construct(stack, "known"), sample);
  const { resource } = JSON.parse(Testing.synth(stack, true)) as Synthesized;
  const known = resourcesIn(resource, "known");
  expect(known).not.toEqual([]);
  for (const { scope, where } of places) {
    const late = resourcesIn(resource, scope);
    const isThere = JSON.stringify(late).includes("var.late");
    expect({ where, isThere, differences: differences(late, known) }).toEqual({
      where,
      isThere: true,
      differences: [],
    });
  }
}

interface Synthesized {
  readonly resource: Record<string, Record<string, Fields>>;
}

/** The resources without their names, which differ by construct. */
function resourcesIn(resource: Synthesized["resource"], scope: string): unknown[] {
  return Object.values(resource)
    .flatMap((ofType) => Object.entries(ofType))
    .filter(([id]) => id.startsWith(`${scope}_`))
    .map(([, { cluster, join_key, depends_on, ...fields }]) => [
      fields,
      typeof cluster,
      typeof join_key,
      typeof depends_on,
    ]);
}

const MiB = Size.mebibytes(64);
/** A fixed address, because each cluster would otherwise get another one. */
const own = { address: "10.0.0.1" };
const amounts = { cpus: 1, memory: MiB, disk: MiB, gpus: 1 };

function clusterIn(scope: Construct): Cluster {
  const cluster = new Cluster(scope, "prod", { voters: 1 });
  cluster.addNode("n1", Host.local(own));
  return cluster;
}

type Named<P> = Required<P> & { readonly name: string };

// The type is `Required`, so that a new prop must be added here, too.
describe("whatever Terraform knows only later", () => {
  it("may be in a cluster", () => {
    const consul = {
      address: "http://c:8500",
      token: "t",
      dns: "10.0.0.1",
      ca: "",
      cert: "",
      key: "",
    };
    // Systems ask at synth whether the cluster has a firewall or a trusted network.
    const sample: Required<Omit<ClusterProps, "trustedNetwork" | "movedFrom">> = {
      backup: { repository: "/backups", password: "p", keep: 3 },
      name: "prod",
      voters: 1,
      datacenter: "dc2",
      mesh: "lan",
      secretsVersion: 2,
      survives: 1,
      notify: "https://ntfy.sh/prod",
      logs: { driver: { name: "syslog", options: { tag: "a" } } },
      commandImage: "sh",
      consul,
      firewall: { allow: ["10.1.0.0/16"] },
      encryption: { mtu: 1370 },
      network: { range: "10.216.0.0/16", isolation: "enforce" },
      prepare: true,
    };
    expectAllMayBeLate(sample, (scope, props) => {
      new Cluster(scope, "c", props).addNode("n1", Host.ssh("10.0.0.1"));
    });
  });

  it("may be in a node, and in what it offers and keeps", () => {
    const resources: Required<NodeResources> = {
      ...amounts,
      ports: "31000-31100",
      gpus: ["0"],
      sets: { licences: ["a", "b"] },
    };
    const part: Required<NodeReservation> = {
      ...amounts,
      ports: "31000-31009",
      sets: { licences: ["a"] },
    };
    const sample: Named<NodeOptions> & { role: string; part: NodeReservation } = {
      name: "n1",
      resources,
      publicAddresses: ["203.0.113.1"],
      attributes: { rack: "r1" },
      dataDir: "/d",
      dockerSocket: "/s",
      consulBinary: "/consul",
      runtime: "/node",
      logs: { budget: amounts.disk },
      prepare: true,
      role: "eng",
      part,
    };
    expectAllMayBeLate(sample, (scope, { name, role, part: kept, ...options }) => {
      new Cluster(scope, "c", { voters: 1 })
        .addNode(name, Host.local(own), options)
        .reserve(role, kept);
    });
  });

  const workload = (): Omit<Required<WorkloadProps>, "port" | "dependsOn" | "uses"> => {
    const container: Required<ContainerOptions> = {
      user: "1",
      readOnlyRoot: true,
      capAdd: ["A"],
      capDrop: ["ALL"],
      shm: MiB,
      pidsLimit: 9,

      ulimits: [{ name: "core", soft: 1, hard: 2 }],
      cpuHardLimit: false,
      marathonVariables: true,
      sysctls: { "net.core.somaxconn": "9" },
      runtime: "runc",
      tmpfs: { "/t": MiB },
      tmpfsOptions: { "/t": ["exec"] },
      aliases: ["me"],
      volumes: [{ source: "/s", target: "/d", readOnly: true }],
      devices: ["/dev/fuse"],
      extraHosts: { db: "10.0.0.9" },
      hostname: "h",
      dnsSearch: ["d"],
      network: "n",
      entrypoint: ["sh"],
      workdir: "/w",
      stopSignal: "HUP",
      init: false,
      logs: { maxSize: MiB, maxFiles: 2 },
      logDriver: { name: "l", options: { a: "b" } },
    };
    return {
      image: "i",
      sharedWith: ["pr-*"],
      survives: false,
      cpus: 1,
      memory: MiB,
      gpus: 1,
      network: "host",
      isolated: false,
      cloudMetadata: true,
      env: { A: "b" },
      ports: [{ name: "http", port: 80, hostPort: 8080, protocol: "udp", public: true }],
      command: ["a", "b"],
      killGraceMs: 1,
      container,
      labels: { a: "b" },
      constraints: [Constraint.unique("node")],
      pull: "always",
      secrets: { A: "b" },
      registryAuth: { username: "u", password: "p" },
      memoryLimit: Size.gibibytes(4),
      links: { redis: "cache" },
      secretEnv: { PASSWORD: "p" },
      secretAccess: { owner: "o", mode: "440" },
      volumes: [{ volume: "data", target: "/v", readOnly: true, snapshot: true }],
      artifacts: [{ url: "http://a/b", sha256: "0", path: "/p", extract: true, mode: "600" }],
      files: { "/f": "text" },
    };
  };

  it("may be in a service", () => {
    const sample: Named<
      Omit<
        ServiceProps,
        | "uses"
        | "port"
        | "health"
        | "readiness"
        | "dnsNames"
        | "problems"
        | "scale"
        | "dependsOn"
        | "system"
      >
    > = {
      ...workload(),
      name: "web",
      instances: 2,
      tags: ["v2"],
      domains: ["shop.example.org"],
      path: "/shop",
      redirectFrom: ["www.example.org"],
      responseHeaders: { "x-robots-tag": "noindex" },
      users: { team: "secret" },
      unavailablePage: "<p>Soon",
      exclusive: true,
      everywhere: false,
      beforeUpdate: "migrate",
      rollback: false,
      revision: "r",
      formerImages: ["web:0"],
      mayChangeImage: ["may-move"],
      mayUpdate: ["fits"],
      content: { kind: "database", name: "shop", within: "db", startEmpty: true },
      scratch: ["/cache"],
      keepsFormer: ["password"],
      rebalance: false,
      mayStop: { command: ["may"], timeoutMs: 1000 },
      beforeStop: { command: ["before"], timeoutMs: 1000 },
      last: "primary",
      yields: true,
      loadCommand: ["backlog"],
      near: "data",
      nodeEnv: { RACK: "rack" },
      consulToken: true,
      sharedPorts: [5432],
      publicSharedPorts: [5432],
      update: { atOnce: 2, pauseMs: 1, canary: 1, watchMs: 1, promote: "manual" },
    };
    expectAllMayBeLate(sample, (scope, { name, ...props }) => {
      clusterIn(scope).addService(name, props);
    });
    const scale = { min: 1, max: 3, each: 50, path: "/backlog", downAfter: Duration.minutes(1) };
    expectAllMayBeLate(scale, (scope, { each, path, ...range }) => {
      const on = Load.from("bus", path, each);
      clusterIn(scope).addService("web", { image: "i", scale: { ...range, on } });
    });
    expectAllMayBeLate({ port: 80 }, (scope, { port }) => {
      clusterIn(scope).addService("web", { image: "i", port, health: Health.tcp() });
    });
  });

  it("may be in a job", () => {
    const sample: Named<Omit<JobProps, "port" | "after" | "backsUp" | "dependsOn" | "uses">> = {
      ...workload(),
      name: "nightly",
      schedule: Schedule.cron("@daily"),
      retries: 1,
      retryDelay: Duration.seconds(5),
      timeout: Duration.hours(1),
      overlap: "queue",
      missed: "all",
      missedWithin: Duration.days(1),
      beforeUpdate: "migrate",
      mayRepeat: true,
      runOnDeploy: true,
      yields: true,
      everywhere: false,
      parallel: 3,
      keep: { runs: 5, outputKiB: 1 },
      startWithin: Duration.minutes(1),
      notify: { url: "http://a/b", lateAfter: Duration.minutes(1) },
    };
    expectAllMayBeLate(sample, (scope, { name, ...props }) => {
      clusterIn(scope).addJob(name, props);
    });
    expectAllMayBeLate({ after: ["a", "b"] }, (scope, { after }) => {
      clusterIn(scope).addJob("report", { image: "i", after });
    });
  });

  it("may be in a volume", () => {
    const hour = Duration.hours(1);
    const place = {
      repository: "/r",
      password: "p",
      credentials: { A: "b" },
      image: "i",
      memory: MiB,
    };
    const sample: Named<DataVolumeProps> = {
      name: "data",
      sharedWith: ["pr-*"],
      survives: false,
      size: MiB,
      storage: { storageName: "store-client", constraintsFor: (own) => own },
      form: "image",
      access: "shared",
      members: 3,
      adopt: "old",
      owner: "999:999",
      names: false,
      essential: true,
      renamedFrom: "former",
      replaceAfter: hour,
      deleteAfter: hour,
      onNodeGone: "restore",
      startEmpty: true,
      onDestroy: "delete",
      constraints: [Constraint.like("node", "n1")],
      snapshots: { every: hour, keep: 2 },
      standby: { every: hour },
      backup: {
        ...place,
        every: hour,
        keep: 2,
        check: ["c"],
        before: ["a"],
        after: ["b"],
        notify: { url: "u" },
      },
      fillFrom: "/files",
      restoreFrom: { ...place, volume: "v", backup: "latest" },
      refreshFrom: { ...place, volume: "v", scrub: ["s"] },
    };
    expectAllMayBeLate(sample, (scope, { name, ...props }) => {
      clusterIn(scope).addVolume(name, props);
    });
  });

  it("may be in a health check", () => {
    const patience = { graceMs: 1, maxFailures: 1 };
    const often = { intervalMs: 100, timeoutMs: 100, minSuccesses: 1, minFailures: 1, ...patience };
    const sample = {
      path: "/ready",
      service: "s",
      words: ["a", "b"],
      times: { port: "a", ...often },
      headers: { Host: "h" },
    };
    expectAllMayBeLate(sample, (scope, { path, service, words, times: options, headers }) => {
      const cluster = clusterIn(scope);
      const checks = [Health.http(path, { ...options, headers }), Health.grpc(service, options)];
      for (const [index, health] of [...checks, Health.command(words, options)].entries())
        cluster.addService(`s${index}`, { image: "i", ports: [{ name: "a", port: 1 }], health });
    });
  });

  it("may be in a constraint", () => {
    const sample = { attribute: "rack", text: "r1", count: 2 };
    expectAllMayBeLate(sample, (scope, { attribute, text, count }) => {
      const constraints = [
        Constraint.unique(attribute),
        Constraint.cluster(attribute, text),
        Constraint.like(attribute, text),
        Constraint.unlike(attribute, text),
        Constraint.groupBy(attribute, count),
        Constraint.maxPer(attribute, count),
      ];
      clusterIn(scope).addService("web", { image: "i", constraints });
    });
  });

  it("may be in a load balancer and its rules", () => {
    const sample: Named<Omit<LoadBalancerProps, "dns">> & { dns: Required<Rfc2136Props> } = {
      dns: {
        zone: "z",
        ttlSeconds: 1,
        server: "s",
        keyName: "k",
        secret: "s",
        algorithm: "hmac-sha256",
      },
      sharedWith: ["pr-*"],
      survives: false,
      listeners: [
        {
          port: 80,
          mode: "http",
          balance: "source",
          service: "web",
          sticky: true,
          rules: [{ host: "a.example", path: "/api", service: "api", allow: ["10.0.0.1"] }],
          tls: true,
          gzip: true,
          http2: true,
          stripAuthorization: true,
          acceptProxy: ["10.0.0.2"],
          sendProxy: "v2",
          users: { ops: "p" },
          rateLimit: { requests: 1, perMs: 1000 },
          trustProxy: { from: ["10.0.0.3"], header: "cf-connecting-ip" },
        },
      ],
      servesDomains: true,
      https: {
        domains: ["a.example"],
        email: "e",
        directory: "d",
        directoryCa: "c",
        certificates: [{ certificate: "c", key: "k" }],
        port: 1,
        httpPort: 2,
      },

      name: "lb",
      instances: 2,
      everywhere: false,
      image: "i",
      cpus: 1,
      memory: MiB,
      address: "any",
      check: false,
      drainMs: 1,
      connectTimeoutMs: 1,
      clientTimeoutMs: 1,
      serverTimeoutMs: 1,
      streamTimeoutMs: 1,
      keepAliveTimeoutMs: 1,
      maxConnections: 1,
      maxServers: 1,
      maxHeaderBytes: 16_384,
      retries: 1,
      repeatRequests: false,
      accessLog: true,
      requestFigures: true,
      errorAlert: { percent: 1, minErrors: 1 },
      stats: { port: 81, login: { user: "u", password: "p" } },
      constraints: [Constraint.unique("rack")],
    };
    expectAllMayBeLate(sample, (scope, { name, dns, ...props }) => {
      clusterIn(scope).addLoadBalancer(name, { ...props, dns: Dns.rfc2136(dns) });
    });
  });

  it("may be in a role and in a framework", () => {
    const role: Named<RoleProps> = { name: "eng", weight: 2, guarantee: amounts, limit: amounts };
    expectAllMayBeLate(role, (scope, { name, ...props }) => {
      clusterIn(scope).addRole(name, props);
    });
    const framework: Named<Omit<FrameworkProps, "share">> = {
      name: "spark",
      roles: ["eng"],
      mayEscape: true,
      callsPerSecond: 2,
      commandImage: "sh",
    };
    expectAllMayBeLate(framework, (scope, { name, ...props }) => {
      clusterIn(scope).addFramework(name, props);
    });
    const share = { name: "spark", share: { weight: 2 } };
    expectAllMayBeLate(share, (scope, { name, ...props }) => {
      clusterIn(scope).addFramework(name, props);
    });
  });

  it("may be in a host of each kind", () => {
    const on = (scope: Construct, host: Host): void => {
      new Cluster(scope, "c", { voters: 1 }).addNode("n1", host);
    };
    const jump = { target: "b", privateKeyFile: "/j", knownHostsFile: "/h" };
    type Way = Required<Omit<SshHostOptions, "privateKey" | "knownHostsFile" | "agent">>;
    const way: Way = {
      address: "10.0.0.5",
      privateKeyFile: "/k",
      hostKey: "k",
      sudo: true,
      jump,
      machineId: "i-1",
    };
    expectAllMayBeLate({ target: "web-1", way }, (scope, props) => {
      on(scope, Host.ssh(props.target, props.way));
    });
    const others = [{ privateKey: "k", knownHostsFile: "/h" }, { agent: true }, { jump: "b" }];
    for (const options of others)
      expectAllMayBeLate(options, (scope, props) => {
        on(scope, Host.ssh("10.0.0.5", props));
      });
    const docker: Required<DockerHostOptions> = {
      address: "10.0.0.5",
      subnet: "10.0.0.0/24",
      image: "i",
      cpus: 1,
      memory: MiB,

      images: ["a"],
      ssh: { sudo: true },
      tls: { caFile: "/a", certFile: "/b", keyFile: "/c" },
    };
    expectAllMayBeLate({ engine: "tcp://e:2376", docker }, (scope, props) => {
      on(scope, Host.docker(props.engine, props.docker));
    });
    expectAllMayBeLate({ address: "10.0.0.5" }, (scope, props) => {
      on(scope, Host.local(props));
    });
  });
});
