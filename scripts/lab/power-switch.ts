/** Lets `reboot` and `poweroff` in a host of the lab act on that host alone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { run } from "../command";
import type { Lab } from "./lab";
import type { LabHost } from "./lab-host";

const script = (name: string): string => readFileSync(join(__dirname, name), "utf8");

export class PowerSwitch {
  /** The orders in the form `h1 reboot`, the oldest first. */
  readonly orders: string[] = [];
  /** Hosts that stay off after `reboot`. */
  readonly broken = new Set<string>();
  #isWatching = true;
  #watches: Promise<void>[] = [];

  constructor(private readonly lab: Lab) {}

  /** The stand-ins are written to each host's own disk, so they last through its boots. */
  async start(): Promise<void> {
    const [install, standIn] = [script("install-power-switch.sh"), script("power-switch.sh")];
    for (const host of this.lab.hosts) {
      const [program, ...args] = host.enterCommand(["sh", "-c", install, "sh", standIn]);
      await run(program, args);
    }
    this.#watches = this.lab.hosts.map((host) => this.#watch(host));
    for (const watch of this.#watches) watch.catch(() => undefined);
  }

  /** @throws Error if a host did not shut down or boot */
  async stop(): Promise<void> {
    this.#isWatching = false;
    await Promise.all(this.#watches);
  }

  async #watch(host: LabHost): Promise<void> {
    while (this.#isWatching) {
      await sleep(500);
      const order = orderOf(host);
      if (order === "") continue;
      this.orders.push(`${host.name} ${order}`);
      await host.shutDown();
      if (order === "reboot" && !this.broken.has(host.name)) await this.lab.boot(host.name);
    }
  }
}

function orderOf(host: LabHost): string {
  const first = host.processes.first();
  try {
    return first === undefined
      ? ""
      : readFileSync(`/proc/${first}/root/run/lab-power`, "utf8").trim();
  } catch {
    return "";
  }
}
