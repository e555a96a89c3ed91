/** Plays deploys and mishaps on real masters, and writes down in words what the services' scheduler does. */
import { Service } from "../../src/frameworks/services/state/service-state";
import type { Blocked, Hold } from "../../src/frameworks/services/state/hold";
import type { CheckResult } from "../../src/model/node/self-test";
import type { ServiceSpec } from "../../src/model/service";
import type { TaskSpec } from "../../src/model/task/task";
import { sleep } from "../../src/ports/clock";
import type { MasterMessage } from "../../src/ports/master-link";
import { JobsBench } from "../benches/jobs-bench";
import { servicesOf } from "../benches/master-bench";
import { serviceSpec } from "../samples/specs";

const blockedWords: Record<Blocked, string> = {
  launches: "launches",
  "new-version": "the new version",
  kills: "kills",
  "making-room": "kills that make room",
};

export class Narrator {
  private readonly lines: string[] = [];
  /** By id. Ids and versions are hashes, so a task is called by its image and a number. */
  private readonly titles = new Map<string, string>();
  /** By version. */
  private readonly images = new Map<string, string>();
  /** By service: the holds that the text has told last, in words. */
  private readonly told = new Map<string, string>();
  /** Holds may change several times at one moment, and the text tells only the last. */
  private untold: { name: string; words: string; atMs: number } | undefined;
  private readonly failedChecks = new Map<string, CheckResult[]>();
  private sceneMs = 0;

  private constructor(readonly bench: JobsBench) {}

  /** The first two nodes take turns as the master. Call `jest.restoreAllMocks` after the story. */
  static async with(...nodes: string[]): Promise<Narrator> {
    const narrator = new Narrator(await JobsBench.with(...nodes));
    await narrator.begin();
    return narrator;
  }

  get text(): string {
    const withImage = (text: string, [version, image]: [string, string]): string =>
      text.replaceAll(`version ${version}`, image);
    return [...this.images].reduce(withImage, `${this.lines.join("\n")}\n`);
  }

  get services(): ReturnType<typeof servicesOf> {
    return servicesOf(this.bench.control);
  }

  /** Does the deed, lets so much time pass, and notes how each service is then. */
  async scene(title: string, seconds: number, deed: () => unknown): Promise<void> {
    const { bench } = this;
    this.lines.push("", `# ${title}`);
    this.sceneMs = bench.clock.nowMs();
    await deed();
    await bench.pass(seconds * 1000);
    for (const { spec, phase, healthy, updated, rolledBack } of this.services.services()) {
      const wanted = `${spec.image}${rolledBack ? ", after a rollback" : ""}`;
      const ready = `${updated} ready${healthy > updated ? `, and ${healthy - updated} of another version` : ""}`;
      this.note(`=> ${spec.name} (${wanted}) is ${phase}: ${ready}`);
    }
  }

  /** The service's name is the image's. */
  async deploy(image: string, changes: Partial<ServiceSpec>): Promise<void> {
    const spec = serviceSpec(image.replace(/:.*/, ""), { ...changes, image });
    const { version } = await this.bench.settled(this.services.putService(spec));
    this.images.set(version, image);
  }

  /** Ends the oldest task of this image. */
  async end(image: string, exitCode: 0 | 1): Promise<void> {
    const running = this.bench.tasks();
    const [id, title] =
      [...this.titles].find(([id, one]) => one.startsWith(`${image} `) && running.includes(id)) ??
      [];
    if (id === undefined) throw new Error(`no task of ${image} runs:\n${this.text}`);
    this.note(`${title} ${exitCode === 0 ? "succeeds" : "fails"}`);
    await this.bench.end(id, exitCode === 0 ? "TASK_FINISHED" : "TASK_FAILED");
  }

  setBroken(node: string, isBroken: boolean): void {
    const failure = { check: "start", status: "error", message: "it fails" } as const;
    if (isBroken) this.failedChecks.set(node, [failure]);
    else this.failedChecks.delete(node);
    const failedChecks = this.failedChecks.get(node);
    this.bench.agent(node).say({ kind: "health", unhealthy: undefined, failedChecks });
  }

  private async begin(): Promise<void> {
    const { bench } = this;
    bench.askSelfTest = async (node) => {
      await sleep(bench.clock, 700);
      return { node, running: false, checks: this.failedChecks.get(node) ?? [] };
    };
    // Only a later master asks for self-tests.
    await bench.changeMaster();
    for (const agent of bench.agents.values())
      agent.onMessage = (message) => this.hear(message, agent.name);
    const noteHolds = Reflect.get(Service.prototype, "noteHolds");
    const tell = this.takeHolds.bind(this);
    jest.spyOn(Service.prototype, "noteHolds").mockImplementation(function (this: Service, holds) {
      tell(this.spec.name, holds);
      noteHolds.call(this, holds);
    });
  }

  private hear(message: MasterMessage, node: string): void {
    if (message.kind === "launch") this.note(`launch ${this.christen(message.spec)} on ${node}`);
    if (message.kind === "kill")
      this.note(`kill ${this.titles.get(message.taskId)} on ${node}: ${message.reason}`);
  }

  private christen({ id, image }: TaskSpec): string {
    const earlier = [...this.titles.values()].filter((one) => one.startsWith(`${image} `));
    return this.titles.getOrInsert(id, `${image} #${earlier.length + 1}`);
  }

  private takeHolds(name: string, holds: readonly Hold[]): void {
    const atMs = this.bench.clock.nowMs();
    if (this.untold?.name !== name || this.untold.atMs !== atMs) this.tellHolds();
    this.untold = { name, words: holds.map((one) => this.wordsOf(one)).join("; "), atMs };
  }

  private tellHolds(): void {
    if (!this.untold) return;
    const { name, words, atMs } = this.untold;
    this.untold = undefined;
    if (words !== (this.told.get(name) ?? ""))
      this.write(words === "" ? `${name} has no hold` : `hold ${name}: ${words}`, atMs);
    this.told.set(name, words);
  }

  private wordsOf({ reason, blocks, keeps = new Set() }: Hold): string {
    const kept = Array.from(keeps, ({ taskId }) => this.titles.get(taskId)).join(", ");
    const blocked = blocks.map((one) => blockedWords[one]).join(" and ") || "nothing";
    return kept === "" ? `'${reason}' blocks ${blocked}` : `'${reason}' keeps ${kept}`;
  }

  private note(words: string): void {
    this.tellHolds();
    this.write(words, this.bench.clock.nowMs());
  }

  private write(words: string, atMs: number): void {
    const seconds = (atMs - this.sceneMs) / 1000;
    this.lines.push(`${seconds.toFixed(1).padStart(6)} s  ${words}`);
  }
}
