/** Compares the resources that Terraform plans for an imported program with Compose's own reading. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { Labels } from "../../../agent/src/compat/import/compose/names";
import type { CheckedProgram } from "../imported-programs";
import type { Config, ConfigService } from "./real-compose";

type Strings = Readonly<Record<string, string>>;
type Planned = CheckedProgram["planned"];

interface Mounted {
  readonly target: string;
  readonly read_only?: boolean | null;
}

interface Workload {
  readonly name: string;
  readonly image?: string;
  readonly command?: string[] | null;
  readonly env?: Strings | null;
  readonly secrets?: Strings | null;
  readonly secret_env?: string[] | null;
  readonly container_port?: number | null;
  readonly ports?:
    | {
        name: string;
        container_port: number;
        host_port?: number | null;
        protocol?: string | null;
      }[]
    | null;
  readonly volumes?: (Mounted & { volume: string; subpath?: string | null })[] | null;
  readonly files?: { path: string; text: string; base64?: boolean | null }[] | null;
  readonly container?: {
    entrypoint?: string[] | null;
    volumes?: (Mounted & { source: string })[] | null;
    tmpfs?: { path: string }[] | null;
  } | null;
}

export interface Difference {
  readonly service: string;
  /** The key of the compose file. */
  readonly key: string;
  /** The variable, port or path that differs. */
  readonly item: string;
}

type Found = Omit<Difference, "service">;

export function differences(config: Config, planned: Planned): Difference[] {
  const workloads = { ...planned["covey_service"], ...planned["covey_job"] } as unknown as Record<
    string,
    Workload
  >;
  const volumes = new Map<string, string>();
  const found = Object.entries(config.services).flatMap(([service, real]) => {
    const workload = workloads[new Labels(config.name, []).plain(service)];
    if (!workload) return [{ service, key: "services", item: "missing" }];
    const isBuilt = Object.values(config.services).some((one) =>
      one === real ? one.build : one.build && one.image === real.image,
    );
    return [
      // The name of a built image is known only after the build.
      ...(workload.image === (isBuilt ? undefined : real.image)
        ? []
        : [{ key: "image", item: "" }]),
      ...inCommand(real, workload),
      ...inEnvironment(real, workload),
      ...inPorts(real, workload, planned),
      ...inMounts(real, workload, volumes),
    ].map((one) => ({ service, ...one }));
  });
  const isSurplus = Object.keys(workloads).length > Object.keys(config.services).length;
  return isSurplus ? [...found, { service: "", key: "services", item: "surplus" }] : found;
}

/** The plan has a made-up value for a password that is not set, where Compose has none. */
function withoutMadeUp(text: string): string {
  return text.replace(/value-of-[a-z\d_]+/g, "");
}

function inCommand(real: ConfigService, workload: Workload): Found[] {
  const [entrypoint, command] = [workload.container?.entrypoint, workload.command].map((words) =>
    (words ?? []).map(withoutMadeUp),
  );
  const words = real.command ?? [];
  // After an empty entrypoint, the first word of the command is the program.
  const expected =
    real.entrypoint?.length === 0
      ? [words.slice(0, 1), words.slice(1)]
      : [real.entrypoint ?? [], words];
  return isDeepStrictEqual([entrypoint, command], expected) ? [] : [{ key: "command", item: "" }];
}

function inEnvironment(
  real: ConfigService,
  { env, secrets, secret_env: secretNames }: Workload,
): Found[] {
  const actual = new Map([
    ...Object.entries(env ?? {}),
    ...(secretNames ?? []).map((name) => [name, withoutMadeUp(secrets?.[name] ?? "")] as const),
  ]);
  const expected = new Map(Object.entries(real.environment ?? {}));
  return [...new Set([...actual.keys(), ...expected.keys()])]
    .filter((name) => actual.get(name) !== (expected.get(name) ?? undefined))
    .map((item) => ({ key: "environment", item }));
}

