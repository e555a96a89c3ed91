/** The promise to survive a server in real plans and applies, on three nodes of this machine. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, type ClusterProps, Host, type ServiceProps, Size } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { coveyCli } from "../../scripts/covey";
import { demoImage } from "../../scripts/paths";
import { expectDone, TerraformProject } from "./terraform-project";

jest.setTimeout(300_000);

describeWith("docker", dockerProbe, "three nodes of 128 MiB", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-e2e-survival-"));
  const project = new TerraformProject();
  const covey = coveyCli({ env: { COVEY_CONFIG: join(folder, "n1/agent.json") } });
  /** No node has room for a second instance. */
  const large = { memory: Size.mebibytes(80) };

  function write(props: Partial<ClusterProps>, web: Partial<ServiceProps> = {}): void {
    const stack = new TerraformStack(new App({ outdir: join(folder, "out") }), "survival");
    const cluster = new Cluster(stack, "survival", { voters: 3, ...props });
    for (const end of [1, 2, 3])
      cluster.addNode(`n${end}`, Host.local({ address: `127.78.107.${end}` }), {
        dataDir: join(folder, `n${end}`),
        resources: { cpus: 1, memory: "128MiB" },
      });
    const sleeper = { image: demoImage, command: ["busybox", "sleep", "1d"], killGraceMs: 100 };
    cluster.addService("web", { ...sleeper, instances: 3, memory: Size.mebibytes(16), ...web });
    project.write(
      (JSON.parse(Testing.synth(stack)) as { resource: Record<string, unknown> }).resource,
    );
  }

  /** Terraform wraps its lines. */
  const flat = ({ text }: { readonly text: string }): string => text.replaceAll(/[\s│]+/g, " ");

  afterAll(async () => {
    await project.destroy();
    project.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  test("a first deploy with survives: 1 keeps the promise, and its next plan is empty", async () => {
    write({ survives: 1 });
    expectDone(await project.init());
    const first = await project.apply();
    expectDone(first);
    expect(flat(first)).not.toContain("would not survive");
    expectDone(await project.plan());
    expect(await covey("what-if", "n2")).toMatch(/the cluster survives[^]*service web +stays up/);
  });

  test("the plan refuses instances that would not fit, until they are excused", async () => {
    write({ survives: 1 }, large);
    expect(flat(await project.plan())).toMatch(
      /has 'survives: 1', but would not survive one server.*To mend it, add a node with/,
    );
    write({ survives: 1 }, { ...large, survives: false });
    expectDone(await project.apply());
  });

  test("without survives, the deploy warns at its end", async () => {
    write({}, large);
    const deployed = await project.apply();
    expectDone(deployed);
    expect(flat(deployed)).toContain("would not survive one server, because of service 'web'");
  });
});
