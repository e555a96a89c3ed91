/** The cold start that every system must survive. `COVEY_SEED` chooses the outages. */
import { loadavg } from "node:os";
import { errorMessage } from "../../../agent/src/model/error-message";
import { consulVoters } from "../../../scripts/lab/consul-voters";
import { settled } from "../../../scripts/settled";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import type { Driver } from "./driver";
import { type Outage, outagesOf, titleOf } from "./outages";
import { Site } from "./site";

const { COVEY_SEED: seed = "1" } = process.env;
const servesWithinMs = 180_000;
/** The story waits longer than the promise, so that it can tell a slow system from a stuck one. */
const patience = { deadlineMs: 420_000, everyMs: 3000 };

export const stepWithinMs = 1_800_000;

type Step = readonly [title: string, expectDone: () => Promise<void>];

interface ColdStart {
  /** Each is a test, and they run in this order. */
  readonly steps: readonly Step[];
  readonly end: () => Promise<void>;
}

/** The systems of one lab go through the outages together. */
export function coldStartOf(driversOf: (site: Site) => readonly Driver[]): ColdStart {
  const site = new Site();
  const story = new Story(site, driversOf(site));
  const step = (title: string, body: () => Promise<void>): Step => [title, () => story.step(body)];
  const wasInTime = (): Promise<void> => {
    expect(story.slowSystems()).toEqual([]);
    return Promise.resolve();
  };
  const steps = outagesOf(seed).flatMap((outage): Step[] => [
    step(`reads and writes on two hosts after ${titleOf(outage)}`, () => story.bootTwo(outage)),
    step(`has all copies again with the ${outage.lateDisk} disk`, () => story.bootThird(outage)),
    [`has served within 3 minutes of the boot after the ${outage.way}`, wasInTime],
  ]);
  const first = step("is deployed, and has all copies of its first data", () => story.begin());
  return { steps: [first, ...steps], end: () => story.end() };
}

class Story {
  /** The batches that each system has confirmed. */
  readonly #confirmed: ReadonlyMap<Driver, number[]>;
  readonly #servedAfter = new Map<Driver, Measured>();
  #lastBatch = 0;
  #isWhole = false;

  constructor(
    private readonly site: Site,
    private readonly drivers: readonly Driver[],
  ) {
    this.#confirmed = new Map(drivers.map((driver) => [driver, []]));
  }

  async begin(): Promise<void> {
    await this.site.start();
    for (const driver of this.drivers) await driver.prepare();
    await this.#deploy();
    // These forms do without any one host, and only a form that does not may say so.
    expect(await this.site.covey("status")).not.toContain("NEEDS");
    await this.#serve("serves after the deploy");
    await this.#expectWhole();
  }

  async bootTwo(outage: Outage): Promise<void> {
    this.#servedAfter.clear();
    if (!this.#isWhole) throw new Error("the cluster is not whole after the step before");
    this.#isWhole = false;
    say(titleOf(outage));
    await this.#switchOff(outage);
    const [first = "", second = ""] = outage.bootOrder;
    await this.site.lab.boot(first);
    await settled([
      this.#serve("serves on two hosts", this.#servedAfter),
      this.site.lab.boot(second),
    ]);
  }

  async bootThird({ late, lateDisk }: Outage): Promise<void> {
    const { site } = this;
    if (site.livingHosts.length !== 2) throw new Error("the step before has not booted two hosts");
    await this.#awaitReplaceAfter(late);
    if (lateDisk === "empty") await site.eraseDisk(late);
    await site.lab.boot(late);
    if (lateDisk === "empty") await this.#deploy();
    await this.#expectWhole();
    await this.#serve("serves on three hosts");
    await this.#expectWhole();
    const volumes = await this.site.slowCovey.json("volumes");
    expect(volumes.flatMap(({ members }) => members.flatMap((one) => one.oldCopies))).toEqual([]);
  }

  slowSystems(): string[] {
    return this.drivers.flatMap((driver) => {
      const time = this.#servedAfter.get(driver);
      if (time && time.ms <= servesWithinMs) return [];
      return [`${driver.name}: ${time ? textOf(time) : "it has not served"}`];
    });
  }

  /** Saves the evidence of a step that fails, because the lab is removed afterwards. */
  async step(body: () => Promise<void>): Promise<void> {
    await body().catch(async (error: unknown) => {
      const heading = expect.getState().currentTestName ?? "";
      say(`failed: ${heading}: ${errorMessage(error)}`);
      const file = await this.site.saveEvidence("cold-start", heading).catch(errorMessage);
      say(`the logs of COVEY_SEED=${seed}: ${file}`);
      throw error;
    });
  }

  async end(): Promise<void> {
    for (const driver of this.drivers) driver.stop?.();
    await this.site.down();
  }

  async #deploy(): Promise<void> {
    const stop = stopwatch();
    this.site.write((cluster) => {
      for (const driver of this.drivers) driver.declare(cluster);
    });
    expectDone(await this.site.project.start("apply", "-auto-approve").ended);
    say(`deployed after ${textOf(stop())}`);
  }

