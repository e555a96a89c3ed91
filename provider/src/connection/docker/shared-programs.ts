import { InstallError } from "../install-error";
import type { NodeName } from "../network/node-network";
import type { Shell, ShellResult } from "../shell/shell";
import scripts from "./generated.json";
import { machinePaths } from "./machine-names";
import { nodesWithVolume } from "./machine";
import type { OuterEngine } from "./outer-engine";

const deadlineMs = 30_000;
const root = machinePaths.programs;

/**
 * The programs on the volume that a cluster's nodes on one engine share, and which node uses which.
 */
export class SharedPrograms {
  constructor(
    private readonly engine: OuterEngine,
    private readonly name: NodeName,
    private readonly shell: Shell,
  ) {}

  /** Path of the program with this SHA-256. */
  pathOf(hash: string, file: string): string {
    return `${root}/sha256/${hash}/${file}`;
  }

  /**
   * Records that the node uses the program, so that nobody removes it. Call this before checking
   * whether the program is there.
   */
  async hold(link: string, program: string): Promise<void> {
    await this.#run(`hold ${program}`, ["hold", this.name.node, link, program]);
  }

  /** Removes a node's link, and programs that no node uses afterwards. */
  async release(link: string): Promise<void> {
    const step = `remove ${link}`;
    const { stdout } = await this.#run(step, ["release", this.name.node, link]);
    const holders = stdout.toString().split("\n").slice(0, -1);
    // Listed after the holders: a node has its volume before it holds a program, so a new node
    // never looks like a removed one.
    const present = await nodesWithVolume(this.engine, this.name.cluster);
    const gone = holders.filter((node) => !present.includes(node));
    await this.#run("remove unused programs", ["sweep", ...gone]);
  }

  async #run(step: string, args: readonly string[]): Promise<ShellResult> {
    const script = scripts["shared-programs"];
    const result = await this.shell.run(script, [root, ...args], { step, deadlineMs });
    if (result.code === 0) return result;
    const why = result.stderr.trim() || `it ended with code ${result.code}`;
    throw new InstallError(step, `${step} on ${this.shell.description}: ${why}`);
  }
}
