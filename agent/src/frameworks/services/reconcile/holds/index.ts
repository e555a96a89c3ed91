/**
 * The reasons why a service waits. To add one, write its rule in this folder, list it below, and name
 * it in `Hold.reason`. The decision, the timer and `covey why` need no change.
 *
 * All rules are asked, and the requests of all holds are carried out. A rule that must not act during
 * another hold stands below that one, and looks for it in `earlier`.
 */
import { type Hold, noHolds } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { backOff } from "./back-off";
import { dependencies, job } from "./before-update";
import { selfTest } from "./broken-nodes";
import { drain } from "./drained-instance";
import { drainedHome, homes } from "./homes";
import { imageFolders } from "./image-folders";
import { leavingDns } from "./leaving-dns";
import { oldEnding } from "./old-ending";
import { promotion } from "./promotion";
import { roomComing } from "./room-coming";
import { oldCopy, unreadable } from "./unsure-definition";

interface Rule {
  /** undefined: the service does not wait for this reason. `earlier`: the holds of the rules above. */
  readonly holdOf: (sight: Sight, earlier: readonly Hold[]) => Hold | undefined;
  /** The hold can block `launches` or `new-version`. Each offer asks such a rule, so it must be cheap. */
  readonly onOffers?: true;
}

/** `covey why` prints the first hold that explains itself. */
const rules: readonly Rule[] = [
  { holdOf: unreadable, onOffers: true },
  { holdOf: oldCopy },
  { holdOf: job, onOffers: true },
  { holdOf: dependencies, onOffers: true },
  { holdOf: promotion },
  { holdOf: imageFolders },
  { holdOf: selfTest },
  { holdOf: backOff, onOffers: true },
  { holdOf: drainedHome },
  { holdOf: drain },
  { holdOf: leavingDns },
  { holdOf: homes },
  { holdOf: roomComing },
  { holdOf: oldEnding },
];

const rulesOnOffers = rules.filter(({ onOffers }) => onOffers);

export function holdsOf(sight: Sight): readonly Hold[] {
  return apply(rules, sight);
}

/** Only the holds that can block a launch. */
export function holdsOfLaunches(sight: Sight): readonly Hold[] {
  return apply(rulesOnOffers, sight);
}

function apply(some: readonly Rule[], sight: Sight): readonly Hold[] {
  let holds = noHolds;
  for (const { holdOf } of some) {
    const hold = holdOf(sight, holds);
    if (hold) holds = [...holds, hold];
  }
  return holds;
}
