/**
 * Releases of three services that share one migration. A seed decides in which order and how far
 * apart the services are put, whether the migration fails, and when a deploy or the master is lost.
 */
import { JobsBench } from "../benches/jobs-bench";
import { servicesOf } from "../benches/master-bench";
import { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";
import { SeedFailure, seeds } from "./seeds";

jest.setTimeout(300_000);

const names = ["web", "worker", "mailer"];

class Team {
  /** The image of each migration that has succeeded. */
  readonly migrated: string[] = [];
  failures = 0;
  private readonly rollback: boolean;
  /** The images of the releases that have succeeded. */
  private readonly released: string[] = [];

  constructor(
    private readonly bench: JobsBench,
    private readonly random: SeededRandom,
  ) {
    this.rollback = random.chance(0.5);
  }

  /** Deploys again until all services run this image. */
  async release(image: string): Promise<void> {
    await this.bench.put({ name: "migrate", image, overlap: this.random.pick(["skip", "allow"]) });
    for (let deploys = 1; !(await this.deploy(image, deploys < 4)); deploys++)
      if (deploys === 4) throw new Error(`a deploy of ${image} without a mishap has not succeeded`);
    this.released.push(image);
  }

  private async deploy(image: string, hasMishaps: boolean): Promise<boolean> {
    const { bench, random } = this;
    const order = names.map((name) => ({ name, key: random.next() })).sort((a, b) => a.key - b.key);
    for (const { name } of order) {
      const spec = serviceSpec(name, { image, instances: 1, beforeUpdate: "migrate" });
      await bench.settled(
        servicesOf(bench.control).putService({ ...spec, rollback: this.rollback }),
      );
      // Without a wait, Terraform puts them at the same time. With a long one, as by dependsOn.
      await this.wait(random.pick([0, 0, 2, 12]), hasMishaps);
      if (hasMishaps && random.chance(0.15)) return false;
    }
    await this.wait(40, hasMishaps);
    return servicesOf(bench.control)
      .services()
      .every(({ spec, phase }) => spec.image === image && phase === "running");
  }

  private async wait(turns: number, hasMishaps: boolean): Promise<void> {
    const { bench, random } = this;
    for (let turn = 0; turn < turns; turn++) {
      if (hasMishaps && random.chance(0.04)) await bench.changeMaster(random.pick([0, 7_200_000]));
      await bench.pass(random.integer(20, 700));
      const [run, ...others] = this.running().filter(({ id }) => id.startsWith("migrate."));
      expect(others).toEqual([]);
      this.expectNoOlderRelease();
      for (const { id, image } of this.running())
        if (id !== run?.id) expect(this.migrated).toContain(image);
      if (!run || random.chance(0.6)) continue;
      const fails = hasMishaps && random.chance(0.3);
      if (fails) this.failures++;
      else this.migrated.push(run.image);
      await bench.end(run.id, fails ? "TASK_FAILED" : "TASK_FINISHED");
    }
  }

  /** A rollback goes back one release, and no further. */
  private expectNoOlderRelease(): void {
    for (const { spec } of servicesOf(this.bench.control).services())
      expect(this.released.slice(0, -1)).not.toContain(spec.image);
  }

  private running(): { readonly id: string; readonly image: string }[] {
    const tasks = [...this.bench.agents.values()].flatMap((agent) => [...agent.tasks.values()]);
    return tasks.filter(({ status }) => status.state === "TASK_RUNNING").map(({ spec }) => spec);
  }
}

test("a shared job succeeds once for a release, alone, and before any of its services starts", async () => {
  let failures = 0;
  for (const seed of seeds(25, [33])) {
    const team = new Team(await JobsBench.with("n1", "n2", "n3"), new SeededRandom(seed));
    const images = ["app:1", "app:2", "app:3"];
    try {
      for (const image of images) await team.release(image);
      expect(team.migrated).toEqual(images);
    } catch (error) {
      throw new SeedFailure(seed, error);
    }
    failures += team.failures;
  }
  if (process.env["COVEY_SEED"] === undefined) expect(failures).toBeGreaterThan(0);
});
