/**
 * The scheduler API's messages in the shape of their JSON
 * (include/mesos/v1/scheduler/scheduler.proto, mesos.proto): snake_case names, enums by name, bytes
 * in base64, 64-bit numbers as numbers. Unset fields are absent, never null. Fields without an
 * effect here are not listed, and a decoder drops them.
 */

export interface MesosFrameworkInfo {
  readonly user: string;
  readonly name: string;
  readonly id?: Value;
  /** Seconds. */
  readonly failover_timeout?: number;
  readonly checkpoint?: boolean;
  readonly role?: string;
  readonly roles?: readonly string[];
  readonly hostname?: string;
  readonly principal?: string;
  readonly webui_url?: string;
  readonly capabilities?: readonly { readonly type?: string }[];
  readonly labels?: Labels;
  /** Filters by role. */
  readonly offer_filters?: Readonly<Record<string, OfferFilters>>;
}

export interface Filters {
  readonly refuse_seconds?: number;
}

interface Url {
  readonly scheme: string;
  readonly address: { readonly hostname?: string; readonly ip?: string; readonly port: number };
  readonly path?: string;
}

export interface MesosUnavailability {
  readonly start: DurationInfo;
  /** Absent: until further notice. */
  readonly duration?: DurationInfo;
}

export interface MesosInverseOffer {
  readonly id: Value;
  readonly framework_id: Value;
  readonly agent_id?: Value;
  readonly unavailability: MesosUnavailability;
}

export interface MesosOffer {
  readonly id: Value;
  readonly framework_id: Value;
  readonly agent_id: Value;
  readonly hostname: string;
  readonly url?: Url;
  readonly resources?: readonly Resource[];
  readonly attributes?: readonly Attribute[];
  readonly allocation_info?: { readonly role?: string };
  readonly unavailability?: MesosUnavailability;
  readonly domain?: {
    readonly fault_domain?: { readonly region: Name; readonly zone: Name };
  };
}

interface Name {
  readonly name: string;
}

export interface Operation {
  readonly type?: string;
  readonly id?: Value;
  readonly launch?: { readonly task_infos?: readonly TaskInfo[] };
  readonly launch_group?: {
    readonly executor?: object;
    readonly task_group?: { readonly tasks?: readonly TaskInfo[] };
  };
  readonly reserve?: { readonly resources?: readonly Resource[] };
  readonly unreserve?: { readonly resources?: readonly Resource[] };
  readonly create?: { readonly volumes?: readonly Resource[] };
  readonly destroy?: { readonly volumes?: readonly Resource[] };
  readonly grow_volume?: { readonly volume: Resource; readonly addition: Resource };
  readonly shrink_volume?: {
    readonly volume: Resource;
    readonly subtract: { readonly value: number };
  };
}

export interface MesosOperationStatus {
  readonly operation_id?: Value;
  readonly state:
    | "OPERATION_PENDING"
    | "OPERATION_FINISHED"
    | "OPERATION_ERROR"
    | "OPERATION_FAILED"
    | "OPERATION_DROPPED"
    | "OPERATION_UNREACHABLE"
    | "OPERATION_GONE_BY_OPERATOR"
    | "OPERATION_RECOVERING"
    | "OPERATION_UNKNOWN";
  readonly message?: string;
  readonly agent_id?: Value;
}

export interface MesosTaskStatus {
  readonly task_id: Value;
  /** TASK_RUNNING, ... */
  readonly state: string;
  readonly message?: string;
  readonly source?: "SOURCE_MASTER" | "SOURCE_AGENT" | "SOURCE_EXECUTOR";
  /** REASON_RECONCILIATION, ... */
  readonly reason?: string;
  readonly data?: string;
  readonly agent_id?: Value;
  /** Seconds. */
  readonly timestamp?: number;
  /** Base64. */
  readonly uuid?: string;
  readonly healthy?: boolean;
  readonly labels?: Labels;
  readonly container_status?: {
    readonly container_id?: Value;
    readonly network_infos?: readonly {
      readonly ip_addresses?: readonly { readonly ip_address?: string }[];
    }[];
  };
  readonly unreachable_time?: DurationInfo;
}

