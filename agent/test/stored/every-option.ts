import type { JobInput, PrincipalInput, RoleInput, ServiceInput } from "../../src/contract/index";
import { isOlder } from "../../src/model/node/version-order";
import type { ReleasedVersion } from "../../../scripts/released";

const check = {
  path: "/ready?full=1",
  intervalMs: 2000,
  timeoutMs: 900,
  minSuccesses: 2,
  minFailures: 4,
};
const watched = { graceMs: 5000, maxFailures: 7 };
const asked = { cpus: 0.1, memMiB: 16, instances: 0 };

/** Services with every option that version 0.1.0 had, none of which runs anything. */
const servicesSince010: readonly ServiceInput[] = [
  { name: "plain", image: "busybox:1", ...asked },
  {
    name: "whole",
    image: "registry.example.com/team/web:1.2.3",
    instances: 0,
    cpus: 1.25,
    memMiB: 300,
    gpus: 1,
    ports: [
      { name: "http", containerPort: 80, hostPort: 31001, protocol: "tcp" },
      { name: "dns", containerPort: 53, protocol: "udp" },
    ],
    network: "bridge",
    env: { LANG: "de_DE.UTF-8", GREETING: "grüß dich" },
    command: ["httpd", "-f", ""],
    health: { kind: "http", port: "http", ...check, ...watched },
    readiness: { kind: "command", command: ["test", "-f", "/ready"], ...check },
    constraints: [
      { attribute: "node", operator: "UNIQUE" },
      { attribute: "rack", operator: "MAX_PER", value: "2" },
      { attribute: "zone", operator: "LIKE", value: "eu-.*" },
      { attribute: "zone", operator: "UNLIKE", value: "eu-9" },
      { attribute: "row", operator: "GROUP_BY", value: "3" },
      { attribute: "hall", operator: "CLUSTER", value: "a" },
    ],
    killGraceMs: 12_000,
    tags: ["blue", "v1"],
    container: {
      user: "1000:1000",
      readOnlyRoot: true,
      capAdd: ["NET_ADMIN"],
      capDrop: ["ALL"],
      ulimits: [{ name: "nofile", soft: 1024, hard: -1 }],
      shmMiB: 64,
      pidsLimit: 100,
      cpuHardLimit: false,
      tmpfs: [{ path: "/tmp", sizeMiB: 16 }],
      volumes: [
        { source: "/srv/data", target: "/data", readOnly: true },
        { source: "cache", target: "/cache" },
      ],
      devices: ["/dev/fuse"],
      extraHosts: [{ name: "db.example.com", address: "10.0.0.9" }],
      hostname: "whole",
      dnsSearch: ["example.com"],
      network: "backend",
      entrypoint: ["/bin/sh", "-c"],
      workdir: "/srv",
      stopSignal: "QUIT",
      init: true,
      logs: { maxSizeMiB: 5, maxFiles: 2 },
    },
    provision: {
      pull: "always",
      registryAuth: { username: "reader", password: "example" },
      secrets: { "db.password": "example", token: "" },
      artifacts: [
        {
          url: "https://files.example.com/site.tar.gz",
          sha256: "0123456789abcdef".repeat(4),
          path: "/site",
          extract: true,
        },
        {
          url: "https://files.example.com/tool",
          sha256: "fedcba9876543210".repeat(4),
          path: "/usr/local/bin/tool",
          extract: false,
          mode: "755",
        },
      ],
    },
  },
  {
    name: "hosted",
    image: "proxy:1",
    ...asked,
    network: "host",
    ports: [{ name: "drawn", containerPort: 0 }],
    sharedPorts: [80, 443],
    health: { kind: "grpc", port: "drawn", service: "proxy.Health", ...check, ...watched },
    readiness: { kind: "tcp", port: "drawn", ...check },
    container: {
      logDriver: { name: "syslog", options: [{ name: "tag", value: "proxy" }] },
    },
  },
  { name: "lone", image: "db:1", ...asked, exclusive: true },
];

const container = {
  image: "team/tool:2",
  cpus: 0.25,
  memMiB: 32,
  containerLabels: { team: "shop" },
  provision: { secrets: { token: "example" }, secretAccess: { owner: "70", mode: "440" } },
} as const;
const headers = { host: "shop.example.org" };

/** Jobs with every option that version 0.2.0 had, none of which becomes due in this century. */
const jobsSince020: readonly JobInput[] = [
  { name: "migrate", image: "team/tool:2" },
  {
    ...container,
    name: "nightly",
    command: ["export", ""],
    env: { MODE: "full" },
    ports: [{ name: "debug", containerPort: 9229 }],
    constraints: [{ attribute: "rack", operator: "LIKE", value: "r1" }],
    schedule: "R/2101-01-01T02:00:00Z/P1D",
    timeZone: "Europe/Berlin",
    retries: 3,
    retryDelayMs: 2000,
    timeoutMs: 60_000,
    overlap: "queue",
    missed: "all",
    missedWithinMs: 3_600_000,
    mayRepeat: true,
    parallel: 4,
    keep: { runs: 5, outputKiB: 64 },
    notify: { url: "https://hooks.example.org/covey", lateAfterMs: 120_000 },
  },
  { name: "sweep", image: "team/tool:2", after: ["nightly", "migrate"], everywhere: true },
];

