import { join } from "node:path";
import { run } from "../../../scripts/command";
import { projectEnvironment } from "../../../scripts/project-environment";
import { type Outcome, TerraformProject } from "../terraform-project";

/** A program of this folder with its one stack, in a checkout that has the folder `app`. */
export class Stack {
  readonly terraform: TerraformProject;

  constructor(
    readonly checkout: string,
    private readonly program: string,
    name: string,
    variables: Readonly<Record<string, string>>,
  ) {
    this.terraform = new TerraformProject([], join(checkout, "cdktf.out/stacks", name));
    this.terraform.deadlineMs = 900_000;
    Object.assign(this.terraform.environment, variables);
  }

  async synthesize(): Promise<void> {
    const env = { ...projectEnvironment(), ...this.terraform.environment };
    await run("tsx", [join(__dirname, this.program)], {
      cwd: this.checkout,
      env,
      deadlineMs: 240_000,
    });
    await this.terraform.use();
  }

  async deploy(): Promise<Outcome> {
    await this.synthesize();
    return this.terraform.apply();
  }
}
