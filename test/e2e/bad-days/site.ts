/** The shop in a lab of its own, with its customers and its team's projects. */
import { consulVoters } from "../../../scripts/lab/consul-voters";
import { haproxyImage } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { Customers } from "../edits/customers";
import { LabCluster } from "../lab-cluster";
import { containersOf } from "../lab-containers";
import { complaintOf } from "./advice";
import { differencesOf, type Sight } from "./checker";
import type { World } from "./kinds";
import { Project } from "./project";
import { hosts, type Shop, shopPort, type Stage } from "./shop";
import { Witness } from "./witness";

/** Time for a member of the database to get its image and to copy the data. */
const patience = { deadlineMs: 240_000, everyMs: 2000 };
const rights = ["launch", "read"].flatMap((one) => ["--may", `${one}=services,jobs,images`]);

export class Site implements World {
  readonly #place = new LabCluster();
  readonly lab = this.#place.lab;
  readonly witness = new Witness(this.lab);
  readonly #production: Project;
  #staging: Project | undefined;
  #customers: Customers | undefined;
  /** The servers to which the customers' DNS leads. */
  #fronts: readonly string[] = [];

  /** @param note gets each command with its output */
  constructor(
    private readonly postgresImage: string,
    private readonly note: (text: string) => void,
  ) {
    this.#production = new Project("production", note);
  }

  get customers(): Customers {
    return (this.#customers ??= this.#newCustomers());
  }

  /** The caller must call `down` if this fails. */
  async up(shop: Shop): Promise<void> {
    await this.#place.up(hosts.length, [haproxyImage, this.postgresImage]);
    this.#production.allowSsh(this.lab.state.keyFile);
    for (const host of hosts)
      if (Object.values(shop.servers).includes(host)) {
        await this.#routeLinks(host);
        await this.meet(host);
      } else await this.kill(host);
    await this.reset(shop);
  }

  /** Deploys this shop. @throws Error unless it runs afterwards */
  async reset(shop: Shop): Promise<void> {
    await this.destroyStaging();
    const { code, text } = await (await this.write("production", shop)).deploy();
    if (code !== 0) throw new Error(complaintOf(text));
    const differences = differencesOf(shop, await this.settle(shop));
    if (differences.length > 0) throw new Error(differences.join("; "));
  }

  /** Puts the program into the project of its stage. */
  async write(stage: Stage, shop: Shop): Promise<Project> {
    const project =
      stage === "production" ? this.#production : (this.#staging ??= await this.#newColleague());
    const images = {
      client: this.postgresImage,
      postgres: this.#place.image(this.postgresImage),
      haproxy: this.#place.image(haproxyImage),
    };
    const addresses = Object.fromEntries(this.lab.hosts.map((one) => [one.name, one.address]));
    const { release } = (stage === "staging" && shop.staging) || shop;
    project.write({ shop, addresses, witness: this.lab.plan.machine, images }, release);
    return project;
  }

  /** Waits for the declared state, and returns the last sight, whether it came or not. */
  async settle(shop: Shop): Promise<Sight> {
    const sight = await waitFor("the declared state", patience, async () => {
      const now = await this.witness.look(shop);
      return differencesOf(shop, now).length === 0 && now;
    }).catch(() => this.witness.look(shop));
    this.#fronts = sight.living.map((host) => this.lab.host(host).address);
    return sight;
  }

  /** Waits until the cluster can bear the death of a server. */
  async awaitVoters({ servers }: Shop): Promise<void> {
    await waitFor("Consul's three voters", patience, async () => {
      const all = Object.values(servers).map((host) => consulVoters(this.lab.host(host)));
      return (await Promise.all(all)).every((count) => count === 3);
    });
  }

  async openPlans(): Promise<string[]> {
    const plans = await Promise.all([this.#production.openPlan(), this.#staging?.openPlan()]);
    return plans.filter((one) => one !== undefined);
  }

  async kill(host: string): Promise<void> {
    const { address } = this.lab.host(host);
    this.#fronts = this.#fronts.filter((one) => one !== address);
    await this.lab.host(host).kill();
  }

  async boot(host: string): Promise<void> {
    await this.lab.boot(host);
    await this.#routeLinks(host);
  }

  async rebuild(host: string, keyOf?: string): Promise<void> {
    await this.lab.erase(host, keyOf);
    await this.boot(host);
  }

  meet(host: string): Promise<void> {
    return this.#production.meet(this.lab.host(host).address);
  }

  awaitMigration(): Promise<string> {
    return waitFor("a migration", { ...patience, everyMs: 250 }, async () => {
      const [running] = await containersOf(this.lab, "migrate.");
      return running?.host.name;
    });
  }

  async fillDisk(host: string): Promise<void> {
    await this.lab.host(host).fillDisk();
  }

  freeDisk(host: string): Promise<void> {
    return this.lab.host(host).freeDisk();
  }

  async sql(statement: string): Promise<void> {
    await this.witness.sql(statement);
  }

  async destroyStaging(): Promise<void> {
    const outcome = await this.#staging?.type("cdktf destroy --auto-approve");
    if (outcome && outcome.code !== 0) throw new Error(complaintOf(outcome.text));
    this.#staging?.remove();
    this.#staging = undefined;
  }

  evidence(): Promise<string> {
    const commands = ["voters", "runs migrate", "why web", "why worker", "why front"];
    return this.#place.evidence(commands, this.#production.covey);
  }

  async down(): Promise<void> {
    await this.#customers?.stop();
    await this.#place.down();
    this.#staging?.remove();
    this.#production.remove();
  }

  #newCustomers(): Customers {
    let turn = 0;
    const front = () => ({ host: this.#fronts[turn++ % this.#fronts.length]!, port: shopPort });
    return new Customers(front, ["database"]);
  }

  async #newColleague(): Promise<Project> {
    const { covey } = this.#production;
    await covey("principals", "set", "ann", ...rights);
    const key = await covey("principals", "key", "ann");
    return new Project("staging", this.note, { COVEY_ACCESS_KEY: key.trim() });
  }

  /** The hosts have no default route. A link without an instance would hang, and not refuse at once. */
  async #routeLinks(host: string): Promise<void> {
    await this.lab.host(host).shell("ip route add 240.0.0.0/4 dev eth0");
  }
}
