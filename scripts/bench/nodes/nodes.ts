import { tmpdir } from "node:os";
import { join } from "node:path";
import { isFailure } from "../../../agent/src/contract/index";
import { errorMessage } from "../../../agent/src/model/error-message";
import { coveyCli } from "../../covey";
import { unpackNode } from "../../release/node-package";
import { formatRows, toRow, type Figure } from "../figure";
import { withScratch } from "../scratch";
import { measureUnderLoad } from "./busy-machine";
import { measureIdle } from "./idle-cost";
import { ManyNodes } from "./many-nodes";

/**
 * Real nodes on this machine, with the Node.js of a release: 20 with one checked task each, at rest
 * and on a busy machine, and then 50 with a service of 100 instances.
 */
export function runNodesBench(minutes: number): Promise<Figure[]> {
  return withScratch(async (signal) => {
    const platform = process.arch === "arm64" ? "linux_arm64" : "linux_amd64";
    const { program } = await unpackNode(platform, join(tmpdir(), "node"));
    const using = (nodes: number, measure: (cluster: ManyNodes) => Promise<Figure[]>) => {
      const cluster = new ManyNodes(nodes, program, signal);
      return measure(cluster).finally(() => cluster.remove());
    };
    const twenty = await using(20, async (cluster) => [
      { name: "20 nodes with a task each", unit: "s", samples: [await cluster.deploy(20)] },
      ...(await measureIdle(cluster)),
      ...(await measureUnderLoad(cluster, minutes)),
    ]);
    console.error(formatRows(twenty.map(toRow)));
    const fifty = await using(50, async (cluster) => [
      { ...(await deployed(cluster, "50 nodes by one deploy", 0)), goal: 120 },
      await failedChecks(cluster),
      await deployed(cluster, "then a service of 100 instances", 100),
    ]);
    return [...twenty, ...fifty];
  });
}

async function failedChecks({ folder, signal }: ManyNodes): Promise<Figure> {
  const env = { COVEY_CONFIG: join(folder, "n1", "agent.json") };
  const checks = await coveyCli({ env, signal, deadlineMs: 600_000 }).json("doctor");
  const failed = checks.filter(isFailure);
  for (const one of failed) console.error(JSON.stringify(one));
  return { name: "failed checks of covey doctor", unit: "", samples: [failed.length], goal: 1 };
}

/** A failed deploy gives a figure without samples, which counts as missed. The other figures stay. */
async function deployed(cluster: ManyNodes, name: string, instances: number): Promise<Figure> {
  try {
    return { name, unit: "s", samples: [await cluster.deploy(instances)] };
  } catch (error) {
    cluster.signal.throwIfAborted();
    console.error(errorMessage(error));
    return { name, unit: "s", samples: [] };
  }
}