export type MesosCallType =
  | "UNKNOWN"
  | "SUBSCRIBE"
  | "TEARDOWN"
  | "ACCEPT"
  | "DECLINE"
  | "ACCEPT_INVERSE_OFFERS"
  | "DECLINE_INVERSE_OFFERS"
  | "REVIVE"
  | "KILL"
  | "SHUTDOWN"
  | "ACKNOWLEDGE"
  | "ACKNOWLEDGE_OPERATION_STATUS"
  | "RECONCILE"
  | "RECONCILE_OPERATIONS"
  | "MESSAGE"
  | "REQUEST"
  | "SUPPRESS"
  | "UPDATE_FRAMEWORK";

export interface MesosCall {
  readonly framework_id?: Value;
  readonly type?: MesosCallType;
  readonly subscribe?: {
    readonly framework_info: MesosFrameworkInfo;
    readonly suppressed_roles?: readonly string[];
    readonly offer_constraints?: MesosOfferConstraints;
  };
  readonly accept?: {
    readonly offer_ids?: readonly Value[];
    readonly operations?: readonly Operation[];
    readonly filters?: Filters;
  };
  readonly decline?: { readonly offer_ids?: readonly Value[]; readonly filters?: Filters };
  readonly revive?: { readonly roles?: readonly string[] };
  readonly suppress?: { readonly roles?: readonly string[] };
  readonly kill?: {
    readonly task_id: Value;
    readonly agent_id?: Value;
    readonly kill_policy?: KillPolicy;
  };
  readonly shutdown?: { readonly executor_id: Value; readonly agent_id: Value };
  readonly acknowledge?: {
    readonly agent_id: Value;
    readonly task_id: Value;
    readonly uuid: string;
  };
  readonly reconcile?: {
    readonly tasks?: readonly { readonly task_id: Value; readonly agent_id?: Value }[];
  };
  readonly message?: {
    readonly agent_id: Value;
    readonly executor_id: Value;
    readonly data: string;
  };
  readonly request?: { readonly requests?: readonly object[] };
  readonly accept_inverse_offers?: {
    readonly inverse_offer_ids?: readonly Value[];
    readonly filters?: Filters;
  };
  readonly decline_inverse_offers?: {
    readonly inverse_offer_ids?: readonly Value[];
    readonly filters?: Filters;
  };
  readonly acknowledge_operation_status?: object;
  readonly reconcile_operations?: {
    readonly operations?: readonly { readonly operation_id: Value; readonly agent_id?: Value }[];
  };
  readonly update_framework?: {
    readonly framework_info: MesosFrameworkInfo;
    readonly suppressed_roles?: readonly string[];
    readonly offer_constraints?: MesosOfferConstraints;
  };
}

export interface MasterInfo {
  readonly id: string;
  /** IPv4 address as a number in network byte order, as in libprocess; the proto requires it. */
  readonly ip: number;
  readonly port: number;
  readonly pid?: string;
  readonly hostname?: string;
  readonly version?: string;
  readonly address?: { readonly hostname?: string; readonly ip?: string; readonly port: number };
}

export type MesosEvent =
  | {
      readonly type: "SUBSCRIBED";
      readonly subscribed: {
        readonly framework_id: Value;
        readonly heartbeat_interval_seconds?: number;
        readonly master_info?: MasterInfo;
      };
    }
  | { readonly type: "OFFERS"; readonly offers: { readonly offers?: readonly MesosOffer[] } }
  | { readonly type: "RESCIND"; readonly rescind: { readonly offer_id: Value } }
  | { readonly type: "UPDATE"; readonly update: { readonly status: MesosTaskStatus } }
  | {
      readonly type: "FAILURE";
      readonly failure: {
        readonly agent_id?: Value;
        readonly executor_id?: Value;
        readonly status?: number;
      };
    }
  | {
      readonly type: "INVERSE_OFFERS";
      readonly inverse_offers: { readonly inverse_offers?: readonly MesosInverseOffer[] };
    }
  | {
      readonly type: "RESCIND_INVERSE_OFFER";
      readonly rescind_inverse_offer: { readonly inverse_offer_id: Value };
    }
  | {
      readonly type: "UPDATE_OPERATION_STATUS";
      readonly update_operation_status: { readonly status: MesosOperationStatus };
    }
  | { readonly type: "ERROR"; readonly error: { readonly message: string } }
  | { readonly type: "HEARTBEAT" }
  | {
      readonly type: "MESSAGE";
      readonly message: {
        readonly agent_id: Value;
        readonly executor_id: Value;
        readonly data: string;
      };
    };

