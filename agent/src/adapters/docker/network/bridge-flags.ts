/** The kernel's flags of the cluster network's bridge, which Docker does not set. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { errorMessage } from "../../../model/error-message";
import { clusterNetwork } from "../../../model/node/cluster-network";
import type { RunProgram } from "../../../model/node/host-firewall";

const bridge = `/sys/class/net/${clusterNetwork.bridge}`;
const filtering = `${bridge}/bridge/nf_call_iptables`;
const moduleSettings = "/proc/sys/net/bridge";

export function hasBridge(): boolean {
  return existsSync(bridge);
}

export function isFiltering(): boolean {
  return existsSync(moduleSettings) && read(filtering) === "1";
}

/**
 * Makes packets between two tasks of the node pass the packet rules. Otherwise neighbours would
 * escape the isolation, and answers to a link would not be rewritten.
 */
export async function setFiltering(run: RunProgram): Promise<void> {
  if (!existsSync(moduleSettings)) {
    await run("modprobe", "br_netfilter").catch((error: unknown) => {
      throw new Error(
        `the kernel lacks the module br_netfilter (${errorMessage(error)}); install the kernel's extra modules`,
      );
    });
    // The module would filter on all bridges, also on those of virtual machines (moby/moby#48492).
    for (const kind of ["iptables", "ip6tables", "arptables"])
      writeFileSync(`${moduleSettings}/bridge-nf-call-${kind}`, "0");
  }
  if (read(filtering) !== "1") writeFileSync(filtering, "1");
}

/** Lets a link lead a task to itself. Does nothing on a machine without the bridge. */
export function setHairpins(): void {
  try {
    for (const port of readdirSync(`${bridge}/brif`))
      setHairpin(`${bridge}/brif/${port}/hairpin_mode`);
  } catch {
    // There is no bridge.
  }
}

function setHairpin(flag: string): void {
  try {
    if (read(flag) === "0") writeFileSync(flag, "1");
  } catch {
    // The container has just ended. Any other cause shows in the self-test.
  }
}

function read(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8").trim();
  } catch {
    return undefined;
  }
}
