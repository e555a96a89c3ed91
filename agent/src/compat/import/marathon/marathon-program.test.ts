import { marathonProgram } from "./marathon-program";

const imported = (json: unknown) => marathonProgram({ name: "apps.json", json });
const oneLine = (json: unknown): string =>
  imported(json)
    .program.replace(/,\n\s*\]/g, "]")
    .replace(/\[\n\s*/g, "[")
    .replace(/,?\n\s*\}/g, " }")
    .replace(/\n\s*(?:\/\/ )?/g, " ");

function app(id: string, more: object = {}, servicePort = 0): object {
  const portMappings = [{ containerPort: 80, servicePort }];
  return {
    id,
    container: { docker: { image: "web:1", network: "BRIDGE", portMappings } },
    ...more,
  };
}

function published(id: string, own: Record<string, string>, servicePort = 0): object {
  const labels = Object.entries(own).map(([name, value]) => [`HAPROXY_0_${name}`, value] as const);
  return app(
    id,
    { labels: { HAPROXY_GROUP: "external", ...Object.fromEntries(labels) } },
    servicePort,
  );
}

const db = {
  id: "db",
  mem: 1024,
  disk: 10,
  env: { POSTGRES_PASSWORD: { secret: "pw" } },
  secrets: { pw: { source: "/shop/db" } },
  networks: [{ mode: "container/bridge" }],
  container: {
    docker: { image: "postgres:16" },
    portMappings: [{ containerPort: 5432 }],
    volumes: [
      { containerPath: "data", persistent: { size: 2048 } },
      { containerPath: "/var/lib/postgresql/data", hostPath: "data" },
    ],
  },
};
const web = {
  id: "web",
  cmd: "python3 -m http.server ${PORT0}",
  instances: 2,
  dependencies: ["db"],
  env: { DB: "db-shop.marathon.mesos" },
  labels: { HAPROXY_GROUP: "external", HAPROXY_0_VHOST: "shop.example.org", team: "a" },
};
const shop = { id: "/shop", apps: [web, db] };

it("writes a group as a program, and sums up what the user must know", () => {
  const { program, summary } = imported(shop);
  expect(program).toMatchInlineSnapshot(`
   "import { type Cluster, literal, secretVariable } from "covey";

   // These apps ran with the files of Mesos' agents. Name an image that has what they call.
   const pythonImage = "python:3";

   export function addApps(cluster: Cluster): void {
     const shopDbPostgresPassword = secretVariable(cluster, "shop_db_postgres_password");

     // This prop of the cluster backs up all volumes:
     // backup: {
     // repository: "s3:HOST/BUCKET",
     // password: secretVariable(stack, "backup_password"), // Keep a copy: no backup opens without it.
     // credentials: {
     // AWS_ACCESS_KEY_ID: secretVariable(stack, "aws_access_key_id"),
     // AWS_SECRET_ACCESS_KEY: secretVariable(stack, "aws_secret_access_key"),
     // },
     // },
     const shopDbData = cluster.addVolume("shop-db-data", { size: "2GiB" });

     const shopDb = cluster.addService("shop-db", {
       image: "postgres:16",
       cpus: 1,
       // disk: Covey reserves no disk for a service
       memory: "1GiB",
       port: 5432,
       env: { MARATHON_APP_ID: "/shop/db" },
       secretEnv: { POSTGRES_PASSWORD: shopDbPostgresPassword },
       // TODO container.volumes: volume 'shop-db-data' starts empty: copy the data of 'data' with
       // 'covey volumes import'
       volumes: [shopDbData.at("/var/lib/postgresql/data")],
       readiness: false,
       container: { marathonVariables: true },
     });

     const shopWeb = cluster.addService("shop-web", {
       // TODO it has no image: check that python:3 has all that it calls
       image: pythonImage,
       command: [literal("python3 -m http.server \${PORT0}")],
       instances: 2,
       cpus: 1,
       memory: "128MiB",
       network: "host",
       port: 0,
       links: { "db-shop.marathon.mesos": shopDb },
       env: { DB: "db-shop.marathon.mesos", MARATHON_APP_ID: "/shop/web" },
       labels: { team: "a" },
       readiness: false,
       container: { workdir: "/mnt/mesos/sandbox", entrypoint: ["/bin/sh", "-c"] },
       dependsOn: [shopDb],
     });

     cluster.addLoadBalancer("lb-external", {
       listeners: [{ port: 80, rules: [{ host: "shop.example.org", service: shopWeb }] }],
     });
   }
   "
  `);
  expect(summary).toMatchInlineSnapshot(`
   [
     "TODO /shop/db: container.volumes: volume 'shop-db-data' starts empty: copy the data of 'data' with 'covey volumes import'",
     "TODO /shop/web: it has no image: check that python:3 has all that it calls",
     "volume shop-db-data: only the cluster's 'backup' saves the data, and on servers a deploy needs it; a comment has its lines",
     "/shop/db: disk: Covey reserves no disk for a service",
     "lb-external: this load balancer listens on 80",
     "set TF_VAR_shop_db_postgres_password to the value in the secret /shop/db",
   ]
  `);
});

