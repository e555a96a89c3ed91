/** The keys of an app that have no exact match in a service. */
import { isBlank } from "./json";
import { type AppDefinition, isRunByDocker } from "./definition";

export interface Finding {
  /** `container.docker.privileged` */
  readonly path: string;
  readonly why: string;
  /**
   * harmless: the key has no effect, and the app runs as well without it. changed: it works, but
   * differently. unmet: the API takes it, but the app behaves differently until the user acts.
   * refused: the app would not do what its author meant.
   */
  readonly kind: "harmless" | "changed" | "unmet" | "refused";
  /** A program can express the key by a construct of this kind, though a service alone cannot. */
  readonly topic?: "secret" | "volume" | "image" | "link" | undefined;
}

export class Findings {
  readonly all: Finding[] = [];

  harmless(path: string, why: string): void {
    this.all.push({ path, why, kind: "harmless" });
  }

  changed(path: string, why: string): void {
    this.all.push({ path, why, kind: "changed" });
  }

  unmet(path: string, why: string): void {
    this.all.push({ path, why, kind: "unmet" });
  }

  refused(path: string, why: string, topic?: Finding["topic"]): void {
    this.all.push({ path, why, kind: "refused", ...(topic && { topic }) });
  }
}

type Rule = readonly [
  path: string,
  isSet: (app: AppDefinition) => unknown,
  kind: Finding["kind"],
  why: string,
];

const backoff = "Covey has its own delays between failed starts";
const ownAddress =
  "a task has no address of its own: use the mode container/bridge with portMappings, or host";

const rules: readonly Rule[] = [
  ["disk", (app) => app.disk > 0, "harmless", "Covey reserves no disk for a service"],
  ["backoffSeconds", (app) => app.backoffSeconds !== 1, "harmless", backoff],
  ["backoffFactor", (app) => app.backoffFactor !== 1.15, "harmless", backoff],
  [
    "maxLaunchDelaySeconds",
    (app) => ![300, 3600].includes(app.maxLaunchDelaySeconds),
    "harmless",
    backoff,
  ],
  [
    "killSelection",
    (app) => app.killSelection === "OLDEST_FIRST",
    "changed",
    "unready and young instances stop first",
  ],
  [
    "unreachableStrategy",
    (app) => app.unreachableStrategy,
    "harmless",
    "lost instances without a volume are replaced at once",
  ],
  ["residency", (app) => app.residency, "harmless", "an instance always stays with its volume"],
  [
    "acceptedResourceRoles",
    ({ acceptedResourceRoles: roles = [] }) => roles.length > 0 && !roles.includes("*"),
    "unmet",
    "it may run on any node: choose the nodes by a constraint on an attribute",
  ],
  [
    "role",
    (app) => app.role !== undefined && app.role !== "*",
    "harmless",
    "all services have the role 'services'",
  ],
  [
    "user",
    (app) => isRunByDocker(app) && app.user,
    "harmless",
    "it has no effect with the type DOCKER, as in Mesos",
  ],
  ["tty", (app) => app.tty, "harmless", "tasks get no terminal; 'covey exec -it' opens one"],
  ["check", (app) => app.check, "refused", "general checks do not exist: use healthChecks"],
  ["storeUrls", (app) => app.storeUrls, "refused", "there is no artifact store: use fetch"],
  [
    "executor",
    (app) => !["", "//cmd"].includes(app.executor),
    "refused",
    "own executors do not exist: give the app a command and a container",
  ],
  ["ipAddress", (app) => app.ipAddress, "refused", ownAddress],
  [
    "networks",
    (app) => app.networks?.some(({ mode }) => mode === "container"),
    "refused",
    ownAddress,
  ],
  [
    "container.docker.network",
    (app) => ["USER", "NONE"].includes(app.container?.docker?.network ?? ""),
    "refused",
    ownAddress,
  ],
  [
    "container.docker.privileged",
    (app) => app.container?.docker?.privileged,
    "refused",
    "containers are never privileged: name capabilities and devices in the parameters cap-add and device",
  ],
  [
    "container.docker.credential",
    (app) => app.container?.docker?.credential,
    "refused",
    "everybody could read it in the app: give a service in a program a registryAuth",
  ],
  ["container.appc", (app) => app.container?.appc, "refused", "only Docker's images run here"],
  [
    "container.linuxInfo",
    (app) => app.container?.linuxInfo,
    "refused",
    "seccomp profiles and IPC modes cannot be set: leave it out",
  ],
];

export function noteUnmatched(app: AppDefinition, findings: Findings): void {
  for (const [path, isSet, kind, why] of rules) if (!isBlank(isSet(app))) findings[kind](path, why);
  for (const path of app.unknown)
    findings.refused(path, "Marathon has no such key here: correct it, or leave it out");
}
