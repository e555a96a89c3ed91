import {
  digestedText,
  type DryRunView,
  retireSchema,
  rollbackSchema,
  serviceSchema,
  type ServiceVersionView,
  type ServiceView,
  toServiceSpec,
  type WhyView,
} from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { ServiceSpec } from "../../model/service";
import { byName, seenBy, unfiltered } from "../../ports/control";
import type { Deed } from "../../ports/control/watch";
import type { BuiltInFramework, FrameworkRequest, FrameworkRoute } from "../../ports/framework";
import type { Rollout } from "./views/rollout";

/** The commands for users. Each throws ControlError. */
export interface ServicesCommands {
  services(): ServiceView[];
  /** A caller who may not see it is refused. Terraform would take "not found" for a deletion. */
  service(name: string): ServiceView;
  /** The services that have `scale`. */
  scaledServices(): ServiceView[];
  /** `by`: the principal that wants it so. undefined: it used the cluster's own token. */
  putService(spec: ServiceSpec, by?: string): Promise<ServiceView>;
  /** Resolves when the caller may change services, and `services` shows what the store holds. */
  prepareChange(): Promise<void>;
  /** Lists services with `marathon` and `imageBuild`. A caller who may not see them is refused. */
  allServices(): ServiceView[];
  /** Stores what `change` makes of the stored service, which has the values of its secrets. */
  editService(
    name: string,
    change: (stored: ServiceSpec) => ServiceSpec,
    by?: string,
  ): Promise<ServiceView>;
  /** The definitions of `serviceHistory`, without their provision. */
  earlierDefinitions(name: string): Promise<ServiceView["spec"][]>;
  /** Replaces all instances as an update does, though nothing of the service changes. */
  restartService(name: string, by?: string): Promise<ServiceView>;
  /** Stops one instance without asking it. Another takes its place. */
  killInstance(name: string, taskId: string): Promise<void> | void;
  /** Lets a version that is tried out take the place of the old one. */
  promoteService(name: string): Promise<ServiceView>;
  /** Brings an earlier version back. `to` undefined: the last that worked. */
  rollbackService(name: string, to?: string, by?: string): Promise<ServiceView>;
  /** Resolves when a new certificate is due. The order follows, and then an update. */
  renewCertificate(name: string): Promise<ServiceView>;
  /** The last changes, newest first. */
  serviceHistory(name: string): Promise<ServiceVersionView[]>;
  /** Resolves when the service is no longer wanted. Its tasks are then being killed. */
  deleteService(name: string): Promise<void>;
  /** Deletes the service once nothing leads to it. `users` lists what does; empty: it is deleted. */
  retireService(name: string, hasHeir?: boolean): Promise<{ readonly users: readonly string[] }>;
  /** Switches the service's domains to its `unavailablePage`, or back. */
  setMaintenance(name: string, isOn: boolean): Promise<ServiceView>;
  why(name: string): WhyView;
  /** One for each service. Throws `recovering` after a change of master. */
  rollouts(): Rollout[];
  /** The last change counts as over from now on. The service keeps trying to carry it out. */
  abandonRollout(name: string): Promise<void>;
  /** Earlier failures no longer delay the next launch. */
  resetDelay(name: string): Promise<void> | void;
  /**
   * Tells where the instances would go. Changes nothing. Throws `recovering` after a change of
   * master.
   */
  dryRun(spec: ServiceSpec): DryRunView;
}

function deed(done: string, name: string): Deed {
  return { kind: "service", name, text: `${done} service '${name}'` };
}

const views = seenBy(({ spec }: ServiceView) => spec.name);