it("gives the same program for a list, for Marathon's answers and for a group", () => {
  const apps = shop.apps.map((one) => ({ ...one, id: `/shop/${one.id}`, tasksRunning: 1 }));
  for (const json of [apps, { apps }, { id: "/", groups: [shop] }])
    expect(imported(json)).toEqual(imported(shop));
  expect(imported({ app: app("a") })).toEqual(imported(app("a")));
});

it("keeps apps apart whose ids make one name, in any order of the file", () => {
  const apps = ["/a/b", "/a-b", "/a-b-2"].map((id) => app(id));
  for (const list of [apps, apps.toReversed()])
    expect(imported(list).summary).toEqual([
      "/a/b: another app has the name 'a-b', so this one is 'a-b-3'",
    ]);
});

it.each<[unknown, RegExp]>([
  [{ id: "/p", containers: [] }, /apps.json has no app to import: \/p is left out: it is a pod/],
  [[], /no app to import: it must hold an app/],
  [app("a", { cpus: "many" }), /apps.json: cpus: app a:/],
  [[app("a", { dependencies: ["b"] }), app("b", { dependencies: ["a"] })], /cycle/],
])("refuses %j", (json, message) => expect(() => imported(json)).toThrow(message));

it.each<[object, string]>([
  [{ cpu: 2 }, "cpu: Marathon has no such key"],
  [{ container: { docker: { image: "a:$(tag)" } } }, "TODO container.docker.image: it has a templ"],
  [{ dependencies: ["/db"] }, "does not wait for /db"],
  [
    { constraints: [["hostname", "LIKE", "a.example"]] },
    "TODO constraints[0]: write the node's name",
  ],
  [{ uris: ["hdfs://a/b"] }, "TODO uris[0]: 'hdfs://a/b' cannot be fetched"],
  [{ uris: ["https://a:hunter@b/c"] }, "'https://a:***@b/c' cannot be fetched"],
  [{ env: { A: "db.prod.marathon.mesos:1" } }, "check that its service is 'prod-db'"],
  [{ labels: { HAPROXY_GROUP: "a", HAPROXY_0_USE_HSTS: "true" } }, "HAPROXY_0_USE_HSTS: set https"],
  [{ labels: { HAPROXY_3_VHOST: "a" } }, "HAPROXY_3_VHOST: the app has no port with this index"],
])("names %j in the program and in the summary", (more, said) => {
  expect(oneLine(app("a", more))).toContain(said);
  expect(imported(app("a", more)).summary.join("\n")).toContain(said.replace("TODO ", "TODO /a: "));
});

it("links the names of VIPs and of Docker's links, and says where a port differs", () => {
  const server = (id: string, vip: string): object => {
    const portMappings = [{ containerPort: 6379, labels: { VIP_0: vip } }];
    const parameters = [{ key: "name", value: `old-${id}` }];
    return {
      id,
      container: { docker: { image: "a", network: "BRIDGE", portMappings, parameters } },
    };
  };
  const env = { A: "a.marathon.l4lb.thisdcos.directory", B: "b.marathon.l4lb.thisdcos.directory" };
  const docker = { image: "c", parameters: [{ key: "link", value: "old-a:redis" }] };
  const text = oneLine([
    server("a", "/a:6379"),
    { id: "c", env, container: { docker } },
    server("b", "b:80"),
  ]);
  expect(text).toContain(`links: { "${env.A}": a, "${env.B}": "b", redis: a }`);
  expect(text).toContain("use 6379 for 80");
});

