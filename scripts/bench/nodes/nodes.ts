import { tmpdir } from "node:os";
import { join } from "node:path";
import { unpackNode } from "../../release/node-package";
import type { Figure } from "../figure";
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
    const fifty = await using(50, async (cluster) => [
      { name: "50 nodes by one deploy", unit: "s", samples: [await cluster.deploy(0)], goal: 120 },
      { name: "then a service of 100 instances", unit: "s", samples: [await cluster.deploy(100)] },
    ]);
    return [...twenty, ...fifty];
  });
}
