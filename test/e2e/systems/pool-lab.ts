/** Ways to watch services that scale on the lab. */
import { loadavg } from "node:os";
import type { ServiceView, StandingProblem } from "../../../agent/src/contract/index";
import { waitFor } from "../../../scripts/wait";
import type { LabCluster } from "../lab-cluster";

export function report(what: string): void {
  process.stderr.write(`pool: ${what} (load ${loadavg()[0]?.toFixed(1)})\n`);
}

export const patience = { deadlineMs: 240_000, everyMs: 2000 };

export class PoolWatch {
  constructor(private readonly place: LabCluster) {}

  async view(name: string): Promise<ServiceView | undefined> {
    const all = await this.place.covey.json("services");
    return all.find(({ spec }) => spec.name === name);
  }

  /** Waits until so many instances run and are healthy. */
  has(name: string, count: number): Promise<ServiceView> {
    return waitFor(`${count} instances of '${name}'`, patience, async () => {
      const view = await this.view(name);
      expect([view?.running, view?.healthy, view?.scale?.reason]).toEqual([
        count,
        count,
        expect.any(String),
      ]);
      return view;
    });
  }

  problems(): Promise<StandingProblem[]> {
    return this.place.covey.json("problems");
  }

  /** Reports each case at once, because a whole run takes long. */
  watched(body: () => Promise<void>): () => Promise<void> {
    return async () => {
      const name = expect.getState().currentTestName ?? "";
      await body().catch(async (error: unknown) => {
        const said = await Promise.all(
          ["services", "problems"].map((one) => this.place.covey(one).catch(String)),
        );
        report(`failed: ${name}: ${String(error)}\n${said.join("\n")}`);
        throw error;
      });
      report(`passed: ${name}`);
    };
  }
}
