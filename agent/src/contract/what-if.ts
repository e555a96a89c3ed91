import type { Field, InputOf } from "../model/definition/field";
import { list, object, text } from "../model/definition/field";
import { jobFields } from "../model/job";
import { serviceFields } from "../model/service";
import { volumeFields } from "../model/volume/volume";

/** A `system` is a service whose members replicate a volume. A `framework` is an outside one. */
export interface Thing {
  readonly kind: "cluster" | "service" | "system" | "job" | "volume" | "domain" | "framework";
  /** A domain has its path too. The cluster has the name `master`. */
  readonly name: string;
  /** For a domain: the service that has it. */
  readonly service?: string | undefined;
}

/**
 * `stays-up`: it serves without a break. `pauses`: it may stop, and returns by itself. `down`: it stops
 * until someone acts. `does-not-fit`: an instance has no place on the other nodes.
 */
export type Outcome = "stays-up" | "pauses" | "unknown" | "does-not-fit" | "down";

export interface Loss {
  /** `unreplicated`: only the writes that no other member has got, which depends on the program. */
  readonly kind: "unreplicated" | "since-standby" | "since-backup" | "everything" | "unknown";
  /** The age of the standby copy or of the backup. */
  readonly ageMs?: number | undefined;
}

/** The cost of a death for one thing. */
export interface Effect extends Thing {
  readonly outcome: Outcome;
  /** One sentence for people. */
  readonly reason: string;
  /** undefined: no data is lost. */
  readonly loss?: Loss | undefined;
  /** For a service. `missing` have no place, or wait for their data. */
  readonly instances?: Readonly<Record<"staying" | "moving" | "missing", number>> | undefined;
  /** The change that avoids this, if it is made before the death. */
  readonly mend?: string | undefined;
  /** The command that ends the outage after the death. */
  readonly recovery?: string | undefined;
  /** The outage is passed on from this thing, to which `mend` and `recovery` then apply. */
  readonly cause?: Thing | undefined;
  /** Because of this thing, the cluster does not survive the death. */
  readonly breaksPromise?: true | undefined;
  /** It would break the promise, but has `survives: false`. */
  readonly isExcused?: true | undefined;
}

export interface Scenario {
  /** The nodes that die together. */
  readonly nodes: readonly string[];
  /** A thing that is not listed stays up untouched. */
  readonly effects: readonly Effect[];
}

/** `GET /v1/what-if` (master). */
export interface WhatIfView {
  /** The prediction has judged these things. */
  readonly things: readonly Thing[];
  /** The nodes that are unavailable already. Each scenario includes their loss. */
  readonly away: readonly string[];
  readonly scenarios: readonly Scenario[];
}

export interface Breach extends Effect {
  /** The death of any one of these breaks the promise. The other fields tell of the first. */
  readonly nodes: readonly string[];
}

/** `POST /v1/survival/dry-run` (master). */
export interface PromiseView {
  /** Why there is no verdict, as with fewer than three servers. undefined: there is one. */
  readonly unjudged?: string | undefined;
  readonly breaches: readonly Breach[];
  /** These keep the promise, but return only after their `recovery` command. */
  readonly waiting?: readonly Breach[] | undefined;
}

/** `GET /v1/survival` (master). */
export interface SurvivalSetting {
  /** undefined: the program does not say. */
  readonly servers?: number | undefined;
}

function picked<F extends Record<string, Field>, const K extends keyof F>(fields: F, names: K[]) {
  return Object.fromEntries(names.map((name) => [name, fields[name]])) as Pick<F, K>;
}

const ofTasks = [
  ...(["name", "survives", "cpus", "memMiB", "gpus", "ports", "network"] as const),
  ...(["constraints", "volumes", "everywhere"] as const),
];

/** The fields that decide where a thing has a place, and whether it returns. They hold no secret. */
export const footprints = {
  services: {
    ...picked(serviceFields, [...ofTasks, "instances", "sharedPorts", "exclusive"]),
    ...picked(serviceFields, ["domains", "path", "servesDomains", "dns"]),
    scale: object({ optional: true, fields: picked(serviceFields.scale.fields, ["min", "max"]) }),
    container: object({
      optional: true,
      fields: picked(serviceFields.container.fields, ["volumes"]),
    }),
  },
  jobs: picked(jobFields, ofTasks),
  volumes: picked(volumeFields, [
    ...(["name", "survives", "sizeMiB", "storage", "access"] as const),
    ...(["members", "essential", "constraints", "standby"] as const),
  ]),
} as const;

const many = { default: [], max: 10_000 } as const;
const names = list({ ...many, of: text({ min: 1, max: 255 }) });

export const plannedChangesFields = {
  services: list({ ...many, of: object({ fields: footprints.services }) }),
  jobs: list({ ...many, of: object({ fields: footprints.jobs }) }),
  volumes: list({ ...many, of: object({ fields: footprints.volumes }) }),
  removed: object({
    default: {},
    fields: { services: names, jobs: names, volumes: names, nodes: names },
  }),
  /** Empty: they stay. */
  voters: names,
} as const;

export type PlannedChangesInput = InputOf<typeof plannedChangesFields>;
