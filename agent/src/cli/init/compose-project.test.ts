import { ProjectFolder } from "../../../test/benches/project-folder";

jest.mock(
  "../../compat/import/compose/import-compose.js",
  () => ({
    importCompose: ([from]: string[], { network }: { network: boolean }) => ({
      program: `services of ${from}${network ? " on a network" : ""}`,
      builds: [from],
    }),
    offerSecrets: () => ({ summary: ["web: a remark"] }),
  }),
  { virtual: true },
);

let folder: ProjectFolder;

beforeEach(() => {
  folder = new ProjectFolder();
});

test("the import is offered only where there is a compose file", async () => {
  expect((await new ProjectFolder().init()).out).not.toContain("--compose");
  folder.put("docker-compose.yml", "");
  expect((await folder.init()).out).toContain(
    "there is ./docker-compose.yml. To run its services in the cluster, delete main.ts and run covey init again with --compose",
  );
});

test("--compose writes a program that runs the services, and keeps their secrets in", async () => {
  folder.put("compose.yaml", "");
  expect((await folder.init("--compose")).out).toContain("web: a remark");
  expect(folder.text("compose.ts")).toBe("services of .");
  expect(folder.text("main.ts")).toMatch(
    /compose\.js.*trustedNetwork: true.*addServices\(cluster\)/s,
  );
  expect(folder.text("main.ts")).not.toContain("nginx");
  for (const file of [".gitignore", ".dockerignore"])
    expect(folder.text(file)).toContain("*.tfvars*");
});

test("--compose finds the parent's project, and leaves existing programs alone", async () => {
  folder.put("../compose.yaml", "");
  await folder.init();
  folder.put("compose.ts", "mine");
  expect((await folder.init("--compose")).out).toContain("in main.ts, import { addServices }");
  expect(folder.text("compose.ts")).toBe("mine");
  expect(folder.text("../.dockerignore")).toContain("/My Shop");
});

test("--compose imports for the network of the cluster that it writes for machines", async () => {
  folder.put("compose.yaml", "");
  await folder.init("--compose", "root@10.0.0.1");
  expect(folder.text("main.ts")).toMatch(/\{\n {2}voters: 1,\n {2}\/\/ .* back up all volumes/);
  expect(folder.text("compose.ts")).toBe("services of . on a network");
});

test.each([
  ["{ voters: 1 }", ["root@10.0.0.1"], "services of ."],
  ["{ voters: 1, network: true }", [], "services of . on a network"],
  ['{ voters: 1 }).addNode("a", Host.ssh("a")', [], "services of . on a network"],
  ['{ encryption: false }).addNode("a", Host.ssh("a")', [], "services of ."],
])(
  "--compose follows an existing cluster with %s, not the hosts %j",
  async (props, hosts, text) => {
    folder.put("compose.yaml", "");
    folder.put("main.ts", `import { Cluster } from "covey";\nnew Cluster(stack, "a", ${props});`);
    await folder.init("--compose", ...hosts);
    expect(folder.text("compose.ts")).toBe(text);
  },
);

test("--compose without a compose file changes nothing", async () => {
  expect((await folder.init("--compose")).error).toContain(
    "nor its parent has one of compose.yaml",
  );
  expect(folder.names).toEqual([]);
});
