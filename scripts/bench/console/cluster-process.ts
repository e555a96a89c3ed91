import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { SimulatedOptions } from "../../../agent/test/benches/simulated-cluster";
import type { Order, Started } from "./cluster-measure";

export interface ClusterProcess extends Started {
  readonly interrupted: AbortSignal;
  crash(perSecond: number): Promise<unknown>;
  collectGarbage(): Promise<unknown>;
  /** The processor time that all its APIs have taken so far. */
  costMs(): Promise<number>;
}

/** Runs `work` with the bundle of `cluster-measure.ts` in a process of its own. */
export async function withClusterProcess<T>(
  bundle: string,
  options: SimulatedOptions,
  interrupted: AbortSignal,
  work: (cluster: ClusterProcess) => Promise<T>,
): Promise<T> {
  const child = fork(bundle, { execArgv: ["--expose-gc"], serialization: "advanced" });
  const exited = once(child, "exit");
  const ask = <Answer>(order: Order): Promise<Answer> => answerOf(child, order, exited);
  try {
    return await work({
      ...(await ask<Started>({ kind: "start", options })),
      interrupted,
      crash: (perSecond) => ask({ kind: "crash", perSecond }),
      collectGarbage: () => ask({ kind: "collect" }),
      costMs: () => ask({ kind: "cost" }),
    });
  } finally {
    child.kill();
    await exited;
  }
}

async function answerOf<Answer>(
  child: ChildProcess,
  order: Order,
  exited: Promise<unknown>,
): Promise<Answer> {
  child.send(order);
  const died = exited.then(() => Promise.reject(new Error("the simulated cluster has ended")));
  const [answer] = (await Promise.race([once(child, "message"), died])) as [Answer];
  return answer;
}
