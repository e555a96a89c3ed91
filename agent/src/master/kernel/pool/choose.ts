/** Chooses the node and the victims for one task. Changes nothing. */
import { compareRanks, type Rank } from "../../../model/sharing/rank";
import { portion } from "../../../model/sharing/portion";
import { type Resources, sumResources } from "../../../model/sharing/resources";
import type { RoomWant } from "../../../model/sharing/room-want";
import type { KernelState } from "../state";
import { type Hold, tenantKey } from "./holds";
import { asOffered, type Survey } from "./survey";
import { firstToYield, type Takeable, victimsFor } from "./victims";

export interface Want extends RoomWant {
  readonly framework: string;
}

export interface Choice {
  readonly node: string;
  readonly victims: readonly Takeable[];
  readonly rank: Rank;
}

/** The holds whose room has not been offered yet. */
export function waitingHolds({ pool }: KernelState): Hold[] {
  return [...pool.holds].filter(({ offerId }) => offerId === undefined);
}

/** `too-large`: no node has the resources, whatever the task's rules. undefined: its rules or a quota forbid it. */
export function choose(
  state: KernelState,
  survey: Survey,
  want: Want,
): Choice | "too-large" | undefined {
  const { framework, need, tier } = want;
  const key = tenantKey(want);
  const tenant = survey.tenant(key);
  const shareAfter = tenant.idleShare + state.allocator.shareOf(need);
  const taker = { need, tenant, tier, shareAfter };
  const planned = waitingHolds(state).flatMap((one) => (tenantKey(one) === key ? one.node : []));
  const choices: Choice[] = [];
  let rankOf: ReturnType<Want["ranker"]> | undefined;
  for (const [node, room] of survey.roomsFor(framework, tier !== "yielding")) {
    const free = survey.besideKept(node, room, want);
    const victims = victimsFor(taker, free, survey.takeableOn(node, framework));
    if (!victims) continue;
    rankOf ??= want.ranker(planned);
    const rank = rankOf(node, sumResources([free, ...victims.map(({ resources }) => resources)]));
    if (rank !== undefined && !state.pool.isBarred(key, node, state.at.nowMs))
      choices.push({ node, victims, rank });
  }
  if (!rankOf) return "too-large";
  // An old copy of the desired state must not kill anything.
  const allowed = choices.filter(({ victims }) => state.storeRead || victims.length === 0);
  return allowed.sort(better).find(({ victims }) => meetsQuotas(state, survey, want, victims));
}

function better(a: Choice, b: Choice): number {
  const busy = ({ victims }: Choice): number => victims.filter(({ isIdle }) => !isIdle).length;
  const [[ofA], [ofB]] = [a.victims, b.victims];
  const extra = ({ victims }: Choice): number =>
    victims.filter(({ tier }) => tier === "extra").length;
  const simple =
    extra(a) - extra(b) ||
    a.victims.length - b.victims.length ||
    busy(a) - busy(b) ||
    compareRanks(a.rank, b.rank);
  return simple || (ofA && ofB ? firstToYield(ofA, ofB) : 0);
}

/** Whether the role's limit and all guarantees allow the task once the victims have ended. */
function meetsQuotas(
  state: KernelState,
  survey: Survey,
  { framework, need, tier }: Want,
  victims: readonly Takeable[],
): boolean {
  if (state.roles.size === 0) return true;
  const returned = [
    ...survey.returned(tier !== "yielding"),
    ...victims.map(({ task }) => asOffered(task)),
  ];
  const room = state.allocator.quotaRoom(
    { framework, role: framework },
    returned,
    waitingHolds(state).map(asTaken),
  );
  return [room.underLimits, room.besideGuarantees].every((left) => fitsInto(need, left));
}

export function asTaken({ framework, node, need }: Hold): ReturnType<typeof asOffered> {
  return { framework, role: framework, node, portions: [portion(need)] };
}

function fitsInto(
  need: Resources,
  left: Partial<Pick<Resources, "cpus" | "memMiB" | "gpus">>,
): boolean {
  return (["cpus", "memMiB", "gpus"] as const).every(
    (kind) => need[kind] <= (left[kind] ?? Infinity),
  );
}
