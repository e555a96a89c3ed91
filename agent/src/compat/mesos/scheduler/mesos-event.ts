import type { SchedulerEvent } from "../../../model/sharing/scheduler";
import type { AgentControl } from "../../../ports/control";
import { masterInfo } from "../master-info";
import type { MesosEvent } from "../messages";
import { toMesosInverseOffer, toMesosOffer } from "../mesos-offer";
import { toOperationStatus } from "../operations";
import { toMesosStatus, type StatusReader } from "../mesos-status";

/**
 * Shorter than the idle timeouts of clients and proxies (npm mesos-framework: 10 s), where Mesos
 * uses 15.
 */
export const heartbeatSeconds = 5;

export interface EventReader extends Omit<StatusReader, "addressOf"> {
  readonly agent: AgentControl;
}

/**
 * undefined: Mesos has no such event, or the framework does not know the state that the event
 * reports.
 */
export function toMesosEvent(event: SchedulerEvent, reader: EventReader): MesosEvent | undefined {
  const { agent } = reader;
  switch (event.kind) {
    case "subscribed":
      return {
        type: "SUBSCRIBED",
        subscribed: {
          framework_id: { value: event.framework },
          heartbeat_interval_seconds: heartbeatSeconds,
          master_info: masterInfo(agent, event.term),
        },
      };
    case "offers": {
      const refined = reader.capabilities.includes("RESERVATION_REFINEMENT");
      const offers = event.offers.map((offer) =>
        toMesosOffer(offer, { api: agent.apiOf(offer.node), refined }),
      );
      return offers.length === 0 ? undefined : { type: "OFFERS", offers: { offers } };
    }
    case "rescind":
      return { type: "RESCIND", rescind: { offer_id: { value: event.offerId } } };
    case "update": {
      const addressOf = (node: string): string | undefined => hostOf(agent.apiOf(node));
      const status = toMesosStatus(event, { ...reader, addressOf });
      return status && { type: "UPDATE", update: { status } };
    }
    case "failure":
      return { type: "FAILURE", failure: { agent_id: { value: event.node } } };
    default:
      return laterEvent(event);
  }
}

type Later = Extract<SchedulerEvent, { kind: "inverse-offers" | "rescind-inverse" | "operation" }>;

/** Events about maintenance and operations. */
function laterEvent(event: Later): MesosEvent {
  switch (event.kind) {
    case "inverse-offers": {
      const inverse_offers = event.offers.map(toMesosInverseOffer);
      return { type: "INVERSE_OFFERS", inverse_offers: { inverse_offers } };
    }
    case "rescind-inverse": {
      const inverse_offer_id = { value: event.offerId };
      return { type: "RESCIND_INVERSE_OFFER", rescind_inverse_offer: { inverse_offer_id } };
    }
    case "operation":
      return {
        type: "UPDATE_OPERATION_STATUS",
        update_operation_status: { status: toOperationStatus(event.outcome) },
      };
  }
}

function hostOf(api: string | undefined): string | undefined {
  return api === undefined ? undefined : new URL(api).hostname;
}
