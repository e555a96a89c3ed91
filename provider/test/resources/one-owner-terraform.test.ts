/** Tests the parts of owners that need the real Terraform: the stack's id, and the private state. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleProvider } from "../../../scripts/bundle";
import { providerSource } from "../../../scripts/paths";
import { terraformAvailable, TerraformWorkspace } from "../../src/plugin/testing";
import { accessKey } from "./driver";
import { FakeCluster } from "./fake-cluster";
import { FakeThings } from "./fake-things";

jest.setTimeout(300_000);

const withTerraform = terraformAvailable() ? describe : describe.skip;

withTerraform("two folders with one program, by the real terraform", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-two-folders-"));
  const stacks: TerraformWorkspace[] = [];
  let cluster: FakeCluster;

  afterAll(async () => {
    await cluster.close();
    for (const stack of stacks) stack.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  it("the first takes up what its state lacks, and the second needs that state", async () => {
    const bundle = join(folder, "terraform-provider-covey");
    await bundleProvider(bundle);
    cluster = await FakeCluster.make();
    cluster.things = new FakeThings();
    const key = accessKey([await cluster.listen()]);
    const options = { bundle, files: [join(folder, "lib")], address: providerSource };
    const [first, second] = [new TerraformWorkspace(options), new TerraformWorkspace(options)];
    stacks.push(first, second);
    for (const stack of stacks) {
      stack.configure({
        terraform: { required_providers: { covey: { source: providerSource } } },
        resource: {
          covey_role: { a: { name: "a", cluster: key }, b: { name: "b", cluster: key } },
        },
      });
      await stack.init();
    }
    await first.apply();
    expect((await first.run(["state", "rm", "covey_role.b"])).code).toBe(0);
    await first.apply();

    const { code, stderr } = await second.run(["plan", "-no-color"]);
    expect([code, stderr.replaceAll(/\s+/g, " ")]).toEqual([
      1,
      expect.stringContaining("belongs to"),
    ]);
    expect(stderr).not.toContain("state is empty");

    second.restoreStateFile(first.stateFile() ?? "");
    const replaced = await second.run(["apply", "-auto-approve", "-replace=covey_role.a"]);
    expect(replaced).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("1 added") as string,
    });
    expect(await second.plan()).toEqual({});
  });
});
