/**
 * A lost state without cdktf: a local node and a node in a container, many resources, those of other
 * providers, and a recovery file from before new secrets.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { useNodeImage } from "../../../provider/test/connection/node-image";
import { coveyCli } from "../../../scripts/covey";
import { DockerCluster } from "../docker-cluster";
import { OneNode } from "../one-node";
import { expectDone, TerraformProject } from "../terraform-project";

jest.setTimeout(400_000);

const stateOf = ({ dir }: TerraformProject): string => join(dir, "terraform.tfstate");

/** Keeps a copy for `destroy`. */
function loseState(project: TerraformProject): void {
  fs.renameSync(stateOf(project), join(project.dir, "lost"));
}

async function destroy(project: TerraformProject): Promise<void> {
  if (fs.existsSync(join(project.dir, "lost")))
    fs.renameSync(join(project.dir, "lost"), stateOf(project));
  expectDone(await project.destroy());
  expect(fs.readdirSync(project.dir).filter((name) => name.includes("recovery"))).toEqual([]);
  project.remove();
}

async function recover({ dir }: TerraformProject, ...words: string[]): Promise<string> {
  const covey = coveyCli({ cwd: dir, deadlineMs: 240_000 });
  const { stdout, stderr } = await covey.tries("recover-state", ...words);
  return stdout + stderr;
}

describeWith("docker", dockerProbe, "the lost state of a node in a container", () => {
  const cluster = new DockerCluster("lost-docker", "10.214.63", ["n1"]);
  const { project } = cluster;
  const image = useNodeImage();
  afterAll(() => destroy(project));

  it("comes back after two deploys without it, which harm neither node nor recovery file", async () => {
    cluster.write({ web: cluster.service() }, { image: image() });
    expectDone(await project.init());
    expectDone(await project.apply());
    const running = () => Promise.all([cluster.identity("n1"), cluster.tasks("n1")]);
    const before = await running();
    loseState(project);
    expect((await project.apply()).text).toContain("'covey recover-state'");
    expect((await project.apply()).text).toContain("'covey recover-state'");
    expect(await recover(project)).toContain("the plan is empty");
    expectDone(await project.plan());
    expect(await running()).toEqual(before);
  });
});

describeWith("docker", dockerProbe, "the lost state of a local node", () => {
  const node = new OneNode("lost-local", "10.214.64.11");
  const project = new TerraformProject();
  const old = join(project.dir, "old copy");
  const inCluster = { cluster: "${covey_cluster.c.access_key}", depends_on: ["covey_node.n1"] };
  const write = (secrets_version: number, more: object = {}): void =>
    project.write({
      covey_cluster: { c: node.cluster({ secrets_version }) },
      covey_node: { n1: node.node() },
      covey_framework: { spark: { ...inCluster, name: "spark", roles: ["spark"] } },
      covey_role: { many: { ...inCluster, count: 150, name: "team-${count.index}" } },
      covey_service: {
        web: node.service({ secrets: { token: "${covey_framework.spark.token}" } }),
      },
      ...more,
    });
  afterAll(() => destroy(project).finally(() => node.remove()));

  it("needs the new recovery file after new secrets, and says so", async () => {
    write(1);
    expectDone(await project.init());
    expectDone(await project.apply());
    fs.copyFileSync(join(project.dir, "terraform.lost-local.tfstate.recovery"), old);
    write(2);
    expect((await project.apply()).text).toContain("The recovery file has changed");
    const state = fs.readFileSync(stateOf(project), "utf8");
    expect(await recover(project, old)).toContain("a state exists");
    expect(fs.readFileSync(stateOf(project), "utf8")).toBe(state);
    loseState(project);
    expect(await recover(project, old)).toContain("If a newer recovery file");
    write(1);
    expect(await recover(project, old)).toContain("does not answer to these keys");
  });

  it("creates nothing of another provider, and names what is left to import", async () => {
    const terraform_data = { server: { input: "one" } };
    const n1 = node.node({ depends_on: ["terraform_data.server"] });
    write(2, { terraform_data, covey_node: { n1 } });
    expect(await recover(project)).toMatch(/terraform import.*\n +create terraform_data.server/);
    write(2, { terraform_data });
    expect(await recover(project)).toContain("154 of the program's 155 resources");
    write(2);
    expectDone(await project.plan());
  });
});
