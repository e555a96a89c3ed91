/**
 * Production and staging deploy one folder to one cluster, by the real Terraform. Staging is refused
 * until it has its own names, and production goes on after a killed deploy and after a move.
 */
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeWith } from "../../agent/test/needs";
import { missingForLab } from "../../scripts/lab/lab-programs";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone, TerraformProject } from "./terraform-project";

const slowMs = 600_000;

describeWith("a lab", missingForLab, "two stacks in one cluster", () => {
  const cluster = new LabCluster();
  const projects = [
    new TerraformProject(),
    new TerraformProject(),
    new TerraformProject(),
  ] as const;
  const [production, staging, moved] = projects;
  const covey = cluster.covey.with({ flags: ["--wait", "90", "--timeout", "30"] });
  const stateOf = ({ dir }: TerraformProject): string => join(dir, "terraform.tfstate");
  const imageOf = async (name: string): Promise<string | undefined> =>
    (await covey.json("services")).find(({ spec }) => spec.name === name)?.spec.image;

  function write(project: TerraformProject, name: string, release: number): void {
    const place = { cluster: "lab", name };
    const image = "${covey_image.app.reference}";
    mkdirSync(join(project.dir, "app"), { recursive: true });
    writeFileSync(join(project.dir, "app/Dockerfile"), `FROM ${demoImage}\nENV R=${release}\n`);
    project.write({
      covey_image: { app: { ...place, folder: "app" } },
      covey_service: { app: { ...place, image } },
      covey_job: { app: { ...place, image } },
      covey_volume: { app: { ...place, size_mib: 64, without_backup: true } },
      covey_role: { app: { ...place, name: `eng/${name}` } },
    });
  }

  beforeAll(async () => {
    await cluster.up(1, []);
    expectDone(await cluster.deploy(() => undefined));
    await covey("principals", "set", "ops", "--may", "operate=/");
    const key = await covey("principals", "key", "ops");
    for (const project of projects) {
      project.environment["COVEY_ACCESS_KEY"] = key;
      write(project, "app", 1);
      await project.use();
    }
  }, slowMs);

  afterAll(async () => {
    for (const project of projects) project.remove();
    await cluster.down();
  }, slowMs);

  it(
    "the next deploy takes up what a killed one has created",
    async () => {
      expectDone(await production.apply("-target=covey_role.app"));
      const before = readFileSync(stateOf(production));
      const deploy = production.start("apply", "-auto-approve");
      await waitFor({ what: "the service", deadlineMs: slowMs / 2 }, () => imageOf("app"));
      deploy.interrupt("SIGKILL");
      await deploy.ended;
      // As with a remote backend, which gets the state only now and then.
      writeFileSync(stateOf(production), before);
      expectDone(await production.apply());
      expectDone(await production.plan());
    },
    slowMs,
  );

  it(
    "staging is refused in its plan, and deploys under its own names",
    async () => {
      const own = await imageOf("app");
      const { code, text } = await staging.plan();
      expect([code, text]).toEqual([1, expect.stringMatching(/belongs to stack.*another name/)]);
      expect(text).not.toContain("recover-state");
      write(staging, "staging", 2);
      expectDone(await staging.apply());
      rmSync(join(production.dir, "app"), { recursive: true });
      expectDone(await production.plan());
      expectDone(await staging.destroy());
      expect(await imageOf("app")).toBe(own);
    },
    slowMs,
  );

  it(
    "a state that has moved keeps its things, and can replace and destroy them",
    async () => {
      copyFileSync(stateOf(production), stateOf(moved));
      expectDone(await moved.plan());
      expectDone(await moved.apply("-replace=covey_job.app"));
      expectDone(await moved.destroy());
      expect(await imageOf("app")).toBeUndefined();
    },
    slowMs,
  );
});
