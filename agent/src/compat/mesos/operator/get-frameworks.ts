import type { FrameworkView } from "../../../contract/index";
import { grouped } from "../../../model/groups";
import { portion } from "../../../model/sharing/portion";
import type { SchedulerCluster } from "../../../ports/control/scheduler-door";
import { toMesosOffer } from "../mesos-offer";
import { offeredIn, toMesosResources } from "../portions";

/** All facts about each framework, some of which the events do not have. */
export function frameworksOf({
  agent,
  master,
}: Pick<SchedulerCluster, "agent" | "master">): object {
  const allocations = master.allocations();
  const offers = grouped(allocations.offers, ({ framework }) => framework);
  const held = grouped(allocations.held, ({ framework }) => framework);
  return {
    frameworks: master.frameworks().map((one) => {
      const own = offers.get(one.id) ?? [];
      return {
        ...frameworkOf(one),
        offers: own.map((offer) =>
          toMesosOffer(offer, { api: agent.apiOf(offer.node), refined: true }),
        ),
        // Unknown while agents are still returning.
        ...(one.tasks !== undefined && {
          allocated_resources: (held.get(one.id) ?? []).flatMap(({ role, amounts }) =>
            toMesosResources([portion(amounts)], { role, refined: true }),
          ),
        }),
        offered_resources: offeredIn(own),
      };
    }),
  };
}

export function frameworkOf({ id, info, connected }: FrameworkView): {
  readonly framework_info: object;
} {
  return {
    framework_info: {
      id: { value: id },
      name: info.name,
      user: info.user,
      roles: info.roles,
      capabilities: info.capabilities.map((type) => ({ type })),
      failover_timeout: info.failoverTimeoutMs / 1000,
      hostname: info.hostname,
      webui_url: info.webuiUrl,
      ...(info.principal !== undefined && { principal: info.principal }),
    },
    ...{ active: connected, connected, recovered: false },
  };
}
