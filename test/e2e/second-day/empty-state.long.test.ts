/**
 * The states that an interrupted Terraform leaves. Each is noticed before anything is planned, and the
 * command from the refusal mends it: local and remote, with a stale lock, for a stack without a
 * cluster of its own, and in a first deploy.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { run } from "../../../scripts/command";
import { coveyCli } from "../../../scripts/covey";
import { projectEnvironment } from "../../../scripts/project-environment";
import { HttpBackend } from "../http-backend";
import { OneNode } from "../one-node";
import { expectDone, TerraformProject } from "../terraform-project";

jest.setTimeout(600_000);

const stateOf = ({ dir }: TerraformProject): string => join(dir, "terraform.tfstate");

async function outputOf(
  { dir, environment }: TerraformProject,
  ...words: string[]
): Promise<string> {
  const cli = coveyCli({ cwd: dir, env: environment, deadlineMs: 400_000 });
  const { stdout, stderr } = await cli.tries(...words);
  return stdout + stderr;
}

/** Runs the one command that the text names. */
function follow(project: TerraformProject, advice: string): Promise<string> {
  const commands = [...advice.matchAll(/'covey (recover-state[^']*)'/g)];
  expect(commands.length === 1 ? "one command" : advice).toBe("one command");
  return outputOf(project, ...(commands[0]?.[1] ?? "").split(" "));
}

async function refusal(project: TerraformProject): Promise<string> {
  const { code, text } = await project.plan();
  expect(code === 1 ? "refused" : text).toBe("refused");
  return text;
}

/** Terraform copies the state to its backup, and truncates it before it writes. */
function interrupt(project: TerraformProject, bytes = 0): void {
  fs.copyFileSync(stateOf(project), `${stateOf(project)}.backup`);
  fs.truncateSync(stateOf(project), bytes);
  fs.writeFileSync(join(project.dir, ".terraform.tfstate.lock.info"), '{"ID":"stale"}');
}

describeWith("docker", dockerProbe, "an empty state", () => {
  const node = new OneNode("empty-state", "10.214.65.11");
  const [project, guest] = [new TerraformProject(), new TerraformProject()];
  const backend = new HttpBackend();
  const inCluster = { cluster: "${covey_cluster.c.access_key}", depends_on: ["covey_node.n1"] };
  const write = (roles: readonly string[], more?: Record<string, unknown>): void =>
    project.write(
      {
        terraform_data: { server: { input: "one" } },
        covey_cluster: { c: node.cluster() },
        covey_node: { n1: node.node({ depends_on: ["terraform_data.server"] }) },
        covey_role: Object.fromEntries(roles.map((name) => [name, { ...inCluster, name }])),
      },
      more,
    );
  afterAll(async () => {
    await project.destroy("-lock=false");
    backend.server.close();
    for (const one of [project, guest, node]) one.remove();
  });

  it("comes back with another provider's resource, and with what the edit has removed", async () => {
    write(["kept", "removed"]);
    expectDone(await project.init());
    expectDone(await project.apply());
    write(["kept", "added"]);
    interrupt(project);
    for (const command of ["status", "doctor"])
      expect(await outputOf(project, command)).toContain("run 'covey recover-state'");
    const verdict = await follow(project, await refusal(project));
    expect(verdict.match(/^ {2}\w+ \S+$/gm) ?? verdict).toEqual([
      "  create covey_role.added",
      "  delete covey_role.removed",
    ]);
    expectDone(await project.apply());
  });

  it("comes back if it is cut off", async () => {
    interrupt(project, 1000);
    expect(await follow(project, await outputOf(project, "status"))).toContain("the plan is empty");
  });

  it("comes back for a stack that deploys to the cluster of another", async () => {
    await node.covey("principals", "set", "ann", "--may", "launch=services", "--may", "read=/");
    guest.environment["COVEY_ACCESS_KEY"] = (await node.covey("principals", "key", "ann")).trim();
    const web = node.service({ cluster: node.name, depends_on: [], instances: 0 });
    guest.write({ covey_service: { web } });
    expectDone(await guest.init());
    expectDone(await guest.apply());
    interrupt(guest);
    expect(await outputOf(guest, "status")).toContain("run 'covey recover-state'");
    expect(await follow(guest, await refusal(guest))).toContain("the plan is empty");
    expectDone(await guest.destroy());
    expect((await guest.plan()).code).toBe(2);
  });

  it("comes back in a remote backend, after the printed command has removed an unknown holder's lock", async () => {
    const providers = { covey: { source: "covey/covey" } };
    const http = await backend.settings();
    write(["kept", "added"], { terraform: { required_providers: providers, backend: { http } } });
    expectDone(await project.terraform("init", "-force-copy"));
    const { resources, ...rest } = JSON.parse(backend.state) as { resources: { type: string }[] };
    const others = resources.filter(({ type }) => type === "terraform_data");
    backend.state = JSON.stringify({ ...rest, resources: others });
    const advice = await refusal(project);
    backend.lock = JSON.stringify({ ID: "left-behind" });
    const [, unlock = ""] =
      /'(\S+ -chdir=.* left-behind)'/.exec(await follow(project, advice)) ?? [];
    await run("sh", ["-c", unlock], { env: projectEnvironment() });
    expect(await follow(project, await outputOf(project, "status"))).toContain("the plan is empty");
  });

  it("is no obstacle after a destroy", async () => {
    expectDone(await project.destroy());
    expect((await project.plan()).code).toBe(2);
  });
});

describeWith("docker", dockerProbe, "the empty state of a first deploy", () => {
  const node = new OneNode("first-deploy", "10.214.66.11");
  const project = new TerraformProject();
  const voters = { n1: node.address, n2: "10.214.67.11", n3: "10.214.68.11" };
  const further = (name: string) => node.node({ name, data_dir: join(node.folder, name) });
  const nodes = Object.keys(voters).map((name) => `covey_node.${name}`);
  const cluster = "${covey_cluster.c.access_key}";
  afterAll(async () => {
    await project.destroy();
    for (const one of [project, node]) one.remove();
  });

  it("comes back while one of three voters is installed, and the next deploy finishes", async () => {
    project.write({
      covey_cluster: { c: node.cluster({ voters }) },
      covey_node: { n1: node.node(), n2: further("n2"), n3: further("n3") },
      covey_role: { web: { cluster, name: "web", depends_on: nodes } },
    });
    expectDone(await project.init());
    expectDone(await project.apply("-target=covey_node.n1"));
    fs.truncateSync(stateOf(project));
    fs.rmSync(`${stateOf(project)}.backup`, { force: true });
    expect(await follow(project, await refusal(project))).toContain("2 of the program's 5");
    expectDone(await project.apply());
    expectDone(await project.plan());
  });
});
