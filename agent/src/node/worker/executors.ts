import { savesCluster } from "../../model/backup/backup";
import type { TaskReason, TaskSpec } from "../../model/task/task";
import type { Catalog } from "../../ports/catalog";
import { withinMs, sleep } from "../../ports/clock";
import type { Clock } from "../../ports/clock";
import { ContainerError, imageWantOf } from "../../ports/containers";
import type { Containers, Mount, PulledImage } from "../../ports/containers";
import type { TaskFirewall } from "../../ports/firewall";
import type { TaskAddresses } from "../../ports/network";
import type { TaskVolumes } from "../../ports/volumes";
import type { StepName, StepOf, TaskReport } from "../reconcile/step";
import { isSentRequests } from "./catalog-entry";
import type { Semaphore, Urgency } from "../../model/semaphore";
import type { Task } from "./task";

/** The parts of the worker that executors use. */
export interface TaskWorld {
  readonly containers: Containers;
  readonly volumes: TaskVolumes | undefined;
  readonly firewall: TaskFirewall | undefined;
  readonly addresses: TaskAddresses | undefined;
  readonly catalog: Pick<Catalog, "grantKeys">;
  readonly clock: Clock;
  /**
   * `engine` limits creating, starting and removing. `stop` limits stopping, which waits for the
   * tasks rather than the engine. Pulling an image occupies neither.
   */
  readonly semaphores: { readonly engine: Semaphore; readonly stop: Semaphore };
  /** The longest a kill waits for the catalog. */
  readonly catalogPatienceMs: number;
  /** How long requests may still reach a task after it has left the catalog. */
  readonly drainMs: number;
  /** All tasks on this node. */
  readonly tasks: () => Iterable<Task>;
  report(task: Task, report: TaskReport): void;
  /** Reports progress while the task is being prepared. */
  progress(task: Task, said: string): void;
  /** A registry supplied an image that was not on the node. */
  pulled(image: PulledImage): void;
  /** Resolves when the task has left the catalog, or if the catalog does not answer. */
  withdraw(task: Task): Promise<void>;
  forget(task: Task): void;
}

/** The engine needs less than a second. The next step notices if it does not answer. */
const releasePatienceMs = 5000;

type Executors = {
  readonly [Name in StepName]: (
    step: StepOf<Name>,
    task: Task,
    world: TaskWorld,
  ) => Promise<void> | void;
};

const executors: Executors = {
  "ensure-image": async (_step, task, world) => {
    const present = makePresent(task, world);
    await endingOn(task, "image-not-found", Promise.race([present, task.endAsked]));
    if (!hasMounts(task.spec) || !world.volumes || task.ending) return;
    const told = (said: string): void => world.progress(task, said);
    const claimed = world.volumes.prepare(task.spec, told, task.endAsked);
    await endingOn(task, "container-create-failed", Promise.race([claimed, task.endAsked]));
  },
  create: async (step, task, world) => {
    const { containers } = world;
    await released(task, world);
    if (!(await hasAddress(task, world))) return;
    const spec = task.spec.consulToken ? await withConsulToken(task.spec, world) : task.spec;
    task.createUnknown = true;
    const created = withMounts(task, world, (mounts) => containers.create(spec, mounts));
    await endingOn(task, "container-create-failed", created, async (error) => {
      if (error.fault === "image-not-found" && !task.imageLost) {
        task.imageLost = true;
        task.imageReady = false;
        return true;
      }
      if (error.fault !== "name-taken") return false;
      return (await containers.look(step.taskId)) !== undefined;
    });
    task.createUnknown = false;
  },
  start: async (step, task, world) => {
    if (world.firewall) {
      await endingOn(task, "container-start-failed", world.firewall.beforeStart(task.spec));
      if (task.ending) return;
    }
    task.startUnknown = true;
    // Urgent, or no task of a large deploy would run before all their containers are created.
    const start = (mounts: readonly Mount[]): Promise<void> =>
      world.containers.start(step.containerId, mounts);
    const started = withMounts(task, world, start, "urgent");
    await endingOn(task, "container-start-failed", started);
    task.startUnknown = false;
  },
  stop: async (step, task, world) => {
    await withinMs(world.clock, world.catalogPatienceMs, world.withdraw(task));
    await (task.drained ??= drained(task, world));
    await world.semaphores.stop.run(() => world.containers.stop(step.containerId, step.graceMs));
  },
  remove: (step, _task, { containers, semaphores }) =>
    semaphores.engine.run(() => containers.remove(step.containerId)),
  retire: (step, _task, { containers, semaphores }) =>
    semaphores.engine.run(() => containers.retire(step.containerId)),
  report: (step, task, world) => world.report(task, step.report),
  forget: (_step, task, world) => world.forget(task),
};

