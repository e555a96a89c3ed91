/**
 * 40 seeded mishaps, each with an edit, through `cdktf deploy`: a user who only does what the output
 * says gets the declared state. `COVEY_SEED`, `COVEY_MISHAPS` and `COVEY_KINDS` choose seed, number and kinds.
 */
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "../../../agent/src/model/error-message";
import { describeWith } from "../../../agent/test/needs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensureOldPostgresImage } from "../../../scripts/images/postgres-image";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { coveyDir } from "../../../scripts/paths";
import { removeBuiltImages } from "../built-images";
import { SeededRun } from "../seeded-run";
import { faultsOf } from "./checker";
import { badDays, mishapOf } from "./kinds";
import { firstShop } from "./shop";
import { Site } from "./site";
import { User } from "./user";

jest.setTimeout(3_600_000);

const order = new SeededRun(badDays);
const log = join(coveyDir, `bad-days-${order.seed}.log`);
const note = (text: string) => {
  appendFileSync(log, `${text}\n\n`);
};
const say = (line: string) => {
  note(`##### ${line}`);
  process.stderr.write(`bad-days: ${line}\n`);
};

describeWith("a lab", missingForLab, `bad days with seed ${order.seed}`, () => {
  let shop = firstShop;
  let site: Site | undefined;
  /** It runs `shop`. undefined: a mishap has broken it. */
  let sound: Site | undefined;

  /** Deploys a new release without a flaw, in a new lab if necessary, so that no fault hides another. */
  async function repairedSite(number: number): Promise<Site> {
    const release = { ...firstShop.release, code: `good-${number}`, schema: shop.release.schema };
    shop = { ...shop, release, job: firstShop.job, staging: undefined };
    try {
      await site?.reset(shop);
      if (site) return site;
    } catch (error) {
      say(`a good program does not deploy, so a new lab starts: ${errorMessage(error)}`);
    }
    await site?.down();
    await ensureHaproxyImage(say);
    // It is the smaller one of the two, and each empty server pulls it again.
    site = new Site(await ensureOldPostgresImage(say), note);
    await site.up(shop);
    return site;
  }

  /** Returns the faults. */
  async function play(number: number, kind: string): Promise<string[]> {
    const here = sound ?? (await repairedSite(number));
    sound = undefined;
    await here.awaitVoters(shop);
    const mishap = mishapOf(kind, shop, order.randomOf(number));
    say(`${number}, ${kind} (${mishap.detail})`);
    const [user, startedMs] = [new User(here, shop), performance.now()];
    const seen = await user.liveThrough(mishap).finally(() => {
      say(`  ${user.story.join("\n            ")}`);
    });
    const failed = (await here.customers.takeFailures()).length;
    const seconds = Math.round((performance.now() - startedMs) / 1000);
    say(`  ${seconds} s, ${seen.confirmedWrites} confirmed writes, ${failed} failed requests`);
    const faults = faultsOf(seen);
    shop = (seen.afterwards ?? seen.pursuits.at(-1)!).shop;
    if (faults.length === 0) sound = here;
    return faults.map(({ rule, text }) => `${rule}: ${text}`);
  }

  beforeAll(() => {
    writeFileSync(log, "");
  });

  afterAll(async () => {
    await site?.down();
    await removeBuiltImages("bad-days");
  });

  it.each(order.steps)("%i: %s", async (number, kind) => {
    const faults = await play(number, kind).catch((error: unknown) => [errorMessage(error)]);
    if (faults.length > 0) {
      faults.push(order.repetitionOf(number), `the commands and the logs are in ${log}`);
      say(`  WRONG: ${faults.join("\n            ")}`);
      note((await site?.evidence().catch(errorMessage)) ?? "");
    }
    expect(faults).toEqual([]);
  });
});
