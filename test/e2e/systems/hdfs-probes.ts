/** Looks at the HDFS `data` of a lab from the inside, as its firewall demands. */
import { loadavg } from "node:os";
import type { StandingProblem } from "../../../agent/src/contract/index";
import { waitFor } from "../../../scripts/wait";
import type { HadoopLab } from "./hadoop-lab";

/** An entry of the NameNode's `LiveNodes`. */
interface DataNodeInfo {
  readonly xferaddr: string;
  readonly location: string;
  readonly adminState: string;
  readonly numBlocks: number;
}

export const patience = { deadlineMs: 300_000, everyMs: 2000 };

export function report(what: string, milliseconds: number): void {
  const [load = 0] = loadavg();
  process.stderr.write(`hdfs: ${what}: ${(milliseconds / 1000).toFixed(1)} s at load ${load}\n`);
}

export class HdfsProbes {
  constructor(private readonly place: HadoopLab) {}

  /** Wraps a case, so that it reports its end at once, and saves the members' logs if it fails. */
  watched(run: () => Promise<void>): () => Promise<void> {
    return async () => {
      const name = expect.getState().currentTestName ?? "";
      const startMs = performance.now();
      await run().catch(async (error: unknown) => {
        process.stderr.write(`hdfs: failed: ${name}: ${String(error)}\n`);
        await this.place.saveLogs(name);
        throw error;
      });
      report(`passed: ${name}`, performance.now() - startMs);
    };
  }

  /** Runs a script in a DataNode. */
  shell(script: string): Promise<string> {
    return this.place.shellIn("data-datanode", script);
  }

  /** The name of the host that the DNS name, without its domain, leads to. */
  async hostOf(name: string): Promise<string> {
    const found = await this.shell(`getent ahostsv4 ${name}.service.consul`);
    const host = this.place.lab.hosts.find(({ address }) => found.startsWith(`${address} `));
    if (!host) throw new Error(`${name} leads to no host: ${found}`);
    return host.name;
  }

  activeHost(): Promise<string> {
    return waitFor("an active NameNode", patience, () => this.hostOf("data-namenode--active"));
  }

  /** A bean of the active NameNode. */
  async bean<T>(name: string): Promise<T> {
    const url = `http://data-namenode--active.service.consul:9870/jmx?qry=Hadoop:service=NameNode,name=${name}`;
    return JSON.parse(await this.shell(`curl -sf -m 10 '${url}' | jq '.beans[0]'`)) as T;
  }

  async dataNodes(): Promise<DataNodeInfo[]> {
    const { LiveNodes } = await this.bean<{ LiveNodes: string }>("NameNodeInfo");
    return Object.values(JSON.parse(LiveNodes) as Record<string, DataNodeInfo>);
  }

  /** Waits until this many DataNodes live, and every block has all its copies. */
  async allCopiesOn(dataNodes: number): Promise<void> {
    await waitFor(`all copies on ${dataNodes} DataNodes`, patience, async () => {
      expect(await this.bean("FSNamesystemState")).toMatchObject({
        NumInServiceLiveDataNodes: dataNodes,
        LowRedundancyBlocks: 0,
        PendingReconstructionBlocks: 0,
      });
      return true;
    });
  }

  problems(): Promise<StandingProblem[]> {
    return this.place.covey.json("problems");
  }

  /** Waits for a standing problem of the NameNodes. */
  problem(cause: string, text: string): Promise<StandingProblem> {
    return waitFor(`the problem '${text}'`, patience, async () =>
      (await this.problems()).find((one) => one.cause === cause && one.message.includes(text)),
    );
  }

  async expectNothingLeft(): Promise<void> {
    for (const host of this.place.lab.hosts) {
      expect(await host.shell("ls /var/lib/covey")).toBe("");
      expect(await host.shell("docker ps --all --quiet; docker volume ls --quiet")).toBe("");
    }
  }
}