async function makePresent(task: Task, { containers, ...world }: TaskWorld): Promise<void> {
  const told = (said: string): void => world.progress(task, said);
  const { image, provision } = task.spec;
  const id = await containers.ensureImage(imageWantOf(task.spec), told);
  if (id !== undefined) world.pulled({ image, id });
  const artifacts = provision?.artifacts ?? [];
  if (artifacts.length > 0)
    for (const one of await containers.ensureArtifacts(artifacts, told)) world.pulled(one);
  task.imageReady = true;
}

/** Only a task on the cluster network needs one. false: the task ends without it. */
async function hasAddress(task: Task, { addresses }: TaskWorld): Promise<boolean> {
  const lacksOne = (): boolean => task.spec.network === "cluster" && !task.spec.address;
  if (!lacksOne()) return true;
  const assigned =
    addresses?.assign(task.spec.id, (address) => (task.spec = { ...task.spec, address })) ??
    Promise.reject(new ContainerError("refused", "this node has no cluster network"));
  await endingOn(task, "container-create-failed", Promise.race([assigned, task.endAsked]));
  return !lacksOne();
}

/** Calls the engine, once the task's volumes are mounted. */
function withMounts<T>(
  { spec }: Task,
  { volumes, semaphores }: TaskWorld,
  call: (mounts: readonly Mount[]) => Promise<T>,
  urgency?: Urgency,
): Promise<T> {
  if (!hasMounts(spec)) return semaphores.engine.run(() => call([]), urgency);
  if (!volumes) return Promise.reject(new ContainerError("refused", "this node keeps no volumes"));
  return volumes.mounts(spec).then((mounts) => semaphores.engine.run(() => call(mounts), urgency));
}

function hasMounts(spec: TaskSpec): boolean {
  return spec.volumes !== undefined || savesCluster(spec);
}

async function withConsulToken(spec: TaskSpec, { catalog }: TaskWorld): Promise<TaskSpec> {
  const granted = Object.entries(await catalog.grantKeys(spec.catalogName ?? spec.id));
  const own = granted.map(([name, value]) => ({ name: `consul-${name}`, value, digest: "" }));
  const others = spec.provision?.secrets?.filter(({ name }) =>
    own.every((one) => one.name !== name),
  );
  return { ...spec, provision: { ...spec.provision, secrets: [...(others ?? []), ...own] } };
}

/** Performs one step. Throws if the engine does not answer. A final refusal ends the task. */
export async function perform<Name extends StepName>(
  step: StepOf<Name>,
  task: Task,
  world: TaskWorld,
): Promise<void> {
  await executors[step.name](step, task, world);
}

/** Waits for resources that a task which just ended still holds, such as a service's fixed port. */
async function released({ spec }: Task, { clock, tasks }: TaskWorld): Promise<void> {
  const before = [...tasks()].flatMap(({ held, spec: other }) =>
    held && claimSame(spec, other) ? [held] : [],
  );
  if (before.length === 0) return;
  await withinMs(clock, releasePatienceMs, Promise.all(before));
}

function claimSame(one: TaskSpec, other: TaskSpec): boolean {
  if (one.gpus && other.gpus) return true;
  const ports = new Set(one.ports.map(({ hostPort }) => hostPort));
  return other.ports.some(({ hostPort }) => ports.has(hostPort));
}

/** Happens once for each task, however often the engine must be asked to stop it. */
async function drained(task: Task, { clock, drainMs, tasks }: TaskWorld): Promise<void> {
  const leftMs = isSentRequests(task, tasks()) ? drainMs : 0;
  const answered = task.requests?.answered(clock.nowMs() + leftMs);
  if (leftMs > 0) await sleep(clock, leftMs);
  if (answered) await Promise.race([answered, task.hurried]);
}

const reasons: Partial<Record<ContainerError["fault"], TaskReason>> = {
  "image-not-found": "image-not-found",
  "artifact-failed": "artifact-failed",
  "port-taken": "port-taken",
};

/**
 * A refusal by the engine ends the task unless `isFine` accepts it. A missing container is looked
 * up again.
 */
async function endingOn(
  task: Task,
  otherwise: TaskReason,
  work: Promise<unknown>,
  isFine?: (error: ContainerError) => Promise<boolean>,
): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof ContainerError) || error.fault === "unavailable") throw error;
    if (error.fault === "not-found" || (await isFine?.(error))) return;
    task.end({
      state: "TASK_FAILED",
      reason: reasons[error.fault] ?? otherwise,
      message: error.message,
      exitCode: undefined,
    });
  }
}
