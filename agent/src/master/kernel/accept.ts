import type { Portion } from "../../model/sharing/portion";
import { joinPortions, subtractPortions, reservedRole } from "../../model/sharing/portion";
import type { Conversion, DoneOperation } from "../../model/sharing/reservations";
import type {
  OperationOutcome,
  SchedulerCall,
  OfferOperation,
} from "../../model/sharing/scheduler";
import { taskPortions } from "../../model/task/task";
import type { TaskSpec } from "../../model/task/task";
import type { Problem } from "./events";
import type { Place } from "./launch";
import { conflictOf, launch, planTask, refuseTask } from "./launch";
import { forgetOffers, giveBack, heldBy, refusedUntil } from "./offers";
import { inRole } from "./framework-registry";
import { conversionIn, queueUpdate } from "./reservation-changes";
import type { HeldOffer, KernelFramework, KernelState } from "./state";
import { unfitReason } from "./supply";
import { noteInvalidTask } from "./task-errors";
import { kindOf } from "../../model/sharing/reservations";

type Accept = Extract<SchedulerCall, { kind: "accept" }>;
type ReservationOperation = Extract<OfferOperation, { kind: "reserved" }>;

/** The id is stored with the node's reservations. */
const longestId = 255;

/** The result of planning a call's operations. Each operation sees what the ones before it left. */
interface Plan {
  rest: readonly Portion[];
  /** `mistake`: why the task cannot be launched. undefined: it can. */
  readonly tasks: { readonly spec: TaskSpec; readonly mistake: string | undefined }[];
  readonly conversions: Conversion[];
  /** Operations that will be performed. */
  readonly operations: ReservationOperation[];
}

/**
 * Launches tasks and changes reservations on offers of one node and role. The remainder is
 * returned.
 */
export function accept(state: KernelState, framework: KernelFramework, call: Accept): void {
  for (const task of call.invalid ?? []) noteInvalidTask(state, framework, task);
  const held = call.offerIds.map((id) => heldBy(state, framework, id));
  const offers = held.filter((offer) => offer !== undefined);
  const [first] = offers;
  const message = offersProblem(call, held);
  if (message !== undefined || !first) {
    dropAll(state, framework, call, { node: first?.offer.node ?? "", message: message ?? "" });
    for (const one of new Set(offers))
      giveBack(state, [one], { rest: one.offer.portions, refuseMs: undefined });
    return;
  }
  const { node, role } = first.offer;
  const place = { node, role };
  const whole = joinPortions(offers.flatMap(({ offer }) => offer.portions));
  const plan = planOf(state, framework, { place, whole, operations: call.operations });
  if (plan.conversions.length > 0) {
    forgetOffers(state, offers);
    defer(state, framework, { place, whole, plan, refuseMs: call.refuseMs });
    return;
  }
  launchAll(state, framework, place, plan.tasks);
  giveBack(state, offers, { rest: plan.rest, refuseMs: call.refuseMs });
}

function planOf(
  state: KernelState,
  framework: KernelFramework,
  given: {
    readonly place: Place;
    readonly whole: readonly Portion[];
    readonly operations: Accept["operations"];
  },
): Plan {
  const { place, whole, operations } = given;
  const plan: Plan = { rest: whole, tasks: [], conversions: [], operations: [] };
  const planned = new Set<string>();
  for (const operation of operations) {
    if (operation.kind === "launch") {
      for (const task of operation.tasks) {
        const taken = planTask(state, framework, { task, rest: plan.rest, place, planned });
        if (typeof taken === "string") plan.tasks.push({ spec: task, mistake: taken });
        else {
          plan.rest = taken.rest;
          plan.tasks.push({ spec: taken.spec, mistake: undefined });
        }
      }
      continue;
    }
    const { change } = operation;
    const conversion =
      changeProblem(framework, place.role, operation) ?? conversionIn(state, plan.rest, change);
    if (typeof conversion === "string") {
      conclude(state, framework, operation, {
        node: place.node,
        state: "error",
        message: conversion,
      });
      continue;
    }
    plan.rest = joinPortions([...subtractPortions(plan.rest, conversion.from), ...conversion.to]);
    plan.conversions.push(conversion);
    plan.operations.push(operation);
  }
  return plan;
}

/** The framework keeps everything it was offered until its reservation changes are stored. */
function defer(
  state: KernelState,
  framework: KernelFramework,
  given: {
    readonly place: Place;
    readonly whole: readonly Portion[];
    readonly plan: Plan;
    readonly refuseMs: number;
  },
): void {
  const { place, whole, plan, refuseMs } = given;
  const tell = (how: OperationOutcome["state"], message = ""): void => {
    for (const operation of plan.operations)
      conclude(state, framework, operation, { node: place.node, state: how, message });
  };
  tell("pending");
  queueUpdate(state, place.node, {
    conversions: plan.conversions,
    done: plan.operations.flatMap((operation) => doneBy(framework, operation)),
    held: whole,
    settle: (problem: Problem | undefined) => {
      const holder = { framework: framework.id, ...place };
      state.allocator.giveBack(holder, whole);
      tell(outcomeOf(problem), problem?.message);
      const message = problem?.message ?? unfitSince(state, place.node);
      if (message !== undefined)
        for (const { spec } of plan.tasks)
          refuseTask(state, framework, spec, { ...dropped, node: place.node, message });
      if (message !== undefined || state.removed.has(framework.id)) return;
      const { tasks, rest } = checkAgain(state, plan);
      const launched = tasks.filter(({ mistake }) => mistake === undefined);
      const held = [...launched.flatMap(({ spec }) => taskPortions(spec)), ...rest];
      inRole(state, holder, () => state.allocator.hold(holder, held));
      launchAll(state, framework, place, tasks);
      state.allocator.giveBack(holder, rest, { untilMs: refusedUntil(state, refuseMs) });
    },
  });
}

