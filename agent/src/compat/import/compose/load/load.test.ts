import { loadProject, type Request } from "./load";
import { memoryFiles } from "./memory-files";
import type { Project, Service, Text } from "./model";

type Texts = Record<string, string>;

function load(files: Texts, request: Partial<Request> = {}): Project {
  const byPath = Object.fromEntries(
    Object.entries(files).map(([name, text]) => [`/shop/${name}`, text]),
  );
  return loadProject({ cwd: "/shop", files: [], env: {}, ...request }, memoryFiles(byPath));
}

/** A file whose lines from the fourth on are these keys of the service `app`. */
function file(...lines: string[]): string {
  return ["services:", "  app:", "    image: app", ...lines.map((line) => `    ${line}`), ""].join(
    "\n",
  );
}

function appOf(project: Project): Service {
  const service = project.services.get("app");
  if (!service) throw new Error("no service app");
  return service;
}

const app = (...lines: string[]) => appOf(load({ "compose.yaml": file(...lines) }));
const words = (list: readonly Text[] | undefined) => list?.map(({ text }) => text);
const envOf = ({ environment }: Service) =>
  Object.fromEntries([...environment].map(([name, value]) => [name, value?.text]));
const doubling = (line: (n: number) => string) =>
  Array.from({ length: 40 }, (_, n) => line(n + 1)).join("\n");

describe("the choice of files", () => {
  const two = { "compose.yaml": file(), "compose.override.yml": file("user: dev") };

  test("a default file brings its override, also from a folder below or above", () => {
    expect(load(two).files).toEqual(["compose.yaml", "compose.override.yml"]);
    expect(load(two, { cwd: "/shop/src" }).files).toEqual([
      "../compose.yaml",
      "../compose.override.yml",
    ]);
    expect(load(two, { cwd: "/", files: ["shop"] })).toMatchObject({
      name: "shop",
      directory: "/shop",
    });
  });

  test("a named file brings no override", () => {
    expect(appOf(load(two, { files: ["compose.yaml"] })).user).toBeUndefined();
  });

  test(".env may name files and profiles", () => {
    const files = {
      ".env": "COMPOSE_FILE=a.yml:b.yml\nCOMPOSE_PROFILES=x, y",
      "a.yml": file("profiles: [y]"),
      "b.yml": file("user: b"),
    };
    expect(appOf(load(files)).user?.text).toBe("b");
    expect(load(files, { profiles: ["z"] }).inactive.get("app")?.profiles).toEqual(["y"]);
    expect(load(files, { profiles: ["*"] }).services.size).toBe(1);
  });

  // containers/podman-compose#636
  test("--env-file is relative to the working directory, replaces .env and yields to the shell", () => {
    const files = {
      "sub/compose.yaml": file("user: $A$B$C"),
      "sub/.env": "C=c",
      "sub/1.env": "A=a\nB=b",
    };
    const project = load(files, {
      files: ["sub/compose.yaml"],
      envFiles: ["sub/1.env"],
      env: { B: "shell" },
    });
    expect(appOf(project).user?.text).toBe("ashell");
  });

  test("the name comes from the option, the variable, the file or the folder", () => {
    const files = { "compose.yaml": `name: in-file\n${file("user: $COMPOSE_PROJECT_NAME")}` };
    const env = { COMPOSE_PROJECT_NAME: "variable" };
    expect(appOf(load(files)).user?.text).toBe("in-file");
    expect(load(files, { env }).name).toBe("variable");
    expect(load(files, { env, projectName: "option" }).name).toBe("option");
    expect(load({ "_My Shop.2/compose.yaml": file() }, { files: ["_My Shop.2"] }).name).toBe(
      "myshop2",
    );
  });

  test("a file of version 1 has its services at the top", () => {
    const old =
      "app:\n  build: .\n  dockerfile: Prod\n  net: host\n  log_driver: none\n  volumes: [data:/d]\n  links: [db:sql]\ndb:\n  image: mysql\n";
    const project = load({ "docker-compose.yml": old });
    expect(appOf(project)).toMatchObject({
      build: { dockerfile: "Prod" },
      networkMode: "host",
      logging: { driver: "none" },
      links: [{ service: "db", alias: "sql" }],
      other: [],
    });
    expect([...project.volumes.keys(), ...appOf(project).dependsOn.keys()]).toEqual(["data", "db"]);
  });
});

