// The coordinator's calls to the containers of monitors and OSDs.
import { createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import { clusterOf, type Dumps } from "./dumps.ts";
import type { Cluster, Disk, Monitor, Observed, Order, Wanted } from "./facts.ts";
import { addressesOf, ipOf, type LostNodes } from "./lost-nodes.ts";

/** The program's wish, and the names in DNS of its containers' nodes. */
export interface Layout extends Wanted {
  readonly monitorHosts: readonly string[];
  readonly osdHosts: readonly string[];
  readonly monitorDoor: number;
  readonly osdDoor: number;
}

const answerMs = 1500;
const commandMs = 4000;
const workMs = 60_000;

export class Doors {
  readonly #key = readFileSync("/run/secrets/ceph-door");
  readonly #layout: Layout;
  readonly #lost: LostNodes;
  /** By name: each monitor's address when it last answered. */
  readonly #monitors = new Map<string, string>();
  /** The address of the monitor that has last answered for the quorum. */
  #speaker = "";

  constructor(layout: Layout, lost: LostNodes) {
    this.#layout = layout;
    this.#lost = lost;
  }

  /** undefined: no quorum answers. */
  async cluster(): Promise<Cluster | undefined> {
    const all = [...this.#monitors.values()].filter((one) => !this.#lost.has(one));
    const ask = async (address: string): Promise<Cluster> => {
      const dumps = await this.#call(address, "monitorDoor", { verb: "observe" });
      this.#speaker = address;
      return clusterOf(dumps as Dumps);
    };
    const asked = all.includes(this.#speaker) ? [this.#speaker] : all;
    return Promise.any(asked.map(ask)).catch(() => void (this.#speaker = ""));
  }

  async observe(): Promise<Observed> {
    const { monitorHosts, osdHosts, slots } = this.#layout;
    const cluster = await this.cluster();
    const running = (cluster?.osds ?? []).filter(({ isUp }) => isUp);
    const osds = [...(await addressesOf(osdHosts)), ...running.map((one) => ipOf(one.endpoint))];
    const askMonitor = async (address: string): Promise<Monitor> => {
      const monitor = (await this.#call(address, "monitorDoor", { verb: "state" })) as Monitor;
      this.#monitors.set(monitor.name, address);
      return monitor;
    };
    const askDisks = async (address: string): Promise<Disk[]> => {
      const disks = await this.#call(address, "osdDoor", { verb: "state", wanted: slots });
      return (disks as Disk[]).map((disk) => ({ ...disk, address }));
    };
    const [monitors, disks] = await Promise.all([
      answered((await addressesOf(monitorHosts)).map(askMonitor)),
      answered([...new Set(osds)].map(askDisks)),
    ]);
    return { cluster, monitors, disks: disks.flat() };
  }

  carryOut(order: Order): Promise<unknown> {
    const command = (prefix: string, words: object): Promise<unknown> =>
      this.#call(this.#speaker, "monitorDoor", { verb: "command", prefix, words }, commandMs);
    if ("disk" in order) {
      const verb = order.kind === "admit-disk" ? "admit" : "retire";
      return this.#call(order.disk.address, "osdDoor", { verb, slot: order.disk.slot });
    }
    if ("server" in order) {
      const { kind, name } = order.server;
      return command(
        `${kind} fail`,
        kind === "mds" ? { role_or_gid: name, yes_i_really_mean_it: true } : { who: name },
      );
    }
    if ("osd" in order) {
      const { id, uuid } = order.osd;
      if (order.kind !== "purge") return command(`osd ${order.kind}`, { ids: [`${id}`] });
      return this.#call(this.#speaker, "monitorDoor", { verb: "purge", id, uuid }, workMs);
    }
    const { kind, name } = order;
    if (kind === "retire-monitor") return command("mon remove", { name });
    const request = { verb: kind === "found" ? kind : "admit", name };
    return this.#call(this.#monitors.get(name) ?? "", "monitorDoor", request, workMs);
  }

  async #call(
    address: string,
    door: "monitorDoor" | "osdDoor",
    request: object,
    withinMs = answerMs,
  ): Promise<unknown> {
    const body = JSON.stringify({ ...request, atMs: Date.now() });
    const answer = await fetch(`http://${address}:${this.#layout[door]}/`, {
      method: "POST",
      body,
      headers: { signature: createHmac("sha256", this.#key).update(body).digest("hex") },
      signal: AbortSignal.timeout(withinMs),
    });
    const value = await answer.json();
    if (answer.ok) return value;
    throw new Error(String(value));
  }
}

async function answered<T>(questions: readonly Promise<T>[]): Promise<T[]> {
  const all = await Promise.allSettled(questions);
  return all.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
}
