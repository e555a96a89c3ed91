/** A user who is no expert: they do what Covey's output says, or deploy again. It judges nothing. */
import { waitFor } from "../../../scripts/wait";
import { containersOf } from "../lab-containers";
import type { Outcome } from "../terraform-project";
import { adviceIn, complaintOf, diagnosticsOf } from "./advice";
import { type Deploy, differencesOf, maxSteps } from "./checker";
import type { Observation, Pursuit, Rest, Sight } from "./checker";
import type { Correction, Interruption, Mishap, Wish } from "./kinds";
import type { Project } from "./project";
import type { Shop } from "./shop";
import type { Site } from "./site";

export class User {
  /** What they did, for the report. */
  readonly story: string[] = [];
  readonly #made = new Set<Correction>();

  constructor(
    private readonly site: Site,
    private shop: Shop,
  ) {}

  async liveThrough({
    strike,
    wishes,
    pass,
    losesInstances = false,
  }: Mishap): Promise<Observation> {
    const { site } = this;
    const { customers, witness } = site;
    const { written } = customers;
    await witness.sql("update migrations set release = null");
    await strike?.(site);
    const pursuits: Pursuit[] = [];
    for (const wish of wishes) pursuits.push(await this.#pursue(wish));
    await pass?.(site);
    const shop = { ...this.shop, staging: undefined };
    const afterwards = pass && (await this.#rest(shop, await site.settle(shop)));
    const missing = await waitFor("the list of orders", { deadlineMs: 60_000, everyMs: 1000 }, () =>
      customers.takeMissing("database"),
    ).catch(() => undefined);
    const releases = await witness.sql("select release from migrations");
    return {
      pursuits,
      losesInstances,
      afterwards,
      confirmedWrites: customers.written - written,
      missing,
      earlyStarts: await witness.sql("delete from early_starts returning story"),
      migrations: releases.filter((one) => one === `${shop.release.code} ${shop.setting}`).length,
    };
  }

  async #pursue(wish: Wish): Promise<Pursuit> {
    const { site } = this;
    const { stage = "production", interruption, isFlawless = false } = wish;
    this.shop = wish.change(this.shop);
    const project = await site.write(stage, this.shop);
    const deploys: Deploy[] = [];
    let [outcome] = await Promise.all([
      interruption ? this.#interrupt(project, interruption) : project.deploy(),
      wish.meanwhile?.(site),
    ]);
    for (;;) {
      const { shop } = this;
      const atSuccess = outcome?.code === 0 ? await site.witness.look(shop) : undefined;
      deploys.push({ shop, atSuccess });
      this.story.push(verdictOf(outcome));
      const sight = await (atSuccess ? site.settle(shop) : site.witness.look(shop));
      const isDone = atSuccess && differencesOf(shop, sight).length === 0;
      if (isDone || deploys.length > maxSteps)
        return { ...(await this.#rest(shop, sight)), deploys, isFlawless };
      outcome = await this.#step(project, wish, await this.#read(project, outcome));
    }
  }

  /** After a deploy that succeeds but does not help, the user reads its warnings and the status. */
  async #read(project: Project, outcome: Outcome | undefined): Promise<string> {
    if (outcome === undefined) return "";
    if (outcome.code !== 0) return complaintOf(outcome.text);
    const status = await project.type("covey status");
    return [...diagnosticsOf(outcome.text, "Warning"), status.text].join("\n");
  }

  /** A user who sees their own mistake corrects it, and ignores the advice for other causes. */
  async #step(project: Project, wish: Wish, output: string): Promise<Outcome> {
    const { stage = "production", corrections = [] } = wish;
    const correction = corrections.find((one) => !this.#made.has(one) && one.cue.test(output));
    if (correction) {
      this.#made.add(correction);
      this.story.push(correction.name);
      await correction.act?.(this.site);
      this.shop = correction.change?.(this.shop) ?? this.shop;
      await this.site.write(stage, this.shop);
      return project.deploy();
    }
    const { commands, deploy } = adviceIn(output);
    for (const command of commands) {
      const { code } = await project.type(command);
      this.story.push(`'${command}'${code === 0 ? "" : " fails"}`);
    }
    if (deploy !== undefined) this.story.push(`by '${deploy}':`);
    return project.deploy(deploy);
  }

  async #interrupt(project: Project, interruption: Interruption): Promise<Outcome | undefined> {
    const { lab } = this.site;
    const ran = new Set((await containersOf(lab)).map(({ id }) => id));
    const starts = async (task: string) =>
      (await containersOf(lab, `${task}.`)).some(({ id }) => !ran.has(id));
    const signs = {
      plan: (said: string) => Promise.resolve(said.includes("Refreshing state")),
      build: (said: string) => Promise.resolve(/covey_image\S*[^\n]*Modifying/.test(said)),
      migration: () => starts("migrate"),
      update: () => starts("web"),
    };
    return project.interruptDeploy(interruption, signs[interruption.at]);
  }

  async #rest(shop: Shop, sight: Sight): Promise<Rest> {
    return { shop, sight, openPlans: await this.site.openPlans() };
  }
}

function verdictOf(outcome: Outcome | undefined): string {
  if (outcome === undefined) return "a deploy is interrupted";
  if (outcome.code === 0) return "a deploy succeeds";
  const [error = outcome.text.slice(-300)] = diagnosticsOf(outcome.text, "Error");
  return `a deploy fails (${error.split(" with covey_")[0]?.slice(0, 300)})`;
}