describe("load balancers", () => {
  it("put longer paths and exact hosts first", () => {
    const text = oneLine([
      published("any", { VHOST: "*.a.org", PATH: "/very/long" }),
      published("site", { VHOST: "w.a.org" }),
      published("api", { VHOST: "W.a.org, b.org", PATH: "/api/" }),
    ]);
    expect(
      [...text.matchAll(/host: "(.*?)",(?: path: "(.*?)",)? service: (\w+)/g)].map((one) =>
        one.slice(1).join(),
      ),
    ).toEqual(["w.a.org,/api,api", "b.org,/api,api", "w.a.org,,site", "*.a.org,/very/long,any"]);
  });

  it("serve two apps that both ask for port 80 by their hosts alone", () => {
    const apps = ["a", "b"].map((id) => published(id, { VHOST: `${id}.org`, PORT: "80" }));
    expect(oneLine(apps)).toContain(
      'listeners: [{ port: 80, rules: [{ host: "a.org", service: a }, { host: "b.org", service: b }] }]',
    );
    expect(oneLine(apps)).not.toContain("TODO");
  });

  it("share more ports than one can have, and say when there are too many rules", () => {
    const { summary } = imported(
      Array.from({ length: 101 }, (_, i) => published(`a${i}`, { VHOST: `a${i}.org` }, 10_000 + i)),
    );
    expect(summary[0]).toMatch(/^TODO lb-external: a listener has at most 100 rules/);
    expect(summary.at(-1)).toMatch(/^lb-external-4: this load balancer listens on 10092, /);
  });

  it("name the app that has a host or a port already", () => {
    const text = oneLine(["a", "b"].map((id) => published(id, { VHOST: "a.org" }, 10_000)));
    expect(text).toContain("/a serves a.org already");
    expect(text).toContain("/a has the listener on port 10000");
  });

  it.each([
    { AUTH: "ops:hunter" },
    { SSL_CERT: "/a.pem" },
    { BACKEND_NETWORK_ALLOWED_ACL: "office" },
    { ENABLED: "false" },
  ])("do not open a port with %j", (labels) => {
    const text = oneLine(published("a", { VHOST: "a.org", ...labels }, 10_000));
    expect(text).not.toMatch(/addLoadBalancer|hunter/);
  });

  it("serve a port without a group only if no app has one, and only to private networks", () => {
    expect(oneLine(app("a", {}, 9000))).toContain(
      '{ port: 9000, mode: "tcp", service: a, allow: privateNetworks }',
    );
    expect(oneLine([app("a", {}, 9000), published("b", {}, 9001)])).toContain(
      'listeners: [{ port: 9001, mode: "tcp", service: b }]',
    );
  });

  it("reach a second port by its name in DNS, and take the place of marathon-lb", () => {
    const text = oneLine([
      { id: "a", cmd: "x", portDefinitions: [{}, { name: "admin", port: 9001 }] },
      { id: "lb", container: { docker: { image: "mesosphere/marathon-lb:v1.14" } } },
    ]);
    expect(text).toContain('service: "a--admin"');
    expect(text).toContain("/lb: load balancers take the place of marathon-lb");
  });
});

describe("constraints on the host name", () => {
  const constrained = (...constraint: string[]) => app("a", { constraints: [constraint] });

  it.each([
    ["CLUSTER", "10.0.0.1", String.raw`atAddress(cluster.nodes, "10\\.0\\.0\\.1")`],
    ["LIKE", "10.0.0.[12]", 'atAddress(cluster.nodes, "10.0.0.[12]")'],
    ["UNLIKE", "10.0.0.1", 'notAtAddress(cluster.nodes, "10.0.0.1")'],
  ])("compare %s %s with the nodes' addresses", (operator, value, code) => {
    const text = oneLine(constrained("hostname", operator, value));
    expect(text).toContain(`Constraint.${code}`);
    expect(text).not.toContain("TODO");
  });

  it("leave a domain name to the user, and another attribute as it is", () => {
    expect(oneLine(constrained("hostname", "CLUSTER", "a1.example.org"))).toContain("TODO");
    expect(oneLine(constrained("ip", "CLUSTER", "10.0.0.1"))).toContain(
      'cluster("ip", "10.0.0.1")',
    );
  });
});

