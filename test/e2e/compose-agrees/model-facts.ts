/** The loader's model and the output of `docker compose config`, each reduced to the same form. */
import type { Project, Service, Text } from "../../../agent/src/compat/import/compose/load/model";
import type { Config, ConfigService } from "./real-compose";

const texts = (map: ReadonlyMap<string, Text | null>) =>
  Object.fromEntries([...map].map(([name, value]) => [name, value?.text ?? null]));
const words = (list: readonly Text[] | undefined) => list?.map(({ text }) => text);
const mapValues = <T, U>(
  record: Readonly<Record<string, T>> | undefined,
  change: (value: T) => U,
) => Object.fromEntries(Object.entries(record ?? {}).map(([name, value]) => [name, change(value)]));
const amount = (value: string | number | undefined) =>
  Number(value) > 0 ? Number(value) : undefined;

export function factsOfModel(project: Project): object {
  return {
    name: project.name,
    services: mapValues(Object.fromEntries(project.services), (service) => ({
      ...runOfModel(service),
      ...restOfModel(service),
    })),
  };
}

export function factsOfConfig(config: Config): object {
  return {
    name: config.name,
    services: mapValues(config.services, (service) => ({
      ...runOfConfig(service),
      ...restOfConfig(service),
      ...limitsOfConfig(service),
    })),
  };
}

function runOfModel(service: Service): object {
  const { build } = service;
  return {
    image: service.image?.text,
    build: build && [
      build.context.text,
      build.dockerfile ?? "Dockerfile",
      build.target,
      texts(build.args),
    ],
    command: words(service.command),
    entrypoint: words(service.entrypoint),
    environment: texts(service.environment),
    ports: service.ports.map(({ hostIp, published, publishedEnd, target, protocol, mode }) => [
      hostIp,
      [published, publishedEnd].filter(Boolean).join("-"),
      target,
      protocol,
      mode,
    ]),
    mounts: service.volumes.map(({ type, source, target, readOnly }) => [
      type,
      source?.text,
      target,
      readOnly,
    ]),
    grants: [...service.secrets, ...service.configs].map(({ source, target, mode }) => [
      source,
      target,
      mode,
    ]),
  };
}

function runOfConfig(service: ConfigService): object {
  const { build, ports = [], volumes = [], tmpfs = [], secrets = [], configs = [] } = service;
  const grant = (folder: string) => (use: (typeof secrets)[number]) => {
    const target = use.target ?? use.source;
    return [
      use.source,
      target.startsWith("/") ? target : `${folder}/${target}`,
      use.mode && parseInt(use.mode, 8),
    ];
  };
  return {
    image: service.image,
    build: build && [
      build.context,
      build.dockerfile ?? "Dockerfile",
      build.target,
      build.args ?? {},
    ],
    command: service.command ?? undefined,
    entrypoint: service.entrypoint ?? undefined,
    environment: service.environment ?? {},
    ports: ports.map((port) => [
      port.host_ip,
      port.published ?? "",
      port.target,
      port.protocol,
      port.mode,
    ]),
    mounts: [
      ...volumes.map((mount) => [mount.type, mount.source, mount.target, mount.read_only ?? false]),
      ...tmpfs.map((entry) => ["tmpfs", undefined, entry.split(":")[0], /[:,]ro\b/.test(entry)]),
    ],
    grants: [...secrets.map(grant("/run/secrets")), ...configs.map(grant(""))],
  };
}

function restOfModel(service: Service): object {
  const { healthcheck: check, deploy, limits, reservations, logging } = service;
  return {
    dependsOn: mapValues(Object.fromEntries(service.dependsOn), ({ condition }) => condition),
    networks: Object.fromEntries(service.networks),
    labels: texts(service.labels),
    healthcheck: check && [
      words(check.test),
      check.disabled,
      check.intervalMs,
      check.timeoutMs,
      check.startPeriodMs,
      check.retries,
    ],
    plain: [
      service.restart,
      service.containerName,
      service.hostname?.text,
      service.user?.text,
      service.workingDir?.text,
      service.networkMode,
    ],
    logging: logging && [logging.driver, texts(logging.options)],
    stopGracePeriodMs: service.stopGracePeriodMs,
    deploy: [deploy.mode, deploy.replicas, words(deploy.constraints), texts(deploy.labels)],
    amounts: [
      limits.cpus,
      limits.memoryBytes,
      reservations.cpus,
      reservations.memoryBytes,
      service.shmSizeBytes,
    ],
  };
}

function restOfConfig(service: ConfigService): object {
  const { healthcheck: check, logging } = service;
  const disabled = check?.disable === true || check?.test?.[0] === "NONE";
  return {
    dependsOn: mapValues(service.depends_on, ({ condition }) => condition),
    networks: mapValues(service.networks, (network) => network?.aliases ?? []),
    labels: service.labels ?? {},
    healthcheck: check && [
      disabled ? undefined : check.test,
      disabled,
      msOf(check.interval),
      msOf(check.timeout),
      msOf(check.start_period),
      check.retries,
    ],
    plain: [
      service.restart,
      service.container_name,
      service.hostname,
      service.user,
      service.working_dir,
      service.network_mode,
    ],
    logging: logging && [logging.driver, logging.options ?? {}],
    stopGracePeriodMs: msOf(service.stop_grace_period),
  };
}

function limitsOfConfig(service: ConfigService): object {
  const {
    mode,
    replicas = service.scale,
    placement,
    labels = {},
    resources = {},
  } = service.deploy ?? {};
  const limits = { cpus: service.cpus, memory: service.mem_limit, ...resources.limits };
  const reservations = { memory: service.mem_reservation, ...resources.reservations };
  return {
    deploy: [mode, replicas, placement?.constraints ?? [], labels],
    amounts: [
      limits.cpus,
      limits.memory,
      reservations.cpus,
      reservations.memory,
      service.shm_size,
    ].map(amount),
  };
}

/** Go prints a duration as `1h2m3.5s` or `500ms`. */
function msOf(duration: string | undefined): number | undefined {
  if (duration === undefined) return undefined;
  const [, hours = 0, minutes = 0, seconds = 0, ms = 0] =
    /^(?:(\d+)h)?(?:(\d+)m(?!s))?(?:([\d.]+)s)?(?:([\d.]+)ms)?$/.exec(duration) ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(ms);
}
