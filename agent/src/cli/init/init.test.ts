import { ProjectFolder } from "../../../test/benches/project-folder";

let folder: ProjectFolder;

beforeEach(() => {
  folder = new ProjectFolder();
});

const hosts = ["root@10.0.0.1", "root@10.0.0.2", "root@10.0.0.3"] as const;
const written = [".gitignore", "cdktf.json", "main.ts", "package.json", "tsconfig.json"];

describe("in an empty folder", () => {
  test("it writes a program that a newcomer can read, and says what is next", async () => {
    const { code, out } = await folder.init(...hosts);
    expect(code).toBe(0);
    expect(folder.names.sort()).toEqual(written);
    expect(folder.text("main.ts")).toBe(`import { Cluster, Host } from "covey";
import { App, TerraformStack } from "cdktn";

const app = new App();
const stack = new TerraformStack(app, "my-shop");

// 3 nodes elect the master: 1 of them may fail.
const cluster = new Cluster(stack, "my-shop", { voters: 3 });
// The numbers name the nodes. When you take a host out, leave the others their numbers.
cluster.addNodes("node", {
  1: Host.ssh("root@10.0.0.1"),
  2: Host.ssh("root@10.0.0.2"),
  3: Host.ssh("root@10.0.0.3"),
});

// Other services find it as web.service.consul.
cluster.addService("web", {
  image: "nginx:stable",
  port: 80,
  instances: 3,
});

app.synth();
`);
    expect(folder.ran).toEqual(["npm install --no-audit --no-fund"]);
    expect(out).toMatch(/\nNext: npx covey deploy\n +npx covey status\n +npx covey console\n/);
    expect(out).toContain("The console will be at https://10.0.0.1:7440/console\n");
  });

  test("without hosts the nodes are on this machine", async () => {
    await folder.init();
    expect(
      folder.text("main.ts").match(/\d: Host\.local\(\{ address: "10\.207\.[123]\.1" \}\)/g),
    ).toHaveLength(3);
  });

  test.each([
    ["darwin", [], /nodes need Linux and this is macOS.*covey init ubuntu@/],
    ["win32", [], /Use WSL/],
    ["win32", hosts, /Use WSL/],
  ])("on %s with %j it says what to do instead", async (system, words, advice) => {
    folder.system = system;
    const { code, error } = await folder.init(...words);
    expect([code, error, folder.names]).toEqual([2, expect.stringMatching(advice), []]);
  });

  test("a Mac needs no hosts once the program has them", async () => {
    folder.system = "darwin";
    expect([(await folder.init(...hosts)).code, (await folder.init()).code]).toEqual([0, 0]);
  });

  test("without hosts it says what this machine lacks", async () => {
    expect((await new ProjectFolder().init()).out).not.toContain("warning");
    folder.isRoot = false;
    delete folder.files["/var/run/docker.sock"];
    expect((await folder.init()).out).toMatch(/start Docker Engine, and deploy as root/);
  });

  test("beside another cluster's nodes they get addresses that are free", async () => {
    folder.ownAddresses = ["127.0.0.1", "10.207.1.1", "10.207.3.1"];
    await folder.init();
    expect(folder.text("main.ts").match(/10\.207[\d.]+/g)).toEqual([
      "10.207.2.1",
      "10.207.4.1",
      "10.207.5.1",
    ]);
  });

  test.each([
    [[], "cdktn"],
    [["--engine", "cdktf"], "cdktf"],
  ])("with %j it is a project of %s", async (options, engine) => {
    const { out } = await folder.init(...options);
    expect(out).toContain("npx covey deploy");
    expect(folder.text("main.ts")).toContain(`from "${engine}"`);
    const { dependencies, devDependencies } = JSON.parse(folder.text("package.json")) as Record<
      string,
      object
    >;
    expect(Object.keys({ ...dependencies, ...devDependencies })).toEqual(
      expect.arrayContaining([engine, `${engine}-cli`, "constructs", "tsx", "typescript"]),
    );
  });

  test("--no-install leaves the packages to the user, and says how", async () => {
    const { out } = await folder.init("--no-install");
    expect(folder.ran).toEqual([]);
    expect(out).toContain("Next: npm install\n");
  });

  test("where the packages do not come, it says what to run later", async () => {
    folder.exitCode = 1;
    const { code, error } = await folder.init();
    expect(code).toBe(1);
    expect(error).toMatch(/not installed.*run: npm install .* && npx covey deploy/);
    expect(folder.names.sort()).toEqual(written);
  });

  test("it says where covey itself is missing: npm may have put it into a folder above", async () => {
    expect((await folder.init()).out).toContain("this package.json lacks covey");
    folder.put("package.json", '{"dependencies":{"covey":"file:../covey.tgz"}}');
    expect((await folder.init()).out).not.toContain("lacks covey");
  });

  test("it says what a deploy needs and is not there", async () => {
    delete folder.files["/bin/terraform"];
    expect((await folder.init()).out).toMatch(/needs Terraform .* neither is on PATH/);
    folder.files["/bin/tofu"] = "";
    expect((await folder.init()).out).not.toContain("neither is on PATH");
  });
});