/**
 * Why the node can no longer take tasks: it left, is draining or is unhealthy. An offer of it would
 * have been rescinded.
 */
function unfitSince(state: KernelState, name: string): string | undefined {
  const node = state.nodes.get(name);
  const why = node && unfitReason(state, name, node);
  return why && `node '${name}' can no longer take the task: ${why.message}`;
}

/** A conflict means that the change was not written and never will be. */
function outcomeOf(problem: Problem | undefined): OperationOutcome["state"] {
  if (!problem) return "finished";
  return problem.fault === "conflict" ? "error" : "failed";
}

/** Checks the tasks again: another call may have launched a task that excludes one of them. */
function checkAgain(
  state: KernelState,
  plan: Plan,
): { readonly tasks: Plan["tasks"]; readonly rest: readonly Portion[] } {
  const tasks = plan.tasks.map(({ spec, mistake }) => ({
    spec,
    mistake: mistake ?? conflictOf(state, spec),
  }));
  const left = tasks.flatMap(({ spec, mistake }, index) =>
    mistake !== undefined && plan.tasks[index]?.mistake === undefined ? taskPortions(spec) : [],
  );
  return { tasks, rest: joinPortions([...plan.rest, ...left]) };
}

function launchAll(
  state: KernelState,
  framework: KernelFramework,
  place: Place,
  tasks: Plan["tasks"],
): void {
  for (const { spec, mistake } of tasks) {
    if (mistake === undefined) launch(state, place, spec);
    else refuseTask(state, framework, spec, { ...wrong, node: place.node, message: mistake });
  }
}

const wrong = { state: "TASK_ERROR", reason: "task-invalid" } as const;
const dropped = { state: "TASK_DROPPED", reason: "invalid-offer" } as const;

function dropAll(
  state: KernelState,
  framework: KernelFramework,
  { operations }: Accept,
  why: { readonly node: string; readonly message: string },
): void {
  for (const operation of operations)
    if (operation.kind === "reserved")
      conclude(state, framework, operation, { ...why, state: "dropped" });
    else
      for (const task of operation.tasks)
        refuseTask(state, framework, task, { ...dropped, ...why });
}

function offersProblem(call: Accept, held: readonly (HeldOffer | undefined)[]): string | undefined {
  if (call.offerIds.length === 0) return "the accept call names no offer";
  if (new Set(call.offerIds).size < call.offerIds.length)
    return "the accept call names an offer twice";
  const missing = held.indexOf(undefined);
  if (missing >= 0)
    return `offer '${call.offerIds[missing] ?? ""}' is not, or no longer, held by this framework`;
  const nodes = [...new Set(held.map((one) => one?.offer.node ?? ""))];
  if (nodes.length > 1)
    return `one accept call cannot use offers of several nodes: ${nodes.join(", ")}`;
  const roles = [...new Set(held.map((one) => one?.offer.role ?? ""))];
  return roles.length > 1
    ? `one accept call cannot use offers of several roles: ${roles.join(", ")}`
    : undefined;
}

/**
 * Tells the framework the outcome and remembers it. An operation without an id has no recipient.
 */
function conclude(
  state: KernelState,
  { id: framework }: KernelFramework,
  { id, change }: ReservationOperation,
  how: Omit<OperationOutcome, "id" | "change">,
): void {
  if (id === undefined) return;
  const outcome = { id, change: kindOf(change), ...how };
  state.outcomes.put(framework, outcome);
  if (how.state !== "pending") state.tellFramework(framework, { kind: "operation", outcome });
}

/** The operation as it is stored, together with its effect. */
function doneBy(
  { id: framework }: KernelFramework,
  { id, change }: ReservationOperation,
): DoneOperation[] {
  return id === undefined ? [] : [{ framework, id, change: kindOf(change) }];
}

/**
 * Why a framework may not make this change. It may change only what is reserved for its own role,
 * though it may use what is reserved for a role above.
 */
function changeProblem(
  { info }: KernelFramework,
  role: string,
  { id = "", change }: ReservationOperation,
): string | undefined {
  if (id.length > longestId)
    return `the operation's id has ${id.length} characters, the most is ${longestId}`;
  const named = change.kind === "resize" ? [change.volume] : change.portions;
  for (const one of named) {
    const owner = reservedRole(one);
    if (owner !== undefined && owner !== role)
      return `the offer is for role '${role}': it changes nothing that is, or is to be, reserved for '${owner}'`;
    const other = makersOf(one).find((maker) => maker !== info?.principal);
    if (other !== undefined)
      return `principal '${other}' is not that of the framework, '${info?.principal ?? ""}'`;
  }
  return undefined;
}

function makersOf({ reservations, volume }: Portion): string[] {
  return [reservations.at(-1)?.principal, volume?.principal].filter((one) => one !== undefined);
}
