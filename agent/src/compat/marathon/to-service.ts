/** Makes a service of an app, as Marathon makes a task (TaskBuilder.scala). */
import { limits, type ServiceInput } from "../../contract/index";
import { serviceFields } from "../../model/service";
import type { AppDefinition } from "./definition";
import { type Finding, Findings, noteUnmatched } from "./findings";
import { serviceNameOf } from "./names";
import type { AppSecret, AppVolume } from "./to-container";
import { toMounts, toParameters, toProcess, toSecrets } from "./to-container";
import { toChecks, toPorts } from "./to-ports";

type Texts = Readonly<Record<string, string>>;
type Constraint = NonNullable<ServiceInput["constraints"]>[number];

export interface Translation {
  /** It lacks `variables`, `secrets`, `volumes` and the app's `fetch`. */
  readonly service: ServiceInput;
  /** The variables by which Marathon describes the app to its tasks. */
  readonly variables: Texts;
  readonly secrets: readonly AppSecret[];
  readonly volumes: readonly AppVolume[];
  readonly findings: readonly Finding[];
}

/** Never throws: the findings name all that the service lacks. */
export function toService(
  app: AppDefinition,
  { commandImage }: { readonly commandImage?: string | undefined } = {},
): Translation {
  const findings = new Findings();
  noteUnmatched(app, findings);
  const { network, ports } = toPorts(app, findings);
  const { command, options } = toProcess(app);
  const parameters = toParameters(app, findings);
  const { mounts, volumes } = toMounts(app, findings);
  const allMounts = [...(parameters.options.volumes ?? []), ...mounts];
  const plain = Object.entries(app.env).filter(([, value]) => typeof value === "string");
  const service: ServiceInput = {
    name: serviceNameOf(app.id),
    image: imageOf(app, commandImage, findings),
    ...((parameters.pullsAlways ?? app.container?.docker?.forcePullImage) && {
      provision: { pull: "always" },
    }),
    instances: app.instances,
    ...resourcesOf(app, findings),
    ...(command && { command }),
    env: { ...parameters.env, ...(Object.fromEntries(plain) as Texts) },
    containerLabels: { ...labelsOf(app, findings), ...parameters.labels },
    network,
    ports,
    ...toChecks(app, ports, findings),
    constraints: app.constraints.flatMap((rule, index) => constraintOf(rule, index, findings)),
    ...updateOf(app, findings),
    container: {
      ...parameters.options,
      ...options,
      ...(allMounts.length > 0 && { volumes: allMounts }),
      cpuHardLimit: app.resourceLimits?.cpus === app.cpus,
      ...(network === "bridge" && { marathonVariables: true }),
    },
  };
  const secrets = toSecrets(app, findings);
  return { service, variables: variablesOf(app), secrets, volumes, findings: findings.all };
}

function imageOf(
  { container }: AppDefinition,
  commandImage: string | undefined,
  findings: Findings,
): string {
  const { image = commandImage } = container?.docker ?? {};
  if (image === undefined)
    findings.refused(
      "container.docker.image",
      "every task runs in a container: name an image, or set a command image for the principal or the cluster",
      "image",
    );
  return image ?? "";
}

function resourcesOf(
  { cpus, mem, gpus, resourceLimits = {} }: AppDefinition,
  findings: Findings,
): Pick<ServiceInput, "cpus" | "memMiB" | "memLimitMiB" | "gpus"> {
  const least = { cpus: serviceFields.cpus.min, mem: serviceFields.memMiB.min };
  if (cpus < least.cpus) findings.changed("cpus", `an instance takes at least ${least.cpus}`);
  if (mem < least.mem)
    findings.unmet("mem", `an instance gets only ${least.mem} MiB: set what it needs`);
  if (typeof resourceLimits.cpus === "number" && resourceLimits.cpus !== cpus)
    findings.unmet(
      "resourceLimits.cpus",
      "an instance may use all idle processors: set cpus and cpuHardLimit",
    );
  const limit = resourceLimits.mem === "unlimited" ? limits.memoryMiB : resourceLimits.mem;
  return {
    cpus: Math.max(cpus, least.cpus),
    memMiB: Math.max(Math.ceil(mem), least.mem),
    ...(limit !== undefined && { memLimitMiB: Math.ceil(limit) }),
    ...(gpus > 0 && { gpus }),
  };
}

