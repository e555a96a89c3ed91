import { waitFor } from "../../scripts/wait";
import type { LabCluster } from "./lab-cluster";

const patience = { deadlineMs: 180_000, everyMs: 500 };

/** Writes rows into the cluster's PostgreSQL `db` for as long as the lab runs. */
export class RowWriter {
  readonly password = "secret";

  /** @param image has psql, and is in the lab's registry */
  constructor(
    private readonly place: LabCluster,
    private readonly image: string,
  ) {}

  async start(): Promise<void> {
    await waitFor("a table", patience, () => this.#withPsql('psql -c "create table rows (n int)"'));
    const write =
      'n=0; while sleep 0.5; do n=$((n + 1)); psql -qc "insert into rows values ($n)" && echo $n; done';
    await this.#withPsql(write, "--detach --name writer");
    await this.#moreThan(0);
  }

  /** Waits for one more commit. Returns the rows whose commit was confirmed, and which are missing. */
  async lost(): Promise<string[]> {
    await this.#moreThan((await this.#confirmed()).length);
    const confirmed = await this.#confirmed();
    const stored = (await this.#withPsql('psql -Atc "select n from rows"')).split("\n");
    const refused = Number(confirmed.at(-1)) - confirmed.length;
    process.stderr.write(`upgrade: ${confirmed.length} rows confirmed, ${refused} refused\n`);
    return confirmed.filter((row) => !stored.includes(row));
  }

  /** The longest time between two confirmed commits since that moment, in seconds. */
  async longestPause(since: Date): Promise<number> {
    const logs = `docker logs --timestamps --since ${since.toISOString()} writer 2>/dev/null`;
    const lines = (await this.place.lab.host("h1").shell(logs)).trim().split("\n");
    const times = [since.getTime(), ...lines.map((line) => Date.parse(line.split(" ")[0] ?? ""))];
    return Math.max(...times.slice(1).map((ms, index) => ms - (times[index] ?? ms))) / 1000;
  }

  /** The container is no task, so no deploy replaces it. It finds the primary by the cluster's DNS. */
  #withPsql(script: string, options = "--rm"): Promise<string> {
    const host = this.place.lab.host("h1");
    const env = `-e PGHOST=db--primary.service.consul -e PGUSER=postgres -e PGPASSWORD=${this.password} -e PGCONNECT_TIMEOUT=3`;
    return host.shell(
      `docker run ${options} --network host --dns ${host.address} ${env} ${this.place.image(this.image)} sh -c '${script}'`,
    );
  }

  /** The writer prints the number of each row whose commit was confirmed. */
  async #confirmed(): Promise<string[]> {
    const printed = await this.place.lab.host("h1").shell("docker logs writer 2>/dev/null");
    return printed.split("\n").filter((line) => line !== "");
  }

  async #moreThan(count: number): Promise<void> {
    await waitFor("a commit", patience, async () => (await this.#confirmed()).length > count);
  }
}
