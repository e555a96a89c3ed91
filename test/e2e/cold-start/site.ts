/** Three hosts that all vote, and ways to their containers that go around Covey. */
import { Resolver } from "node:dns/promises";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { Duration, Size } from "@covey/constructs";
import type { CommandResult } from "../../../scripts/command";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { coveyDir } from "../../../scripts/paths";
import { LabCluster } from "../lab-cluster";
import { type Container, containersOf, shellIn } from "../lab-containers";

const diskMib = 24_576;

export const replaceAfter = Duration.seconds(20);

/** The props that the members of all systems get. */
export const members = { form: "directory", replaceAfter } as const;

export class Site extends LabCluster {
  readonly slowCovey = this.covey.with({ deadlineMs: 400_000 });
  constructor() {
    super({ cpus: 8, memory: Size.gibibytes(12), diskMib });
  }

  async start(): Promise<void> {
    await this.up(3, []);
  }

  /** Puts a stand-in image into the lab's registry, and returns its name there. */
  async bring(ensure: (say: () => void) => Promise<string>): Promise<string> {
    const image = await ensure(() => undefined);
    await this.lab.push(image);
    return this.image(image);
  }

  /** Gives a host that is off a new, empty disk. It keeps its address and its SSH key. */
  eraseDisk(name: string): Promise<void> {
    return this.lab.erase(name, name);
  }

  get livingHosts(): LabHost[] {
    return this.lab.livingHosts;
  }

  /** Asks the living nodes' name servers. */
  get dns(): Resolver {
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers(this.livingHosts.map(({ address }) => address));
    return resolver;
  }

  /** Runs a script of `sh` in one container of the service. */
  async shell(service: string, script: string): Promise<string> {
    const [first] = await this.#containers(service);
    if (!first) throw new Error(`no container of '${service}' runs`);
    return shellIn(first, script);
  }

  /** Runs a script of `sh` in each container of the service. */
  async shellInEach(service: string, script: string): Promise<string[]> {
    return Promise.all((await this.#containers(service)).map((one) => shellIn(one, script)));
  }

  /** @throws Error if the run fails */
  async runJob(job: string): Promise<CommandResult> {
    const result = await this.slowCovey.tries("run", job);
    if (result.code === 0) return result;
    throw new Error(`the job '${job}' has failed: ${(result.stdout + result.stderr).slice(-2000)}`);
  }

  /** Appends the cluster's own account and the end of each log to a file, and returns its path. */
  async saveEvidence(name: string, heading: string): Promise<string> {
    const file = join(coveyDir, `${name}-${process.pid}.log`);
    appendFileSync(file, `##### ${heading}\n${await this.evidence()}\n`);
    return file;
  }

  #containers(service: string): Promise<Container[]> {
    return containersOf(this.lab, `${service}.`);
  }
}
