/** The questions for a project, their right answers, and the TODOs that excuse other answers. */
import type { Config, ConfigService } from "../compose-agrees/real-compose";
import type { Project, Step } from "./projects";

export interface Probe {
  /** The service that runs the command, or `theHost` or `aStranger`. */
  readonly from: string;
  readonly command: string;
  /** Compose must give this answer, so a probe cannot pass by failing on both sides. */
  readonly expected: string;
  /** A TODO excuses a difference if it has one of these owners and one of these keys. */
  readonly owners: readonly string[];
  readonly keys: readonly string[];
}

export const theHost = "the host";
export const aStranger = "a stranger";

export const titleOf = ({ from, command }: Probe): string => `${from}: ${command}`;

export function probeOf([from, key, command, expected]: Step): Probe {
  return { from, command, expected, owners: [from], keys: [key] };
}

/** Every service calls every name at every port, and each published port is called from outside. */
export function networkProbes({ name, listens }: Project, { services }: Config): Probe[] {
  return Object.entries(listens).flatMap(([to, ports]) => {
    const target = services[to] ?? {};
    const inside = Object.keys(listens).flatMap((from) => {
      const networks = Object.keys(services[from]?.networks ?? {});
      const isNear = networks.some((network) => network in (target.networks ?? {}));
      return ports.flatMap((port) => {
        const outcome = isNear
          ? { expected: `${name}/${to}:${port}`, owners: [to], keys: ["port"] }
          : { expected: "nobody", owners: [from, to, `project ${name}`], keys: ["networks"] };
        return namesOf(to, target).flatMap((host) =>
          ["libc", "dns"].map((way) => ({
            from,
            command: `reach ${way} ${host} ${port}`,
            ...outcome,
          })),
        );
      });
    });
    const outside = (target.ports ?? []).flatMap((port) =>
      [theHost, aStranger].map((from) => ({
        from,
        command: `reach libc ${from === theHost ? "127.0.0.1" : "$ADDRESS"} ${port.published ?? ""}`,
        expected:
          from === aStranger && port.host_ip === "127.0.0.1"
            ? "nobody"
            : `${name}/${to}:${port.target}`,
        owners: [to],
        keys: ["ports"],
      })),
    );
    return [...inside, ...outside];
  });
}

function namesOf(name: string, service: ConfigService): string[] {
  const aliases = Object.values(service.networks ?? {}).flatMap((one) => one?.aliases ?? []);
  return [name, service.container_name ?? [], service.hostname ?? [], aliases].flat();
}

export function hasTodo({ owners, keys }: Probe, summary: string): boolean {
  return [...summary.matchAll(/^covey: TODO (.+?): (.+?): /gm)].some(
    ([, named = "", key = ""]) =>
      keys.includes(key) && named.split(", ").some((one) => owners.includes(one)),
  );
}