  async #switchOff({ way, isInTurn, offOrder }: Outage): Promise<void> {
    const off = (name: string): Promise<void> =>
      this.site.lab.host(name)[way === "shutdown" ? "shutDown" : "kill"]();
    if (!isInTurn) {
      await settled(offOrder.map(off));
      return;
    }
    for (const name of offOrder) {
      await off(name);
      if (name === offOrder[0]) await this.#serve(`serves without ${name}`);
    }
  }

  /** Smaller sets have no majority without the host, so `replaceAfter` changes nothing for them. */
  #awaitReplaceAfter(host: string): Promise<void> {
    return waitToPass(`replaceAfter to pass for the members on ${host}`, patience, async () => {
      const summaries = (await this.site.slowCovey.json("volumes"))
        .flatMap(({ members }) => (members.length >= 3 ? members : []))
        .filter(({ node }) => node === host)
        .map(({ summary }) => summary);
      expect(summaries).not.toEqual([]);
      expect(summaries.filter((one) => !one.includes("let another node take it"))).toEqual([]);
    });
  }

  /** Each system takes a new batch, and then shows all that it has confirmed. */
  #serve(what: string, times?: Map<Driver, Measured>): Promise<void> {
    const batch = ++this.#lastBatch;
    return this.#forEach(what, times, async (driver, batches) => {
      await waitToPass(`batch ${batch} to be written`, patience, () => driver.write(batch));
      batches.push(batch);
      const wrongData = await waitFor({ ...patience, what: "the batches to be read" }, () =>
        driver.check(batches).then(
          () => null,
          (error: unknown) => {
            if (isFailedExpectation(error)) return error;
            throw error;
          },
        ),
      );
      if (wrongData) throw wrongData;
    });
  }

  async #expectWhole(): Promise<void> {
    await this.#forEach("has all copies", undefined, (driver, batches) =>
      waitToPass("all members and copies", patience, () => driver.expectWhole(batches)),
    );
    await waitToPass("all voters and instances", patience, async () => {
      expect(await Promise.all(this.site.lab.hosts.map(consulVoters))).toEqual([3, 3, 3]);
      const services = await this.site.slowCovey.json("services");
      const waiting = services.filter(({ phase }) => phase !== "running");
      expect(waiting.map(({ spec }) => spec.name)).toEqual([]);
      const problems = await this.site.slowCovey.json("problems");
      expect(problems.filter(({ severity }) => severity === "error")).toEqual([]);
    });
    this.#isWhole = true;
  }

  /** Runs a step for all systems at once, and reports each one's time. */
  async #forEach(
    what: string,
    times: Map<Driver, Measured> | undefined,
    step: (driver: Driver, batches: number[]) => Promise<void>,
  ): Promise<void> {
    const stop = stopwatch();
    const failures: string[] = [];
    await Promise.all(
      [...this.#confirmed].map(async ([driver, batches]) => {
        try {
          await step(driver, batches);
          times?.set(driver, stop());
          say(`${driver.name} ${what} after ${textOf(stop())}`);
        } catch (error) {
          failures.push(`${driver.name}: ${errorMessage(error)}`);
        }
      }),
    );
    if (failures.length > 0) throw new Error(failures.join("\n"));
  }
}

interface Measured {
  readonly ms: number;
  readonly load: number;
}

function stopwatch(): () => Measured {
  const startMs = performance.now();
  return () => ({ ms: performance.now() - startMs, load: loadavg()[0] ?? 0 });
}

function textOf({ ms, load }: Measured): string {
  return `${Math.round(ms / 1000)} s at load ${load.toFixed(1)}`;
}

function isFailedExpectation(error: unknown): error is Error {
  return typeof error === "object" && error !== null && "matcherResult" in error;
}

function say(line: string): void {
  process.stderr.write(`cold-start: ${line}\n`);
}
