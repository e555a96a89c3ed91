import { mkdirSync, symlinkSync } from "node:fs";
import { posix } from "node:path";
import * as fc from "fast-check";
import { image, imported, machine } from "../../../../../test/samples/compose-project";

describe("mounts", () => {
  test("files stay files, and folders for data become volumes", () => {
    const volumes = ["./a.conf:/a.conf:ro", "./site:/www:ro", "./pg:/var/lib/pg", "/proc:/p:ro"];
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
});

const mounting = (...volumes: (string | object)[]) => ({ image, volumes });

describe("a writable mount keeps its writes", () => {
  test("a folder and a single file are filled from the project", () => {
    const web = mounting("./config:/config", "./notes.db:/n.db");
    const { flat } = imported({ web }, {}, { "config/.gitkeep": "", "notes.db": "" });
    expect(flat.match(/fillFrom: "[^"]*"/g)).toEqual([
      'fillFrom: "./config"',
      'fillFrom: "./notes.db"',
    ]);
    expect(flat).toContain('.at("/n.db", { subpath: "notes.db" })');
  });

  test.each([
    ["WORKDIR /app\nCOPY . .", "./app:/app", false],
    ['COPY ["src", "/app/src/"]', "./app/src:/app/src", false],
    ["COPY . /app", "./app/attachments:/app/attachments", true],
    ["COPY . /app", "./app/ignored:/app/ignored", true],
    ["COPY . /srv", "./app:/app", true],
    ["COPY . .", "./app:/app", true],
    ["COPY . /app\nFROM node", "./app:/app", true],
    ["COPY --from=tools . /app", "./app:/app", true],
  ])("after %j, %s is a volume: %s; otherwise a TODO", (lines, mount, isVolume) => {
    const files = {
      "app/Dockerfile": `FROM node\n${lines}\n`,
      "app/.dockerignore": "ignored/\n",
      "app/src/a.js": "",
      "app/ignored/a.js": "",
      "app/attachments/a.png": "\0",
    };
    const { flat, todos } = imported({ web: { build: "app", volumes: [mount] } }, {}, files);
    expect([flat.includes("fillFrom"), todos("volumes").length === 0]).toEqual([
      isVolume,
      isVolume,
    ]);
  });

  test("Docker's volumes get the image's files, also those that only the image declares", () => {
    machine.images = { [image]: { Volumes: { "/a": {}, "/own": {} } } };
    const { of } = imported(
      { web: mounting("db:/a", "db:/b:nocopy", "/c") },
      { volumes: { db: {} } },
    );
    expect(of("web").match(/(?<=\.at\()[^)]*/g)).toEqual([
      '"/a", { copyFromImage: true }',
      '"/b"',
      '"/c", { copyFromImage: true }',
      '"/own", { copyFromImage: true }',
    ]);
  });
});

describe("each VOLUME of an image gets its line", () => {
  const mountsOf = (service: object): string[] =>
    imported({ db: service }, { volumes: { own: {} } })
      .of("db")
      .match(/(?<=\.at\(")[^"]*/g) ?? [];

  test("the mount of a parent folder does not cover it", () => {
    machine.images = { [image]: { Volumes: { "/data/db": {}, "/logs/": {} } } };
    machine.answers = {
      ps: "c1",
      container: JSON.stringify([
        {
          Config: { Labels: { "com.docker.compose.service": "db" } },
          State: { Running: false },
          Mounts: [{ Destination: "/data/db", Name: "f00d" }],
        },
      ]),
    };
    const db = mounting("own:/data", "./logs:/logs");
    expect(mountsOf(db)).toEqual(["/data", "/logs", "/data/db"]);
    expect(imported({ db }, { volumes: { own: {} } }).todos("data")).toEqual([
      expect.stringContaining("--docker-volume f00d"),
    ]);
  });

  test.each([
    ["postgres:17", "/dumps", ["/var/lib/postgresql/data"]],
    ["postgres:9.6-alpine", "/var/lib/postgresql", ["/var/lib/postgresql/data"]],
    ["docker.io/library/postgres:17@sha256:ab", "/var/lib/postgresql/data/", []],
    ["timescale/timescaledb:2.19.0-pg18", "/dumps", ["/var/lib/postgresql"]],
    ["postgres", "/var/lib/postgresql", []],
    ["mongo:7", "/data", ["/data/db", "/data/configdb"]],
    ["bitnami/redis:7", "/bitnami", []],
    ["elasticsearch:8", "/usr/share/elasticsearch", []],
  ])("without Docker, %s with a volume at %s also gets %j", (name, target, more) => {
    expect(mountsOf({ image: name, volumes: [`own:${target}`] }).slice(1)).toEqual(more);
  });

  test("the image's code and packages are scratch", () => {
    const web = { build: "app", volumes: ["./app:/app"] };
    const files = { "app/Dockerfile": "FROM x\nCOPY . /app\nVOLUME /app /app/vendor /app/up" };
    const text = imported({ web }, {}, files).of("web");
    expect(text).toContain('scratch: ["/app/vendor", "/app"]');
    expect(text).toContain('.at("/app/up"');
  });

  test("with several instances only a temporary folder is scratch, and the deploy refuses the rest", () => {
    machine.images = { [image]: { Volumes: { "/tmp": {}, "/uploads": {} } } };
    const { of, todos } = imported({ web: { image, deploy: { replicas: 2 } } });
    expect(of("web")).toMatch(/(?<!add )scratch: \["\/tmp"\]/);
    expect(todos("volumes")).toEqual([expect.stringContaining('add scratch: ["/uploads"]')]);
  });
});

describe("what was shared stays shared", () => {
  const paths = fc.array(fc.constantFrom("a", "ab", "..a"), { minLength: 1, maxLength: 3 });
  const mounts = fc.array(
    fc.record({ path: paths.map((all) => all.join("/")), isWritable: fc.boolean() }),
    { minLength: 2, maxLength: 5 },
  );
  const way = (from: string, to: string) =>
    `${to}/`.startsWith(`${from}/`) && to.slice(from.length);

  test.each(["./", "/srv/", "/srv//"])(
    "mounts below %s overlap exactly as in Compose",
    async (top) => {
      const property = fc.property(mounts, (all) => {
        const services = all.map(
          ({ path, isWritable }, n) =>
            [`s${n}`, mounting(`${top}${path}:/m:${isWritable ? "rw" : "ro"}`)] as const,
        );
        const { of } = imported(Object.fromEntries(services), {}, { "a/a/x": "x", "ab/y": "\0" });
        const placed = all.map((one, n) => {
          const [, volume = `none${n}`, subpath = ""] =
            /(\w+)\.at\("\/m"(?:, \{ subpath: "(.*?)")?/.exec(of(`s${n}`)) ?? [];
          return { ...one, place: posix.join(volume, subpath) };
        });
        for (const { path, place } of placed.filter(({ isWritable }) => isWritable)) {
          expect(place).not.toMatch(/^none/);
          expect(placed.map((one) => [way(place, one.place), way(one.place, place)])).toEqual(
            placed.map((one) => [way(path, one.path), way(one.path, path)]),
          );
        }
      });
      await fc.assert(property, { seed: 65, numRuns: 100 });
    },
  );

  test("volumes_from and a volume's subpath lead to the same volume", () => {
    const part = { type: "volume", source: "data", target: "/d", volume: { subpath: "in" } };
    const { of } = imported(
      { b: { image, volumes_from: ["a:ro"] }, a: mounting(part) },
      { volumes: { data: {} } },
    );
    expect(of("b")).toContain('data.at("/d", { subpath: "in", readOnly: true');
  });

  test("a folder inside the source code stays shared with another service", () => {
    const web = { build: "app", volumes: ["./app:/app", "/app/node_modules"] };
    const { of } = imported(
      { web, scan: mounting("./app/in:/in") },
      {},
      { "app/Dockerfile": "FROM x\nCOPY . /app" },
    );
    expect(of("web")).toContain('volumes: [inVolume.at("/app/in")]');
  });

  test("services that meet in a folder of the system stay on one node", () => {
    const { flat } = imported({
      a: mounting("/run/app:/s"),
      b: mounting("/run/app/s:/s:ro"),
      c: mounting("/proc:/p"),
    });
    expect(flat.match(/Constraint.cluster/g)).toHaveLength(2);
  });
});

describe("read-only mounts", () => {
  test.each(["\0", "x".repeat(200_000), "-----BEGIN PRIVATE KEY-----"])(
    "a file that does not fit the prop files comes in a volume (%#)",
    (text) => {
      const { flat } = imported({ web: mounting("./f:/f:ro") }, {}, { f: text });
      expect(flat).toContain('.at("/f", { subpath: "f", readOnly: true })');
      expect(flat).not.toContain("File.from");
    },
  );

  test("a missing folder is empty, a folder hides the image's files, and a tmpfs keeps its options", () => {
    const web = { ...mounting("./none:/n:ro", "./site:/s:ro"), tmpfs: "/run:exec,uid=7" };
    const { flat, todos } = imported({ web }, {}, { "site/a": "a" });
    expect(flat).toContain(
      'tmpfsOptions: { "/run": ["exec", "uid=7"], "/n": ["ro"], "/s": ["ro"] }',
    );
    expect([...todos("volumes"), ...todos("tmpfs")]).toEqual([]);
  });
});

test("the summary has the command for each volume, as a TODO where Compose has data", () => {
  machine.answers = { volume: "shop_used\n" };
  const web = mounting("used:/a", "new:/b", "./pg:/c", "/srv//it's/:/d");
  const { summary, flat } = imported(
    { web },
    { volumes: { used: {}, new: {} } },
    { "pg/PG_VERSION": "17" },
  );
  const commands = summary.filter((line) => line.includes("covey volumes"));
  expect(commands.map((line) => line.replace(/volume .*covey volumes import /, ""))).toEqual([
    "TODO shop-used --docker-volume shop_used",
    "TODO shop-pg --from ./pg",
    "TODO shop-it-s --from '/srv/it'\\''s'",
    "shop-new --docker-volume shop_new",
  ]);
  expect(flat).not.toContain("fillFrom");
});

test("an empty folder belongs to the container's user, and data in an anonymous volume is a TODO", () => {
  mkdirSync(`${machine.folder}/own`);
  const { flat, todos } = imported({
    db: { ...mounting("./own:/a", "./new:/b", "/c"), user: "70:71" },
  });
  expect(flat.match(/owner: "70:71"/g)).toHaveLength(1);
  expect(todos("data")).toEqual([expect.stringContaining("volume db-c")]);
});

test.each([
  ["../real", 1],
  ["inner", 0],
])("a nested mount that is a link to %s gives %i TODO", (to, count) => {
  mkdirSync(`${machine.folder}/data`);
  symlinkSync(to, `${machine.folder}/data/up`);
  const { todos } = imported(
    { web: mounting("./data:/d", "./data/up:/u") },
    {},
    { "real/a": "", "data/inner/a": "" },
  );
  expect(todos("volumes")).toHaveLength(count);
});

test("a folder that people use is a TODO, and a search index gets a volume", () => {
  const { todos, of } = imported({
    web: mounting("./consume:/c", "./media:/m"),
    index: { image: "elasticsearch:8" },
  });
  expect(todos("folder")).toEqual([expect.stringContaining("volume consume")]);
  expect(of("index")).toContain('.at("/usr/share/elasticsearch/data"');
});

test.each([
  ["/srv/music:/m", image, 1, 1],
  ["/srv/files:/downloads", image, 1, 1],
  ["/mnt/disk2/app:/data", image, 1, 1],
  ["/srv/app/cache:/cache", image, 0, 1],
  ["/opt/app/config:/config", image, 0, 1],
  ["/mnt/pg:/var/lib/postgresql/data", "postgres:17", 0, 0],
])("the host's folder %s of %s has %i TODO among %i remarks on people", (mount, of, todo, all) => {
  const { todos, summary } = imported({ web: { image: of, volumes: [mount] } });
  expect(todos("folder")).toHaveLength(todo);
  expect(summary.filter((line) => line.includes("only containers reach"))).toHaveLength(all);
});

describe("a path of the system that a node may lack", () => {
  const timezone = "/etc/timezone:/etc/timezone:ro";

  test.each<[object, number]>([
    [mounting(timezone), 1],
    [mounting(timezone, "/etc/localtime:/etc/localtime:ro"), 0],
    [{ ...mounting(timezone), environment: { TZ: "Asia/Tokyo" } }, 0],
  ])("is left out if it is the time zone's name: %j has %i TODO", (web, count) => {
    const { todos, of, summary } = imported({ web });
    expect(of("web")).not.toContain('source: "/etc/timezone"');
    expect(summary.join()).toContain("many systems lack this file");
    expect(todos("volumes")).toHaveLength(count);
  });

  test.each([
    ["/var/log/nginx", 1],
    ["/tmp/work", 1],
    ["/run/php/fpm.sock", 1],
    ["/var/log", 0],
    ["/run/udev", 0],
    ["/sys/fs/cgroup", 0],
  ])("is mounted, and %s has %i TODO", (path, count) => {
    const { todos, of } = imported({ web: mounting(`${path}:/there`) });
    expect(of("web")).toContain(`source: "${path}"`);
    expect(todos("volumes")).toHaveLength(count);
  });
});

describe.each([
  "./missing:/run/secrets/ca:ro",
  "./site:/run/secrets/ca:ro",
  "./ca:/run/secrets",
  "/etc/ssl:/run/secrets/ssl",
])("the mount %s", (mount) => {
  const [top, files] = [{ secrets: { key: { file: "key" } } }, { key: "k", "site/a": "a" }];

  test.each([{ secrets: ["key"] }, { environment: { DB_PASSWORD: "s3cret-word" } }])(
    "is left out beside %j",
    (more) => {
      const { of, todos } = imported({ web: { ...mounting(mount), ...more } }, top, files);
      expect(of("web")).not.toMatch(/"\/run\/secrets/);
      expect(todos("volumes")).toEqual([expect.stringContaining("list its files under secrets")]);
    },
  );

  test("stays in a service without secrets", () => {
    expect(imported({ web: mounting(mount) }, top, files).of("web")).toMatch(/"\/run\/secrets/);
  });
});
