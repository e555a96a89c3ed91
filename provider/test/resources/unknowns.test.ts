/**
 * Values from other resources are unknown in the first plan. Tries each attribute and each nested
 * value.
 */
import { isUnknown, UNKNOWN } from "../../src/plugin";
import { accessKey, clusterName, Driver, joinKey } from "./driver";
import type { Model } from "./driver";

type Path = readonly (string | number)[];

const voters = { n1: "10.77.1.1", n2: "10.77.2.1", n3: "10.77.3.1" };

function samples(): readonly (readonly [type: string, config: Model])[] {
  const join = joinKey(voters);
  const access = accessKey(["https://127.0.0.1:1"]);
  const login = { private_key_file: "/k", host_key: "SHA256:a" };
  const ssh = { host: "10.77.1.1", port: 22, user: "ops", sudo: true, ...login };
  const node = { name: "n1", cluster: join, address: "10.77.1.1" };
  const check = { port: "http", interval_ms: 500, min_successes: 2 };
  return [
    ["covey_cluster", { name: clusterName, voters, mesh: "lan", command_image: "sh" }],
    [
      "covey_cluster",
      {
        name: clusterName,
        voters,
        consul: { mode: "external", address: "http://127.0.0.1:8500", token: "t", dns: "10.0.0.1" },
      },
    ],
    [
      "covey_node",
      {
        ...node,
        ssh: { ...ssh, jump: { host: "b", ...login } },
        attributes: { rack: "r1" },
        data_dir: "/d",
        docker_socket: "/s",
        consul_binary: "/c",
        runtime: process.execPath,
        resources: {
          cpus: 2,
          memory_mib: 512,
          disk_mib: 512,
          ports: "31000-31100",
          gpus: ["0"],
          sets: { licences: ["a", "b"] },
          reserved: { eng: { cpus: 1, sets: { licences: ["a"] } } },
        },
      },
    ],
    [
      "covey_node",
      { ...node, docker: { host: "ssh://ops@10.0.0.9", cpus: 1, memory_mib: 512, images: ["a"] } },
    ],
    [
      "covey_service",
      {
        name: "web",
        cluster: access,
        image: "i",
        instances: 2,
        cpus: 1,
        memory_mib: 64,
        ports: [{ name: "http", container_port: 80, host_port: 8080, protocol: "tcp" }],
        env: { A: "b" },
        tags: ["v2"],
        command: ["a", "b"],
        secrets: { A: "b" },
        health: { http: "/", ...check },
        readiness: { grpc: "", ...check },
        constraints: [
          { attribute: "rack", operator: "LIKE", value: "r.*" },
          { attribute: "rack", operator: "MAX_PER", value: "2" },
        ],
        container: { user: "1", cap_drop: ["ALL"], tmpfs: [{ path: "/t", size_mib: 1 }] },
        artifacts: [{ url: "http://a/b", sha256: "0".repeat(64), path: "/p" }],
      },
    ],
    [
      "covey_job",
      {
        name: "nightly",
        cluster: access,
        image: "i",
        cpus: 1,
        env: { A: "b" },
        retries: 2,
        schedule: "0 2 * * *",
        time_zone: "Europe/Berlin",
        secrets: { A: "b" },
        keep: { runs: 3 },
        notify: { url: "http://a/b", late_after_ms: 1000 },
        constraints: [{ attribute: "rack", operator: "LIKE", value: "r.*" }],
      },
    ],
    ["covey_job", { name: "report", cluster: access, image: "i", after: ["a", "b"], parallel: 3 }],
    [
      "covey_load_balancer",
      {
        name: "lb",
        cluster: access,
        instances: 2,
        stats: { port: 81 },
        listeners: [
          { port: 80, service: "web", rules: [{ host: "a.example", service: "api" }] },
          { port: 5432, mode: "tcp", service: "db" },
        ],
      },
    ],
    [
      "covey_role",
      { name: "eng", cluster: access, weight: 2, guarantee: { cpus: 1 }, limit: { cpus: 2 } },
    ],
    [
      "covey_framework",
      { name: "spark", cluster: access, roles: ["eng"], rate: { calls_per_second: 2 } },
    ],
  ];
}

/** Paths of `value` and of everything in it. */
function pathsIn(value: unknown, path: Path = []): Path[] {
  const within = typeof value === "object" && value !== null ? Object.entries(value) : [];
  return [
    ...(path.length === 0 ? [] : [path]),
    ...within.flatMap(([key, one]) =>
      pathsIn(one, [...path, Array.isArray(value) ? Number(key) : key]),
    ),
  ];
}

function withUnknown(value: unknown, [first, ...rest]: Path): unknown {
  if (first === undefined) return UNKNOWN;
  if (Array.isArray(value))
    return value.map((one, index) => (index === first ? withUnknown(one, rest) : (one as unknown)));
  return { ...(value as object), [first]: withUnknown((value as Model)[first], rest) };
}

function errorsIn(
  diagnostics: readonly { readonly severity: string; readonly detail: string }[],
): string[] {
  return diagnostics.flatMap(({ severity, detail }) => (severity === "error" ? detail : []));
}

test("a plan accepts any unknown value, and leaves unknown what depends on it", async () => {
  const found: string[] = [];
  for (const [type, config] of samples()) {
    const terraform = new Driver(type);
    const known = await terraform.plan(config);
    found.push(...errorsIn(known.diagnostics).map((detail) => `${type}: ${detail}`));
    for (const path of pathsIn(config)) {
      const { planned, diagnostics } = await terraform.plan(withUnknown(config, path) as Model);
      const where = `${type}.${path.join(".")}`;
      found.push(...errorsIn(diagnostics).map((detail) => `${where}: ${detail}`));
      found.push(...contradictions(known.planned, planned).map((one) => `${where}: ${one}`));
    }
  }
  expect(found).toEqual([]);
});

/** Paths at which the second plan contradicts the first. */
function contradictions(known: unknown, less: unknown, path = ""): string[] {
  if (isUnknown(less) || isUnknown(known)) return [];
  if (typeof known !== "object" || known === null || typeof less !== "object" || less === null)
    return known === less ? [] : [`${path} is ${String(less)}, and not ${String(known)}`];
  return Object.entries(known).flatMap(([name, value]) =>
    contradictions(value, (less as Model)[name], `${path}.${name}`),
  );
}
