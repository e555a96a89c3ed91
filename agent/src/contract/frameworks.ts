import * as z from "zod";
import type { FrameworkInfo } from "../model/sharing/framework";
import type { Unavailability } from "../model/node/maintenance";
import type { Portion } from "../model/sharing/portion";
import type { Refusal } from "../model/sharing/scheduler";
import type { RoleAmounts, RoleTerms } from "../model/sharing/role";
import { roleProblem } from "../model/sharing/role";

/** A framework as operators see it. */
export interface FrameworkView {
  readonly id: string;
  readonly info: FrameworkInfo;
  readonly builtIn: boolean;
  readonly connected: boolean;
  /**
   * When the framework is removed unless it reconnects (wall clock); undefined: it is connected.
   */
  readonly removedAtMs: number | undefined;
  /** undefined: after a change of master, agents are still reporting their tasks. */
  readonly tasks?: number | undefined;
  readonly offers: number;
}

/** `GET /v1/frameworks/ID/why`. */
export interface FrameworkWhyView {
  readonly framework: string;
  /** One sentence: why the framework gets no more offers. */
  readonly summary: string;
  /** Number of offers it holds. */
  readonly offers: number;
  /** By role and node; a missing node is offered to the framework, or will be soon. */
  readonly roles: readonly { readonly role: string; readonly refusals: readonly Refusal[] }[];
  /** Its last ten tasks with TASK_ERROR under this master, newest first. undefined: none. */
  readonly errors?: readonly TaskErrorView[] | undefined;
}

/** A task that was never launched, because its description is wrong. */
export interface TaskErrorView {
  /** The framework's own id for the task. */
  readonly task: string;
  readonly node: string;
  readonly atMs: number;
  readonly message: string;
}

/**
 * `GET /v1/frameworks/ID/supply`: resources that no task uses and the framework may get in a role,
 * even if they are currently offered to others.
 */
export interface Supply {
  readonly nodes: readonly {
    readonly node: string;
    readonly attributes: Readonly<Record<string, string>>;
    readonly portions: readonly Portion[];
    /** Other roles for which parts of the node are reserved. */
    readonly reservedFor: readonly string[];
    /** Planned maintenance; undefined: none. */
    readonly unavailability?: Unavailability | undefined;
  }[];
  /** Why no other node accepts tasks. */
  readonly refusals: readonly Refusal[];
  /**
   * Unreserved resources left by the limits of the role and the roles above it; resources without a
   * limit are absent.
   */
  readonly underLimits: RoleAmounts;
  /** Resources left beside the guarantees of other roles; absent: all of them. */
  readonly besideGuarantees: RoleAmounts;
}

/** A role as operators see it. */
export interface RoleView extends RoleTerms {
  /**
   * An operator has set something for the role; otherwise it is listed because a framework uses it.
   */
  readonly stated: boolean;
  /**
   * Resources that count against its quota, including those of the roles below it; undefined:
   * agents are still reporting.
   */
  readonly consumed?: Required<RoleAmounts> | undefined;
  /**
   * The largest share that the role has of any scalar resource, divided by its weight; undefined
   * like `consumed`.
   */
  readonly dominantShare?: number | undefined;
  /** Ids of the role's frameworks. */
  readonly frameworks: readonly string[];
}

const amount = z.number().min(0).max(1e12);
export const amountsSchema = z.strictObject({
  cpus: amount.optional(),
  memMiB: amount.optional(),
  diskMiB: amount.optional(),
  gpus: amount.optional(),
});

/** `PUT /v1/roles/NAME`: all settings of the role; idempotent. */
export const roleSchema = z.strictObject({
  name: z.string().superRefine((name, context) => {
    const message = roleProblem(name);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  }),
  weight: z.number().gt(0).max(1_000_000).default(1),
  guarantee: amountsSchema.default({}),
  limit: amountsSchema.default({}),
});

export type RoleInput = z.input<typeof roleSchema>;

/** Missing settings are absent, never undefined. */
export function toRoleTerms({ guarantee, limit, ...role }: z.output<typeof roleSchema>): RoleTerms {
  return { ...role, guarantee: saidOf(guarantee), limit: saidOf(limit) };
}

export function saidOf(amounts: z.output<typeof amountsSchema>): RoleAmounts {
  return Object.fromEntries(Object.entries(amounts).filter(([, value]) => value !== undefined));
}
