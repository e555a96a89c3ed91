import { jobSchema, toJobSpec, type JobInput, type RunView } from "../../src/contract/index";
import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import type { Master } from "../../src/master/master";
import type { TaskState } from "../../src/model/task/task";
import type { MasterControl } from "../../src/ports/control";
import { nodeInfo, taskStatus } from "../samples/specs";
import { MasterBench } from "./master-bench";

/** Jobs on real masters with agents in memory. Tasks run until the test ends them. */
export class JobsBench extends MasterBench {
  private acting: Master;
  private term = 1;
  private ended = 0;

  private constructor(nodes: readonly string[]) {
    super(...nodes);
    this.acting = this.master("n1");
  }

  static async with(...nodes: string[]): Promise<JobsBench> {
    const bench = new JobsBench(nodes);
    await bench.begin();
    return bench;
  }

  get control(): MasterControl {
    return this.acting.control;
  }

  get masterAddress(): string {
    return nodeInfo(this.term % 2 === 0 ? "n2" : "n1").address;
  }

  get jobs(): JobsCommands {
    return this.control.commandsOf(jobsFramework);
  }

  /** The mesh has lost the node. Its tasks go on. */
  async lose(node: string, forMs = 60_000): Promise<void> {
    this.agent(node).cut();
    this.turn(this.acting, node, "dead");
    await this.pass(forMs);
  }

  async find(node: string): Promise<void> {
    this.turn(this.acting, node, "alive");
    this.agent(node).attach(this.masterAddress);
    await this.pass(1000);
  }

  async put(job: JobInput): Promise<void> {
    const spec = toJobSpec(jobSchema.parse(job), (_, value) => `digest of ${value}`);
    await this.settled(this.jobs.putJob(spec), 1000);
  }

  /**
   * The present master stops without a word, and another node follows.
   * @param early runs before the agents have reported to the new master
   */
  async changeMaster(awayMs = 0, early?: () => Promise<unknown>): Promise<void> {
    this.acting.stop("killed");
    await this.clock.advanceSettled(awayMs);
    this.term++;
    this.acting = this.master(this.term % 2 === 0 ? "n2" : "n1");
    await this.begin(early);
  }

  nodesOf(task: string): string[] {
    return [...this.agents.values()].flatMap(({ name, tasks }) => (tasks.has(task) ? name : []));
  }

  async pass(ms: number): Promise<void> {
    await this.clock.advanceSettled(ms);
  }

  /** Ends a task that runs, as its agent reports it until somebody acknowledges. */
  async end(taskId: string, state: TaskState = "TASK_FINISHED", message = ""): Promise<void> {
    const agent = [...this.agents.values()].find(({ tasks }) => tasks.has(taskId));
    const task = agent?.tasks.get(taskId);
    if (!agent || !task) throw new Error(`no task ${taskId} runs: ${this.tasks().join(", ")}`);
    const uuid = `${++this.ended}`.padStart(32, "e");
    const exitCode = state === "TASK_FINISHED" ? 0 : 1;
    const status = taskStatus(taskId, agent.name, state, { uuid, exitCode, message });
    agent.tasks.set(taskId, { ...task, status });
    agent.say({ kind: "status", spec: task.spec, status });
    await this.pass(100);
    const isHeard = agent.heard.some((one) => one.kind === "acknowledge" && one.uuid === uuid);
    if (isHeard) agent.tasks.delete(taskId);
  }

  /** `RUN STATE` of each run, newest first. */
  async runs(job: string): Promise<string[]> {
    const runs: RunView[] = await this.settled(this.jobs.runs(job));
    return runs.map(({ id, state }) => `${id} ${state}`);
  }

  private async begin(early?: () => Promise<unknown>): Promise<void> {
    this.acting.start(this.term);
    if (early) await early();
    this.attachAll(this.term % 2 === 0 ? "n2" : "n1");
    await this.pass(200);
  }
}
