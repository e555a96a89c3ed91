import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { image, imported, machine } from "../../../../test/samples/compose-project";
import { serviceSchema, toServiceSpec } from "../../../contract/index";
import { stalledMsOf } from "../../../model/rollout";
import { offerSecrets } from "./import-compose";

test("one-shot services are jobs that run before all their dependants", () => {
  const after = (name: string) => ({ [name]: { condition: "service_completed_successfully" } });
  const { of } = imported({
    web: { image, depends_on: { ...after("fill"), ...after("schema") } },
    fill: { image, depends_on: after("schema") },
    schema: { image, restart: "on-failure:5" },
    worker: { image, restart: "on-failure", command: "work" },
  });
  expect(of("schema")).toMatch(/^addJob.*runOnDeploy: true, retries: 5/);
  expect(of("fill")).toContain("dependsOn: [schema]");
  expect(of("web")).toContain("dependsOn: [fill, schema]");
  expect(of("worker")).toMatch(/^addService/);
});

test("Swarm's deploy gives instances, constraints and limits", () => {
  const deploy = {
    replicas: 3,
    placement: { constraints: ["node.labels.zone != a.b"], max_replicas_per_node: 2 },
    resources: { limits: { cpus: "0.5", memory: "1g" }, reservations: { memory: "100m" } },
  };
  const { of } = imported({ web: { image, deploy }, all: { image, deploy: { mode: "global" } } });
  expect(of("web")).toContain('instances: 3, constraints: [Constraint.unlike("zone", "a\\\\.b"), ');
  expect(of("web")).toContain('cpus: 0.5, memory: "100MiB", memoryLimit: "1GiB"');
  expect(of("web")).toContain("cpuHardLimit: true");
  expect(of("all")).not.toContain("cpuHardLimit");
  expect(of("all")).toContain("everywhere: true");
});

test("each key without a match is a comment in its service and a line of the summary", () => {
  const lost = { privileged: true, sysctls: { a: "1" }, tty: true, runtime: "/secret-value" };
  const { of, summary, program } = imported({ web: { image, ...lost } });
  for (const key of Object.keys(lost)) {
    expect(of("web")).toContain(key);
    expect(summary).toContainEqual(expect.stringMatching(`^(TODO )?web: ${key}`));
  }
  expect(program + summary.join()).not.toContain("secret-value");
});

test("sysctls and a runtime become options of the container, but no parameter of the node", () => {
  const { of, todos, summary } = imported({
    vpn: { image, sysctls: ["net.ipv4.ip_forward=1", "vm.swappiness=0"], runtime: "runsc" },
    wasm: { image, runtime: "io.containerd.wasmedge.v1" },
  });
  expect(of("vpn")).toContain('sysctls: { "net.ipv4.ip_forward": "1" }, runtime: "runsc"');
  expect(of("vpn")).not.toContain("init:");
  expect(of("wasm")).toMatch(/init: false, runtime: "io.containerd.wasmedge.v1"/);
  expect(todos("sysctls")).toEqual([expect.stringContaining("'vm.swappiness' is left out")]);
  expect(summary).toContainEqual(
    expect.stringMatching(/^TODO vpn, wasm: runtime: Docker must have it/),
  );
});

describe("a dollar sign inside a password (docker/compose#11058)", () => {
  it.each<[string, object, string]>([
    ["a variable", { environment: { PASSWORD: "${PASSWORD}" } }, 'PASSWORD="qzx$wvk"'],
    ["a command", { command: "serve -a ${PASSWORD}" }, "PASSWORD=qzx$WVK"],
    ["an env_file", { env_file: ".env" }, "PASSWORD=qzx${wvk}"],
    ["its start", { env_file: ".env" }, "PASSWORD=$wvk"],
    ["a URL", { environment: { DB: "${URL}" } }, "URL=pg://u:qzx$wvk@db"],
    ["the compose file", { environment: { PASSWORD: "qzx$wvk" } }, ""],
    ["a URL of the compose file", { command: "serve pg://u:qzx$wvk@db" }, ""],
  ])("shows no part of it, in %s", (_, service, env) => {
    const { program, summary } = imported({ web: { image, ...service } }, {}, { ".env": env });
    expect(program + summary.join()).not.toMatch(/qzx|wvk/i);
    expect(summary).toContainEqual(
      expect.stringContaining("has a $ before a name that is not set"),
    );
  });

  it("keeps the value that Compose gives, and still names a password that is not set", () => {
    const environment = { PASSWORD: "${PASSWORD}", TOKEN: "Bearer ${API_TOKEN}", DB: "${URL}" };
    const env = "PASSWORD=qzx$wvk\nURL=pg://u:${DB_PASSWORD}@db";
    const { values, variables } = imported({ web: { image, environment } }, {}, { ".env": env });
    expect([...values]).toEqual([["shop_password", "qzx"]]);
    expect(variables).toEqual(["shop_password", "shop_api_token", "shop_db_password"]);
  });
});

