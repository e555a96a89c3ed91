/** Mesos plans maintenance of machines; here each machine is a node, by name or address. */
import type { MaintenanceWindow } from "../../../model/node/maintenance";
import type { MasterControl } from "../../../ports/control";
import { readUnavailability, toMesosUnavailability } from "../mesos-offer";
import { CallRefused, clip } from "../refusal";
import type { MachineId, Schedule } from "./messages";

export function nodesNamed(
  master: MasterControl,
  machines: readonly MachineId[] = [],
): readonly string[] {
  const nodes = master.nodes();
  return machines.map(({ hostname, ip }) => {
    const found = nodes.find(
      ({ name, address }) => name === hostname || address === hostname || address === ip,
    );
    if (found) return found.name;
    const asked = clip(hostname ?? ip ?? "");
    throw new CallRefused(400, `Machine '${asked}' is not the name or address of a node`);
  });
}

export function scheduleOf(master: MasterControl): object {
  const { windows } = master.maintenance();
  return {
    schedule: {
      windows: windows.map((window) => ({
        machine_ids: window.nodes.map((node) => machineOf(master, node)),
        unavailability: toMesosUnavailability(window),
      })),
    },
  };
}

export function maintenanceStatusOf(master: MasterControl, wallMs: number): object {
  const { windows, down, answers } = master.maintenance();
  const draining = windows.flatMap(({ nodes }) => nodes).filter((node) => !down.includes(node));
  const timestamp = { nanoseconds: wallMs * 1e6 };
  return {
    status: {
      draining_machines: draining.map((node) => ({
        id: machineOf(master, node),
        statuses: answers
          .filter((answer) => answer.node === node)
          .map(({ framework, state }) => ({
            status: mesosAnswers[state],
            framework_id: { value: framework },
            timestamp,
          })),
      })),
      down_machines: down.map((node) => machineOf(master, node)),
    },
  };
}

const mesosAnswers = { unanswered: "UNKNOWN", accepted: "ACCEPT", declined: "DECLINE" } as const;

export function windowsOf(master: MasterControl, { windows = [] }: Schedule): MaintenanceWindow[] {
  return windows.map(({ machine_ids: machines, unavailability }) => ({
    nodes: nodesNamed(master, machines),
    ...readUnavailability(unavailability),
  }));
}

/** Also ends a drain, as in Mesos; planned maintenance of the node stays. */
export async function reactivate(
  master: MasterControl,
  name: string,
  wallMs: number,
): Promise<void> {
  const { windows, down, deactivated = [] } = master.maintenance();
  if (down.includes(name))
    throw new CallRefused(400, `Agent '${clip(name)}' is in maintenance: call STOP_MAINTENANCE`);
  const isDrained = master.nodes().some((node) => node.name === name && node.draining);
  if (isDrained) await master.undrain(name);
  await master.reactivate(name);
  if (isDrained || deactivated.includes(name)) return;
  const others = windows.filter((window) => !isOldDeactivation(window, name, wallMs));
  if (others.length < windows.length) await master.scheduleMaintenance(others);
}

/**
 * How earlier masters stored a deactivation: as a separate window that has begun and has no end.
 */
function isOldDeactivation(
  { nodes, startMs, endMs }: MaintenanceWindow,
  name: string,
  wallMs: number,
): boolean {
  return nodes.length === 1 && nodes[0] === name && endMs === undefined && startMs <= wallMs;
}

function machineOf(master: MasterControl, node: string): MachineId {
  const address = master.nodes().find(({ name }) => name === node)?.address;
  return { hostname: node, ...(address !== undefined && { ip: address }) };
}
