import { serviceSchema, toServiceSpec } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import { labelsOfTags, taskLabels } from "../../../model/task/task-labels";
import type { TaskPort, TaskSpec } from "../../../model/task/task";
import { templateFields } from "../../../model/task/task";
import type { TaskInfo } from "../messages";
import { clip, TaskRefused } from "../refusal";

/** The fields of a task's template that Mesos' messages also have. */
const inMessages: readonly string[] = [
  ...["image", "command", "env", "cpus", "memMiB", "gpus", "network", "killGraceMs"],
];

/** The rest of the template, by the names of `PUT /v1/services/NAME`. */
export const templateExtras = Object.keys(templateFields).filter(
  (name) => !inMessages.includes(name) && name !== "folderCheck",
) as (keyof Template)[];

/** With `scratch`, even an empty one, the node refuses an image whose other folders would be lost. */
const extras: readonly string[] = [
  ...templateExtras,
  "sharedPorts",
  "tags",
  "exclusive",
  "scratch",
];

type Template = Pick<TaskSpec, keyof typeof templateFields>;

/**
 * Adds what Mesos' messages have no field for. It comes in `data`, which Mesos passes to an
 * executor and does not read, as `{"covey": {...}}`. Other data belongs to the framework.
 * `discovery.ports` contains the names of the ports. Throws TaskRefused.
 */
export function withExtras(task: TaskSpec, { name, data, discovery }: TaskInfo): TaskSpec {
  const spec = withPortNames(task, discovery?.ports?.ports ?? []);
  const said = extrasIn(data);
  if (said === undefined) return spec;
  const service = checked(said, spec);
  const { sharedPorts, tags, exclusive, container, provision, scratch = [] } = service;
  const given = templateExtras.filter((extra) => service[extra] !== undefined);
  return {
    ...spec,
    ...Object.fromEntries(given.map((extra) => [extra, service[extra]])),
    ...(container && { container: { ...spec.container, ...container } }),
    ...(provision && { provision: { ...spec.provision, ...provision } }),
    ...("scratch" in said && { folderCheck: { scratch } }),
    labels: {
      ...spec.labels,
      ...(sharedPorts && { [taskLabels.sharedPorts]: sharedPorts.join(",") }),
      ...labelsOfTags(tags),
      ...(exclusive && { [taskLabels.exclusive]: name }),
    },
  };
}

function extrasIn(data: string | undefined): object | undefined {
  if (data === undefined) return undefined;
  try {
    const said: unknown = JSON.parse(Buffer.from(data, "base64").toString("utf8"));
    const own = said instanceof Object && "covey" in said ? said.covey : undefined;
    return own instanceof Object ? own : undefined;
  } catch {
    return undefined;
  }
}

/** The defaults of Mesos' own checks. No scheduler of services would replace this task. */
const mesosPace = { graceMs: 10_000, maxFailures: 3 };

/** Applies all rules for a service of this shape. */
function checked(said: object, { image, cpus, memMiB, ports, network }: TaskSpec): ServiceSpec {
  const other = Object.keys(said).find((name) => !extras.includes(name));
  if (other !== undefined)
    throw new TaskRefused(`data: covey.${clip(other)} is not supported; use ${extras.join(", ")}`);
  const shape = { name: "task", image, instances: 1, cpus, memMiB, ports, network };
  const health =
    "health" in said && typeof said.health === "object" && said.health !== null
      ? { health: { ...mesosPace, ...said.health } }
      : {};
  const result = serviceSchema.safeParse({ ...shape, ...said, ...health, awaitPort: false });
  // Digests distinguish versions of a service, which are up to the framework here.
  if (result.success) return toServiceSpec(result.data, () => "none");
  const [issue] = result.error.issues;
  throw new TaskRefused(
    `data: covey.${issue?.path.map(String).join(".") ?? ""} ${issue?.message ?? ""}`,
  );
}

type NamedPort = { readonly number: number; readonly name?: string };

const portName = /^[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?$/;

/**
 * Names ports by their numbers on the node, and sorts them in that order: the catalog uses the
 * first port.
 */
function withPortNames(task: TaskSpec, named: readonly NamedPort[]): TaskSpec {
  if (named.length === 0) return task;
  const placeOf = ({ hostPort }: TaskPort): number => {
    const place = named.findIndex(({ number }) => number === hostPort);
    return place < 0 ? named.length : place;
  };
  const nameOf = (port: TaskPort): string => {
    const { name = "" } = named[placeOf(port)] ?? {};
    return portName.test(name) ? name : port.name;
  };
  const ports = [...task.ports].sort((a, b) => placeOf(a) - placeOf(b));
  const names = new Map(ports.map((port) => [port.name, nameOf(port)]));
  if (new Set(names.values()).size < names.size)
    throw new TaskRefused(
      `discovery.ports: two ports have one name: ${[...names.values()].join()}`,
    );
  const { health } = task;
  return {
    ...task,
    ports: ports.map((port) => ({ ...port, name: nameOf(port) })),
    health: health && { ...health, port: names.get(health.port) ?? health.port },
  };
}
