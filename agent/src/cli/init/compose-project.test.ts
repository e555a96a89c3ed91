import { ProjectFolder } from "../../../test/benches/project-folder";

jest.mock(
  "../../compat/import/compose/import-compose.js",
  () => ({
    importCompose: ([from]: string[]) => ({ program: `services of ${from}`, builds: [from] }),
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

test("--compose without a compose file changes nothing", async () => {
  expect((await folder.init("--compose")).error).toContain(
    "nor its parent has one of compose.yaml",
  );
  expect(folder.names).toEqual([]);
});