/** Resources and attributes of mesos.proto. */

export interface Value {
  readonly value: string;
}

interface Label {
  readonly key: string;
  readonly value?: string;
}

export interface Labels {
  readonly labels?: readonly Label[];
}

export interface Range {
  readonly begin: number;
  readonly end: number;
}

interface Reservation {
  readonly type?: "UNKNOWN" | "STATIC" | "DYNAMIC";
  readonly role?: string;
  readonly principal?: string;
  readonly labels?: Labels;
}

export interface Resource {
  readonly name: string;
  readonly type: "SCALAR" | "RANGES" | "SET" | "TEXT";
  readonly scalar?: { readonly value: number };
  readonly ranges?: { readonly range?: readonly Range[] };
  readonly set?: { readonly item?: readonly string[] };
  readonly role?: string;
  readonly allocation_info?: { readonly role?: string };
  readonly reservations?: readonly Reservation[];
  /**
   * Used by frameworks that do not know `reservations`: makes the reservation for `role` a dynamic
   * one.
   */
  readonly reservation?: Reservation;
  readonly disk?: {
    readonly persistence?: { readonly id: string; readonly principal?: string };
    readonly volume?: { readonly container_path: string; readonly mode?: "RW" | "RO" };
    readonly source?: object;
  };
  readonly revocable?: object;
  readonly shared?: object;
}

interface Attribute {
  readonly name: string;
  readonly type: "SCALAR" | "RANGES" | "SET" | "TEXT";
  readonly scalar?: { readonly value: number };
  readonly ranges?: { readonly range?: readonly Range[] };
  readonly set?: { readonly item?: readonly string[] };
  readonly text?: { readonly value: string };
}

/** How mesos.proto describes a task. */

export interface Environment {
  readonly variables?: readonly {
    readonly name: string;
    readonly value?: string;
    readonly type?: "UNKNOWN" | "VALUE" | "SECRET";
  }[];
}

export interface Secret {
  readonly type?: "UNKNOWN" | "REFERENCE" | "VALUE";
  readonly reference?: object;
  /** Base64, which JSON uses for bytes. */
  readonly value?: { readonly data: string };
}

export interface CommandUri {
  readonly value: string;
  readonly executable?: boolean;
  /** Default true. */
  readonly extract?: boolean;
  readonly cache?: boolean;
  readonly output_file?: string;
}

export interface CommandInfo {
  readonly uris?: readonly CommandUri[];
  readonly environment?: Environment;
  readonly shell?: boolean;
  readonly value?: string;
  readonly arguments?: readonly string[];
  readonly user?: string;
}

export interface Volume {
  readonly mode: "RW" | "RO";
  readonly container_path: string;
  readonly host_path?: string;
  readonly source?: {
    readonly type?: string;
    readonly host_path?: { readonly path: string };
    readonly docker_volume?: {
      readonly name: string;
      readonly driver?: string;
      readonly driver_options?: { readonly parameter?: readonly object[] };
    };
  };
  readonly image?: object;
}

interface Capabilities {
  readonly capabilities?: readonly string[];
}

export interface LinuxInfo {
  /** The older name of `effective_capabilities`. */
  readonly capability_info?: Capabilities;
  readonly bounding_capabilities?: Capabilities;
  readonly effective_capabilities?: Capabilities;
  readonly share_pid_namespace?: boolean;
  readonly seccomp?: { readonly profile_name?: string; readonly unconfined?: boolean };
  readonly ipc_mode?: string;
  /** MiB. */
  readonly shm_size?: number;
}

