import { recordedMaster } from "../../src/api/access/recorded-master";
import type { Machine, Site } from "../../src/cli/power/site";
import { builtInFrameworks as frameworks } from "../../src/frameworks/built-in";
import { maintenanceFramework } from "../../src/frameworks/maintenance/commands";
import { standingProblems } from "../../src/master/problems/standing-problems";
import { atOnce } from "../../src/ports/slices";
import type { CallOptions } from "../../src/contract/index";
import type { VolumeCluster } from "./volume-cluster";

const bootMs = 20_000;

/** A simulated cluster as `covey reboot` and `covey shutdown` see it. Machines add to `orders`. */
export function siteOf(cluster: VolumeCluster, orders: string[]): Site {
  const { world } = cluster;
  const master = () => recordedMaster(world.masterControl(), undefined);
  const maintenance = () => master().commandsOf(maintenanceFramework);
  /** As the API's client, it repeats only a call that has a deadline. */
  const ask = async <T>(work: () => T | Promise<T>, call?: CallOptions): Promise<T> => {
    if (call) await cluster.until("a master", () => maintenance().shutdown());
    return world.settled(Promise.resolve().then(work));
  };
  const booting = new Set<string>();
  return {
    cluster: {
      nodes: (call) => ask(() => master().nodes(), call),
      services: () => ask(() => world.services().services()),
      tasks: () => ask(() => master().tasks()),
      volumes: () => ask(() => cluster.volumes.volumes()),
      problems: () =>
        ask(() => atOnce(standingProblems({ master: master(), frameworks, consul: undefined }))),
      objections: () => ask(() => maintenance().objections()),
      shutdown: () => ask(() => maintenance().shutdown()),
      putShutdown: ({ nodes, reason }, call) =>
        ask(() => maintenance().putShutdown(nodes, reason), call).then(() => undefined),
      cancelShutdown: (call) => ask(() => maintenance().cancelShutdown(), call),
      drain: (node, deadlineMs, call) =>
        ask(() => master().drain(node, deadlineMs, "restart"), call).then(() => undefined),
      undrain: (node, call) => ask(() => master().undrain(node), call),
      transfer: (to, call) => ask(() => master().transfer(to), call),
    },
    consulFaultOf: () => Promise.resolve(undefined),
    selfTestOf: () => Promise.reject(new Error("a simulated machine has no self-test")),
    machineOf: (name): Machine => ({
      isBehindJump: false,
      isRebooted: () =>
        world.machine(name).up
          ? Promise.resolve(booting.has(name))
          : Promise.reject(new Error("off")),
      forgetReboot: () => Promise.resolve(void booting.delete(name)),
      packages: () => Promise.reject(new Error("a simulated machine has no packages")),
      goDown: async (how) => {
        orders.push(`${how} ${name} with ${world.machine(name).running().length} tasks`);
        world.powerOff(name);
        if (how === "poweroff") return;
        booting.add(name);
        await cluster.pass(bootMs);
        world.powerOn(name);
      },
    }),
    confirm: () => Promise.resolve(),
    tell: () => undefined,
    nowMs: () => world.clock.nowMs(),
    pause: (ms) => cluster.pass(ms),
    patiently: () => ({}),
    maxWaitMs: 300_000,
  };
}
