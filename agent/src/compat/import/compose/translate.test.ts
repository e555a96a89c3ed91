import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { processTerminal } from "../../../cli/terminal";
import { importCompose, offerSecrets } from "./import-compose";

let folder: string;
/** The exposed ports of the images that the machine's Docker has. */
let local: Record<string, string[]>;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-compose-"));
  local = {};
});
afterEach(() => rmSync(folder, { recursive: true }));

function inspect(_program: string, words: readonly string[]): string {
  const ports = local[words.at(-1) ?? ""];
  if (!ports) throw new Error("No such image");
  return JSON.stringify({ ExposedPorts: Object.fromEntries(ports.map((one) => [one, {}])) });
}

function imported(services: object, top: object = {}, files: Record<string, string> = {}) {
  const all = { "compose.yaml": stringify({ name: "shop", services, ...top }), ...files };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const result = importCompose([], {}, { ...processTerminal, env: {}, folder, outputOf: inspect });
  const flat = result.program.replaceAll(/\s*\n\s*(?:\/\/ )?/g, " ");
  /** The statement that adds the service or job, on one line. */
  const of = (name: string): string =>
    new RegExp(`add(?:Service|Job)\\("${name}", .*? \\}\\);`).exec(flat)?.[0] ?? "";
  return { ...result, flat, of, todos: result.summary.filter((line) => line.includes("TODO")) };
}

const image = "own:1";

describe("names", () => {
  test("aliases, container names and underscores are links, within a network", () => {
    const { of } = imported(
      {
        web: { image, networks: ["back"], depends_on: ["my_db"] },
        my_db: {
          image: "postgres",
          container_name: "pg",
          networks: { back: { aliases: ["sql"] } },
        },
        "my-db": { image: "mysql" },
      },
      { networks: { back: {} } },
    );
    expect(of("web")).toContain("links: { my_db: myDb, pg: myDb, sql: myDb }");
    expect(of("my-db-2")).toContain("port: 5432");
    expect(of("my-db")).toContain('"mysql"');
  });

  test("ports come from settings, mounted files, the Dockerfile's target, and Docker", () => {
    local = { "local:1": ["7000/udp"] };
    const environment = { A: "http://a:81/", B_HOST: "b", B_PORT: "82", U: "x://a:1234@host" };
    const { of, todos } = imported(
      {
        web: { image, environment, volumes: ["./web.conf:/etc/web.conf"] },
        ...{ a: { image }, b: { image }, c: { image }, e: { image: "local:1" } },
        d: { build: { context: "d", target: "one", args: { P: "84" } } },
      },
      {},
      {
        "web.conf": "proxy_pass http://c;",
        "d/Dockerfile": "FROM nginx AS one\nARG P=1\nEXPOSE $P\nFROM one\nEXPOSE 99\n",
      },
    );
    const ports = ["a", "b", "c", "d", "e"].map((name) => of(name).match(/(?<=port: )\d+/g));
    expect(ports).toEqual([["81"], ["82"], ["80"], ["84", "80"], ["7000"]]);
    expect(todos).toEqual([]);
  });

  test("a service that is used on an unknown port is a TODO, and still orders the deploy", () => {
    const { of, todos } = imported({ web: { image, depends_on: ["api"] }, api: { image } });
    expect(todos).toEqual(["TODO api: port: none is known: set it, or web cannot connect"]);
    expect(of("web")).toContain('links: { api: "api" }, dependsOn: [api]');
  });

  test("a service that calls itself by name reaches its own container", () => {
    const healthcheck = { test: "curl http://web:81" };
    expect(imported({ web: { image, healthcheck } }).of("web")).toContain('hostname: "web"');
  });

  test("among 300 services, the links that are used stay", () => {
    const many = Array.from({ length: 300 }, (_, n) => [`s${n}`, { image, expose: [80] }] as const);
    const web = { image, depends_on: ["s299"] };
    const { of, todos } = imported({ ...Object.fromEntries(many), web });
    expect(of("web")).toContain("links: { s299");
    expect(todos).toEqual([]);
  });
});

describe("published ports", () => {
  test("a load balancer on every node serves each TCP port", () => {
    const { flat } = imported({ web: { image, ports: ["80:8080", "443:8443"] } });
    expect(flat).toContain("instances: cluster.nodes.length");
    expect(flat).toContain('{ port: 80, mode: "tcp", service: web }');
    expect(flat).toContain('{ port: 443, mode: "tcp", service: "web--tcp-8443" }');
  });

  test.each(["127.0.0.1:80:80", "[::1]:80:80", "10.0.0.1:80:80", "127.0.0.1:53:53/udp"])(
    "%s stays closed, and needs the firewall",
    (port) => {
      const { flat } = imported({ web: { image, ports: [port] } });
      expect(flat).toContain("cluster.requireFirewall(");
      expect(flat).not.toMatch(/addLoadBalancer|public|hostPort/);
    },
  );

  test("one number for TCP and UDP gives two host ports with two names", () => {
    const { flat } = imported({ dns: { image, ports: ["54:54", "54:54/udp"] } });
    expect(flat).toContain('{ name: "tcp-54", port: 54, hostPort: 54, public: true }');
    expect(flat).toContain('{ name: "udp-54", port: 54, hostPort: 54, protocol: "udp", public');
    expect(flat).not.toContain("addLoadBalancer");
  });

  test("a Swarm's route for Traefik becomes a rule, unless it has a middleware", () => {
    const labels = {
      "traefik.http.routers.web.rule": "Host(`shop.example.org`)",
      "traefik.http.services.web.loadbalancer.server.port": "81",
    };
    const open = imported({ web: { image, deploy: { labels } } });
    expect(open.flat).toContain('port: 80, rules: [{ host: "shop.example.org", service: web }]');
    const login = { ...labels, "traefik.http.routers.web.middlewares": "auth" };
    const closed = imported({ web: { image, deploy: { labels: login } } });
    expect(closed.flat).not.toContain("addLoadBalancer");
    expect(closed.todos).toHaveLength(1);
  });
});