export interface ContainerInfo {
  readonly type: "DOCKER" | "MESOS";
  readonly volumes?: readonly Volume[];
  readonly hostname?: string;
  readonly docker?: {
    readonly image: string;
    readonly network?: "HOST" | "BRIDGE" | "NONE" | "USER";
    readonly port_mappings?: readonly {
      readonly host_port: number;
      readonly container_port: number;
      readonly protocol?: string;
    }[];
    readonly privileged?: boolean;
    readonly parameters?: readonly { readonly key: string; readonly value: string }[];
    readonly force_pull_image?: boolean;
    readonly volume_driver?: string;
  };
  readonly mesos?: {
    readonly image?: {
      readonly type: string;
      readonly docker?: { readonly name: string; readonly config?: Secret };
      /** Default true. */
      readonly cached?: boolean;
    };
  };
  readonly rlimit_info?: {
    readonly rlimits?: readonly {
      readonly type?: string;
      readonly soft?: number;
      readonly hard?: number;
    }[];
  };
  readonly network_infos?: readonly {
    readonly name?: string;
    readonly ip_addresses?: readonly { readonly ip_address?: string }[];
    readonly port_mappings?: readonly object[];
  }[];
  readonly linux_info?: LinuxInfo;
  readonly tty_info?: { readonly window_size?: object };
}

export interface HealthCheckInfo {
  readonly type?: "UNKNOWN" | "COMMAND" | "HTTP" | "TCP";
  readonly command?: CommandInfo;
  readonly http?: {
    readonly scheme?: string;
    readonly port: number;
    readonly path?: string;
    readonly statuses?: readonly number[];
    readonly protocol?: "IPv4" | "IPv6";
  };
  readonly tcp?: { readonly port: number; readonly protocol?: "IPv4" | "IPv6" };
  readonly delay_seconds?: number;
  readonly interval_seconds?: number;
  readonly timeout_seconds?: number;
  readonly consecutive_failures?: number;
  readonly grace_period_seconds?: number;
}

interface DurationInfo {
  readonly nanoseconds: number;
}

export interface KillPolicy {
  readonly grace_period?: DurationInfo;
}

export interface TaskInfo {
  readonly name: string;
  readonly task_id: Value;
  readonly agent_id: Value;
  readonly resources?: readonly Resource[];
  readonly executor?: object;
  readonly command?: CommandInfo;
  readonly container?: ContainerInfo;
  readonly health_check?: HealthCheckInfo;
  readonly check?: object;
  readonly kill_policy?: KillPolicy;
  readonly data?: string;
  readonly labels?: Labels;
  readonly discovery?: {
    readonly visibility?: string;
    readonly name?: string;
    readonly ports?: {
      readonly ports?: readonly { readonly number: number; readonly name?: string }[];
    };
    readonly labels?: Labels;
  };
  readonly max_completion_time?: DurationInfo;
  readonly limits?: Readonly<Record<string, { readonly value: number }>>;
}

/** A framework's wishes for its offers, from scheduler.proto and mesos.proto. */

export interface OfferFilters {
  readonly min_allocatable_resources?: {
    readonly quantities?: readonly {
      readonly quantities?: Readonly<Record<string, { readonly value: number }>>;
    }[];
  };
}

export interface MesosOfferConstraints {
  readonly role_constraints?: Readonly<
    Record<
      string,
      {
        readonly groups?: readonly {
          readonly attribute_constraints?: readonly AttributeConstraint[];
        }[];
      }
    >
  >;
}

export interface AttributeConstraint {
  readonly selector: {
    readonly pseudoattribute_type?: string;
    readonly attribute_name?: string;
  };
  readonly predicate: {
    readonly exists?: object;
    readonly not_exists?: object;
    readonly text_equals?: { readonly value: string };
    readonly text_not_equals?: { readonly value: string };
    readonly text_matches?: { readonly regex: string };
    readonly text_not_matches?: { readonly regex: string };
  };
}
