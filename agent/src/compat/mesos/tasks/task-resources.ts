import { joinPortions } from "../../../model/sharing/portion";
import { sumResources } from "../../../model/sharing/resources";
import type { TaskSpec } from "../../../model/task/task";
import type { Range, Resource, TaskInfo } from "../messages";
import { limits } from "../../../contract/index";
import { portionsOf } from "../portions";
import { clip, TaskRefused } from "../refusal";
import { refuseOtherKinds } from "../resource-kinds";

export interface AskedResources {
  /** In the requested order. */
  readonly ports: readonly number[];
  /** All other resources, without those that the task does not request. */
  readonly held: Pick<TaskSpec, "cpus" | "memMiB" | "diskMiB" | "gpus" | "sets" | "portions">;
}

/** The engine treats smaller values as unlimited. */
const leastCpus = 0.01;
const leastMemMiB = 4;

/** The resources that a task requests from offers to `role`. Throws TaskRefused. */
export function askedResources(
  resources: readonly Resource[],
  role: string | undefined,
): AskedResources {
  for (const resource of resources) refuseOthers(resource, role);
  const portions = portionsOf(resources);
  const { cpus, gpus, sets, ...sum } = sumResources(portions);
  const [memMiB, diskMiB] = [Math.floor(sum.memMiB), Math.floor(sum.diskMiB)];
  if (cpus < leastCpus)
    throw new TaskRefused(`resources: cpus is ${cpus}, it must be ${leastCpus} or more`);
  if (memMiB < leastMemMiB)
    throw new TaskRefused(`resources: mem is ${memMiB}, it must be ${leastMemMiB} (MiB) or more`);
  const ranges = resources.flatMap(({ name, ranges: { range = [] } = {} }) =>
    name === "ports" ? range : [],
  );
  const plain = portions.every(({ reservations, volume }) => reservations.length === 0 && !volume);
  return {
    ports: portsOf(ranges),
    held: {
      cpus,
      memMiB,
      ...(diskMiB > 0 && { diskMiB }),
      ...(gpus > 0 && { gpus }),
      ...(sets.length > 0 && { sets }),
      ...(!plain && { portions: joinPortions(portions) }),
    },
  };
}

/** Translates `TaskInfo.limits`, which let a task use more than it holds. Throws TaskRefused. */
export function askedLimits(
  asked: TaskInfo["limits"],
  held: Pick<TaskSpec, "cpus" | "memMiB">,
): { readonly memLimitMiB?: number; readonly cpuHardLimit?: false } {
  const { cpus = { value: held.cpus }, mem = { value: held.memMiB }, ...others } = asked ?? {};
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw new TaskRefused(`limits: '${clip(other)}' is not supported; use cpus or mem`);
  if (cpus.value !== held.cpus && cpus.value !== Infinity)
    throw new TaskRefused(
      `limits: cpus is ${cpus.value}, but must be the task's ${held.cpus} cpus, or Infinity`,
    );
  const memLimitMiB = Math.floor(mem.value);
  if (!(held.memMiB <= memLimitMiB && memLimitMiB <= Math.max(held.memMiB, limits.memoryMiB)))
    throw new TaskRefused(
      `limits: mem is ${mem.value}, but must be from the task's ${held.memMiB} to ${limits.memoryMiB} (MiB)`,
    );
  return {
    ...(memLimitMiB > held.memMiB && { memLimitMiB }),
    ...(cpus.value === Infinity && { cpuHardLimit: false }),
  };
}

function refuseOthers(resource: Resource, role: string | undefined): void {
  const { name } = resource;
  refuseOtherKinds(resource);
  refuseSpecial(resource);
  const own = resource.allocation_info?.role ?? role;
  if (role !== undefined && own !== role)
    throw new TaskRefused(
      `resource '${name}' is allocated to role '${clip(own ?? "")}', but the offer is for role '${role}'`,
    );
}

function refuseSpecial({ name, revocable, shared }: Resource): void {
  if (revocable !== undefined || shared !== undefined)
    throw new TaskRefused(`resource '${name}': revocable and shared resources are not supported`);
}

function portsOf(ranges: readonly Range[]): number[] {
  const ports = new Set<number>();
  for (const { begin, end } of ranges) {
    const whole = Number.isInteger(begin) && Number.isInteger(end);
    if (!whole || begin < 1 || end > 65_535 || begin > end)
      throw new TaskRefused(`ports ${begin}-${end}: must be a range within 1-65535`);
    if (ports.size + end - begin + 1 > limits.ports)
      throw new TaskRefused(`more than ${limits.ports} ports, which is the limit for a task`);
    for (let port = begin; port <= end; port += 1) ports.add(port);
  }
  return [...ports];
}