/** A published port is a port of the node, or a listener that leads to the container's port. */
function inPorts(real: ConfigService, workload: Workload, planned: Planned): Found[] {
  const only = workload.container_port
    ? [{ name: "", container_port: workload.container_port }]
    : [];
  const ports: NonNullable<Workload["ports"]> = workload.ports ?? only;
  const listeners = Object.values(planned["covey_load_balancer"] ?? {}).flatMap(
    (one) =>
      one["listeners"] as { port: number; loopback?: boolean | null; service?: string | null }[],
  );
  const actual = ports.flatMap(
    ({ name, container_port: target, host_port: hostPort, protocol }, index) => {
      const leading = listeners.filter(
        ({ service }) =>
          service === `${workload.name}--${name}` || (index === 0 && service === workload.name),
      );
      const published = [
        "",
        ...(hostPort ? [hostPort] : []),
        ...leading.map(({ port, loopback }) => (loopback ? `127.0.0.1:${port}` : port)),
      ];
      return published.map((port) => `${port}:${target}/${protocol ?? "tcp"}`);
    },
  );
  const expected = (real.ports ?? []).map(
    ({ host_ip: address = "0.0.0.0", published = "", target, protocol }) => {
      const prefix = ["0.0.0.0", "::"].includes(address) ? "" : `${address}:`;
      return `${prefix}${published.replace(/-\d+$/, "")}:${target}/${protocol}`;
    },
  );
  // Links need further ports, but those must not be published.
  const surplus = actual.filter((port) => !port.startsWith(":") && !expected.includes(port));
  return [...expected.filter((port) => !actual.includes(port)), ...surplus].map((item) => ({
    key: "ports",
    item,
  }));
}

function tmpfsOf({ container }: Workload): Mounted[] {
  return (container?.tmpfs ?? []).map(({ path }) => ({ target: path }));
}

type ConfigMount = NonNullable<ConfigService["volumes"]>[number];

/** @param volumes the volume that stands for each source so far */
function inMounts(real: ConfigService, workload: Workload, volumes: Map<string, string>): Found[] {
  const tmpfs = (real.tmpfs ?? []).map((entry) => ({
    type: "tmpfs",
    target: entry.replace(/:.*/, ""),
  }));
  const mounts: ConfigMount[] = [...(real.volumes ?? []), ...tmpfs];
  const missing = mounts
    .filter((mount) => !hasMount(mount, workload, volumes))
    .map(({ target }) => target);
  const surplus = [workload.volumes, workload.container?.volumes, tmpfsOf(workload)]
    .flatMap((list): Mounted[] => list ?? [])
    .map(({ target }) => target)
    .filter((target) => !mounts.some((mount) => mount.target === target));
  return [...missing, ...surplus].map((item) => ({ key: "volumes", item }));
}

function hasMount(mount: ConfigMount, workload: Workload, volumes: Map<string, string>): boolean {
  const { type, target, source = `${workload.name}:${target}` } = mount;
  const { container } = workload;
  const isSame = (one: Mounted) => one.target === target && !!one.read_only === !!mount.read_only;
  if (type === "tmpfs") return tmpfsOf(workload).some(isSame);
  const { volume, subpath } = workload.volumes?.find(isSame) ?? {};
  if (volume !== undefined) return pairs(volumes, source, join(volume, subpath ?? ""));
  const ofNode = container?.volumes?.find(isSame)?.source;
  if (ofNode !== undefined)
    return type === "volume" ? ofNode.endsWith(`_${source}`) : ofNode === source;
  return hasFiles(source, target, workload);
}

/** Each source of Compose has one volume, and no two share one. Remembers a new pair. */
function pairs(volumes: Map<string, string>, source: string, volume: string): boolean {
  if (!volumes.has(source) && ![...volumes.values()].includes(volume)) volumes.set(source, volume);
  return volumes.get(source) === volume;
}

function hasFiles(source: string, target: string, workload: Workload): boolean {
  if (!existsSync(source)) return tmpfsOf(workload).some((one) => one.target === target);
  const { files } = workload;
  const below = (files ?? []).filter(({ path }) => `${path}/`.startsWith(`${target}/`));
  return (
    below.length > 0 &&
    below.every(({ path, text, base64 }) => {
      const file = join(source, posix.relative(target, path));
      return (
        statSync(file, { throwIfNoEntry: false })?.isFile() === true &&
        readFileSync(file, base64 === true ? "base64" : "utf8") === text
      );
    })
  );
}