describe("variables", () => {
  test("a value remembers its variables, also through .env", () => {
    const files = {
      ".env": "PW=s3\nURL=pg://u:${PW}@db",
      "compose.yaml": file("user: ${URL}/${DB:-main}$GONE${KEY:?set it}"),
    };
    const project = load(files);
    expect(appOf(project).user?.parts).toEqual([
      { text: "pg://u:" },
      { text: "s3", variable: { name: "PW", state: "set", file: ".env" } },
      { text: "@db/" },
      { text: "main", variable: { name: "DB", state: "default" } },
      { text: "", variable: { name: "GONE", state: "unset" } },
      { text: "", variable: { name: "KEY", state: "required", message: "set it" } },
    ]);
    expect([...project.unsetVariables.keys()]).toEqual(["GONE", "KEY"]);
  });

  test("variables survive the splitting of NAME=value and of words", () => {
    const required = { text: "", variable: { name: "PW", state: "required", message: "" } };
    const service = app("environment: ['A=${PW?}']", "command: run $FLAGS --password ${PW?} -v");
    expect(service.environment.get("A")?.parts).toEqual([required]);
    expect(service.command?.map(({ parts }) => parts)).toEqual([
      [{ text: "run" }],
      [{ text: "--password" }],
      [required],
      [{ text: "-v" }],
    ]);
    expect(service.other).toMatchObject([{ key: "command", unset: ["FLAGS"] }]);
  });

  test("a key that needs an unset variable is carried, and a mount keeps the variable", () => {
    const service = app("read_only: $RO", "ports: [80, '$P:$P']", "volumes: ['${DATA}/pg:/data']");
    expect(service.other).toMatchObject([
      { key: "ports[1]", unset: ["P"] },
      { key: "read_only", unset: ["RO"], at: { line: 4 } },
    ]);
    expect(service.ports).toHaveLength(1);
    expect(service.volumes).toMatchObject([
      {
        type: "bind",
        relative: false,
        source: { parts: [{ variable: { name: "DATA" } }, { text: "/pg" }] },
      },
    ]);
  });

  // kubernetes/kompose#1314, docker/compose#2507 and docker/compose#5687
  test.each([
    ["${U:-}", ""],
    ["${U:-::1}", "::1"],
    ["gateway$", "gateway$"],
    ["${U-$A}", "a"],
    ["${E:-x}${E-y}${E:+z}${E+w}", "xw"],
    ["$$A $${A} $$$A", "$A ${A} $a"],
    ['${U:-{"k":1}}$A}', '{"k":1}a}'],
  ])("%s gives %j", (template, text) => {
    const project = load(
      { "compose.yaml": file(`user: '${template}'`) },
      { env: { A: "a", E: "" } },
    );
    expect(appOf(project).user?.text).toBe(text);
  });

  test("env files have quotes, comments, escapes and references, and yield to environment", () => {
    const text = `export A=1 # one\nB='$A\\n'\nC="$A\\t\\$A\nx"\nD: a#b\nOWN=file\nE=$OWN\nOUTER\nABSENT`;
    const compose = file(
      "env_file: [a.env, { path: no.env, required: false }, lost.env]",
      "environment: { OWN: own, BARE: }",
    );
    const service = appOf(
      load({ "a.env": text, "compose.yaml": compose }, { env: { OUTER: "o" } }),
    );
    expect(envOf(service)).toEqual({
      A: "1",
      B: "$A\\n",
      C: "1\t$A\nx",
      D: "a#b",
      OWN: "own",
      E: "own",
      OUTER: "o",
    });
    expect(service.environment.get("BARE")).toBeNull();
    expect(service.environment.get("D")?.at).toEqual({ file: "a.env", line: 5 });
    expect(words(service.missingEnvFiles)).toEqual(["/shop/lost.env"]);
  });
});

