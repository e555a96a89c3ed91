/** Warnings about a new name, where the new thing cannot run beside the old one. */
import { isDeepStrictEqual } from "node:util";
import { endsAtOnce } from "@covey/agent/contract";
import { isUnknown } from "../../plugin";
import { allKnown } from "../known";
import { portsOf } from "../load-balancer/ports";
import type { LoadBalancerModel, LoadBalancerPlan } from "../load-balancer/schema";
import { type Finding, warning } from "../plan/finding";
import type { PlanRecord } from "../plan/record";
import type { ServiceModel, ServicePlan } from "../service/schema";
import { ofEmptyVolumes } from "../volume/renames";
import { isInSameCluster, type Planned } from "./planned";

/** @param next a resource that the plan creates, and which may take the place of `former` */
export function ofSuccessors(former: Planned, next: Planned, record: PlanRecord): Finding[] {
  if (former.type !== next.type) return [];
  if (former.type === "covey_cluster")
    return [
      interruption(
        former,
        next,
        "A cluster with another name is another cluster: all tasks of the old one stop, and its history, principals and voters' backups are removed",
      ),
    ];
  if (former.type === "covey_node" || !isInSameCluster(former, next)) return [];
  if (former.type === "covey_service") return ofService(former, next, record);
  if (former.type === "covey_load_balancer") return ofLoadBalancer(former, next);
  return former.type === "covey_job" ? ofJob(former, next) : [];
}

function interruption(former: Planned, next: Planned, why: string, otherWay = ""): Finding {
  return warning(
    `Replacing ${former.title} with ${next.title} may fail requests`,
    `${why}. To avoid that, keep the name '${former.name}'${otherWay}.`,
  );
}

const twoDeploys = "add the new one in one deploy, and remove the old one in the next";

function ofService(former: Planned, next: Planned, record: PlanRecord): Finding[] {
  const [old, made] = [former.model as ServiceModel, next.model as ServicePlan];
  // A system has its own warnings, and shares its image with services that do not replace it.
  if (old.system && (made.system || !sharesVolume(old, made))) return [];
  const isRenamed = mayBeSame(old.image, made.image) || sharesVolume(old, made);
  if (isRenamed && endsAtOnce({ ...old, consulToken: old.consul_token })) {
    const why =
      "A service with volumes, 'exclusive' or 'consul_token' stops at once, before the new one is ready";
    return [interruption(former, next, why), ...ofEmptyVolumes({ ...next, prior: former }, record)];
  }
  if (!record.around(next).withoutPlace.has(next.name ?? ""))
    return isRenamed ? ofAutoscaling(former, next) : [];
  const why = "The new service does not fit beside the old one, so the old one stops first";
  return [interruption(former, next, why, `, or make room, ${twoDeploys}`)];
}

function ofAutoscaling(former: Planned, next: Planned): Finding[] {
  if (!former.model["scale"] || !next.model["scale"]) return [];
  return [
    warning(
      `Service '${next.name}' starts with its min of instances`,
      `Autoscaling does not carry over the number of instances of ${former.title}, so these get all of its load until more have started. Under a high load, raise 'min' for this deploy.`,
    ),
  ];
}

function sharesVolume(old: ServiceModel, { volumes }: ServicePlan): boolean {
  const names = allKnown(volumes) ? (volumes ?? []).map(({ volume }) => volume) : [];
  return (old.volumes ?? []).some(({ volume }) => names.includes(volume));
}

function ofLoadBalancer(former: Planned, next: Planned): Finding[] {
  const { listeners, https, stats } = next.model as LoadBalancerPlan;
  const made = { listeners, https, stats };
  const ports = portsOf(former.model as LoadBalancerModel);
  if (allKnown(made) && !portsOf(made).some((port) => ports.includes(port))) return [];
  const why =
    "A load balancer hands its ports over only under the same name, so they are closed until the new one listens";
  return [interruption(former, next, why, `, or choose other nodes, ${twoDeploys}`)];
}

function ofJob(former: Planned, next: Planned): Finding[] {
  if (!["image", "command"].every((one) => mayBeSame(former.model[one], next.model[one])))
    return [];
  return [
    warning(
      `This plan replaces ${former.title} with ${next.title}`,
      `A job with another name is another job: the old one's open runs are stopped, and the new one starts without its history. To keep both, keep the name '${former.name}'.`,
    ),
  ];
}

/** A plan does not say which new resource is a renamed one, but it runs the same program. */
function mayBeSame(former: unknown, next: unknown): boolean {
  return isUnknown(next) || isDeepStrictEqual(former, next);
}