describe("hosts as people type them", () => {
  const first = (): string => /Host\.ssh\(.*\)/.exec(folder.text("main.ts"))?.[0] ?? "";

  test.each([
    ["10.0.0.1", 'Host.ssh("root@10.0.0.1")'],
    ["ssh://root@10.0.0.1:22/", 'Host.ssh("root@10.0.0.1")'],
    ["admin@10.0.0.1:2222", 'Host.ssh("admin@10.0.0.1:2222", { sudo: true })'],
    ["DOMAIN\\me@10.0.0.1", 'Host.ssh("DOMAIN\\\\me@10.0.0.1", { sudo: true })'],
  ])("%s", async (host, expected) => {
    await folder.init(host);
    expect(first()).toBe(expected);
    folder = new ProjectFolder();
    folder.ssh = undefined;
    await folder.init(host);
    expect(first()).toBe(expected);
  });

  test("names of the SSH configuration lead where ssh goes", async () => {
    folder.ssh = {
      web1: "hostname web1.example.org\nuser ops\nidentityfile /home/me/.ssh/work\nproxyjump gate",
      gate: "hostname 192.0.2.1\nport 2200",
    };
    folder.addresses = { "web1.example.org": "10.0.0.7" };
    folder.files["/home/me/.ssh/work"] = "";
    await folder.init("web1");
    expect(first()).toBe(
      'Host.ssh("ops@web1.example.org", { address: "10.0.0.7", sudo: true, jump: "root@192.0.2.1:2200" })',
    );
  });

  test("the program names no key, so that it is the same on every laptop", async () => {
    delete folder.env["SSH_AUTH_SOCK"];
    folder.files["/home/me/.ssh/id_ed25519"] = "";
    await folder.init("10.0.0.1");
    expect(first()).toBe('Host.ssh("root@10.0.0.1")');
  });

  test.each([
    [["10.0.0.1"], 1, /one node and/],
    [["10.0.0.1", "10.0.0.2"], 1, /2 nodes .*one node elects the master.*an even number/],
    [["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"], 3, /4 nodes .*3 of them elect/],
  ])("%j have %i voters", async (machines, voters, why) => {
    const { out } = await folder.init(...machines);
    expect(folder.text("main.ts")).toContain(`{ voters: ${voters} }`);
    expect(out).toMatch(why);
  });

  test.each([
    [["root@"], /host 'root@'.*USER@HOST:PORT/],
    [["a b"], /host 'a b'/],
    [["-oProxyCommand=x"], /unknown option/],
    [["10.0.0.256"], /10\.0\.0\.256 is not an IPv4 address/],
    [["10.0.0.1:99999"], /port 99999 is not within 1 to 65535/],
    [["localhost"], /Without hosts, all three nodes run on this machine/],
    [["nowhere"], /no IPv4 address is known for 'nowhere'/],
    [["10.0.0.1", "root@10.0.0.1"], /'10\.0\.0\.1' and 'root@10\.0\.0\.1' are the same machine/],
    [["odd"], /through a command or several machines/],
    [["--engine", "cdk", "10.0.0.1"], /Allowed choices are cdktf, cdktn/],
  ])("%j is refused, and nothing is written", async (words, why) => {
    folder.ssh = { odd: "proxycommand nc %h %p" };
    const { code, error } = await folder.init(...words);
    expect([code, error]).toEqual([2, expect.stringMatching(why)]);
    expect(folder.names).toEqual([]);
  });
});

