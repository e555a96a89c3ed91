/** Only the real Terraform shows that a refresh's private state reaches the plan and the apply. */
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

withTerraform("an update that the state has not recorded, by the real terraform", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-unfinished-"));
  let stack: TerraformWorkspace | undefined;
  let cluster: FakeCluster;

  afterAll(async () => {
    await cluster.close();
    stack?.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  it("is judged before its dependants change, and leaves an empty plan when it runs", async () => {
    const bundle = join(folder, "terraform-provider-covey");
    await bundleProvider(bundle);
    cluster = await FakeCluster.make();
    cluster.things = new FakeThings();
    const key = accessKey([await cluster.listen()]);
    stack = new TerraformWorkspace({
      bundle,
      files: [join(folder, "lib")],
      address: providerSource,
    });
    const programOf = (image: string) => ({
      terraform: { required_providers: { covey: { source: providerSource } } },
      resource: {
        covey_service: {
          web: { name: "web", cluster: key, image },
          worker: { name: "worker", cluster: key, image, depends_on: ["covey_service.web"] },
        },
      },
    });
    stack.configure(programOf("app:1"));
    await stack.init();
    await stack.apply();

    stack.configure(programOf("app:2"));
    cluster.services.set("web", { ...cluster.services.get("web"), image: "app:2" });
    cluster.views = [{ phase: "failing", failures: 3 }];
    const failed = await stack.run(["apply", "-auto-approve", "-no-color"]);
    expect(failed.stdout).toContain("an unfinished update goes on");
    expect(failed.stderr).toContain("Service 'web' does not run");
    expect(cluster.services.get("worker")).toMatchObject({ image: "app:1" });

    cluster.views = [{}];
    await stack.apply();
    expect(await stack.plan()).toEqual({});
  });
});
