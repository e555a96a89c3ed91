/** Preempts tasks for guarantees and for wants, and holds room for the wants. */
import type { Tier } from "../../../model/sharing/room-want";
import { usualKillGraceMs } from "../../../model/task/task";
import { workloadOf } from "../../../model/task/task-labels";
import { rescindOffersOf } from "../offers";
import type { KernelState, KernelTask } from "../state";
import { sendKill } from "../tasks";
import { asTaken, choose, type Choice, waitingHolds, type Want } from "./choose";
import { type Hold, tenantKey } from "./holds";
import { asOffered, graceMsOf, isExternal, type Survey } from "./survey";
import { firstToYield, type Takeable } from "./victims";

/** A hold waits this long beyond the grace, for an engine that is slow to stop a container. */
const patienceMs = 30_000;
/** One plan must not keep the master from its other work. */
const stepsMost = 200;
/** Each plan sees all nodes, so for a sweep they are one. */
const anyNode = { node: "*" } as const;

/** The wants are all of this tier. Returns whether it has stopped early, with more to do. */
export function plan(
  state: KernelState,
  survey: Survey,
  tier: Tier,
  wants: readonly Want[],
): boolean {
  if (state.storeRead && state.roles.size > 0) restoreGuarantees(state, survey);
  const sweep = state.pool.sweeps[tier];
  const line = tier === "yielding" ? smallestShareFirst(survey, wants) : wants;
  const tried = sweep.next(line, (want) => `${tenantKey(want)} ${want.part}`, [anyNode]);
  const hasMore = holdAll(state, survey, tried) || sweep.needs(anyNode.node);
  // A quota may need a victim whose room nobody uses.
  if (state.roles.size === 0) survey.spareNeedless(tier);
  for (const [{ task }, taker] of survey.victims) takeBack(state, task, taker);
  return hasMore;
}

function smallestShareFirst(survey: Survey, wants: readonly Want[]): Want[] {
  return wants
    .map((want) => ({ want, share: survey.tenant(tenantKey(want)).idleShare }))
    .sort((a, b) => a.share - b.share)
    .map(({ want }) => want);
}

function holdAll(state: KernelState, survey: Survey, wants: readonly Want[]): boolean {
  const lacking = new Map(wants.map((want) => [want, want.count - holdsFor(state, want).length]));
  const tooLarge = new Set<string>();
  // A task that is too large elsewhere may fit into a workload's own kept room.
  const keepers = new Set([...state.pool.kept.values()].flat().map(tenantKey));
  const keepsRoom = (want: Want): boolean => keepers.has(tenantKey(want));
  const open = wants.filter((want) => (lacking.get(want) ?? 0) > 0);
  // Wants take turns. Among yielding ones, the one with the smallest share is next.
  const turns = new Map<Want, number>();
  const turnOf = (want: Want): number =>
    want.tier === "yielding" ? survey.tenant(tenantKey(want)).idleShare : (turns.get(want) ?? 0);
  for (let step = 0; step < stepsMost; step++) {
    open.sort((a, b) => turnOf(a) - turnOf(b));
    const next = nextChoice(open, tooLarge, keepsRoom, (want) => choose(state, survey, want));
    if (!next) return false;
    const [want, choice] = next;
    hold(state, survey, want, choice);
    turns.set(want, (turns.get(want) ?? 0) + 1);
    if (turns.get(want) === lacking.get(want)) open.shift();
  }
  return true;
}

/** Drops the first wants of `open` until one has a choice. */
function nextChoice(
  open: Want[],
  tooLarge: Set<string>,
  keepsRoom: (want: Want) => boolean,
  chooseFor: (want: Want) => ReturnType<typeof choose>,
): [Want, Choice] | undefined {
  for (const [index, want] of open.entries()) {
    const shape = JSON.stringify([want.framework, want.need, keepsRoom(want) && want.workload]);
    const choice = tooLarge.has(shape) ? undefined : chooseFor(want);
    if (choice === "too-large") tooLarge.add(shape);
    else if (choice) {
      open.splice(0, index);
      return [want, choice];
    }
  }
  return undefined;
}

export function holdsFor(
  state: KernelState,
  want: Pick<Want, "framework" | "workload" | "part">,
): ReturnType<typeof waitingHolds> {
  return waitingHolds(state).filter(
    (one) =>
      one.workload === want.workload && one.part === want.part && one.framework === want.framework,
  );
}

function hold(state: KernelState, survey: Survey, want: Want, { node, victims }: Choice): void {
  const { framework, workload, part, need, tier } = want;
  const yields = tier === "yielding";
  for (const one of victims) survey.noteVictim(one, `'${workload}'`);
  const share = yields ? state.allocator.shareOf(need) : 0;
  const untilMs = state.at.nowMs + survey.longestGraceMsOn(node) + patienceMs;
  const held = { framework, workload, part, node, need, tier, share, untilMs };
  state.pool.holds.add(held);
  state.allocator.setHeld(node, true);
  if (!yields) rescindOffersOf(state, node, (offer) => isExternal(state, offer));
  survey.noteHold(held);
}

/** Whether the hold's room may be far off, because an extra instance has a long grace. */
export function waitsLong({ at }: KernelState, { untilMs }: Hold): boolean {
  return untilMs - at.nowMs > usualKillGraceMs + patienceMs;
}

/** The allocator keeps the freed room for the guarantees by itself, so they need no hold. */
function restoreGuarantees(state: KernelState, survey: Survey): void {
  const lackWithout = (...more: Takeable[]): number =>
    state.allocator.guaranteesLack(
      [...survey.returned(true), ...more.map(({ task }) => asOffered(task))],
      waitingHolds(state).map(asTaken),
    );
  let lack = lackWithout();
  if (lack === 0) return;
  const yielding = [...survey.takeable.values()].flat().filter(({ tier }) => tier === "yielding");
  for (const one of yielding.sort(firstToYield)) {
    const less = one.tenant.canSpare(one) ? lackWithout(one) : lack;
    if (less < lack) survey.noteVictim(one, "the guarantee of a role");
    lack = Math.min(lack, less);
    if (lack === 0) return;
  }
}

/** The owner hears of it at once, so that it does not stop another task as its surplus meanwhile. */
function takeBack(state: KernelState, task: KernelTask, taker: string): void {
  const { spec, node } = task;
  const reason = "taken-back";
  sendKill(state, task, { reason, graceMs: graceMsOf(state, task) });
  const status = state.ownStatus(
    { id: spec.id, node },
    "TASK_KILLING",
    reason,
    `preempted for ${taker}`,
  );
  state.tellFramework(spec.framework, { kind: "update", status, spec });
  const text = `task ${spec.id} of '${workloadOf(spec.labels)}' on ${node} was ${status.message}`;
  state.emit({ kind: "deed", deed: { kind: "task", name: spec.id, role: task.role, text } });
}