function labelsOf({ labels }: AppDefinition, findings: Findings): Texts {
  const fitting = Object.entries(labels).filter(([name, value], index) => {
    const fits =
      index < limits.labels &&
      serviceFields.containerLabels.keys.regex.test(name) &&
      Buffer.byteLength(value) <= limits.labelBytes;
    if (!fits) findings.harmless(`labels.${name}`, "it does not fit among the container's labels");
    return fits;
  });
  return Object.fromEntries(fitting);
}

const operators = new Map<string, Constraint["operator"]>([
  ...serviceFields.constraints.of.fields.operator.words.map((word) => [word, word] as const),
  ["IS", "CLUSTER"],
]);

function constraintOf(
  [field = "", word = "", value = ""]: readonly string[],
  index: number,
  findings: Findings,
): Constraint[] {
  const path = `constraints[${index}]`;
  const operator = operators.get(word);
  if (!operator) {
    findings.refused(path, `'${word}' must be one of ${[...operators.keys()].join(", ")}`);
    return [];
  }
  const attribute = field.replace(/^@/, "").replace(/^hostname$/, "node");
  if (attribute === "node" && value !== "" && ["CLUSTER", "LIKE", "UNLIKE"].includes(operator))
    findings.changed(path, "it is compared with the node's name, not with its address");
  return [{ attribute, operator, ...(value !== "" && { value }) }];
}

/** Covey starts new instances beside the old ones, and stops an old one first only to make room. */
function updateOf(
  app: AppDefinition,
  findings: Findings,
): Pick<ServiceInput, "update" | "exclusive" | "killGraceMs"> {
  const { upgradeStrategy, instances, taskKillGracePeriodSeconds: grace } = app;
  const stop = grace === undefined ? {} : { killGraceMs: Math.round(grace * 1000) };
  if (isExclusive(app)) return { ...stop, exclusive: true };
  const { maximumOverCapacity: over = 1 } = upgradeStrategy ?? {};
  if (over === 1) return stop;
  const atOnce = Math.floor(instances * over);
  // A volume has one user at a time.
  if (stopsFirst(app) && !hasVolume(app))
    findings.unmet(
      "upgradeStrategy",
      "an update may run two instances at once: set exclusive to prevent that",
    );
  else if (atOnce === 0)
    findings.changed("upgradeStrategy", "an update starts one more instance if there is room");
  return { ...stop, update: { atOnce: Math.max(1, atOnce) } };
}

function hasVolume({ container }: AppDefinition): boolean {
  return container?.volumes.some((one) => one.persistent ?? one.external) ?? false;
}

function stopsFirst({ upgradeStrategy, instances }: AppDefinition): boolean {
  const { minimumHealthCapacity = 1, maximumOverCapacity = 1 } = upgradeStrategy ?? {};
  return instances <= 1 && minimumHealthCapacity + maximumOverCapacity === 0;
}

/** One instance that stops before its successor starts, because it writes to the node or says so. */
function isExclusive(app: AppDefinition): boolean {
  if (!stopsFirst(app)) return false;
  const { labels, container } = app;
  const writes = container?.volumes.some(
    ({ mode, hostPath }) => mode === "RW" && hostPath?.startsWith("/"),
  );
  return writes === true || labels["MARATHON_SINGLE_INSTANCE_APP"] === "true";
}

/** Marathon leaves out labels whose name or value is longer (EnvironmentHelper.scala). */
const longestVariable = 512;

function variablesOf({ id, cpus, mem, disk, gpus, container, labels }: AppDefinition): Texts {
  const named = Object.entries(labels)
    .filter(([name, value]) => Math.max(name.length, value.length) < longestVariable)
    .map(([name, value]) => [name.replaceAll(/\W+/g, "_").toUpperCase(), value] as const);
  const decimal = (amount: number): string =>
    Number.isInteger(amount) ? amount.toFixed(1) : String(amount);
  return {
    MARATHON_APP_ID: id,
    ...(container?.docker && { MARATHON_APP_DOCKER_IMAGE: container.docker.image }),
    MARATHON_APP_RESOURCE_CPUS: decimal(cpus),
    MARATHON_APP_RESOURCE_MEM: decimal(mem),
    MARATHON_APP_RESOURCE_DISK: decimal(disk),
    MARATHON_APP_RESOURCE_GPUS: String(gpus),
    MARATHON_APP_LABELS: named.map(([name]) => name).join(" "),
    ...Object.fromEntries(named.map(([name, value]) => [`MARATHON_APP_LABEL_${name}`, value])),
  };
}
