import { type Cluster, Size } from "@covey/constructs";
import { ensurePostgresImage } from "../../../../scripts/images/postgres-image";
import { type Driver, expectLines, linesOf } from "../driver";
import { members, type Site } from "../site";

const psql = "psql -qAt -v ON_ERROR_STOP=1";
const select = "select line from lines";

export class PostgresDriver implements Driver {
  readonly name = "PostgreSQL";
  #image = "";

  constructor(private readonly site: Site) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensurePostgresImage);
  }

  declare(cluster: Cluster): void {
    const sizes = { size: Size.gibibytes(1), memory: Size.mebibytes(512) };
    cluster.addPostgres("db", { ...members, ...sizes, image: this.#image });
  }

  /** A repeated write changes its rows, so that it waits for a replica too. */
  async write(batch: number): Promise<void> {
    const rows = linesOf(batch).map((line) => `('${line}')`);
    await this.#onPrimary(`create table if not exists lines (line text primary key);
      insert into lines values ${rows.join()} on conflict (line) do update set line = excluded.line`);
  }

  async check(batches: readonly number[]): Promise<void> {
    expectLines(await this.#onPrimary(select), batches);
  }

  async expectWhole(batches: readonly number[]): Promise<void> {
    const replicas = "select state, sync_state from pg_stat_replication order by sync_state";
    expect(await this.#onPrimary(replicas)).toBe("streaming|async\nstreaming|sync\n");
    const copies = await this.site.shellInEach("db", `${psql} -c '${select}'`);
    expect(copies).toHaveLength(3);
    for (const copy of copies) expectLines(copy, batches);
  }

  #onPrimary(statements: string): Promise<string> {
    const login = 'PGPASSWORD="$(cat /run/secrets/password)" PGCONNECT_TIMEOUT=3';
    const client = `${login} timeout 30 ${psql} -h db--primary.service.consul`;
    return this.site.shell("db", `${client} -c "${statements}"`);
  }
}