describe("merging", () => {
  const merged = (base: string[], over: string[]) =>
    appOf(load({ "compose.yaml": file(...base), "compose.override.yaml": file(...over) }));

  test("mappings and lists join, the last of two equal entries wins, and a command is replaced", () => {
    const service = merged(
      ["environment: [A=1, B=1]", "ports: ['80:80']", "volumes: [/a:/x, /b:/y]", "command: [a, b]"],
      [
        "environment: { B: 2 }",
        "ports: [{ target: 80, published: 80 }, 81]",
        "volumes: [/c:/x]",
        "command: [c]",
      ],
    );
    expect(envOf(service)).toEqual({ A: "1", B: "2" });
    expect(service.ports.map(({ target }) => target)).toEqual([80, 81]);
    expect(service.volumes.map(({ source }) => source?.text)).toEqual(["/c", "/b"]);
    expect(words(service.command)).toEqual(["c"]);
  });

  test("!reset removes and !override replaces", () => {
    const service = merged(
      ["environment: [A=1, B=1]", "ports: [80]", "build: ."],
      ["environment: { A: !reset null }", "ports: !override [81]", "build: !reset"],
    );
    expect([envOf(service), service.ports.map(({ target }) => target), service.build]).toEqual([
      { B: "1" },
      [81],
      undefined,
    ]);
  });

  test("a key of the mapping wins over merge keys, and the first alias over the second", () => {
    const text = `x-a: &a { A: a, B: a }\nx-b: &b { B: b, C: b }\n${file("environment: { A: own, <<: [*a, *b] }")}`;
    const project = load({ "compose.yaml": text });
    expect([envOf(appOf(project)), project.other]).toEqual([{ A: "own", B: "a", C: "b" }, []]);
  });

  // containers/podman-compose#703 and #1477, docker/compose#10326
  test("paths of an extended service are relative to its own file", () => {
    const service = appOf(
      load({
        "compose.yaml": file(
          "extends: { file: base/b.yml, service: app }",
          "build: { args: [V=1] }",
        ),
        "base/b.yml": file("build: .", "volumes: [./a:/a]", "env_file: ../envs/e"),
        "envs/e": "A=1",
      }),
    );
    expect(service).toMatchObject({
      build: { context: { text: "/shop/base" } },
      volumes: [
        { source: { text: "/shop/base/a" }, relative: true, at: { file: "base/b.yml", line: 5 } },
      ],
    });
    expect(envOf(service)).toEqual({ A: "1" });
  });

  // containers/podman-compose#1301
  test("an included file has its own folder and .env", () => {
    const files = {
      "compose.yaml": "include: [dev/db.yml]",
      "dev/db.yml": file("env_file: ./db/e", "user: $U"),
      "dev/db/e": "A=1",
      "dev/.env": "U=u",
    };
    const service = appOf(load(files));
    expect([envOf(service), service.user?.text]).toEqual([{ A: "1" }, "u"]);
  });
});

describe("values", () => {
  test.each(
    Object.entries({
      yes: "yes",
      True: "true",
      "22:22": "22:22",
      "0777": "511",
      "1.10": "1.1",
      "'1.10'": "1.10",
      "9007199254740993": "9007199254740993",
      "1000000.0": "1e+06",
      "1_000": "1000",
      "2001-12-14": "2001-12-14",
    }),
  )("%s reaches the container as %s", (source, text) => {
    expect(envOf(app("environment:", `  A: ${source}`))).toEqual({ A: text });
  });

  test("ports have ranges, addresses and protocols", () => {
    expect(
      app("ports: [22:22, '[::1]:90-91:80-81/udp', '70-79:7', '127.0.0.1::5']").ports,
    ).toMatchObject([
      { published: 22, target: 22, protocol: "tcp" },
      { hostIp: "::1", published: 90, target: 80, protocol: "udp" },
      { published: 91, target: 81 },
      { published: 70, publishedEnd: 79, target: 7 },
      { hostIp: "127.0.0.1", target: 5 },
    ]);
  });

  test("durations, sizes and limits become numbers", () => {
    const service = app(
      "stop_grace_period: 1m0.5s",
      "mem_limit: 1.5GB",
      "cpus: 0",
      "deploy: { replicas: 2, resources: { reservations: { memory: 2k } } }",
      "healthcheck: { test: ok, timeout: 20ms }",
    );
    expect(service).toMatchObject({
      stopGracePeriodMs: 60_500,
      deploy: { replicas: 2 },
      reservations: { memoryBytes: 2048 },
      healthcheck: { timeoutMs: 20 },
    });
    expect(service.limits).toEqual({ memoryBytes: 1.5 * 2 ** 30 });
    expect(words(service.healthcheck?.test)).toEqual(["CMD-SHELL", "ok"]);
  });

  test("every key without a field is carried with its line", () => {
    const service = app(
      "dns: 192.0.2.1",
      "deploy:",
      "  update_config: { delay: 5s }",
      "ports: [{ target: 1, name: web }]",
      "volumes: [/a:/a:z]",
      "command: a && b",
      "__proto__: { x: 1 }",
    );
    expect(service.other.map(({ key, value, at }) => [at.line, key, value]).sort()).toEqual([
      [10, "__proto__", { x: 1 }],
      [4, "dns", ["192.0.2.1"]],
      [6, "deploy.update_config.delay", "5s"],
      [7, "ports[0].name", "web"],
      [8, "volumes[0].options", "z"],
      [9, "command", "&& b"],
    ]);
  });

  test("three thousand services that depend on each other load", () => {
    const services = Array.from(
      { length: 3000 },
      (_, n) => `  s${n}: { image: i, depends_on: [s${n + 1}] }\n`,
    );
    expect(
      load({ "compose.yaml": `services:\n${services.join("")}  s3000: { image: i }` }).services
        .size,
    ).toBe(3001);
  });
});

