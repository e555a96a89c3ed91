/** Collects the ports on which a service listens, because a link carries only declared ports. */
import type { ExposedPort } from "../../../../cli/init/dockerfile";
import { taskLimits } from "../../../../model/task/limits";
import type { Member } from "../member";
import { routeOf } from "./routes";

/** @param forLinks the ports that only other services need */
export function listeningPorts(member: Member, forLinks: readonly ExposedPort[]): ExposedPort[] {
  const { service, notes } = member;
  if (["host", "none"].includes(service.networkMode ?? "")) return [];
  const route = routeOf(service);
  const given = ({ target, protocol }: { target: number; protocol: string }) => ({
    port: target,
    protocol,
  });
  const all = [
    ...[...service.ports, ...service.expose].map(given),
    ...(route ? [{ port: route.port, protocol: "tcp" }] : []),
    ...forLinks,
  ];
  const ports = new Map<string, ExposedPort>();
  for (const { port, protocol } of all)
    if (protocol === "tcp" || protocol === "udp")
      ports.set(`${port}/${protocol}`, { port, protocol });
    else
      notes.todo(
        "ports",
        `${port}/${protocol} is left out, because Covey has only TCP and UDP: if the service needs it, set network: "host"`,
      );
  const lost = [...ports.keys()].slice(taskLimits.ports);
  if (lost.length > 0)
    notes.todo(
      "ports",
      `a service has at most ${taskLimits.ports}, so ${lost.length} are left out, from ${lost[0] ?? ""} on: if it needs them, set network: "host"`,
    );
  return [...ports.values()].slice(0, taskLimits.ports);
}