describe("placeholders", () => {
  const withImage = (id: string, image: string, more = {}) => ({
    id,
    container: { docker: { image } },
    ...more,
  });

  it("become variables that the apps share, but a shell keeps its own", () => {
    const apps = [
      withImage("a", "a:$TAG", { cmd: "echo $TAG <b>" }),
      withImage("b", "b:{{ TAG }}"),
    ];
    const text = oneLine(apps);
    expect(text).toContain('const tag = textVariable(cluster, "tag")');
    expect(text).toMatch(/image: `a:\$\{tag\}`.*"echo \$TAG <b>".*image: `b:\$\{tag\}`/);
    expect(imported(apps).variables).toEqual(["tag"]);
    expect(text).not.toContain("TODO");
  });

  it("are filled in a URL, in the file's path and in the command", () => {
    const fetch = [{ uri: "http://<REPO>/<FILE>" }, { uri: "http://h/<TOKEN>/a.jar" }];
    const text = oneLine(withImage("a", "java:8", { cmd: "java -jar <FILE>", fetch }));
    expect(text).toContain("url: `http://${repo}/${file}`");
    expect(text).toContain("path: `/mnt/mesos/sandbox/${file}`");
    expect(text).toContain("`java -jar ${file}`");
    expect(text).toContain('secretVariable(cluster, "token")');
    expect(text).toContain("fetch[0]: the URL ends with a placeholder");
  });

  it("stay the user's work if they hold more than a name", () => {
    expect(oneLine(withImage("a", "a:${TAG:-1}"))).toContain("TODO container.docker.image");
  });
});

it("puts a link in place of a service port at localhost", () => {
  const env = {
    DB_HOST: "localhost",
    DB_PORT: "9000",
    A: "http://127.0.0.1:9000/",
    B: "localhost:81",
  };
  const text = oneLine([app("db", {}, 9000), app("web", { env })]);
  expect(text).toContain("links: { db: db }");
  expect(text).toContain('DB_HOST: "db", DB_PORT: "80", A: "http://db:80/", B: "localhost:81"');
  expect(text.match(/TODO \S+ \w+ \w+/g)).toEqual([
    "TODO container.docker.portMappings[0]: only private",
  ]);
});

const mapped = (port: object) => ({
  container: {
    docker: { image: "a", network: "BRIDGE", portMappings: [{ containerPort: 80, ...port }] },
  },
});
const onHost = { container: { docker: { image: "a" } } };
const todosOf = (json: unknown): string[] =>
  imported(json).summary.filter((line) => line.startsWith("TODO "));

it.each<[object, number, number]>([
  [mapped({ hostPort: 80 }), 1, 0],
  [mapped({ hostPort: 53, protocol: "udp,tcp" }), 2, 0],
  [{ ...onHost, ports: [80, 443], requirePorts: true }, 2, 0],
  [{ ...onHost, ports: [8080] }, 0, 1],
  [{ ...onHost, cmd: "serve $PORT0" }, 0, 1],
  [{ ...onHost, portDefinitions: [{ port: 514, protocol: "udp" }] }, 0, 1],
  [mapped({ servicePort: 9000 }), 0, 1],
  [{ labels: { HAPROXY_GROUP: "external" } }, 0, 1],
  [{ ...mapped({ hostPort: 80 }), labels: { HAPROXY_0_AUTH: "a:b" } }, 0, 1],
  [{ ...mapped({ hostPort: 80, servicePort: 81 }), labels: { HAPROXY_GROUP: "internal" } }, 0, 1],
  [onHost, 0, 0],
  [mapped({}), 0, 0],
])("%j has %i public ports and %i TODOs", (more, open, todos) => {
  expect(oneLine(app("a", more)).match(/public: true/g) ?? []).toHaveLength(open);
  expect(todosOf(app("a", more))).toHaveLength(todos);
});

it.each<object>([
  { dependencies: ["/db"] },
  { acceptedResourceRoles: ["big"] },
  { constraints: [["hostname", "CLUSTER", "agent1"]] },
  { constraints: [["rack", "GROUP_BY"]] },
  { healthChecks: [{}, {}] },
  { mem: 0 },
  { upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 } },
  mapped({ labels: { VIP_0: "1.2.3.4:80" } }),
  mapped({ name: "a-very-long-name-of-a-port" }),
  { env: { ["__proto__"]: "a" } },
  { cmd: "echo #{TfToken[TOKEN.2]}" },
])("%j is a TODO", (more) => expect(todosOf(app("a", more))).toHaveLength(1));

it.each<object>([
  { user: "deploy" },
  { cpu: 2 },
  { role: "a" },
  { killSelection: "OLDEST_FIRST" },
  { uris: ["http://a/b"] },
  mapped({ labels: { VIP_0: "/a:80" } }),
])("%j is a short remark", (more) => {
  const { program, summary } = imported(app("a", more));
  expect(summary).toEqual([expect.stringMatching(/^\/a: .{1,80}$/)]);
  expect(program).not.toContain('"deploy"');
});

