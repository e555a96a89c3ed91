/** Collects the ports that a service declares. Without a cluster network, a link carries only these. */
import type { ExposedPort } from "../../../../cli/init/dockerfile";
import { taskLimits } from "../../../../model/task/limits";
import type { Member } from "../member";
import { routeOf } from "./routes";

/** @param unnamed the ports that it needs besides those in the compose file */
export function listeningPorts(
  member: Member,
  unnamed: readonly ExposedPort[],
  hasNetwork: boolean,
): ExposedPort[] {
  const { service, notes } = member;
  if (["host", "none"].includes(service.networkMode ?? "")) return [];
  const route = routeOf(service);
  const given = ({ target, protocol }: { target: number; protocol: string }) => ({
    port: target,
    protocol,
  });
  const routed = route ? [{ port: route.port, protocol: "tcp" }] : [];
  const exposed = service.expose.map(given);
  const all = [
    ...service.ports.map(given),
    ...(hasNetwork ? [...routed, ...exposed] : [...exposed, ...routed]),
    ...unnamed,
  ];
  const ports = new Map<string, ExposedPort>();
  for (const { port, protocol } of all)
    if (protocol === "tcp" || protocol === "udp")
      ports.set(keyOf({ port, protocol }), { port, protocol });
    else
      notes.todo(
        "ports",
        `${port}/${protocol} is left out, because Covey has only TCP and UDP: if the service needs it, set network: "host"`,
      );
  // On a cluster network, only a port that is reached from outside has to be declared.
  const outer = new Set([...service.ports.map(given), ...routed].map(keyOf));
  const lost = [...ports.keys()]
    .slice(taskLimits.ports)
    .filter((key) => !hasNetwork || outer.has(key));
  if (lost.length > 0)
    notes.todo(
      "ports",
      `a service has at most ${taskLimits.ports}, so ${lost.length} are left out, from ${lost[0] ?? ""} on: if it needs them, set network: "host"`,
    );
  return [...ports.values()].slice(0, taskLimits.ports);
}

function keyOf({ port, protocol }: { readonly port: number; readonly protocol: string }): string {
  return `${port}/${protocol}`;
}
