import { ProjectFolder } from "../../../test/benches/project-folder";

let folder: ProjectFolder;

beforeEach(() => {
  folder = new ProjectFolder();
});

const dockerfile = "FROM debian\nEXPOSE 8000\n";
const service = (): string =>
  /addService\("web", \{\n(.*?)\n\}\)/s.exec(folder.text("main.ts"))![1]!;
const patterns = (name: string): string[] => folder.text(name).match(/^[^#\s].*/gm) ?? [];

test("the program builds the Dockerfile, with its port", async () => {
  folder.put("app/Dockerfile", dockerfile);
  const { out } = await folder.init();
  expect(out).toContain("a web service from ./app/Dockerfile");
  expect(folder.text("main.ts")).toContain('{ Cluster, Host, Image } from "covey"');
  expect(service()).toBe(`  image: Image.build("./app"),
  port: 8000,
  instances: 3,`);
  expect(Object.keys(folder.files).filter((name) => name.includes("dockerignore"))).toEqual([]);
});

test.each([
  [[".", "app", ".."], "."],
  [["api", "web", ".."], "./web"],
  [["b", "a"], "./a"],
  [[".devcontainer", "node_modules", "a/b", ".."], ".."],
])("of Dockerfiles in %j it takes the one in %s", async (places, expected) => {
  for (const place of places) folder.put(`${place}/Dockerfile`, dockerfile);
  await folder.init();
  expect(service()).toContain(`Image.build("${expected}")`);
});

test("it names the Dockerfiles and ports that it leaves out, and an encoding that Docker refuses", async () => {
  folder.put("a/Dockerfile", Buffer.from("FROM x\nEXPOSE $PORT 80", "utf16le").toString());
  folder.put("b/Dockerfile", dockerfile);
  const { out } = await folder.init();
  expect(out).toMatch(/also a Dockerfile in \.\/b:.*is UTF-16.*leaves out EXPOSE \$PORT of/s);
  expect(service()).toContain("port: 80,");
});

test("of several ports the first of TCP is the main one", async () => {
  folder.put("Dockerfile", "FROM x\nEXPOSE 53/udp 80 9090");
  await folder.init();
  expect(service()).toContain(`  ports: [
    { name: "main", port: 80 },
    { name: "tcp-9090", port: 9090 },
    { name: "udp-53", port: 53, protocol: "udp" },
  ],`);
});

test.each([
  ["22 3000", 3000, /port 3000, the likeliest for HTTP/],
  ["443 9100 80", 80, /port 80, the likeliest for HTTP/],
  ["22 7777 5432", 7777, /port 7777, the likeliest for HTTP/],
  ["22 2222", 22, /port 22, which is rarely plain HTTP/],
])("of EXPOSE %s the domain leads to %i, and it says so", async (ports, port, note) => {
  folder.put("Dockerfile", `FROM x\nEXPOSE ${ports}`);
  expect((await folder.init("--domain", "git.example.org")).out).toMatch(note);
  expect(service()).toContain(`{ name: "main", port: ${port} }`);
});

test("a VOLUME gets a volume and one instance, and a temporary one is scratch", async () => {
  folder.put("Dockerfile", `${dockerfile}ENV TOP=/srv\nVOLUME ["$TOP/files/", "/tmp", "$OTHER"]`);
  expect((await folder.init()).out).toContain("a volume keeps VOLUME /srv/files of ./Dockerfile");
  expect(service()).toBe(`  image: Image.build("."),
  port: 8000,
  volumes: [
    cluster.addVolume("web-files", { size: "10GiB" }).at("/srv/files", { copyFromImage: true }),
  ],
  scratch: ["/tmp"],`);
});

test("the .env of an app in a subfolder stays out of its image, unless a line keeps it", async () => {
  folder.put("app/Dockerfile", dockerfile);
  folder.put("app/.env", "");
  await folder.init();
  expect(patterns("app/.dockerignore")).toEqual(["**/*.tfvars*", "**/.env"]);
  folder.put("app/.dockerignore", "!.env\n");
  await folder.init();
  expect(patterns("app/.dockerignore")).toEqual(["!.env", "**/*.tfvars*"]);
});

test.each([
  ["FROM x", "// The Dockerfile names no port"],
  ["FROM x\nEXPOSE 53/udp", '{ name: "main", port: 53, protocol: "udp" }'],
])("%j cannot have a domain", async (text, expected) => {
  folder.put("Dockerfile", text);
  const { code, error } = await folder.init("--domain", "shop.example.org");
  expect([code, error]).toEqual([2, expect.stringContaining("exposes no TCP port")]);
  expect(folder.names).toEqual(["Dockerfile"]);
  await folder.init();
  expect(service()).toContain(expected);
});

describe("a project inside the build's folder", () => {
  const all =
    "*.tfstate* cdktf.out .terraform cdktf.json cdktf.log **/*.tfvars* **/.env main.ts node_modules".split(
      " ",
    );

  beforeEach(() => folder.put("Dockerfile", dockerfile));

  test("stays out of the image, and a second time changes nothing", async () => {
    expect((await folder.init()).out).toContain("wrote .dockerignore with *.tfstate*, ");
    expect(patterns(".dockerignore")).toEqual(all);
    const before = { ...folder.files };
    expect((await folder.init()).out).not.toContain("dockerignore");
    expect(folder.files).toEqual(before);
  });

  test("adds only what the file lacks, with the file's line ends", async () => {
    folder.put(".dockerignore", "**/node_modules/\r\n# main.ts\r\n/cdktf.out");
    const { out } = await folder.init();
    expect(out).toContain("added to .dockerignore: *.tfstate*, .terraform, cdktf.json, ");
    expect(folder.text(".dockerignore")).toMatch(/\n\/cdktf.out\r\n\r\n# .*\r\nmain.ts\r\n$/s);
  });

  test("repeats a line that an exception undoes", async () => {
    folder.put(".dockerignore", "*.tfstate*\n!terraform.*\n");
    await folder.init();
    await folder.init();
    expect(patterns(".dockerignore")).toEqual(["*.tfstate*", "!terraform.*", ...all]);
  });

  test("writes to the Dockerfile's own ignore file too, which only BuildKit reads", async () => {
    folder.put("Dockerfile.dockerignore", "");
    await folder.init();
    expect([patterns("Dockerfile.dockerignore"), patterns(".dockerignore")]).toEqual([all, all]);
  });

  test("leaves a file alone that is not UTF-8", async () => {
    const text = Buffer.from("\uFEFF.git\r\n", "utf16le").toString();
    folder.put(".dockerignore", text);
    expect((await folder.init()).out).toMatch(/not UTF-8: .* add \*\.tfstate\*/);
    expect(folder.text(".dockerignore")).toBe(text);
  });

  test("changes no ignore file for a program that builds nothing", async () => {
    folder.put("main.ts", 'import { Cluster } from "covey";');
    await folder.init();
    expect(folder.names).not.toContain(".dockerignore");
  });

  test.each([
    ['{"dependencies":{"express":"5"}}', "", true],
    ["{}", "RUN npm ci", true],
    ['{"dependencies":{"covey":"1"}}', "", false],
  ])("with %s and %j warns of its packages: %s", async (manifest, line, warns) => {
    folder.put("package.json", manifest);
    folder.put("Dockerfile", dockerfile + line);
    expect(/warning: package.json .*mkdir deploy/.test((await folder.init()).out)).toBe(warns);
  });
});

test("a project in a subfolder of the app is ignored as a whole, once", async () => {
  folder.put("../Dockerfile", `${dockerfile}RUN npm ci`);
  const { out } = await folder.init();
  expect(out).toContain("wrote ../.dockerignore with /My Shop;");
  expect(out).not.toContain("warning");
  await folder.init();
  expect(patterns("../.dockerignore")).toEqual(["/My Shop"]);
});