describe("refusals", () => {
  const refusalOf = (files: Texts) => {
    try {
      load(files, { env: { PW: "hunter2" } });
    } catch (error) {
      if (error instanceof Error && error.name === "UsageError") return error.message;
      throw error;
    }
    return "accepted";
  };

  test.each([
    ["user: *hunter2", "no anchor"],
    ["user: !hunter2", "neither !reset"],
    ["user: >hunter2", "not valid YAML"],
    ["user: @hunter2", "YAML reserves"],
    ['user: "\\hunter2"', "backslash"],
    ["user: a: hunter2", "in quotes"],
    ["user: ${hunter2", "begins no variable"],
    ["user: {{ hunter2 }}", "template"],
    ["user: &self [*self]", "no anchor"],
    ["user:\u00a0hunter2", "no-break spaces"],
    ["\u00a0\u00a0user: hunter2", "no-break spaces"],
    ["image: hunter2", "appears twice"],
    ["command: echo 'hunter2", "within quotes"],
    ["environment: [A: hunter2]", "NAME=value"],
    ["ports: [$PW]", 'ports[0] is "${PW}"'],
    ["ports: [70000]", "65535"],
    ["ports: ['1-3:1-2']", "equal length"],
    ["stop_grace_period: 30", "with units"],
    ["mem_limit: lots", "512m"],
    ["volumes: [data:/d]", '"volumes" does not have'],
    ["depends_on: [db]", "does not have"],
    ["depends_on: [app]", "circle"],
    ["extends: app", "circle"],
    ["extends: { file: compose.yaml, service: app }", "circle"],
    ["extends: { file: no.yml, service: app }", "no file no.yml"],
    [`x-deep: ${"[".repeat(20_000)}${"]".repeat(20_000)}`, "nested more than"],
    [`user: ${"${A:-".repeat(99)}${"}".repeat(99)}`, "nested more than"],
    [`ports: [${"1-65535,".repeat(99)}]`, "expands to more than"],
  ])("case %# names its line and no secret", (line, words) => {
    const message = refusalOf({ "compose.yaml": file(line) });
    expect(message).toMatch(/^compose\.yaml:4: /);
    expect(message).toContain(words);
    expect(message).not.toContain("hunter2");
  });

  test.each<[string, Texts, RegExp]>([
    ["no file", {}, /has none of compose\.yaml/],
    ["an empty file", { "compose.yaml": "# nothing" }, /^compose\.yaml:1: there is no service/],
    [
      "a Markdown fence",
      { "compose.yaml": `\`\`\`yaml\n${file()}` },
      /^compose\.yaml:1: .*Markdown/,
    ],
    ["a list", { "compose.yaml": "- a" }, /^compose\.yaml:1: this is not a compose file/],
    [
      "an open quote in .env",
      { "compose.yaml": file(), ".env": "A=1\n\nB='hunter2" },
      /^\.env:3: the value has no closing ': add one$/,
    ],
    [
      "a circle of includes",
      { "compose.yaml": "include: [a.yml]", "a.yml": "include: [compose.yaml]" },
      /^a\.yml:1: include goes in a circle/,
    ],
    ["a remote include", { "compose.yaml": "include: [oci://example.com/a]" }, /only local files/],
    [
      "aliases that double",
      {
        "compose.yaml": `x-0: &a0 a\n${doubling((n) => `x-${n}: &a${n} [*a${n - 1}, *a${n - 1}]`)}`,
      },
      /^compose\.yaml:\d+: the project expands/,
    ],
    [
      "variables that double",
      { "compose.yaml": file(), ".env": `A0=a\n${doubling((n) => `A${n}=$A${n - 1}$A${n - 1}`)}` },
      /^\.env:\d+: the project expands/,
    ],
    [
      "includes that double",
      {
        "compose.yaml": "include: [0]",
        40: "",
        ...Object.fromEntries(
          Array.from({ length: 40 }, (_, n) => [n, `include: [${n + 1}, ${n + 1}]`]),
        ),
      },
      /^\d+:1: the project expands/,
    ],
  ])("%s is refused", (_, files, message) => {
    expect(refusalOf(files)).toMatch(message);
  });
});
