import { environmentOf, labelsOf, passedVariables } from "./environment";
import { type Fields, lastOfEach, present } from "./fields";
import type {
  Build,
  Dependency,
  Deploy,
  Healthcheck,
  Link,
  Place,
  Resources,
  Service,
  Text,
} from "./model";
import { grantsOf, mountsOf } from "./mounts";
import { exposedOf, portsOf } from "./ports";
import { refusal } from "./refusal";
import { shellWords } from "./shell-words";
import type { Sources } from "./sources";
import { literal } from "./text";
import { isScalar, itemsOf, textIn } from "./tree";
import {
  boolean,
  bytes,
  count,
  decimal,
  durationMs,
  hostPath,
  integer,
  oneOf,
  parsed,
  type Read,
  string,
} from "./values";

export function serviceOf(name: string, fields: Fields, sources: Sources): Service {
  const links = lastOfEach(
    fields.list("links", link),
    ({ service, alias }) => `${service}:${alias}`,
  );
  const networkMode = fields.get("network_mode", string);
  const service = present({
    image: fields.get("image", textIn),
    build: buildOf(fields),
    command: wordsOf(fields, "command"),
    entrypoint: wordsOf(fields, "entrypoint"),
    ...environmentOf(fields, sources),
    ports: portsOf(fields),
    expose: exposedOf(fields),
    volumes: mountsOf(fields),
    volumesFrom: distinct(fields, "volumes_from"),
    secrets: grantsOf(fields, "secrets"),
    configs: grantsOf(fields, "configs"),
    dependsOn: dependenciesOf(fields, links),
    healthcheck: healthcheckOf(fields),
    ...deploymentOf(fields),
    networks: networksOf(fields, networkMode),
    networkMode,
    links,
    profiles: distinct(fields, "profiles"),
    labels: labelsOf(fields, sources),
    ...containerOf(fields),
  });
  return { ...service, ...fields.definition(name) };
}

function containerOf(fields: Fields) {
  const logging = fields.below("logging");
  return {
    restart: fields.get("restart", string)?.replace(/^false$/, "no"),
    containerName: fields.get("container_name", string),
    hostname: fields.get("hostname", textIn),
    user: fields.get("user", textIn),
    workingDir: fields.get("working_dir", textIn),
    pullPolicy: fields.get("pull_policy", string)?.replace(/^if_not_present$/, "missing"),
    platform: fields.get("platform", string),
    stopSignal: fields.get("stop_signal", string),
    stopGracePeriodMs: fields.get("stop_grace_period", durationMs),
    shmSizeBytes: fields.get("shm_size", bytes),
    readOnly: fields.get("read_only", boolean),
    init: fields.get("init", boolean),
    privileged: fields.get("privileged", boolean),
    capAdd: distinct(fields, "cap_add"),
    capDrop: distinct(fields, "cap_drop"),
    ulimits: ulimitsOf(fields),
    sysctls: fields.texts("sysctls"),
    extraHosts: extraHostsOf(fields),
    logging: fields.has("logging")
      ? present({ driver: logging.get("driver", string), options: logging.texts("options") })
      : undefined,
  };
}

function distinct(fields: Fields, key: string): string[] {
  return [...new Set(fields.list(key, string))];
}

function buildOf(service: Fields): Build | undefined {
  const build = service.below("build");
  if (!service.has("build")) return undefined;
  const context: Read<Text> = (node, key) =>
    /^([a-z-]+:\/\/|git@|github\.com\/)/.test(textIn(node, key).text)
      ? textIn(node, key)
      : hostPath(node, key);
  const args = [...passedVariables(build, "args")].flatMap(([name, value]) =>
    value ? [[name, value] as const] : [],
  );
  return present({
    context: build.get("context", context) ?? literal(service.node.scope.directory, build.at),
    dockerfile: build.get("dockerfile", string),
    dockerfileInline: build.get("dockerfile_inline", string),
    args: new Map(args),
    target: build.get("target", string),
  });
}

const texts: Read<Text[]> = (node, key) =>
  itemsOf(node, key).map((item) => textIn(item, `an entry of ${key}`));

function wordsOf(service: Fields, key: string): Text[] | undefined {
  return service.get(key, (node, where) => {
    if (!isScalar(node)) return texts(node, where);
    const { words, ignored, vanished } = shellWords(node.value, where);
    const { at } = node;
    if (ignored !== "") {
      const why =
        "Compose runs no shell, and ignores all from an unquoted ; & | < or > on: use sh -c to run the rest";
      service.note({ key, value: ignored, at, why });
    }
    if (vanished.length > 0)
      service.note({
        key,
        value: "",
        at,
        unset: vanished,
        why: "a variable without a value gives no word",
      });
    return words;
  });
}

const link: Read<Link> = (node, key) => {
  const [service = "", alias = service] = string(node, key).split(":");
  return { service, alias, at: node.at };
};

