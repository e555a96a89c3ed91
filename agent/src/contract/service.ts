import * as z from "zod";
import { portReadinessOf } from "../model/awaited-port";
import { readStored } from "../model/definition/read";
import type { ServiceSpec } from "../model/service";
import { serviceFields, serviceInputFields, servicePattern } from "../model/service";
import { readinessPace } from "../model/task/health";
import type { ShownProvision } from "../model/task/provision";
import { stopCommands, type StopReason } from "../model/task/stop";
import { containerProblems } from "./container";
import { dnsProblems, type DnsView } from "./dns";
import { domainProblems, type RoutesView } from "./domain";
import { everywhereProblems } from "./everywhere";
import type { ParsedOf } from "./from-definition";
import { schemaOf } from "./from-definition";
import { checkProblems, toHealthCheck } from "./health";
import { fileClashes, mountedInSecrets, mountedTwice } from "./mounts";
import { networkProblems, portProblems } from "./ports";
import { provisionProblems, toProvision } from "./provision";
import type { RuleProblem } from "./rule";
import { within, withRule } from "./rule";
import { scaleProblems, type ScaleView } from "./scale";
import type { DigestOf } from "./secret-digest";
import { templateProblems } from "./template";
import type { WhyView } from "./views";
import { mountProblems } from "./volume-rules";

export type { ServiceInput } from "../model/service";

export const nameSchema = z.string().regex(servicePattern.regex, `must be ${servicePattern.rule}`);

/** `POST /v1/services/NAME/rollback`. */
export const rollbackSchema = z.strictObject({
  /** undefined: the last version that worked. */
  to: z.string().min(1).max(64).optional(),
});

/** `POST /v1/services/NAME/retire`. */
export const retireSchema = z.strictObject({
  /** The deploy is about to give the service's domains to another service. */
  hasHeir: z.boolean().optional(),
});

type Parsed = ParsedOf<typeof serviceInputFields>;

/** `PUT /v1/services/NAME`: the whole service, idempotent. */
export const serviceSchema = withRule(schemaOf(serviceInputFields), (service: Parsed) => [
  ...nameProblems(service),
  ...networkProblems(service),
  ...exclusiveProblems(service),
  ...[everywhereProblems, scaleProblems].flatMap((problemsOf) =>
    // The default cannot be distinguished from a 1 that was sent.
    problemsOf({ ...service, instances: service.instances === 1 ? undefined : service.instances }),
  ),
  ...portProblems(service),
  ...domainProblems(service),
  ...dnsProblems(service),
  ...within("health", checkProblems(service.health, service.ports)),
  ...within("readiness", checkProblems(service.readiness, service.ports)),
  ...within("container", containerProblems(service.container ?? {})),
  ...within("provision", provisionProblems(service.provision)),
  ...templateProblems(service),
  ...mountedTwice(service),
  ...mountedInSecrets(service),
  ...fileClashes(service),
  ...mountProblems(service),
  ...within("dnsNames", dnsNameProblems(service)),
  ...within("problems", reportProblems(service)),
  ...stopProblems(service),
]);

const takenNames: Readonly<Record<string, string>> = {
  covey: "the agents",
  consul: "Consul itself",
};

function nameProblems({ name }: Parsed): RuleProblem[] {
  const holder = Object.hasOwn(takenNames, name) ? takenNames[name] : undefined;
  if (holder === undefined) return [];
  const message = `'${name}' is taken: the catalog shows ${holder} under it; choose another`;
  return [{ path: ["name"], message }];
}

function dnsNameProblems({ name: service, dnsNames = [], ports }: Parsed): RuleProblem[] {
  const taken = [...ports, ...dnsNames].map(({ name }) => name);
  return dnsNames.flatMap(({ name, check }, index) => {
    const message = `'${service}--${name}' must have at most 63 characters, and differ from the other names and ports: choose another name`;
    if (taken.indexOf(name) !== ports.length + index || `${service}--${name}`.length > 63)
      return [{ path: [index, "name"], message }];
    return checkProblems(check, ports).map((one) => ({
      ...one,
      path: [index, "check", ...one.path],
    }));
  });
}

function reportProblems({ problems = [] }: Parsed): RuleProblem[] {
  return problems.flatMap(({ name, check }, index) => {
    if (problems.findIndex((one) => one.name === name) !== index)
      return [{ path: [index, "name"], message: `'${name}' is there twice: choose another name` }];
    const message = `'${check.kind}' has no output that could describe a problem: use a command`;
    if (check.kind !== "command") return [{ path: [index, "check", "kind"], message }];
    return checkProblems(check, []).map((one) => ({ ...one, path: [index, "check", ...one.path] }));
  });
}

