/** Looks at the containers, the load balancers and the database without asking Covey. */
import type { Lab } from "../../../scripts/lab/lab";
import { waitFor } from "../../../scripts/wait";
import { visit } from "../edits/customers";
import { containersOf, psql } from "../lab-containers";
import type { Sight } from "./checker";
import type { Shop } from "./shop";

const ofMember = `select (select coalesce(max(version), 0) from migrations), pg_is_in_recovery(),
  (select count(*) from pg_stat_replication where state = 'streaming')`;

export class Witness {
  constructor(private readonly lab: Lab) {}

  /** Asks all parts at once, so that the sight is that of one moment. */
  async look({ servers, adminPort }: Shop): Promise<Sight> {
    const living = this.lab.livingHosts.filter(({ name }) => Object.values(servers).includes(name));
    const containers = await containersOf(this.lab);
    const page = (host: string, port: number | undefined) =>
      port === undefined ? undefined : visit({ host, port }, "page").catch(() => undefined);
    const instances = containers
      .filter(({ service = "" }) => /^(web|worker)/.test(service))
      .map(async ({ service = "", host, port }) => ({
        service,
        text: await page(host.address, port),
      }));
    const fronts = living.map(async ({ name, address }) => ({
      host: name,
      text: await page(address, adminPort),
    }));
    const database = await this.#database();
    return {
      living: living.map(({ name }) => name),
      instances: await Promise.all(instances),
      fronts: await Promise.all(fronts),
      ...database,
    };
  }

  /** Runs statements on the primary, as soon as there is one. */
  sql(statements: string): Promise<string[]> {
    return waitFor("the primary to answer", { deadlineMs: 120_000, everyMs: 1000 }, async () => {
      const primary = (await this.#members()).find(({ isPrimary }) => isPrimary);
      return primary && psql(primary.container, "shop", statements);
    });
  }

  async #database(): Promise<Pick<Sight, "schema" | "members">> {
    const members = await this.#members();
    const primary = members.find(({ isPrimary }) => isPrimary);
    return {
      schema: members.length > 0 ? Math.max(...members.map(({ schema }) => schema)) : undefined,
      members: primary ? primary.replicas + 1 : 0,
    };
  }

  /** The members that answer. */
  async #members() {
    const asked = (await containersOf(this.lab, "db.")).map(async (container) => {
      const rows = await psql(container, "shop", ofMember).catch(() => []);
      return rows
        .map((row) => row.split("|"))
        .map(([schema, isReplica, replicas]) => ({
          container,
          schema: Number(schema),
          isPrimary: isReplica === "f",
          replicas: Number(replicas),
        }));
    });
    return (await Promise.all(asked)).flat();
  }
}
