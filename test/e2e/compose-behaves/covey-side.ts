/** Imports the projects into one program, and deploys it as a user would. */
import { existsSync, mkdirSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CommandFailed, run } from "../../../scripts/command";
import { type Covey, coveyCli } from "../../../scripts/covey";
import type { Lab } from "../../../scripts/lab/lab";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { repository } from "../../../scripts/paths";
import { projectEnvironment } from "../../../scripts/project-environment";
import { settled } from "../../../scripts/settled";
import { type Outcome, TerraformProject } from "../terraform-project";
import { dockerHostOf } from "./host-docker";
import type { Labels, Side } from "./observe";
import type { Project } from "./projects";

export class CoveySide implements Side {
  readonly hosts: readonly LabHost[];
  readonly covey: Covey;
  private readonly terraform: TerraformProject;
  readonly #summaries = new Map<string, string>();
  readonly #env: Readonly<Record<string, string>>;
  #refused: Readonly<Record<string, string>> = {};

  /**
   * @param old the host that ran Compose. Its Docker is the user's, and all other hosts become nodes.
   * @param folder of the program, with the projects in projects/
   */
  constructor(
    private readonly lab: Lab,
    old: LabHost,
    private readonly folder: string,
    private readonly hasNetwork: boolean,
  ) {
    this.hosts = lab.hosts.filter(({ name }) => name !== old.name);
    this.#env = { DOCKER_HOST: dockerHostOf(old) };
    this.covey = coveyCli({ cwd: folder, env: this.#env, deadlineMs: 300_000 });
    this.terraform = new TerraformProject([], join(folder, "cdktf.out/stacks/lab"));
    this.terraform.deadlineMs = 1_200_000;
    // The stack's folder is too long for the path of the provider's socket.
    Object.assign(this.terraform.environment, this.#env, { TMPDIR: folder });
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(join(repository, "constructs"), join(folder, "node_modules/covey"));
  }

  /** Returns all that the import prints. */
  async import({ name }: Project): Promise<string> {
    const result = await this.covey.tries(
      "import",
      "compose",
      "--save-secrets",
      this.hasNetwork ? "--network" : "--no-network",
      `projects/${name}/compose.yaml`,
    );
    if (result.code !== 0) throw new CommandFailed("covey import compose", result);
    writeFileSync(join(this.folder, `${name}.ts`), result.stdout);
    this.#summaries.set(name, result.stderr);
    // The next import would not overwrite this file.
    const secrets = join(this.folder, "secrets.auto.tfvars.json");
    if (existsSync(secrets)) renameSync(secrets, this.#secretsOf(name));
    return result.stdout + result.stderr;
  }

  /** @throws Error if the project is not part of the deploy */
  summaryOf({ name }: Project): string {
    const summary = this.#summaries.get(name);
    const refusal = this.#refused[name];
    if (summary === undefined) throw new Error(`the import of ${name} has failed`);
    if (refusal !== undefined) throw new Error(`synthesis refuses ${name}: ${refusal}`);
    return summary;
  }

  async deploy(): Promise<Outcome> {
    const { keyFile, hosts: all } = this.lab.state;
    const hosts = all.filter(({ name }) => this.hosts.some((one) => one.name === name));
    const names = [...this.#summaries.keys()];
    const words = [
      join(__dirname, "cluster-program.ts"),
      this.folder,
      JSON.stringify({ keyFile, hosts, hasNetwork: this.hasNetwork }),
      ...names,
    ];
    const said = await run("node", ["--import", "tsx", ...words], {
      cwd: repository,
      deadlineMs: 300_000,
    });
    this.#refused = JSON.parse(said) as Record<string, string>;
    await this.terraform.use();
    const secrets = names.map((name) => this.#secretsOf(name)).filter(existsSync);
    return this.terraform.apply(...secrets.map((file) => `-var-file=${file}`));
  }

  /** Pastes the summary's commands into a shell. */
  async bringData(project: Project): Promise<void> {
    const env = { ...projectEnvironment(), ...this.#env };
    for (const [command] of this.summaryOf(project).matchAll(/covey volumes import .*$/gm))
      await run("sh", ["-c", command], { cwd: this.folder, env, deadlineMs: 300_000 });
  }

  runs(labels: Labels, project: Project, service: string): boolean {
    return labels["covey.task"]?.split(".")[0] === nameOf(project, service);
  }

  recreate(project: Project): Promise<unknown> {
    return settled(
      Object.keys(project.listens).map((one) => this.covey("restart", nameOf(project, one))),
    );
  }

  #secretsOf(name: string): string {
    return join(this.folder, `${name}.auto.tfvars.json`);
  }
}

function nameOf({ name }: Project, service: string): string {
  const label = service.replaceAll("_", "-");
  return `${label}-`.startsWith(`${name}-`) ? label : `${name}-${label}`;
}
