import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleProvider } from "../../../scripts/bundle";
import { providerSource } from "../../../scripts/paths";
import { terraformAvailable, TerraformWorkspace } from "../../src/plugin/testing";
import { accessKey } from "./driver";
import type { Model } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(120_000);

const withTerraform = terraformAvailable() ? describe : describe.skip;

withTerraform("the effect of a change, by the real terraform", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-service-plan-"));
  let cluster: FakeCluster;
  let terraform: TerraformWorkspace;
  let key: string;

  function write(change: Model, more: Model = {}): void {
    const web = { name: "web", cluster: key, image: "demo:1", ...change };
    terraform.configure({
      terraform: { required_providers: { covey: { source: providerSource } } },
      resource: { covey_service: { web }, ...more },
    });
  }

  /** The text that `terraform plan` shows people. */
  async function shown(...flags: string[]): Promise<string> {
    const { code, stdout, stderr } = await terraform.run(["plan", "-no-color", ...flags]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    return stdout.replaceAll(/\s+/g, " ");
  }

  beforeAll(async () => {
    const bundle = join(folder, "terraform-provider-covey");
    await bundleProvider(bundle);
    cluster = await FakeCluster.make();
    key = accessKey([await cluster.listen()]);
    const files = [join(folder, "lib")];
    terraform = new TerraformWorkspace({ bundle, files, address: providerSource });
    write({});
    await terraform.init();
    await terraform.apply();
  });

  afterAll(async () => {
    await cluster.close();
    terraform.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  it("is in the plan, whatever the cluster says when the plan is carried out", async () => {
    expect(await terraform.plan()).toEqual({});
    write({ image: "demo:2" });
    expect(await shown("-out=saved.bin")).toContain(
      '+ effect = "instances are replaced one by one, because image changes"',
    );
    cluster.problems = [{ status: 503, code: "no-master", detail: "there is no master" }];
    await terraform.apply("saved.bin");
    expect(await terraform.plan()).toEqual({});
    write({ image: "demo:3" });
    expect(await shown()).toContain('+ effect = "instances are replaced');
    await terraform.apply();
    write({ image: "demo:3", instances: 2 });
    expect(await shown()).toContain('+ effect = "nothing restarts"');
  });

  it("is known after the apply if the change is", async () => {
    const build = { terraform_data: { build: { input: "demo:4" } } };
    write({ image: "${terraform_data.build.output}" }, build);
    expect(await shown()).toContain("+ effect = (known after apply)");
    await terraform.apply();
    expect(await terraform.plan()).toEqual({});
    write({ image: "demo:4" });
    await terraform.apply();
  });

  it("makes no change of its own, also in a state that does not have it yet", async () => {
    const older = (terraform.stateFile() ?? "").replaceAll(/\s*"effect": "[^"]*",/g, "");
    expect(older).toContain('"image": "demo:4"');
    terraform.restoreStateFile(older);
    expect(await terraform.plan()).toEqual({});
    expect(await shown()).toContain("No changes.");
    expect(await shown("-refresh=false")).toContain("No changes.");
    await cluster.close();
    expect(await terraform.plan()).toEqual({});
  });
});
