import type { Unavailability } from "../../model/node/maintenance";
import type { Offer } from "../../model/sharing/offer";
import { faultDomainOf } from "../../model/sharing/offer-wishes";
import type { InverseOffer } from "../../model/sharing/scheduler";
import { agentPort } from "../../contract/index";
import type { MesosInverseOffer, MesosOffer, MesosUnavailability } from "./messages";
import { toMesosResources } from "./portions";

interface OfferReader {
  /** Base URL of the node's agent; undefined: the mesh does not know it. */
  readonly api: string | undefined;
  /** The framework understands refined reservations. */
  readonly refined: boolean;
}

export function toMesosOffer(offer: Offer, { api, refined }: OfferReader): MesosOffer {
  const { id, framework, node, address, role, attributes, portions, unavailability } = offer;
  const domain = toMesosDomain(attributes);
  return {
    id: { value: id },
    framework_id: { value: framework },
    agent_id: { value: node },
    hostname: address,
    url: {
      scheme: "https",
      address: { hostname: address, ip: address, port: agentPort(api) },
      path: "/",
    },
    resources: toMesosResources(portions, { role, refined }),
    attributes: Object.entries(attributes).map(([name, value]) => ({
      name,
      type: "TEXT",
      text: { value },
    })),
    allocation_info: { role },
    ...(domain && { domain }),
    ...(unavailability && { unavailability: toMesosUnavailability(unavailability) }),
  };
}

export function toMesosDomain(attributes: Offer["attributes"]): MesosOffer["domain"] {
  const domain = faultDomainOf(attributes);
  return (
    domain && { fault_domain: { region: { name: domain.region }, zone: { name: domain.zone } } }
  );
}

export function toMesosInverseOffer(offer: InverseOffer): MesosInverseOffer {
  return {
    id: { value: offer.id },
    framework_id: { value: offer.framework },
    agent_id: { value: offer.node },
    unavailability: toMesosUnavailability(offer.unavailability),
  };
}

export function readUnavailability({ start, duration }: MesosUnavailability): Unavailability {
  const startMs = Math.round(start.nanoseconds / 1e6);
  return { startMs, endMs: duration && startMs + Math.round(duration.nanoseconds / 1e6) };
}

export function toMesosUnavailability({ startMs, endMs }: Unavailability): MesosUnavailability {
  return {
    start: { nanoseconds: startMs * 1e6 },
    ...(endMs !== undefined && { duration: { nanoseconds: (endMs - startMs) * 1e6 } }),
  };
}
