/**
 * The operator API's messages in the shape of their JSON (master.proto); conventions as in
 * ../messages.ts.
 */
import type { MesosUnavailability, Operation, Resource, Value } from "../messages";

/** The supported calls; all others get a 501. */
export type OperatorCallType =
  | "GET_HEALTH"
  | "GET_FLAGS"
  | "GET_VERSION"
  | "GET_METRICS"
  | "GET_LOGGING_LEVEL"
  | "SET_LOGGING_LEVEL"
  | "LIST_FILES"
  | "READ_FILE"
  | "GET_MASTER"
  | "GET_STATE"
  | "GET_AGENTS"
  | "GET_FRAMEWORKS"
  | "GET_EXECUTORS"
  | "GET_TASKS"
  | "GET_OPERATIONS"
  | "GET_ROLES"
  | "GET_WEIGHTS"
  | "UPDATE_WEIGHTS"
  | "GET_QUOTA"
  | "SET_QUOTA"
  | "UPDATE_QUOTA"
  | "REMOVE_QUOTA"
  | "TEARDOWN"
  | "DRAIN_AGENT"
  | "DEACTIVATE_AGENT"
  | "REACTIVATE_AGENT"
  | "MARK_AGENT_GONE"
  | "RESERVE_RESOURCES"
  | "UNRESERVE_RESOURCES"
  | "CREATE_VOLUMES"
  | "DESTROY_VOLUMES"
  | "GROW_VOLUME"
  | "SHRINK_VOLUME"
  | "GET_MAINTENANCE_STATUS"
  | "GET_MAINTENANCE_SCHEDULE"
  | "UPDATE_MAINTENANCE_SCHEDULE"
  | "START_MAINTENANCE"
  | "STOP_MAINTENANCE";

export interface MachineId {
  readonly hostname?: string;
  readonly ip?: string;
}

export interface Schedule {
  readonly windows?: readonly {
    readonly machine_ids?: readonly MachineId[];
    readonly unavailability: MesosUnavailability;
  }[];
}

export type Quantities = Readonly<Record<string, { readonly value: number }>>;

interface QuotaConfig {
  readonly role: string;
  readonly guarantees?: Quantities;
  readonly limits?: Quantities;
}

interface OfAgent {
  readonly agent_id: Value;
}

/** The parts of calls, by name; the type of a call tells which part it has. */
export interface OperatorParts {
  readonly update_weights: {
    readonly weight_infos?: readonly { readonly weight: number; readonly role?: string }[];
  };
  /** `force` skips the checks against the role's present usage and the cluster's resources. */
  readonly update_quota: {
    readonly quota_configs?: readonly QuotaConfig[];
    readonly force?: boolean;
  };
  /** The older form, in which the guarantee is also the limit. */
  readonly set_quota: {
    readonly quota_request: {
      readonly role?: string;
      readonly guarantee?: readonly Resource[];
      readonly force?: boolean;
    };
  };
  readonly remove_quota: { readonly role: string };
  readonly teardown: { readonly framework_id: Value };
  readonly drain_agent: OfAgent & {
    readonly max_grace_period?: { readonly seconds?: number; readonly nanos?: number };
    readonly mark_gone?: boolean;
  };
  readonly deactivate_agent: OfAgent;
  readonly reactivate_agent: OfAgent;
  readonly mark_agent_gone: OfAgent;
  readonly reserve_resources: OfAgent & { readonly resources?: readonly Resource[] };
  readonly unreserve_resources: OfAgent & { readonly resources?: readonly Resource[] };
  readonly create_volumes: OfAgent & { readonly volumes?: readonly Resource[] };
  readonly destroy_volumes: OfAgent & { readonly volumes?: readonly Resource[] };
  readonly grow_volume: Partial<OfAgent> & NonNullable<Operation["grow_volume"]>;
  readonly shrink_volume: Partial<OfAgent> & NonNullable<Operation["shrink_volume"]>;
  readonly update_maintenance_schedule: { readonly schedule: Schedule };
  readonly start_maintenance: { readonly machines?: readonly MachineId[] };
  readonly stop_maintenance: { readonly machines?: readonly MachineId[] };
}

export interface SetLoggingLevel {
  readonly level: number;
  readonly duration: { readonly nanoseconds: number };
}

export interface ReadFile {
  readonly path: string;
  /** In bytes, like `length`. */
  readonly offset: number;
  readonly length?: number;
}

export type OperatorCall = Partial<OperatorParts> & {
  readonly type?: string;
  readonly set_logging_level?: SetLoggingLevel;
  readonly list_files?: { readonly path: string };
  readonly read_file?: ReadFile;
};
