/**
 * A shortage: some instances of a service have no place, and its present version is not the cause.
 * A node is lost, or the last good version lacked the place as well. An update then replaces the
 * instances that run, and is judged by those.
 */
import type { ServiceView } from "../../../contract/index";
import type { KeptRoom } from "../../../model/sharing/room-want";
import { isReady } from "../../kit/known-task";
import type { InstanceCounts } from "../state/instance-counts";
import { lacksRoom, type ServiceState } from "../state/service-state";
import type { Sight } from "../state/sight";

type ShortageView = NonNullable<ServiceView["shortage"]>;

/** The view calls both `stopping` and `starting` "updating". */
export type Shortage = Exclude<ShortageView["state"], "updating"> | "stopping" | "starting";

/** Whether the next instance has no place, and that may be so in any version. */
export function isShortAnyway({ service, cluster }: Sight): boolean {
  const { versions, nodes } = cluster;
  return (
    lacksRoom(service) && (versions.hadAll(service.spec) || nodes.facts.lostNodes().length > 0)
  );
}

/**
 * For a service without volumes whose next instance has no place. `vacancies` are the places of
 * instances that have ended without a successor. undefined: the update is stuck, because the version
 * does not fit where its predecessor did.
 */
export function shortageOfInstances(
  { alive, good, goodReady, currentReady }: InstanceCounts,
  vacancies: readonly KeptRoom[],
): Shortage | undefined {
  if (vacancies.some(({ stopping }) => stopping !== undefined)) return "stopping";
  if (goodReady < good) return "starting";
  return alive > 0 && alive === currentReady && vacancies.length === 0 ? "updated" : undefined;
}

/**
 * No ready member stops while another one is absent, so the update is held. undefined: no member is
 * absent, or one of the others has no place either.
 */
export function shortageOfMembers(
  { spec }: ServiceState,
  counts: InstanceCounts,
  absent: number,
): Shortage | undefined {
  const present = spec.instances - absent;
  if (absent === 0) return undefined;
  if (present === 0) return "held";
  if (counts.dying > 0) return "stopping";
  if (counts.alive < present) return undefined;
  const all = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  if (!all.every(isReady)) return "starting";
  return counts.alive === present && counts.currentReady === present ? "updated" : "held";
}

export function shortageView(shortage: Shortage, lostNodes: readonly string[]): ShortageView {
  const isUpdating = shortage === "stopping" || shortage === "starting";
  return { state: isUpdating ? "updating" : shortage, lostNodes };
}

/** Why members are `held`, and the ways out. undefined: none of them waits for the update. */
export function heldSentence(
  { spec, version }: ServiceState,
  counts: InstanceCounts,
): string | undefined {
  const next = [...counts.instances.values()].find(
    (one) =>
      counts.isAlive(one) && (one.version !== version || (one.spec.member ?? 0) >= spec.instances),
  );
  return (
    next &&
    `the update of '${spec.name}' waits for a member whose node is lost, because the others may lose their majority if another one stops. ` +
      `It goes on by itself when the node is back or the member is replaced. To go on now and risk an outage, run 'covey kill ${next.taskId}'`
  );
}