function dependenciesOf(service: Fields, links: readonly Link[]): Map<string, Dependency> {
  const condition = oneOf("service_started", "service_healthy", "service_completed_successfully");
  const dependencies = service.map("depends_on", (all, name): Dependency => {
    const entry = all.below(name);
    return {
      condition: entry.get("condition", condition) ?? "service_started",
      required: entry.get("required", boolean) ?? true,
      at: entry.at,
    };
  });
  const imply = (name: string | undefined, at: Place) => {
    if (name !== undefined && !dependencies.has(name))
      dependencies.set(name, { condition: "service_started", required: true, at });
  };
  for (const { service: name, at } of links) imply(name, at);
  for (const key of ["network_mode", "ipc", "pid", "uts", "cgroup", "volumes_from"]) {
    const pattern = key === "volumes_from" ? /^(?!container:)([^:]+)/ : /^service:(.+)/;
    for (const node of itemsOf(service.entries.get(key), key))
      imply(pattern.exec(textIn(node, key).text)?.[1], node.at);
  }
  return dependencies;
}

const healthTest: Read<Text[]> = (node, key) => {
  if (isScalar(node)) return [literal("CMD-SHELL", node.at), node.value];
  const words = texts(node, key);
  if (words[0] === undefined || ["CMD", "CMD-SHELL", "NONE"].includes(words[0].text)) return words;
  throw refusal(node.at, `${key} is a list, so it must begin with CMD, CMD-SHELL or NONE`);
};

function healthcheckOf(service: Fields): Healthcheck | undefined {
  const check = service.below("healthcheck");
  if (!service.has("healthcheck")) return undefined;
  const test = check.get("test", healthTest) ?? [];
  const disabled = check.get("disable", boolean) === true || test[0]?.text === "NONE";
  return present({
    test: disabled || test.length === 0 ? undefined : test,
    disabled,
    intervalMs: check.get("interval", durationMs),
    timeoutMs: check.get("timeout", durationMs),
    startPeriodMs: check.get("start_period", durationMs),
    startIntervalMs: check.get("start_interval", durationMs),
    retries: check.get("retries", count),
  });
}

function deploymentOf(service: Fields): Pick<Service, "deploy" | "limits" | "reservations"> {
  const fields = service.below("deploy");
  const [placement, update, resources] = [
    fields.below("placement"),
    fields.below("update_config"),
    fields.below("resources"),
  ];
  const scale = service.get("scale", count);
  const deploy: Deploy = present({
    mode: fields.get("mode", string),
    replicas: fields.get("replicas", count) ?? scale,
    constraints: placement.list("constraints", textIn),
    maxReplicasPerNode: placement.get("max_replicas_per_node", count),
    labels: fields.texts("labels"),
    restartCondition: fields.below("restart_policy").get("condition", string),
    updateParallelism: update.get("parallelism", count),
    updateOrder: update.get("order", string),
  });
  const limits = {
    cpus: service.get("cpus", decimal),
    memoryBytes: service.get("mem_limit", bytes),
    pids: service.get("pids_limit", integer),
  };
  return {
    deploy,
    limits: { ...positive(limits), ...resourcesOf(resources.below("limits")) },
    reservations: {
      ...positive({ memoryBytes: service.get("mem_reservation", bytes) }),
      ...resourcesOf(resources.below("reservations")),
    },
  };
}

function resourcesOf(fields: Fields): Resources {
  return positive({
    cpus: fields.get("cpus", decimal),
    memoryBytes: fields.get("memory", bytes),
    pids: fields.get("pids", integer),
  });
}

/** For Docker, 0 and -1 mean no limit. */
function positive(amounts: { [K in keyof Resources]?: number | undefined }): Resources {
  return Object.fromEntries(
    Object.entries(amounts).filter(([, amount]) => amount !== undefined && amount > 0),
  );
}

function networksOf(service: Fields, mode: string | undefined): Map<string, string[]> {
  const networks = service.map("networks", (all, name) => distinct(all.below(name), "aliases"));
  if (networks.size === 0 && !mode) networks.set("default", []);
  return networks;
}

function ulimitsOf(service: Fields): Service["ulimits"] {
  return service.map("ulimits", (all, name, node) => {
    if (isScalar(node)) {
      const both = all.get(name, integer);
      return both === undefined ? undefined : { soft: both, hard: both };
    }
    return all.get(name, () => {
      const limit = all.below(name);
      return { soft: limit.need("soft", integer), hard: limit.need("hard", integer) };
    });
  });
}

const extraHost = parsed("HOST=ADDRESS or HOST:ADDRESS", (text) => {
  const [, host, addresses] = /^([^=]+)=(.+)$/.exec(text) ?? /^([^:]+):(.+)$/.exec(text) ?? [];
  if (host === undefined || addresses === undefined) return undefined;
  return {
    host,
    addresses: addresses.split(",").map((address) => address.replace(/^\[(.*)\]$/, "$1")),
  };
});

function extraHostsOf(service: Fields): Map<string, string[]> {
  const hosts = new Map<string, Set<string>>();
  for (const { host, addresses } of service.list("extra_hosts", extraHost)) {
    const known = hosts.get(host) ?? new Set();
    for (const address of addresses) known.add(address);
    hosts.set(host, known);
  }
  return new Map([...hosts].map(([host, addresses]) => [host, [...addresses]]));
}
