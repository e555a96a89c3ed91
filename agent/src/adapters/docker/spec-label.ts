/**
 * A task's specification as a label of its container. The container is the only durable record of
 * its task, so the whole specification must be readable from it. The values of `env` may be
 * secrets, and `docker ps` and every event show labels. So the label has only the names, and the
 * values are read from the container's own environment.
 */
import { readStored } from "../../model/definition/read";
import { readSets } from "../../model/sharing/item-set";
import { readPortions } from "../../model/sharing/portion";
import { withoutProvision } from "../../model/task/provision";
import type { TaskPort, TaskSpec } from "../../model/task/task";
import { templateFields } from "../../model/task/task";

export const label = {
  cluster: "covey.cluster",
  node: "covey.node",
  task: "covey.task",
  spec: "covey.spec",
  /**
   * The owner and mode of the task's secrets, `OWNER:MODE`. The provision itself is not kept after
   * the start.
   */
  secretAccess: "covey.secret-access",
  /** The GPUs of the node that the task has, separated by commas. */
  gpus: "covey.gpus",
  /** The container has the node's log driver, with the settings of this digest. */
  logDriver: "covey.log-driver",
  /** The container is no task: it mounts the copy with this id from a shared storage, or fills a volume. */
  mount: "covey.mount",
} as const;

export function encodeSpec(spec: TaskSpec): string {
  // A run's own variable may have a secret's name. Its value would be read back as an ordinary one.
  const { secretEnv = [] } = spec.provision ?? {};
  const env = Object.keys(spec.env).filter((name) => !secretEnv.includes(name));
  return JSON.stringify({ ...withoutProvision(spec), env });
}

/**
 * Reads a label made by `encodeSpec`, and throws for any other text. `environment` is the
 * container's own, `NAME=value`.
 */
export function decodeSpec(text: string, environment: readonly string[]): TaskSpec {
  const raw: unknown = JSON.parse(text);
  if (!isStored(raw)) throw new Error("not the spec of a task");
  const names = new Set(raw.env);
  const env = environment.flatMap((line) => {
    const cut = line.indexOf("=");
    const name = line.slice(0, cut);
    return names.has(name) ? [[name, line.slice(cut + 1)] as const] : [];
  });
  const { id, framework, name, role, labels, diskMiB, ports, portions, sets, catalogName } = raw;
  return {
    // The container runs already: an unknown word or option of a newer agent is no reason to
    // abandon it.
    ...readStored(templateFields, { ...raw, env: Object.fromEntries(env) }, "", { lenient: true }),
    id,
    framework,
    name,
    role,
    labels,
    diskMiB,
    ports,
    catalogName,
    ...(typeof raw.address === "string" && { address: raw.address }),
    ...(portions === undefined ? {} : { portions: readPortions(portions, "portions") }),
    ...(sets === undefined ? {} : { sets: readSets(sets, "sets") }),
  };
}

type Stored = Omit<TaskSpec, "env" | "portions" | "sets"> & {
  readonly env: readonly string[];
  readonly portions?: unknown;
  readonly sets?: unknown;
};

/** Checks the fields that `templateFields` does not describe. */
function isStored(raw: unknown): raw is Stored {
  if (!isObject(raw)) return false;
  const { id, framework, labels, env, ports } = raw;
  return (
    typeof id === "string" &&
    typeof framework === "string" &&
    isObject(labels) &&
    Array.isArray(env) &&
    env.every((name) => typeof name === "string") &&
    Array.isArray(ports) &&
    ports.every(isPort)
  );
}

function isPort(raw: unknown): raw is TaskPort {
  return isObject(raw) && typeof raw.name === "string" && typeof raw.hostPort === "number";
}

type StoredFields = Partial<Record<keyof TaskSpec | keyof TaskPort, unknown>>;

function isObject(raw: unknown): raw is StoredFields {
  return typeof raw === "object" && raw !== null && !Array.isArray(raw);
}
