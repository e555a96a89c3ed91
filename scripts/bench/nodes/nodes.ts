import { tmpdir } from "node:os";
import { join } from "node:path";
import { isFailure } from "../../../agent/src/contract/index";
import { errorMessage } from "../../../agent/src/model/error-message";
import { coveyCli } from "../../covey";
import { unpackNode } from "../../release/node-package";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";
import { measureUnderLoad } from "./busy-machine";
import { measureIdle } from "./idle-cost";
import { killMasterAndTen } from "./many-deaths";
import { ManyNodes } from "./many-nodes";

const instances = 30;

/** 20 real nodes with one checked task each, at rest and on a busy machine. */
export function runNodesBench(minutes: number): Promise<Figure[]> {
  return withNodes(20, async (cluster) => [
    { name: "20 nodes with a task each", unit: "s", samples: [await cluster.deploy(20)] },
    ...(await measureIdle(cluster)),
    ...(await measureUnderLoad(cluster, minutes)),
  ]);
}

/** As many real nodes as the machine holds. Each step runs only if the deploy before it has passed. */
export function runManyNodesBench(nodes: number): Promise<Figure[]> {
  return withNodes(nodes, async (cluster) => {
    const deploy = await deployed(cluster, `${nodes} nodes by one deploy`, 0);
    if (deploy.samples.length === 0) return [deploy];
    const idle = await measureIdle(cluster);
    const service = await deployed(cluster, `then a service of ${instances} instances`, instances);
    const doctor = await failedChecks(cluster);
    const deaths = service.samples.length > 0 ? await killMasterAndTen(cluster, instances) : [];
    return [deploy, ...idle, service, doctor, ...deaths];
  });
}

/** The nodes run on this machine, with the Node.js of a release. */
function withNodes(
  count: number,
  measure: (cluster: ManyNodes) => Promise<Figure[]>,
): Promise<Figure[]> {
  return withScratch(async (signal) => {
    const platform = process.arch === "arm64" ? "linux_arm64" : "linux_amd64";
    const { program } = await unpackNode(platform, join(tmpdir(), "node"));
    const cluster = new ManyNodes(count, program, signal);
    return measure(cluster).finally(() => cluster.remove());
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
async function deployed(cluster: ManyNodes, name: string, count: number): Promise<Figure> {
  try {
    return { name, unit: "s", samples: [await cluster.deploy(count)] };
  } catch (error) {
    cluster.signal.throwIfAborted();
    console.error(errorMessage(error));
    return { name, unit: "s", samples: [] };
  }
}
