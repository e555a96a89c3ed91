/** The cluster and the machines as `covey reboot` and `covey shutdown` use them, and their common steps. */
import { type ApiClient, ApiError, errorMessage, type NodeView } from "../../contract/index";
import { shutdownLeaseMs } from "../../contract/maintenance";
import type { CheckResult } from "../../model/node/self-test";

export type PackageStep = "download" | "install";
export type StepState = "running" | "done" | { readonly failure: string };

/** A node's machine. Each method throws if it is not reached, or if its user may not reboot it. */
export interface Machine {
  readonly isBehindJump: boolean;
  /**
   * Whether it has booted anew since the last `goDown("reboot")` that is not forgotten. With
   * `--update`, only a reboot after an upgrade counts.
   */
  isRebooted(): Promise<boolean>;
  forgetReboot(): Promise<void>;
  goDown(how: "reboot" | "poweroff"): Promise<void>;
  /** The first call begins the step, which goes on by itself. */
  packages(step: PackageStep): Promise<StepState>;
}

type Reads = "nodes" | "services" | "tasks" | "volumes" | "problems" | "objections" | "shutdown";
type Orders = "drain" | "undrain" | "transfer" | "putShutdown" | "cancelShutdown";

export interface Site {
  readonly cluster: Pick<ApiClient, Reads | Orders>;
  /** Why the agent's Consul is not ready. undefined: it is. Throws if the agent does not answer. */
  consulFaultOf(node: string): Promise<string | undefined>;
  /** Lets the node test itself, as `covey doctor` does. */
  selfTestOf(node: string): Promise<readonly CheckResult[]>;
  /** The node's machine, or why it cannot be reached. */
  machineOf(node: string): Machine | string;
  /** Throws unless the user agrees. */
  confirm(question: string): Promise<void>;
  tell(sentence: string): void;
  /** Monotonic. */
  nowMs(): number;
  /** Throws after Ctrl-C. */
  pause(ms: number): Promise<void>;
  /** The deadline for an order that waits for a master. */
  patiently(): { readonly signal?: AbortSignal };
  /** The longest time for one step. */
  readonly maxWaitMs: number;
}

export interface Target {
  readonly name: string;
  readonly machine: Machine;
  readonly wasRebooted: boolean;
}

/** `ufw limit` locks out a client that connects six times in 30 s. */
export const loginEveryMs = 7000;
const lookEveryMs = 1000;
/** A wait that ends sooner is not worth a word. */
const quietMs = 10_000;

/** Leaves out the ignored nodes that are down. One that runs would get the others' tasks. */
export function withoutIgnored(nodes: readonly NodeView[], ignored: readonly string[]): NodeView[] {
  return nodes.filter(
    ({ name, attached, status }) => !ignored.includes(name) || (attached && status === "alive"),
  );
}

/** Logs in to all machines. Throws with every node that cannot go down, before anything is touched. */
export async function targetsOf(site: Site, nodes: readonly NodeView[]): Promise<Target[]> {
  const found = await Promise.all(
    nodes.map(async ({ name }): Promise<Target | string> => {
      const machine = site.machineOf(name);
      if (typeof machine === "string") return `node '${name}': ${machine}`;
      return machine.isRebooted().then(
        (wasRebooted) => ({ name, machine, wasRebooted }),
        (error: unknown) => `node '${name}': ${errorMessage(error)}`,
      );
    }),
  );
  const refusals = found.filter((one) => typeof one === "string");
  if (refusals.length === 0) return found.filter((one) => typeof one !== "string");
  throw new Error(
    `nothing was changed, because each machine must be reached over SSH:${listed(refusals)}\nIf a machine is down, leave it out with --ignore NODE. If it is gone for good, run 'covey forget NODE'`,
  );
}

/** The nodes that belong to the cluster. */
export function presentNodes(nodes: readonly NodeView[]): NodeView[] {
  return nodes.filter(({ gone, status }) => !gone && status !== "left");
}

/** An error that waiting does not mend. */
export class Failure extends Error {}

/** Repeats `look` until it names nothing. An error counts as one more reason to wait, unless it is a `Failure`. */
export async function waitUntil(
  site: Site,
  what: string,
  look: () => Promise<readonly string[]>,
  everyMs = lookEveryMs,
): Promise<void> {
  const fromMs = site.nowMs();
  let told = "";
  for (let round = 0; ; round++) {
    if (round > 0) await site.pause(everyMs);
    const reasons = await look().catch((error: unknown) => {
      if (error instanceof Failure) throw error;
      return [errorMessage(error)];
    });
    const [first] = reasons;
    if (first === undefined) return;
    const waitedMs = site.nowMs() - fromMs;
    if (waitedMs >= site.maxWaitMs)
      throw new Error(
        `waited ${site.maxWaitMs / 1000} s (--max-wait) for ${what}:${listed(reasons)}`,
      );
    if (waitedMs >= quietMs && first !== told) site.tell(`waiting for ${what}: ${(told = first)}`);
  }
}

/** The master keeps the nodes' tasks stopped for as long as this lease is renewed. */
export function leaseOn(
  site: Site,
  nodes: readonly string[],
  reason?: "reboot",
): Record<"renew" | "renewIfDue", () => Promise<void>> {
  let renewedMs = -Infinity;
  const renew = async (): Promise<void> => {
    await site.cluster.putShutdown({ nodes, reason }, site.patiently());
    renewedMs = site.nowMs();
  };
  const renewIfDue = async (): Promise<void> => {
    if (site.nowMs() - renewedMs >= shutdownLeaseMs / 4) await renew();
  };
  return { renew, renewIfDue };
}

/** Lets the master stop the nodes' tasks in order. They stay stopped for a whole lease afterwards. */
export async function stopTasks(
  site: Site,
  nodes: readonly string[],
  reason?: "reboot",
): Promise<void> {
  const { cluster } = site;
  const { renew, renewIfDue } = leaseOn(site, nodes, reason);
  let told = "";
  await renew();
  await waitUntil(site, "the tasks to stop", async () => {
    await renewIfDue();
    const view = await cluster.shutdown();
    const missing = nodes.filter((node) => !view.nodes.includes(node));
    if (missing.length > 0) return [`the master does not stop the tasks of ${missing.join(", ")}`];
    const stopping = view.stopping.join(", ");
    if (stopping !== "" && stopping !== told) site.tell(`stopping ${(told = stopping)}`);
    return view.stopping;
  });
  await renew();
}

/** All orders need the same right, so a caller without it has changed nothing. */
export function isForbidden(error: unknown): boolean {
  return error instanceof ApiError && error.problem.code === "forbidden";
}

export function listed(lines: readonly string[]): string {
  return lines.map((line) => `\n  ${line}`).join("");
}