describe("in a project that exists", () => {
  test("a second time changes nothing", async () => {
    await folder.init(...hosts);
    const before = { ...folder.files };
    for (const name of ["cdktn", "constructs", "cdktn-cli", "tsx", "typescript", "@types/node"])
      folder.put(`node_modules/${name}/package.json`, "{}");
    const { code, out } = await folder.init(...hosts);
    expect(code).toBe(0);
    expect(folder.files).toMatchObject(before);
    expect(out).toContain("main.ts is unchanged\n");
    expect(folder.ran).toHaveLength(1);
  });

  test("its package.json keeps its form and versions, its lock file says who installs", async () => {
    folder.put(
      "package.json",
      '{\n\t"files": ["a", "b"],\n\t"dependencies": { "cdktn": "0.23" }\n}',
    );
    folder.put("pnpm-lock.yaml", "");
    const { out } = await folder.init();
    expect(folder.text("package.json")).toMatch(/^\{\n\t"files": \["a", "b"\],\n/);
    expect(folder.text("package.json")).toContain('"cdktn": "0.23"');
    expect(folder.ran).toEqual(["pnpm install"]);
    expect(out).toContain("Next: pnpm exec covey deploy");
    expect(folder.text("cdktf.json")).toContain('"node --import tsx main.ts"');
  });

  test.each([
    ["cdktn", '  "esbuild": false\n'],
    ["cdktf", '  "esbuild": false\n  "@cdktf/node-pty-prebuilt-multiarch": false\n'],
  ])("it decides on the build scripts of %s, without which pnpm fails", async (engine, lines) => {
    folder.put("pnpm-lock.yaml", "");
    await folder.init("--engine", engine);
    expect(folder.text("pnpm-workspace.yaml")).toBe(`allowBuilds:\n${lines}`);
    expect((await folder.init()).out).not.toContain("pnpm-workspace.yaml");
  });

  test.each(["", "../"])("%spnpm-workspace.yaml stays, and it says what to add", async (up) => {
    folder.env["npm_config_user_agent"] = "pnpm/12.31.0 npm/? node/v20.20.2";
    folder.put(`${up}pnpm-workspace.yaml`, "allowBuilds:\n  esbuild: true\n");
    const before = { ...folder.files };
    const { out } = await folder.init("--engine", "cdktf");
    expect(folder.files).toMatchObject(before);
    expect(folder.names.includes("pnpm-workspace.yaml")).toBe(up === "");
    expect(out).toContain(`\n${up}pnpm-workspace.yaml is unchanged`);
    expect(out).toContain('lines:\n  "@cdktf/node-pty-prebuilt-multiarch": false\n');
  });

  test("pnpm 9 gets no pnpm-workspace.yaml, which it would refuse", async () => {
    folder.put("pnpm-lock.yaml", "");
    folder.put("node_modules/.modules.yaml", "packageManager: pnpm@9.15.9\n");
    await folder.init();
    expect(folder.names).not.toContain("pnpm-workspace.yaml");
  });

  test("a program of the user's stays, and it says what to add to it", async () => {
    folder.put("cdktf.json", '{"language":"typescript","app":"npx ts-node src/infra.ts"}');
    folder.put("src/infra.ts", 'import { App } from "cdktf";');
    const before = { ...folder.files };
    const { out } = await folder.init();
    expect(folder.files).toMatchObject(before);
    expect(folder.names).not.toContain("main.ts");
    expect(out).toMatch(/src\/infra\.ts is unchanged; .*add this.*\n\n {2}import \{ Cluster/);
  });

  test.each([
    ["/node_modules\n.env\n", "cdktf.out/ cdktf.log *.tfstate* *.tfvars*"],
    ["\uFEFF!.env\r\n*.tfstate* \r\nnode_modules\r\n", "cdktf.out/ cdktf.log *.tfvars*"],
    [
      "# *.tfvars*\n*.tfstate\n  cdktf.log\n.env.local",
      "node_modules/ cdktf.out/ cdktf.log *.tfstate* *.tfvars* .env",
    ],
  ])("its .gitignore %j gets %s, once", async (text, missing) => {
    folder.put(".gitignore", text);
    await folder.init();
    await folder.init();
    const after = folder.text(".gitignore");
    expect(after.startsWith(text)).toBe(true);
    expect(after.slice(text.length).match(/^[^#\s]+/gm)).toEqual(missing.split(" "));
  });

  test("of hosts that its program lacks it says what to add, and of others nothing", async () => {
    await folder.init(...hosts);
    folder.put("main.ts", `${folder.text("main.ts")}// mine\n`);
    expect((await folder.init(...hosts)).out).toContain("main.ts is unchanged\n");
    const { out } = await folder.init("10.0.0.1", "10.0.0.9");
    expect(out).toContain(
      'add them to its nodes, each with a new number:\n\n  Host.ssh("root@10.0.0.9"),\n\n',
    );
    expect(folder.text("main.ts")).toMatch(/\/\/ mine\n$/);
  });

  test("of a program for one server it names all that must be raised for three", async () => {
    await folder.init("10.0.0.1");
    folder.put("main.ts", `${folder.text("main.ts")}// members: 1, instances: 1, instances: 10\n`);
    const lines = folder.text("main.ts").split("\n");
    const { out } = await folder.init("10.0.0.1", "10.0.0.2", "10.0.0.3");
    const named = [...out.matchAll(/line (\d+): set (\w+): 3/g)];
    expect(named.map(([, , name]) => name)).toEqual(["voters", "members", "instances"]);
    for (const [, line, name] of named)
      expect(lines[Number(line) - 1]).toMatch(new RegExp(`${name}: 1\\b`));
    expect((await folder.init("10.0.0.1", "10.0.0.2")).out).not.toContain("raise");
  });

  test("a main.ts that is another program is left alone", async () => {
    folder.put("main.ts", "serve();");
    await folder.init();
    expect(folder.text("main.ts")).toBe("serve();");
    expect(folder.text("cdktf.json")).toContain("node --import tsx cluster.ts");
    expect(folder.text("cluster.ts")).toContain("new Cluster(");
  });

  test.each([
    ["package.json", "{", /My Shop\/package\.json is not JSON/],
    ["package.json", "[]", /must be a JSON object/],
    ["package.json", '{"dependencies":[]}', /dependencies must be an object/],
    ["package.json", '{"dependencies":{"cdktn":"0.24"}}', /package\.json has cdktn/],
    ["cdktf.json", "{", /My Shop\/cdktf\.json is not JSON/],
  ])("%s with %s is refused, and nothing is written", async (name, text, why) => {
    folder.put(name, text);
    const { code, error } = await folder.init("--engine", "cdktf");
    expect([code, error]).toEqual([2, expect.stringMatching(why)]);
    expect(folder.names).toEqual([name]);
  });

  test("a folder that cannot be written to is named", async () => {
    folder.writeFault = "EACCES: permission denied";
    const { code, error } = await folder.init();
    expect([code, error]).toEqual([
      2,
      expect.stringMatching(/My Shop cannot be written to: EACCES/),
    ]);
    expect(folder.ran).toEqual([]);
  });
});
