import type { TaskPort, TaskSpec } from "./task/task";
import { sharedPortsOf } from "./task/task-labels";

/** A link leads `containerPort` to `hostPort` of the instance's node. */
export type LinkPort = Pick<TaskPort, "containerPort" | "protocol" | "hostPort">;

const key = "covey-ports";
/** A value of Consul's meta data holds 512 bytes, and one port takes at most 16. */
const portsInValue = 32;

/** The meta data by which a catalog entry tells its ports: `6379/tcp:31005,53/udp:31006`. */
export function metaOfPorts(spec: Pick<TaskSpec, "ports" | "labels">): [string, string][] {
  const all = [
    ...sharedPortsOf(spec.labels).map((port) => `${port}/tcp:${port}`),
    ...spec.ports.map(
      (one) => `${one.containerPort || one.hostPort}/${one.protocol}:${one.hostPort}`,
    ),
  ];
  return Array.from({ length: Math.ceil(all.length / portsInValue) }, (_, index) => [
    index === 0 ? key : `${key}-${index + 1}`,
    all.slice(index * portsInValue, (index + 1) * portsInValue).join(","),
  ]);
}

const addressKey = "covey-address";

/** The meta data by which a catalog entry tells its task's address on the cluster network. */
export function metaOfAddress({ address }: Pick<TaskSpec, "address">): [string, string][] {
  return address === undefined ? [] : [[addressKey, address]];
}

export function addressInMeta(meta: Readonly<Record<string, string>>): string | undefined {
  return meta[addressKey];
}

/** Skips what is malformed. */
export function portsInMeta(meta: Readonly<Record<string, unknown>>): LinkPort[] {
  return Object.entries(meta)
    .filter(([name]) => name.replace(/-\d+$/, "") === key)
    .flatMap(([, value]) => String(value).split(","))
    .flatMap((text) => {
      const [, from, protocol, to] = /^(\d+)\/(tcp|udp):(\d+)$/.exec(text) ?? [];
      if (protocol !== "tcp" && protocol !== "udp") return [];
      return [{ containerPort: Number(from), protocol, hostPort: Number(to) }];
    });
}