describe("passwords", () => {
  const project = () =>
    imported(
      {
        cache: { image, command: "serve -a ${CACHE_PASSWORD}", secrets: ["key"] },
        web: { image, environment: { DB: "pg://u:hunter2@db", API_TOKEN: "${UNSET}" } },
      },
      { secrets: { key: { file: "key.txt" } } },
      { ".env": "CACHE_PASSWORD=opensesame\n", "key.txt": "k3y\n" },
    );

  test("become variables, and their values are printed nowhere", () => {
    const { program, summary, variables } = offerSecrets(project(), false, machine.folder);
    expect(program + summary.join()).not.toMatch(/opensesame|hunter2|k3y/);
    expect(variables.toSorted()).toEqual([
      "shop_cache_password",
      "shop_key",
      "shop_unset",
      "shop_web_db_password",
    ]);
  });

  test("are saved on request, for the owner alone, and never over an existing file", () => {
    const { summary } = offerSecrets(project(), true, machine.folder);
    const file = join(machine.folder, "secrets.auto.tfvars.json");
    expect(JSON.parse(readFileSync(file, "utf8"))).toEqual({
      shop_cache_password: "opensesame",
      shop_key: "k3y\n",
      shop_web_db_password: "hunter2",
    });
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(summary.join().match(/TF_VAR_\w+/g)).toEqual(["TF_VAR_shop_unset"]);
    writeFileSync(file, "mine");
    offerSecrets(project(), true, machine.folder);
    expect(readFileSync(file, "utf8")).toBe("mine");
  });
});

test("an image that needs a variable without a value is refused with its line", () => {
  expect(() => imported({ db: { image: "postgres:${TAG}" } })).toThrow(
    /compose.yaml:4: the image of service 'db' needs TAG/,
  );
});

test("a client is deployed after its database listens, also without depends_on", () => {
  const { of } = imported({
    web: { image, environment: { DB_HOST: "db" } },
    db: { image: "postgres" },
    backup: { image: "postgres", command: "pg_dump -h db" },
  });
  expect(of("web")).toContain("links: { db: db");
  expect(of("db")).toContain("readiness: Health.tcp(");
  expect(of("backup")).not.toContain("readiness");
});

