/** Runs the projects by Docker Compose inside a lab's host, so that no port opens on this machine. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { fromCondaForge } from "../../../scripts/program-checks/tools";
import type { Config } from "../compose-agrees/real-compose";
import { docker } from "./host-docker";
import type { Labels, Side } from "./observe";
import { type Project, projectsFolder } from "./projects";

/** This version speaks to Docker 20.10 too, and builds without the plugin buildx. */
const version = "2.29.7";
const program = "/tmp/docker-compose";
const folder = "/tmp/projects";
const forOldDocker = "before-docker-26.yaml";

export class ComposeSide implements Side {
  readonly hosts: readonly LabHost[];
  #isOld = false;

  constructor(readonly host: LabHost) {
    this.hosts = [host];
  }

  async install(): Promise<void> {
    await run("cp", [await fromCondaForge("docker-compose", version), this.#fromOutside(program)]);
    await run("cp", ["-R", projectsFolder, this.#fromOutside(folder)]);
    this.#isOld =
      Number.parseInt(await docker(this.host, "version", "-f", "{{.Server.Version}}")) < 26;
  }

  /** Copies the projects with all that their containers have written, and with its owners. */
  async copyProjects(to: string): Promise<void> {
    await run("cp", ["-a", this.#fromOutside(folder), to]);
  }

  async config(project: Project): Promise<Config> {
    return JSON.parse(await this.#compose(project, "config", "--format", "json")) as Config;
  }

  async whileUp<T>(project: Project, use: () => Promise<T>): Promise<T> {
    try {
      await this.#compose(project, "up", "--detach");
      return await use();
    } finally {
      await this.#compose(project, "down");
    }
  }

  runs(labels: Labels, { name }: Project, service: string): boolean {
    return (
      labels["com.docker.compose.project"] === name &&
      labels["com.docker.compose.service"] === service
    );
  }

  recreate(project: Project): Promise<string> {
    const services = Object.keys(project.listens);
    return this.#compose(project, "up", "--detach", "--force-recreate", "--no-deps", ...services);
  }

  #compose({ name }: Project, ...words: string[]): Promise<string> {
    const needsHelp = this.#isOld && existsSync(join(projectsFolder, name, forOldDocker));
    const files = ["compose.yaml", ...(needsHelp ? [forOldDocker] : [])];
    const options = files.map((file) => `--file=${folder}/${name}/${file}`);
    const [enter, ...rest] = this.host.enterCommand([program, ...options, ...words]);
    return run(enter, rest, {
      env: { PATH: process.env["PATH"], HOME: "/tmp" },
      deadlineMs: 300_000,
    });
  }

  #fromOutside(path: string): string {
    return `/proc/${String(this.host.processes.first())}/root${path}`;
  }
}
