/** The simulated cluster in a process of its own, whose processor time the bench asks for. */
import { startSimulatedCluster } from "../../../agent/test/benches/simulated-cluster";
import type {
  SimulatedCluster,
  SimulatedOptions,
} from "../../../agent/test/benches/simulated-cluster";
import { coreMs } from "../mesh/core-time";

export type Order =
  | { readonly kind: "start"; readonly options: SimulatedOptions }
  /** From now on, so many containers crash each second. */
  | { readonly kind: "crash"; readonly perSecond: number }
  | { readonly kind: "collect" }
  | { readonly kind: "cost" };

export interface Started extends Pick<SimulatedCluster, "url" | "ca" | "token"> {
  readonly masterUrl: string;
}

let cluster: SimulatedCluster | undefined;
let crashesPerSecond = 0;

async function obey(order: Order): Promise<Started | number> {
  if (order.kind === "start") {
    cluster = await startSimulatedCluster(order.options);
    keepCrashing(cluster);
    const { url, ca, token, world } = cluster;
    return { url, ca, token, masterUrl: cluster.urlOf(world.master() ?? "") };
  }
  if (order.kind === "crash") crashesPerSecond = order.perSecond;
  if (order.kind === "collect") globalThis.gc?.();
  // The time that the APIs have taken. The schedulers and the nodes are part of the simulation.
  return coreMs() - (cluster?.simulationMs() ?? 0);
}

function keepCrashing({ world }: SimulatedCluster): void {
  const machines = [...world.machines.values()];
  const crashOne = (): void => {
    const machine = machines[Math.floor(world.random.between(0, machines.length))];
    const running = machine?.running() ?? [];
    const victim = running[Math.floor(world.random.between(0, running.length))];
    if (victim && crashesPerSecond > 0) machine?.engine.exit(victim.spec.id, { exitCode: 1 });
    world.clock.after(1000 / Math.max(1, crashesPerSecond), crashOne);
  };
  crashOne();
}

process.on("message", (order: Order) => {
  void obey(order).then((answer) => process.send?.(answer));
});
process.once("disconnect", () => process.exit(0));