/** Services with the options that version 0.2.0 added, but for volumes and certificates. */
const servicesSince020: readonly ServiceInput[] = [
  {
    ...container,
    name: "careful",
    instances: 0,
    ports: [{ name: "http", containerPort: 80 }],
    health: { kind: "http", port: "http", ...check, ...watched, headers },
    readiness: { kind: "http", port: "http", ...check, headers },
    dnsNames: [{ name: "leader", check: { kind: "http", port: "http", path: "/leads", headers } }],
    consulToken: true,
    beforeUpdate: "migrate",
    rollback: false,
    rebalance: false,
    revision: "4f2a",
    update: { atOnce: 2, pauseMs: 500, canary: 1, watchMs: 9000, promote: "manual" },
  },
  {
    name: "daemon",
    image: "team/tool:2",
    everywhere: true,
    constraints: [{ attribute: "rack", operator: "LIKE", value: "none" }],
  },
];

const containerSince030 = {
  image: "team/tool:3",
  memLimitMiB: 128,
  links: { shop: "careful" },
  ports: [{ name: "http", containerPort: 80, public: true }],
  container: {
    marathonVariables: true,
    runtime: "runsc",
    sysctls: [{ name: "net.core.somaxconn", value: "512" }],
  },
  provision: {
    secrets: { TOKEN: "example" },
    secretEnv: ["TOKEN"],
    files: [{ path: "/etc/tool.conf", text: "grüß dich", mode: "600" }],
  },
} satisfies Partial<JobInput>;
const nowhere = [{ attribute: "rack", operator: "LIKE", value: "none" } as const];

/** Jobs with the options that version 0.3.0 added. */
const jobsSince030: readonly JobInput[] = [
  { ...containerSince030, name: "spare", yields: true, mayRepeat: true, startWithinMs: 60_000 },
];

/** Services with the options that version 0.3.0 added, but for those that need a volume. */
const servicesSince030: readonly ServiceInput[] = [
  {
    ...containerSince030,
    name: "elastic",
    constraints: nowhere,
    scale: { min: 1, max: 4, downAfterMs: 60_000, on: { kind: "cpu", each: 0.7 } },
    yields: true,
    nodeEnv: { RACK: "rack" },
    loadCommand: { command: ["report"], timeoutMs: 900 },
    problems: [{ name: "disk", check: { kind: "command", command: ["check-disk"], ...check } }],
  },
  {
    name: "consumer",
    image: "team/tool:3",
    constraints: nowhere,
    container: { network: "none" },
    scale: { min: 0, max: 2, on: { kind: "report", service: "elastic", path: "/queue", each: 9 } },
  },
  {
    name: "edge",
    image: "proxy:1",
    ...asked,
    network: "host",
    sharedPorts: [8080],
    publicSharedPorts: [8080],
  },
];

const containerSince040 = {
  image: "team/tool:4",
  links: Object.fromEntries(Array.from({ length: 40 }, (_, index) => [`to${index}`, "careful"])),
  container: {
    aliases: ["db", "my_api"],
    tmpfs: [{ path: "/scratch", sizeMiB: 8, options: ["exec"] }],
  },
} satisfies Partial<JobInput>;

/** Jobs with the options that version 0.4.0 added. */
const jobsSince040: readonly JobInput[] = [{ ...containerSince040, name: "named" }];

/** Services with the options that version 0.4.0 added, but for those that need a volume. */
const servicesSince040: readonly ServiceInput[] = [
  { ...containerSince040, name: "aliased", constraints: nowhere },
];

const containerSince050 = {
  image: "team/tool:5",
  scope: "stage",
  network: "cluster",
  isolated: false,
} satisfies Partial<JobInput>;

/** Jobs with the options that version 0.5.0 added. */
const jobsSince050: readonly JobInput[] = [{ ...containerSince050, name: "stage-seed" }];

/** Services with the options that version 0.5.0 added, but for those of load balancers. */
const servicesSince050: readonly ServiceInput[] = [
  {
    ...containerSince050,
    name: "stage-site",
    constraints: nowhere,
    ports: [{ name: "http", containerPort: 80 }],
    domains: ["stage.example.org"],
  },
];

const added = {
  "0.1.0": { services: servicesSince010, jobs: [] },
  "0.2.0": { services: servicesSince020, jobs: jobsSince020 },
  "0.3.0": { services: servicesSince030, jobs: jobsSince030 },
  "0.4.0": { services: servicesSince040, jobs: jobsSince040 },
  "0.5.0": { services: servicesSince050, jobs: jobsSince050 },
} satisfies Record<ReleasedVersion, unknown>;

export const releases = Object.keys(added) as readonly ReleasedVersion[];

/** Services and jobs with every option that the release had. */
export function everyOptionOf(release: ReleasedVersion): {
  readonly services: readonly ServiceInput[];
  readonly jobs: readonly JobInput[];
} {
  const known = Object.entries(added).filter(([version]) => !isOlder(release, version));
  return {
    services: known.flatMap(([, { services }]) => services),
    jobs: known.flatMap(([, { jobs }]) => jobs),
  };
}

export const roles: readonly RoleInput[] = [
  {
    name: "eng/web",
    weight: 2.5,
    guarantee: { cpus: 0.5, memMiB: 64, diskMiB: 10, gpus: 0 },
    limit: { cpus: 8, memMiB: 4096, diskMiB: 1000, gpus: 2 },
  },
];

export const principals: readonly PrincipalInput[] = [
  {
    name: "ann",
    rights: {
      read: ["/"],
      register: ["eng"],
      launch: ["eng"],
      reserve: ["eng"],
      teardown: ["eng"],
      operate: ["ops"],
    },
    tokens: ["ab".repeat(32)],
    certificates: ["cd".repeat(32)],
    rate: { callsPerSecond: 0.5, queue: 3 },
    commandImage: "tools:1",
  },
];
