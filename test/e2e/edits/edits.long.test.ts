/**
 * 60 seeded edits of a shop on full nodes, under steady requests: each does no harm, or its plan
 * refuses or warns. `COVEY_SEED`, `COVEY_EDITS` and `COVEY_KINDS` choose seed, number and kinds.
 */
import { errorMessage } from "../../../agent/src/model/error-message";
import { describeWith } from "../../../agent/test/needs";
import { ensureHaproxyImage } from "../../../scripts/images/haproxy-image";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { missingForLab } from "../../../scripts/lab/lab-programs";
import { removeBuiltImages } from "../built-images";
import { SeededRun } from "../seeded-run";
import { type Fault, faultsOf, isRefused, type Observation } from "./checker";
import { editOf, edits } from "./kinds";
import { firstShop } from "./shop";
import { Site } from "./site";

jest.setTimeout(1_800_000);

const order = new SeededRun(edits);
const say = (line: string) => process.stderr.write(`edits: ${line}\n`);

describeWith("a lab", missingForLab, `edits with seed ${order.seed}`, () => {
  let [shop, former] = [firstShop, firstShop];
  let site: Site | undefined;
  /** It runs `shop`. undefined: an edit has broken it. */
  let sound: Promise<Site> | undefined;

  /** Goes back to the last good program, in a new lab if necessary, so that no fault hides another. */
  async function repairedSite(): Promise<Site> {
    try {
      await site?.reset(shop);
      if (site) return site;
    } catch (error) {
      say(`the last good program does not deploy, so a new lab starts: ${errorMessage(error)}`);
    }
    await site?.down();
    await ensureHaproxyImage(say);
    site = new Site(await ensurePostgresImage(say));
    await site.up(shop);
    return site;
  }

  afterAll(async () => {
    await site?.down();
    await removeBuiltImages("edits");
  });

  it.each(order.steps)("%i: %s", async (number, kind) => {
    const edit = editOf(kind, { shop, former, random: order.randomOf(number) });
    const here = await (sound ??= repairedSite());
    const [startedMs, answered] = [performance.now(), here.answered];
    sound = undefined;
    const seen = await here.play(shop, edit);
    const faults = faultsOf(seen);
    const isSound = !faults.some(({ rule }) => rule === "deploy" || rule === "next plan");
    if (isSound) sound = Promise.resolve(here);
    if (isSound && !isRefused(seen.plan)) [shop, former] = [edit.shop, shop];
    const figures = `${here.answered - answered} answers in ${Math.round((performance.now() - startedMs) / 1000)} s`;
    say(`${number}, ${kind}: ${outcomeOf(seen, faults)} (${figures})`);
    if (faults.length > 0) say(`${planOf(seen)}\n${await here.evidence(shop)}`);
    expect(faults.length > 0 ? [...faults, order.repetitionOf(number)] : []).toEqual([]);
  });
});

function outcomeOf({ plan, failedRequests }: Observation, faults: Fault[]): string {
  if (faults.length > 0)
    return `WRONG${faults.map((one) => `\n  ${one.rule}: ${one.text}`).join("")}`;
  if (isRefused(plan)) return `refused: ${plan.errors.map(({ summary }) => summary).join("; ")}`;
  if (failedRequests.length === 0) return "no harm";
  return `as the plan warned, ${failedRequests.length} requests failed`;
}

function planOf({ plan }: Observation): string {
  const warnings = plan.warnings.map(({ summary }) => `warning: ${summary}`);
  const effects = Object.entries(plan.effects).map(([name, effect]) => `${name}: ${effect}`);
  return ["the plan said:", ...plan.changes, ...effects, ...warnings].join("\n  ");
}
