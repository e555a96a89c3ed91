/** The shop in a lab of its own. It carries out an edit and reports what happened, but judges nothing. */
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "../../../agent/src/model/error-message";
import { haproxyImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { containersOf } from "../lab-containers";
import type { Outcome } from "../terraform-project";
import { type Answer, isRefused, type Observation, type Plan, textsOf } from "./checker";
import { Customers, visit } from "./customers";
import type { Edit } from "./kinds";
import { type Ground, shopPort, stagingPort, writeProduction, writeStaging } from "./program";
import { hosts, type Shop } from "./shop";
import { Stack } from "./stack";

type Stage = Answer["stage"];

const programs = { production: writeProduction, staging: writeStaging };
const patience = { deadlineMs: 90_000, everyMs: 500 };

export class Site {
  readonly #place = new LabCluster();
  readonly #covey = this.#place.covey.with({ flags: ["--cluster", "shop"] });
  readonly #ground: Ground;
  readonly #stacks: Record<Stage, Stack>;
  #customers: Customers | undefined;

  constructor(postgresImage: string) {
    const { dir } = this.#place.project;
    this.#ground = { place: this.#place, folder: join(dir, "app"), postgresImage };
    this.#stacks = { production: new Stack(dir, "production"), staging: new Stack(dir, "staging") };
  }

  get answered(): number {
    return this.#customers?.answered ?? 0;
  }

  /** The caller must call `down` if this fails. */
  async up(shop: Shop): Promise<void> {
    await this.#place.up(4, [haproxyImage, this.#ground.postgresImage]);
    // The hosts have no default route. A link without an instance would hang, and not refuse at once.
    for (const host of this.#place.lab.hosts) await host.shell("ip route add 240.0.0.0/4 dev eth0");
    cpSync(join(__dirname, "app"), this.#ground.folder, { recursive: true });
    await this.reset(shop);
  }

  /** Deploys this shop, and lets new customers come when it works. */
  async reset(shop: Shop): Promise<void> {
    await this.#customers?.stop();
    const [failure] = await this.#deploy("production", shop);
    if (failure !== undefined) throw new Error(failure);
    await this.#calm();
    for (const route of ["orders", "uploads"])
      await waitFor(`the route ${route}`, patience, () => visit(this.#front, route));
    this.#customers = new Customers(() => this.#front, ["database", "files"]);
  }

  async play(before: Shop, { shop: after, deploy }: Edit): Promise<Observation> {
    const customers = this.#customers!;
    const ran = await this.#containers();
    const plan = await this.#plan("production", after);
    const shop = isRefused(plan) ? before : after;
    const stages: Stage[] = deploy === "with staging" ? ["production", "staging"] : ["production"];
    const breakdowns = isRefused(plan) ? [] : await this.#apply(after, deploy);
    const or = <T>(otherwise: T, look: Promise<T>) =>
      look.catch((error: unknown) => (breakdowns.push(errorMessage(error)), otherwise));
    const nextPlans = await Promise.all(stages.map((stage) => this.#plan(stage, shop)));
    await or(undefined, this.#calm());
    const running = await this.#containers();
    const stopped = [...ran].filter(([id]) => !running.has(id)).map(([, name]) => name);
    const missingIn = (store: "database" | "files") =>
      or(
        [],
        waitFor(`the list of ${store}`, patience, () => customers.takeMissing(store)),
      );
    const [database, files, answers] = await Promise.all([
      missingIn("database"),
      missingIn("files"),
      // Only now, because the job's run stops an instance for its room.
      or([], this.#answers(shop, stages)),
    ]);
    const failedRequests = await customers.takeFailures();
    const seen = { breakdowns, failedRequests, answers, stopped, nextPlans };
    return { before, after, plan, missing: { database, files }, ...seen };
  }

  evidence({ names }: Shop): Promise<string> {
    return this.#place.evidence([`logs ${names.database} --tail 150`], this.#covey);
  }

  async down(): Promise<void> {
    await this.#customers?.stop();
    await this.#place.down();
  }

  get #front() {
    return { host: this.#place.lab.host("h1").address, port: shopPort };
  }

  #plan(stage: Stage, shop: Shop): Promise<Plan> {
    writeFileSync(join(this.#ground.folder, "code"), shop.code);
    return this.#stacks[stage].plan((stack) => programs[stage](stack, shop, this.#ground));
  }

  /** Plans and applies. Returns the errors. */
  async #deploy(stage: Stage, shop: Shop): Promise<string[]> {
    const { errors } = await this.#plan(stage, shop);
    if (errors.length > 0) return textsOf(errors);
    return errorsOf(await this.#stacks[stage].apply());
  }

  /** Applies production's saved plan. Returns the errors. */
  async #apply(shop: Shop, how: Edit["deploy"]): Promise<string[]> {
    const { production, staging } = this.#stacks;
    if (how === "interrupted") {
      await this.#interruptApply();
      return this.#deploy("production", shop);
    }
    if (how === undefined) return errorsOf(await production.apply());
    // Staging first needs a cluster, or its build would begin long after production's.
    const errors = await this.#deploy("staging", { ...shop, code: "earlier" });
    await this.#plan("staging", shop);
    const outcomes = await Promise.all([production.apply(), staging.apply()]);
    return [...errors, ...outcomes.flatMap(errorsOf)];
  }

  /** Presses Ctrl-C when the deploy has started its first container of the shop. */
  async #interruptApply(): Promise<void> {
    const ran = await this.#containers();
    const apply = this.#stacks.production.startApply();
    const state = { hasEnded: false };
    void apply.ended.then(() => (state.hasEnded = true));
    await waitFor({ what: "a new container", deadlineMs: 240_000, everyMs: 100 }, async () => {
      const begun = [...(await this.#containers())].filter(([id]) => !ran.has(id));
      return state.hasEnded || begun.some(([, name]) => name !== "batch") || undefined;
    }).finally(() => state.hasEnded || apply.interrupt());
    await apply.ended;
  }

  /** The services of running containers by the containers' ids, as Docker tells them. */
  async #containers(): Promise<Map<string, string>> {
    const all = await containersOf(this.#place.lab);
    const ours = all.filter(({ host }) => hosts.some((name) => name === host.name));
    return new Map(ours.flatMap(({ id, service }) => (service ? [[id, service]] : [])));
  }

  /** Waits until no instance starts or stops, so that the late effects of an edit count against it. */
  async #calm(): Promise<void> {
    await waitFor("all services to be whole", patience, async () => {
      const [services, tasks] = await Promise.all([
        this.#covey.json("services"),
        this.#covey.json("tasks"),
      ]);
      const names = new Set(services.map(({ spec }) => spec.name));
      const busy = [
        ...services
          .filter((one) => one.phase !== "running" || one.running !== one.updated || one.retired)
          .map(({ spec, phase, problem }) => `${spec.name} is ${phase}: ${problem}`),
        ...tasks
          .filter(({ state }) => /STAGING|STARTING|KILLING/.test(state))
          .map(({ id, state }) => `${id} is ${state}`),
        // A retired service leaves the list before its instances are told to stop.
        ...tasks
          .filter(({ service }) => service && !names.has(service))
          .map(({ id }) => `${id} belongs to a removed service`),
      ];
      if (busy.length > 0) throw new Error(busy.join("; "));
      return true;
    });
  }

  async #answers({ names }: Shop, stages: readonly Stage[]): Promise<Answer[]> {
    const staging = { host: this.#place.lab.host("h4").address, port: stagingPort };
    const of = async (stage: Stage, from: string, text: Promise<string>) => ({
      stage,
      from,
      text: (await text).trim(),
    });
    return Promise.all([
      // The load balancer takes the instances in turn.
      ...Array.from({ length: 6 }, () => of("production", names.web, visit(this.#front, "page"))),
      of("production", names.files, visit(this.#front, "files-page")),
      of("production", names.job, this.#covey("run", names.job)),
      ...(stages.includes("staging") ? [of("staging", "staging", visit(staging, "page"))] : []),
    ]);
  }
}

function errorsOf({ code, text }: Outcome): string[] {
  return code === 0 ? [] : [text.slice(Math.max(0, text.indexOf("Error: "))).slice(0, 2000)];
}