describe("mounts", () => {
  test("files stay files, and folders for data become volumes", () => {
    const volumes = ["./a.conf:/a.conf", "./site:/www:ro", "./pg:/var/lib/pg", "/proc:/p:ro"];
    const web = imported({ web: { image, volumes } }, {}, { "a.conf": "a", "site/b": "b" }).of(
      "web",
    );
    expect(web).toContain('"/a.conf": File.from("./a.conf"), "/www": File.from("./site")');
    expect(web).toContain('volumes: [pgVolume.at("/var/lib/pg")]');
    expect(web).toContain('volumes: [{ source: "/proc", target: "/p", readOnly: true }]');
  });

  test("services that mount one folder share one volume, and no update doubles them", () => {
    const { flat, of } = imported({
      a: { image, volumes: ["./state:/data"] },
      b: { image, volumes: ["./state:/seen:ro"] },
    });
    expect(flat.match(/addVolume|access: "shared"/g)).toEqual(["addVolume", 'access: "shared"']);
    expect(of("b")).toContain('stateVolume.at("/seen", { readOnly: true })');
    expect(of("a")).toContain("exclusive: true");
  });

  test("volumes that could lie apart, and a proxy that watches Docker, hold services together", () => {
    const pinned = 'Constraint.cluster("node", cluster.nodes[0]?.name)';
    const mounting = (...volumes: string[]) => ({ image, volumes });
    const apart = { a: mounting("./x:/x"), b: mounting("./y:/y"), c: mounting("./x:/x", "./y:/y") };
    expect(imported(apart).flat.split(pinned)).toHaveLength(4);
    const proxy = mounting("/var/run/docker.sock:/var/run/docker.sock");
    const web = { image, labels: { "traefik.enable": "true" } };
    expect(imported({ proxy, web }).flat.split(pinned)).toHaveLength(3);
  });

  test.each([
    ["COPY . .", false],
    ["COPY --from=tools / /", true],
  ])("source code over an image with %s is mounted: %s", (line, isMounted) => {
    const web = { build: "app", volumes: ["./app:/code", "/code/node_modules"] };
    const { flat } = imported({ web }, {}, { "app/Dockerfile": `FROM node\n${line}\n` });
    expect(flat.includes('"/code": File.from("./app")')).toBe(isMounted);
    expect(flat).not.toContain("addVolume");
  });

  test.each([
    ["\0", "is binary or too large"],
    ["x".repeat(200_000), "is binary or too large"],
    ["-----BEGIN PRIVATE KEY-----", "holds a private key"],
  ])("a file that cannot be sent is a TODO (%#)", (text, why) => {
    const { flat, todos } = imported({ web: { image, volumes: ["./f:/f"] } }, {}, { f: text });
    expect(todos).toEqual([expect.stringContaining(`./f ${why}`)]);
    expect(flat).not.toContain("File.from");
  });
});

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
  expect(of("web")).toContain(
    "cpus: 0.5, memory: Size.mebibytes(100), memoryLimit: Size.gibibytes(1)",
  );
  expect(of("web")).not.toContain("cpuHardLimit");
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
  expect(todos).toEqual([expect.stringContaining("'vm.swappiness' is left out")]);
  expect(summary).toContainEqual(expect.stringMatching(/^wasm: runtime: Docker must have it/));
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
    expect([...values]).toEqual([["password", "qzx"]]);
    expect(variables).toEqual(["password", "api_token", "db_password"]);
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
    const { program, summary, variables } = offerSecrets(project(), false, folder);
    expect(program + summary.join()).not.toMatch(/opensesame|hunter2|k3y/);
    expect(variables.toSorted()).toEqual(["cache_password", "key", "unset", "web_db_password"]);
  });

  test("are saved on request, for the owner alone, and never over an existing file", () => {
    const { summary } = offerSecrets(project(), true, folder);
    const file = join(folder, "secrets.auto.tfvars.json");
    expect(JSON.parse(readFileSync(file, "utf8"))).toEqual({
      cache_password: "opensesame",
      key: "k3y\n",
      web_db_password: "hunter2",
    });
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(summary.join().match(/TF_VAR_\w+/g)).toEqual(["TF_VAR_unset"]);
    writeFileSync(file, "mine");
    offerSecrets(project(), true, folder);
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
  expect(of("web")).toContain("links: { db: db, ");
  expect(of("db")).toContain("readiness: Health.tcp(");
  expect(of("backup")).not.toContain("readiness");
});