export const rules: BuiltInFramework<ServicesCommands>["rules"] = {
  services: { right: "read", only: views, doing: () => "see services", unseen: () => [] },
  service: { right: "read", about: byName, doing: (name) => `see service '${name}'` },
  scaledServices: { right: "read", only: views, doing: () => "see services", unseen: () => [] },
  putService: {
    right: "launch",
    about: ({ name }) => name,
    admitted: (admission, spec) => admission.definition({ kind: "service", spec }),
    doing: ({ name }) => `run service '${name}'`,
    done: ({ name }) => deed("deployed", name),
  },
  prepareChange: { right: "launch", only: unfiltered, doing: () => "change services" },
  allServices: { right: "read", only: views, doing: () => "see services" },
  editService: {
    right: "launch",
    admitted: (admission, name, change, by) => [
      name,
      (stored) => {
        const spec = change(stored);
        admission.definition({ kind: "service", spec });
        return spec;
      },
      by,
    ],
    about: byName,
    doing: (name) => `change service '${name}'`,
    done: (name) => deed("changed", name),
  },
  earlierDefinitions: { right: "read", about: byName, doing: (name) => `see service '${name}'` },
  restartService: {
    right: "launch",
    about: byName,
    doing: (name) => `restart service '${name}'`,
    done: (name) => deed("restarted", name),
  },
  killInstance: {
    right: "launch",
    about: byName,
    doing: (name) => `kill an instance of service '${name}'`,
    done: (name) => ({ ...deed("killed an instance of", name), isUrgent: true }),
  },
  promoteService: {
    right: "launch",
    about: byName,
    doing: (name) => `promote service '${name}'`,
    done: (name) => deed("promoted the canary of", name),
  },
  rollbackService: {
    right: "launch",
    about: byName,
    doing: (name) => `roll back service '${name}'`,
    done: (name) => deed("rolled back", name),
  },
  renewCertificate: {
    right: "launch",
    about: byName,
    doing: (name) => `renew the certificate of service '${name}'`,
    done: (name) => deed("asked for a new certificate of", name),
  },
  serviceHistory: { right: "read", about: byName, doing: (name) => `see service '${name}'` },
  deleteService: {
    right: "launch",
    about: byName,
    doing: (name) => `end service '${name}'`,
    done: (name) => deed("removed", name),
  },
  retireService: {
    right: "launch",
    about: byName,
    doing: (name) => `end service '${name}'`,
    done: (name) => deed("removed", name),
  },
  setMaintenance: {
    right: "launch",
    about: byName,
    doing: (name) => `switch the maintenance of service '${name}'`,
    done: (name, isOn) => deed(`${isOn ? "began" : "ended"} the maintenance of`, name),
  },
  why: { right: "read", about: byName, doing: (name) => `see service '${name}'` },
  rollouts: {
    right: "read",
    only: seenBy(({ name }: Rollout) => name),
    doing: () => "see services",
    unseen: () => [],
  },
  abandonRollout: {
    right: "launch",
    about: byName,
    doing: (name) => `cancel the deployment of service '${name}'`,
    done: (name) => deed("cancelled the deployment of", name),
  },
  resetDelay: {
    right: "launch",
    about: byName,
    doing: (name) => `reset the launch delay of service '${name}'`,
    done: (name) => ({ ...deed("reset the launch delay of", name), isUrgent: true }),
  },
  dryRun: {
    right: "read",
    about: ({ name }) => name,
    doing: ({ name }) => `ask where service '${name}' would go`,
  },
};

export const routes: readonly FrameworkRoute<ServicesCommands>[] = [
  serve(api.services, (services) => services.services()),
  serve(api.service, (services, request) => services.service(request.name())),
  serve(api.putService, (services, request) =>
    services.putService(serviceIn(request), request.caller),
  ),
  serve(api.deleteService, (services, request) => services.deleteService(request.name())),
  serve(api.retireService, (services, request) =>
    services.retireService(request.name(), request.body(retireSchema, "the request").hasHeir),
  ),
  serve(api.beginMaintenance, (services, request) => services.setMaintenance(request.name(), true)),
  serve(api.endMaintenance, (services, request) => services.setMaintenance(request.name(), false)),
  serve(api.restartService, (services, request) =>
    services.restartService(request.name(), request.caller),
  ),
  serve(api.killInstance, (services, request) =>
    services.killInstance(request.name(), request.part("task")),
  ),
  serve(api.promoteService, (services, request) => services.promoteService(request.name())),
  serve(api.rollBack, (services, request) =>
    services.rollbackService(request.name(), versionIn(request), request.caller),
  ),
  serve(api.renewCertificate, (services, request) => services.renewCertificate(request.name())),
  serve(api.serviceHistory, (services, request) => services.serviceHistory(request.name())),
  serve(api.dryRun, (services, request) => services.dryRun(serviceIn(request))),
  serve(api.why, (services, request) => services.why(request.name())),
];

function versionIn(request: FrameworkRequest): string | undefined {
  return request.body(rollbackSchema, "the request").to;
}

function serviceIn(request: FrameworkRequest): ServiceSpec {
  const name = request.name();
  return toServiceSpec(request.named(serviceSchema, "service"), (what, value) =>
    request.digest(digestedText(name, what, value)),
  );
}
