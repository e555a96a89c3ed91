import { image, imported, machine } from "../../../../../test/samples/compose-project";

const server = { image, restart: "always" };
const check = "if (!cluster.hasNetwork)";

describe("on a cluster with a network", () => {
  beforeEach(() => {
    machine.options = { network: true };
  });

  test("a link needs no port and no TODO, and depends_on orders the deploy", () => {
    const { of, summary, flat } = imported({
      web: { ...server, depends_on: ["api"], environment: { API: "http://api:81" } },
      api: { ...server, image: "nginx", environment: { PORT: 82 } },
    });
    expect(of("web")).toContain("links: { api: api }, env:");
    expect(of("api")).toContain('links: { web: "shop-web" }');
    expect(flat).not.toMatch(/\bports?: \S*\d|dependsOn|requireFirewall/);
    expect(summary.filter((line) => line.startsWith("TODO"))).toEqual([]);
  });

  test("a service links to those with which it shares a network", () => {
    const { of } = imported(
      {
        proxy: { ...server, networks: ["front"] },
        app: { ...server, networks: ["front", "back"] },
        index: { ...server, networks: ["back"] },
      },
      { networks: { front: {}, back: {} } },
    );
    expect(of("proxy")).toContain('links: { app: "shop-app" }');
    expect(of("app")).toContain('links: { proxy: "shop-proxy", index: "shop-index" }');
    expect(of("index")).toContain('links: { app: "shop-app" }');
  });

  test("a service declares the ports that it publishes or exposes", () => {
    const api = { ...server, ports: ["8080:80"], expose: [81], command: "serve --port 82" };
    const { of, todos } = imported({ web: { ...server, depends_on: ["api"] }, api });
    expect(of("api").match(/(?<=port: )\d+/g)).toEqual(["80", "81"]);
    expect(todos("port")).toEqual([]);
  });

  test.each([
    [{ expose: ["7000-7099"] }, 0],
    [{ ports: ["7000-7099:7000-7099"] }, 1],
  ])("too many ports in %j give %i TODO", (keys, count) => {
    const { todos } = imported({ web: server, api: { ...server, ...keys } });
    expect(todos("ports")).toHaveLength(count);
  });

  test.each([
    [{}, {}, true],
    [{ environment: { DB: "db:7000" } }, {}, false],
    [{}, { command: "-p 7000" }, false],
    [{}, { healthcheck: { test: "pg_isready" } }, false],
  ])("with a client %j, the port of a database %j tells its readiness: %s", (web, db, tells) => {
    const text = imported({ web: { ...server, ...web }, db: { image: "postgres", ...db } }).of(
      "db",
    );
    expect(text.match(/port: \d+|Health\.tcp/g)).toEqual(
      tells ? ["port: 5432", "Health.tcp"] : null,
    );
  });

  test("beyond the limit of links, the used ones stay and a TODO says so", () => {
    const many = Array.from({ length: 70 }, (_, n) => [`s${n}`, server] as const);
    const web = { ...server, depends_on: ["s69"] };
    const { of, todos } = imported({ ...Object.fromEntries(many), web });
    expect(of("web")).toContain("links: { s69: s69,");
    expect(of("web").match(/"shop-s\d+"/g)).toHaveLength(63);
    expect(todos("links")).toEqual([expect.stringContaining("only 64 names fit")]);
  });

  test("a program with links refuses a cluster without a network", () => {
    expect(imported({ web: server, api: server }).flat).toContain(check);
    expect(imported({ web: server }).flat).not.toContain(check);
  });
});

describe("the import knows of the network", () => {
  const program = (props: string): string =>
    `import { Cluster } from "covey";\nnew Cluster(stack, "a", {\n  ${props}\n});\n`;
  const usesNetwork = (files: Record<string, string>): boolean =>
    imported({ web: server, api: server }, {}, files).flat.includes(check);

  test.each([
    ["network: true", true],
    ['notify: "https://example.org/*", network: { isolation: "enforce" }', true],
    ["network: false", false],
    ['network: "host"', false],
    ["// network: true", false],
    ["/* voters: 1,\n  network: true */", false],
  ])("from a main.ts with %j: %s", (props, expected) => {
    expect(usesNetwork({ "main.ts": program(props) })).toBe(expected);
  });

  test("from the program that cdktf.json runs", () => {
    const files = { "main.ts": program(""), "prod.ts": program("network: true") };
    expect(usesNetwork({ ...files, "cdktf.json": '{ "app": "npx tsx prod.ts" }' })).toBe(true);
    expect(usesNetwork({ ...files, "cdktf.json": "no JSON" })).toBe(false);
  });

  test("from an option, which wins over the program", () => {
    machine.options = { network: false };
    expect(usesNetwork({ "main.ts": program("network: true") })).toBe(false);
  });
});