test("two projects share no name, and the file of secrets holds both", () => {
  const services = {
    db: {
      build: "db",
      ports: ["80:80"],
      volumes: ["./d:/d"],
      environment: { PASSWORD: "hunter2" },
    },
  };
  const names = ["a-long-name-of-a-customer-staging", "a-long-name-of-a-customer-live"].flatMap(
    (name) => {
      const project = imported(services, { name });
      offerSecrets(project, true, machine.folder);
      return [...project.flat.matchAll(/(?:add\w+\(|\(cluster, | name: )"([^"]+)"/g)].map(
        ([one]) => one,
      );
    },
  );
  expect([names.length, new Set(names).size]).toEqual([10, 10]);
  expect(
    readFileSync(join(machine.folder, "secrets.auto.tfvars.json"), "utf8").match(/hunter2/g),
  ).toHaveLength(2);
});

test.each<[string, object, "Job" | "Service", boolean]>([
  [
    "buckets",
    { entrypoint: 'sh -c "until mc ready; do sleep 1; done; /bin/mc mb a; exit 0;"' },
    "Job",
    false,
  ],
  ["fix", { command: "chown -R 1 /data", restart: "on-failure" }, "Job", false],
  ["schema", { command: "rails db:migrate", expose: [80] }, "Job", false],
  ["createbuckets", {}, "Job", false],
  ["app", { command: 'sh -c "rails db:migrate && exec rails server"' }, "Service", false],
  ["init", { command: 'sh -c "while true; do date; sleep 9; done"' }, "Service", false],
  ["seed", { ports: ["80:80"] }, "Service", false],
  ["setup", { restart: "always" }, "Service", false],
  ["proxy", { image: "nginx" }, "Service", false],
  ["thing", { command: "./run.sh" }, "Service", true],
  ["thing", { image: "postgres", command: "./run.sh" }, "Service", true],
  ["thing", { command: "./run.sh", restart: "no" }, "Job", true],
  ["setup-worker", {}, "Service", true],
])("%s with %j is a %s; TODO: %s", (name, keys, kind, isTodo) => {
  const { of, todos } = imported({ [name]: { image, ...keys } });
  expect([of(name).split("(")[0], todos("restart").length > 0]).toEqual([`add${kind}`, isTodo]);
});

test("the image's own check runs where another service waits for it", () => {
  machine.images = { "local:1": { Healthcheck: { Test: ["CMD", "ok"] } } };
  const healthy = { condition: "service_healthy" };
  const web = { image, depends_on: { a: healthy, b: healthy, c: healthy } };
  const files = { "b/Dockerfile": "FROM x\nHEALTHCHECK --retries=2 CMD up || exit 1\n" };
  const { of, todos } = imported(
    { web, a: { image: "local:1" }, b: { build: "b" }, c: { image } },
    {},
    files,
  );
  expect(of("a")).toContain('Health.command(["ok"]');
  expect(of("b")).toContain('["/bin/sh", "-c", "up || exit 1"]');
  expect(todos("healthcheck")).toEqual([expect.stringMatching(/^TODO c: /)]);
});

test.each([
  ["security_opt", "seccomp:unconfined", 1],
  ["security_opt", "no-new-privileges", 0],
  ["dns", "172.22.1.254", 1],
  ["dns", "1.1.1.1", 0],
  ["volumes", "/sys:/sys:rshared", 1],
  ["volumes", "/sys:/sys:z", 0],
])("%s: %s gives %i TODO", (key, value, count) => {
  expect(imported({ web: { image, [key]: [value] } }).todos(key)).toHaveLength(count);
});

test("a chain of 2000 services with mounts and passwords imports whole", () => {
  const services = Array.from({ length: 2000 }, (_, n) => {
    const next = n < 1999 ? [`s${n + 1}`] : [];
    const environment = { PASSWORD: `hunter2-${n}` };
    return [
      `s${n}`,
      {
        image,
        expose: [80],
        depends_on: next,
        environment,
        volumes: [`./s${n}/data:/d`, "./all:/a"],
      },
    ] as const;
  });
  const { program, values } = imported(Object.fromEntries(services));
  expect([
    program.match(/addService\(/g)?.length,
    program.match(/addVolume/g)?.length,
    values.size,
  ]).toEqual([2000, 2001, 2000]);
});

test("a base for anchors, and a build on another service's image, are TODOs", () => {
  machine.images = { [image]: { ExposedPorts: { "80/tcp": {} } } };
  expect(imported({ base: { image }, web: { image, command: "serve" } }).todos("restart")).toEqual([
    expect.stringMatching(/^TODO base: /),
  ]);
  const files = { "a/Dockerfile": "FROM x", "b/Dockerfile": "FROM mine" };
  const { todos } = imported({ a: { build: "a", image: "mine" }, b: { build: "b" } }, {}, files);
  expect(todos("build")).toEqual([expect.stringMatching(/^TODO b: /)]);
});

test("the summary names only the first of many variables that are not set", () => {
  const environment = Array.from({ length: 100 }, (_, n) => `OPTION_${n}`);
  expect(imported({ web: { image, environment } }).summary).toContainEqual(
    expect.stringMatching(/: OPTION_0, .*, OPTION_7 and 92 more$/),
  );
});

test.each([
  [{ image: "alpine" }, true],
  [{ image: "docker.io/library/busybox:1.36" }, true],
  [{ image: "alpine", tty: false }, true],
  [{ image: "alpine", stdin_open: true }, false],
  [{ image: "alpine", command: "./run" }, false],
  [{ image: "acme/alpine" }, false],
])("%j only holds a volume, and so is a job: %s", (holder, isJob) => {
  const { of, todos } = imported({ holder: { ...holder, volumes: ["./d:/d"] } });
  expect([of("holder").startsWith("addJob"), todos("restart").length === 0]).toEqual([
    isJob,
    isJob,
  ]);
});

test.each([
  ["Windows-1252", (text: string) => Buffer.from(`# Café\n${text}`, "latin1")],
  ["UTF-8 with a byte order mark", (text: string) => `\uFEFF${text}`],
  ["200 kB", (text: string) => `${text}# ${"x".repeat(200_000)}\n`],
])("a Dockerfile in %s gives its ports and volumes", (_, saved) => {
  const { of, todos } = imported(
    { web: { build: "app" }, other: { image } },
    {},
    { "app/Dockerfile": saved("FROM node\nEXPOSE 7000\nVOLUME /data\n") },
  );
  expect(of("web")).toMatch(/port: 7000.*\.at\("\/data"/);
  expect(todos("build")).toEqual([]);
});

test.each([
  ["5m", undefined],
  ["15m", 900_000],
  ["2h", 3_600_000],
])("the start_period %s advises the grace %s, for which a deploy waits", (period, graceMs) => {
  const healthcheck = { test: "true", start_period: period };
  const [todo] = imported({ web: { image, healthcheck } }).todos("healthcheck");
  const advised = todo === undefined ? undefined : Number(/graceMs: (\d+)/.exec(todo)?.[1]);
  expect(advised).toBe(graceMs);
  const health = { kind: "command", command: ["true"], graceMs: advised };
  const spec = toServiceSpec(serviceSchema.parse({ name: "web", image, health }), () => "");
  expect(stalledMsOf(spec)).toBe(graceMs ?? 300_000);
});

describe("past Covey's limits", () => {
  const many = <T>(length: number, entry: (n: number) => [string, T]) =>
    Object.fromEntries(Array.from({ length }, (_, n) => entry(n)));

  test.each([
    ["40 services", many(40, (n) => [`s${n}`, { image, ports: [`${9000 + n}:80`] }]), [31, 9]],
    ["31 services", many(31, (n) => [`s${n}`, { image, ports: [`${9000 + n}:80`] }]), [31]],
    ["a range", { web: { image, ports: ["9000-9031:9000-9031"] } }, [31, 1]],
  ])("the published ports of %s get enough load balancers", (_, services, counts) => {
    const [, ...balancers] = imported(services).flat.split("cluster.addLoadBalancer");
    expect(balancers.map((one) => one.match(/mode: "tcp"/g)?.length)).toEqual(counts);
    expect(new Set(balancers.map((one) => /"(.*?)"/.exec(one)?.[1])).size).toBe(counts.length);
  });

  test.each([
    ["environment", 256],
    ["labels", 64],
  ])("%s get a TODO above %i", (key, most) => {
    const todosAt = (count: number) =>
      imported({ web: { image, [key]: many(count, (n) => [`A${n}`, "1"]) } }).todos(key);
    expect([todosAt(most), todosAt(most + 1)]).toEqual([[], [expect.stringContaining(`${most}`)]]);
  });
});

describe("named secrets with equal values", () => {
  test("of Compose get a variable each, which all their users share", () => {
    const secrets = { login: { file: "login" }, pass: { file: "pass" } };
    const web = { image, secrets: ["login", "pass"] };
    const { values, of } = imported(
      { web, other: web },
      { secrets },
      { login: "admin", pass: "admin" },
    );
    expect([...values]).toEqual([
      ["shop_login", "admin"],
      ["shop_pass", "admin"],
    ]);
    for (const name of ["web", "other"])
      expect(of(name)).toContain("secrets: { login: login, pass: pass }");
  });

  test("in .env get a variable each, and an unnamed copy shares the first", () => {
    const environment = { A_PASSWORD: "${DB_PASSWORD}", B_PASSWORD: "${MAIL_PASSWORD}" };
    const { variables } = imported(
      { web: { image, environment }, db: { image, environment: { PASSWORD: "change-me" } } },
      {},
      { ".env": "DB_PASSWORD=change-me\nMAIL_PASSWORD=change-me\n" },
    );
    expect(variables).toEqual(["shop_db_password", "shop_mail_password"]);
  });
});

const socket = { volumes: ["/var/run/docker.sock:/var/run/docker.sock"] };

test.each<[object, RegExp]>([
  [socket, /change the settings that use those, and set everywhere/],
  [{ ...socket, deploy: { mode: "global" } }, /change the settings that use those$/],
  [{ ...socket, command: "watch --swarm" }, /no Swarm: list the service's targets/],
  [{ networks: ["closed"] }, /Internet: if they must not, give them nodes of their own/],
  [{ ports: ["8500:80"] }, /Covey has that port: publish another/],
  [{ ports: ["54:54/udp", "55:54/udp"] }, /send its clients to 54:54\/udp$/],
])("the TODO for %j names an action", (keys, action) => {
  const { summary } = imported(
    { web: { image, restart: "always", ...keys } },
    { networks: { closed: { internal: true } } },
  );
  expect(summary.filter((line) => line.startsWith("TODO"))).toContainEqual(
    expect.stringMatching(action),
  );
});
