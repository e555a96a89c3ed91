import { CommandLine } from "../../../test/benches/command-line";
import { sampleNode } from "../../../test/samples/views";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.85");
});
beforeEach(async () => {
  await line.start();
  const nodeViews = ["n1", "n2", "n3", "n4"].map(sampleNode);
  Object.assign(line.fake, { nodeViews, shutdown: () => ({ nodes: [], stopping: [] }) });
  line.files = {};
});
afterEach(() => line.close());

/** No command gets as far as a login. */
function inProject(): void {
  const ssh = { host: "127.77.5.85", port: 1, user: "root" };
  const instances = [
    { id: "demo/n1" },
    { id: "demo/n2", docker: { host: "ssh://root@127.77.5.85:1" } },
    { id: "demo/n3", ssh },
    { id: "demo/n4", ssh },
  ].map((attributes) => ({ attributes }));
  const { resources } = JSON.parse(line.state("demo")) as { resources: object[] };
  line.files["/home/me/project/terraform.tfstate"] = JSON.stringify({
    resources: [...resources, { type: "covey_node", instances }],
  });
}

describe.each(["reboot", "shutdown"])("covey %s", (command) => {
  it("names every node that has no machine of its own over SSH", async () => {
    inProject();
    const { code, error } = await line.run(command, "--yes");
    expect([code, error.split("\n").slice(1, 5)]).toEqual([
      1,
      [
        "  node 'n1': the program does not reach it by Host.ssh",
        "  node 'n2': the program does not reach it by Host.ssh",
        "  node 'n3': its machine also runs node 'n4'",
        "  node 'n4': its machine also runs node 'n3'",
      ],
    ]);
    expect(line.fake.calls).toEqual(["nodes"]);
  });

  it("needs the project's state", async () => {
    const { code, error } = await line.run(command, "--yes");
    expect([code, error]).toEqual([2, expect.stringContaining("run it in the cluster's project")]);
  });
});

it("refuses an unknown node, and a wait beyond the drain's deadline", async () => {
  inProject();
  expect((await line.run("reboot", "n9")).error).toContain("there is no node 'n9'");
  expect((await line.run("reboot", "--max-wait", "3600")).error).toContain("at most 50m");
});
