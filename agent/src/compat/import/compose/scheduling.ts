/** How many containers run, where, with which resources, and when they are ready. */
import {
  call,
  type Fields,
  filled,
  named,
  size,
  type Value,
} from "../../../contract/text/typescript";
import type { ExposedPort } from "../../../cli/init/dockerfile";
import { stalledMsOf } from "../../../model/rollout";
import { longestGraceMs } from "../../../model/task/health";
import type { Member } from "./member";
import { type Context, isGlobal, mebibytesOf } from "./context";
import type { Images } from "./images";
import { runsStore, usualPorts } from "./known-images";
import { restartOf } from "./lifetime";
import type { Service } from "./load/model";

/** Compose sets no limit, so a container reserves little and may take much. */
const usual = { cpus: 0.1, memoryMiB: 256, memoryLimitMiB: 8192 };
const composeStopMs = 10_000;
const composeTimeoutMs = 30_000;
/** Compose's 30 s would hold up each deploy. */
const usualIntervalMs = 5000;

export function resourceFields({ limits, reservations, stopGracePeriodMs }: Service): Fields {
  const [reserved, limit] = [reservations, limits].map(({ memoryBytes }) =>
    memoryBytes && memoryBytes > 0 ? Math.max(6, mebibytesOf(memoryBytes)) : undefined,
  );
  const memory = reserved ?? Math.min(usual.memoryMiB, limit ?? Infinity);
  const memoryLimit = limit ?? usual.memoryLimitMiB;
  const cpus = [limits.cpus, reservations.cpus].find(Boolean) ?? usual.cpus;
  return {
    cpus: Math.max(0.01, Math.round(cpus * 100) / 100),
    memory: size(memory),
    memoryLimit: size(Math.max(memoryLimit, memory)),
    killGraceMs: Math.round(stopGracePeriodMs ?? composeStopMs),
  };
}

interface Ties {
  /** With other services, or among its instances. */
  readonly sharesVolume: boolean;
  /** Why it must run on the same node as others. */
  readonly together: string | undefined;
}

export function countFields(member: Member, { sharesVolume, together }: Ties): Fields {
  const { service, isJob } = member;
  const { replicas = 1, updateParallelism } = service.deploy;
  const count = replicas === 1 || isGlobal(service) ? undefined : replicas;
  const place = {
    everywhere: isGlobal(service) || undefined,
    constraints: constraintsOf(member, together),
  };
  noteUpdateOrder(member);
  if (isJob) return { ...jobFields(service, count), ...place };
  return {
    instances: count,
    exclusive: (sharesVolume && replicas === 1 && !place.everywhere) || undefined,
    update: updateParallelism ? { atOnce: updateParallelism } : undefined,
    ...place,
  };
}

function jobFields(service: Service, count: number | undefined): Fields {
  const [policy, most = 3] = restartOf(service).split(":");
  return {
    runOnDeploy: count !== 0,
    parallel: count === 0 ? undefined : count,
    retries: policy === "on-failure" ? Number(most) : undefined,
  };
}

function noteUpdateOrder({ service: { deploy }, notes }: Member): void {
  if (deploy.updateOrder === "stop-first")
    notes.todo(
      "deploy.update_config.order",
      "a new instance starts first, unless you set exclusive",
    );
}

function constraintsOf({ service, notes }: Member, together: string | undefined): Value {
  const { constraints, maxReplicasPerNode: most } = service.deploy;
  const rules = constraints.flatMap(({ text }) => {
    const [, key = "", operator, value = ""] = /^\s*([\w.-]+)\s*([=!]=)\s*(.*\S)/.exec(text) ?? [];
    const attribute =
      key === "node.hostname" ? "node" : /^(?:node|engine)\.labels\.(.+)/.exec(key)?.[1];
    if (attribute === undefined) {
      notes.add(
        "deploy.placement",
        `'${text}' is left out: constrain by an attribute of the nodes`,
      );
      return [];
    }
    return operator === "=="
      ? call("Constraint.cluster", attribute, value)
      : call("Constraint.unlike", attribute, value.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  });
  const spread = most && !isGlobal(service) ? [call("Constraint.maxPer", "node", most)] : [];
  if (together === undefined || isGlobal(service)) return filled([...rules, ...spread]);
  notes.add("constraints", `it runs only on the first node, because ${together}`);
  return [call("Constraint.cluster", "node", named("cluster.nodes[0]?.name")), ...rules, ...spread];
}

/** Compose never replaces an unhealthy container, so its check is `readiness`, not `health`. */
export function readinessOf(
  context: Context & { readonly images: Images },
  member: Member,
  ports: readonly ExposedPort[],
): Value {
  const { disabled, intervalMs, timeoutMs, retries } = member.service.healthcheck ?? {};
  if (disabled || member.isJob) return undefined;
  noteSlowStart(member);
  const [kind, ...words] = checkOf(context, member);
  if (words.length === 0) return readinessByPort(member, ports);
  return call("Health.command", [...(kind === "CMD-SHELL" ? ["/bin/sh", "-c"] : []), ...words], {
    intervalMs: between(100, intervalMs, 60_000) ?? usualIntervalMs,
    timeoutMs: between(50, timeoutMs, 60_000) ?? composeTimeoutMs,
    minFailures: retries === 3 ? undefined : between(1, retries, 100),
  });
}

/** Only the grace of `health` lengthens the time that a deploy gives an instance to start. */
function noteSlowStart({ service, notes }: Member): void {
  const startMs = Math.round(service.healthcheck?.startPeriodMs ?? 0);
  const usualMs = stalledMsOf({});
  if (startMs > usualMs)
    notes.todo(
      "healthcheck.start_period",
      `a deploy gives up on a start after ${usualMs / 60_000} minutes: if it takes longer, make the check the prop health, with graceMs: ${Math.min(startMs, longestGraceMs)}`,
    );
}

/** The image's own check matters only where another service waits for it. */
function checkOf(
  { texts, images }: Parameters<typeof readinessOf>[0],
  member: Member,
): readonly Value[] {
  const { service, isHealthAwaited } = member;
  const [kind, ...words] = service.healthcheck?.test ?? [];
  if (kind) return [kind.text, ...texts.words(member, "healthcheck", words)];
  return isHealthAwaited ? images.factsOf(service).check : [];
}

/** A new database listens only when it has made its files, and its clients must wait for that. */
function readinessByPort(member: Member, ports: readonly ExposedPort[]): Value {
  const { service, isHealthAwaited, notes } = member;
  const known = usualPorts(service.image?.text ?? "").map(({ port }) => port);
  // Another port may have replaced the usual one.
  const isUsual = ports.every(({ port }) => known.includes(port));
  if (runsStore(service) && isUsual && ports[0]?.port === known[0])
    return call("Health.tcp", { intervalMs: usualIntervalMs });
  if (isHealthAwaited)
    notes.todo("healthcheck", "others wait for the image's check: pull the image and import again");
  return undefined;
}

/** In Compose, 0 means the default. */
function between(least: number, value: number | undefined, most: number): number | undefined {
  return value ? Math.min(most, Math.max(least, Math.round(value))) : undefined;
}