/** Only instances with volumes stop one by one, before their successors start. */
function stopProblems(service: Parsed): RuleProblem[] {
  const { last, volumes = [], dnsNames = [] } = service;
  const set = [...stopCommands, "last" as const].filter((name) => service[name] !== undefined);
  if (volumes.length === 0)
    return set.map((name) => ({
      path: [name],
      message: "works only for a service with volumes: mount one, or leave this out",
    }));
  const names = dnsNames.map(({ name }) => name);
  if (last === undefined || names.includes(last)) return [];
  const message = `'${last}' is none of the service's further names in DNS (${names.join(", ") || "it has none"}): add a name whose check passes on the member that leads`;
  return [{ path: ["last"], message }];
}

/** Contradictions to the rule that one instance runs at a time. */
function exclusiveProblems({ exclusive, instances, sharedPorts = [] }: Parsed): RuleProblem[] {
  if (exclusive !== true) return [];
  if (instances > 1)
    return [
      {
        path: ["instances"],
        message: `${instances} contradicts exclusive, which lets one run at a time: set it to 1, or leave out exclusive`,
      },
    ];
  if (sharedPorts.length === 0) return [];
  const message = "an exclusive service has no successor to share them with: use ports";
  return [{ path: ["sharedPorts"], message }];
}

/** The service as it is stored. `digestOf` makes digests for this service's secrets. */
export function toServiceSpec(service: Parsed, digestOf: DigestOf): ServiceSpec {
  return readStored(serviceFields, {
    ...service,
    health: service.health && toHealthCheck(service.health),
    readiness: service.readiness
      ? { ...service.readiness, ...readinessPace }
      : portReadinessOf(service),
    provision: toProvision(service.provision, digestOf),
  });
}

/**
 * deploying: instances are being started or replaced. running: all instances of the current version
 * run, and are healthy if there is a check. failing: instances of the current version end again and
 * again. unplaceable: no node accepts the next instance. unreadable: the stored value is damaged,
 * or newer than the master's agent; existing instances keep running.
 */
export type ServicePhase = "deploying" | "running" | "failing" | "unplaceable" | "unreadable";

/** A service without the values of its secrets. */
type ShownService = Omit<ServiceSpec, "provision"> & {
  readonly provision?: ShownProvision | undefined;
};

export interface RolledBack {
  /** The version that did not become healthy. */
  readonly from: string;
  /** One sentence. */
  readonly why: string;
  readonly atMs: number;
  /** Why nodes refused its next instance. */
  readonly refusals: WhyView["refusals"];
  /** Its instances that ended, or else those that ran until it was rolled back. */
  readonly failures: WhyView["failures"];
}

/** A new version that is tried out beside the old one. */
export interface CanaryView {
  /** How many instances of the new version are ready, and how many it needs. */
  readonly ready: number;
  readonly wanted: number;
  /** starting: not all are ready. watched: until `watchMs` is over. waits: for `covey promote`. */
  readonly state: "starting" | "watched" | "waits";
}

/** A member that must stop, but has not agreed. */
export interface StopRefusal {
  readonly taskId: string;
  readonly node: string;
  readonly reason: StopReason;
  /** The question that failed, and its answer: `mayStop ended with exit code 1: ...`. */
  readonly message: string;
  /** It has refused for longer than a member usually needs to catch up. */
  readonly isLasting: boolean;
}

export interface CertificateView {
  readonly domains: readonly string[];
  /** undefined: there is none yet. */
  readonly notAfterMs: number | undefined;
  /** Present from `notAfterMs` on. */
  readonly expired?: true;
  /** One sentence: why there is none, or why it could not be renewed, and the way out. */
  readonly problem: string | undefined;
  /** Whether the present version of the service has this certificate. */
  readonly delivered: boolean;
  /** When the authority is asked next, calendar time. undefined: it is being asked. */
  readonly nextMs?: number | undefined;
}

/** How far a service has come without the instances that have no place. */
interface ShortageView {
  /**
   * `updated`: all instances that have a place are ready in the present version. `held`: the members
   * of a service with volumes cannot go on without one whose node is lost.
   */
  readonly state: "updating" | "updated" | "held";
  /** Empty: the node has left the cluster, or the place was missing for another reason. */
  readonly lostNodes: readonly string[];
}