it.each([
  [{ container: { docker: { image: "hub.marathon.mesos:5000/a:1" } } }, 1],
  [{ fetch: [{ uri: "http://files.marathon.mesos:8080/a.txt" }] }, 1],
  [{ container: { docker: { image: "acme/a.mesos" } } }, 0],
  [{ fetch: [{ uri: "http://example.org/a.mesos" }] }, 0],
])("%j names %i hosts that nodes cannot resolve", (more, count) => {
  expect(todosOf(app("web", more)).filter((one) => one.includes("cannot resolve"))).toHaveLength(
    count,
  );
});

it("an app on the host's network keeps the port that its check names by number", () => {
  const json = {
    id: "web",
    container: { docker: { image: "web:1", network: "HOST" } },
    portDefinitions: [{ port: 7000 }],
    healthChecks: [{ protocol: "MESOS_HTTP", path: "/up", port: 7000 }],
  };
  expect(oneLine(json)).toMatch(/port: 7000, hostPort: 7000.*Health\.http\("\/up"/);
  expect(oneLine(json)).not.toContain("addLoadBalancer");
  expect(todosOf(json)).toEqual([]);
});

it.each(["REDIRECT_TO_HTTPS", "USE_HSTS"])("%s is a TODO only if it is on", (label) => {
  const todosAt = (value: string) =>
    todosOf(published("web", { VHOST: "a.example.org", [label]: value })).length;
  expect(["false", "", "true"].map(todosAt)).toEqual([0, 0, 1]);
});

it.each([
  "/${STAGE}/a",
  "/{{ stage }}/a",
  "<name>",
  "/${env.STAGE}/a",
  "/${STAGE:-dev}/a",
  "/{{ .Values.id }}",
  "/<%= id %>",
  "/%STAGE%/a",
  "/@stage@/a",
  "/#{stage}/a",
  "/$(STAGE)/a",
])("the id %s is refused as a template", (id) => {
  expect(() => imported(app(id))).toThrow("The file is a template: fill in its ids");
  expect(() => imported({ id, apps: [app("a")] })).toThrow("The file is a template");
  expect(() => imported(app("/Stage/a"))).toThrow(/digit$/);
});

describe("a folder of the host", () => {
  const mounting = (hostPath: string, mode: string, more: object = {}) => ({
    id: "wiki",
    container: { docker: { image: "a" }, volumes: [{ containerPath: "/d", hostPath, mode }] },
    ...more,
  });
  const pinned = 'Constraint.cluster("node", cluster.nodes[0]?.name)';

  it.each<[string, string, object, boolean, RegExp | undefined]>([
    ["/srv/wiki", "RW", {}, true, /only on the first node.*put \/srv\/wiki on that node/],
    ["/srv/wiki", "RW", { constraints: [["hostname", "UNIQUE"]] }, true, /on that node/],
    ["/srv/wiki", "RW", { instances: 2 }, false, /another node's \/srv\/wiki: mount a volume/],
    ["/srv/wiki", "RW", { constraints: [["rack", "LIKE", "a"]] }, false, /mount a volume/],
    ["/srv/wiki", "RW", { constraints: [["hostname", "CLUSTER", "10.0.0.1"]] }, false, /put /],
    ["/srv/wiki", "RO", {}, false, /put \/srv\/wiki on the nodes/],
    ["/var/log/wiki", "RW", {}, false, /put \/var\/log\/wiki on the nodes/],
    ["/var/run/docker.sock", "RW", {}, false, undefined],
    ["/etc/localtime", "RO", {}, false, undefined],
  ])("%s as %s with %j is pinned: %s", (...[path, mode, more, isPinned, todo]) => {
    const json = mounting(path, mode, more);
    expect(oneLine(json).includes(pinned)).toBe(isPinned);
    expect(todosOf(json).filter((line) => line.includes("container.volumes"))).toEqual(
      todo ? [expect.stringMatching(todo)] : [],
    );
  });
});

it.each<object>([
  { ...onHost, portDefinitions: [{ port: 53, protocol: "udp,tcp" }] },
  { ...onHost, portDefinitions: [{ port: 53, protocol: "udp" }] },
  mapped({ servicePort: 53 }),
  { labels: { HAPROXY_GROUP: "external", HAPROXY_0_PORT: "53" } },
])("%j gets no listener on the name server's port, and one TODO with the way to it", (more) => {
  expect(oneLine(app("dns", more))).not.toContain("addLoadBalancer");
  expect(todosOf(app("dns", more)).filter((line) => line.includes("hostPort: 53"))).toHaveLength(1);
});