/** One version of a service, in the answer of `GET /v1/services/NAME/history`. */
export interface ServiceVersionView {
  readonly version: string;
  readonly image: string;
  /** Calendar time. */
  readonly atMs: number;
  /** The principal that put it. undefined: the cluster's own token, or the cluster itself. */
  readonly by: string | undefined;
  /** The fields that differ from the version before, such as `image`, or `env.LEVEL`. */
  readonly changed: readonly string[];
  /** The fields in `changed` that need new containers. */
  readonly replacing?: readonly string[] | undefined;
  readonly state: "current" | "good" | "bad" | "replaced";
  /** Why it was rolled back, or that it is a rollback to an earlier one. */
  readonly note?: string | undefined;
}

/** A problem that a service has found by a check of its own. */
export interface Report {
  /** The check's name. */
  readonly cause: string;
  readonly severity: "error" | "warning";
  readonly message: string;
}

export interface ServiceView {
  readonly spec: ShownService;
  /** Changes with every field of the specification except `instances`. */
  readonly version: string;
  readonly phase: ServicePhase;
  /**
   * One sentence that explains why the service is failing or unplaceable, or that a new master does
   * not know all instances yet, so that the counts are too low.
   */
  readonly problem: string | undefined;
  /** `problem` as a headline, without ids, lists and commands. undefined: it has no shorter form. */
  readonly brief?: string | undefined;
  /** One sentence if instances have crashed repeatedly of late, even if all are healthy now. */
  readonly crashing?: string | undefined;
  /** One sentence if an instance runs on after the kernel has killed one of its processes for memory. */
  readonly starved?: string | undefined;
  /** The last good version, which comes back if the present one does not become healthy. */
  readonly fallback?: string | undefined;
  /**
   * true: the last change of the service has yet to be carried out. false: it was, and the trouble
   * came later. undefined: the phase is `running`, or the master is new.
   */
  readonly unfinished?: boolean | undefined;
  /** The newer version that was rolled back, so that this one runs again. undefined: none was. */
  readonly rolledBack?: RolledBack | undefined;
  /** undefined: no new version is being tried out. */
  readonly canary?: CanaryView | undefined;
  /** undefined: the service has a fixed number of instances. */
  readonly scale?: ScaleView | undefined;
  /**
   * A deploy has removed the service, and it runs on for these users, such as `service 'front'`.
   * `isLasting`: for longer than a deploy takes. undefined: it is declared.
   */
  readonly retired?: { readonly users: readonly string[]; readonly isLasting: boolean } | undefined;
  /**
   * Its former passwords still work, for these holders, such as `service 'shop'`. `isLasting`: for
   * longer than a deploy takes. undefined: it has none.
   */
  readonly formerPasswords?:
    { readonly holders: readonly string[]; readonly isLasting: boolean } | undefined;
  /**
   * A node is lost or some instances have no place, and the present version is not the cause.
   * undefined: nothing is missing, or the version itself does not fit.
   */
  readonly shortage?: ShortageView | undefined;
  /** An instance stays on a draining node, because no other node takes its successor. */
  readonly cannotMove?: true | undefined;
  /** undefined: no member refuses to stop. */
  readonly stopRefused?: StopRefusal | undefined;
  /** The output of the failing checks in `problems`. undefined: none fails. */
  readonly reports?: readonly Report[] | undefined;
  /** The instances' check `version` prints these texts, such as `PostgreSQL 18.7`. undefined: none passes it. */
  readonly programVersions?: readonly string[] | undefined;
  /** With `domains`, it sums up their certificates. */
  readonly certificate?: CertificateView | undefined;
  /** Its domains show the page for maintenance. */
  readonly maintenance?: true;
  /** undefined: the service has no `domains`. */
  readonly routes?: RoutesView | undefined;
  /** undefined: the service has no `dns`. */
  readonly dns?: DnsView | undefined;
  /**
   * The job that must succeed before this version starts (`beforeUpdate`). undefined: none is
   * awaited.
   */
  readonly step?:
    | {
        readonly job: string;
        readonly state: "running" | "failed";
        /** The run that failed. undefined: there is no such job. */
        readonly run?: string | undefined;
        readonly message?: string | undefined;
        /** The run was on these nodes, which are lost. It stays open until they return or are forgotten. */
        readonly lostOn?: readonly string[] | undefined;
      }
    | undefined;
  /** With `everywhere`: the number of nodes that should have an instance now. */
  readonly nodes?: number | undefined;
  /** Instances in TASK_RUNNING, of any version. */
  readonly running: number;
  /** Running and healthy, of any version (an instance without a check counts once it runs). */
  readonly healthy: number;
  /** Running and healthy, of the current version. */
  readonly updated: number;
  /** Instances of the current version that ended since its deploy began or last was whole. */
  readonly failures: number;
}
