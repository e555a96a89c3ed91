import { operatorAnswers } from "./operator-answers";

/**
 * Mesos' operator API without the unsupported parts of calls. Numbers and `required` are those of
 * apache/mesos include/mesos/v1/master/master.proto (1.11), and of the messages that it uses from
 * mesos.proto, quota, maintenance and allocator.
 */
export const operatorProto = `
syntax = "proto2";
package mesos.v1.master;
import "mesos/v1/resources.proto";
import "mesos/v1/containers.proto";
import "mesos/v1/tasks.proto";
import "mesos/v1/statuses.proto";

message Duration {
  optional int64 seconds = 1;
  optional int32 nanos = 2;
}
message MachineID {
  optional string hostname = 1;
  optional string ip = 2;
}
message Window {
  repeated MachineID machine_ids = 1;
  required Unavailability unavailability = 2;
}
message Schedule { repeated Window windows = 1; }
message InverseOfferStatus {
  enum Status {
    UNKNOWN = 1;
    ACCEPT = 2;
    DECLINE = 3;
  }
  required Status status = 1;
  required FrameworkID framework_id = 2;
  required TimeInfo timestamp = 3;
}
message ClusterStatus {
  message DrainingMachine {
    required MachineID id = 1;
    repeated InverseOfferStatus statuses = 2;
  }
  repeated DrainingMachine draining_machines = 1;
  repeated MachineID down_machines = 2;
}
message WeightInfo {
  required double weight = 1;
  optional string role = 2;
}
message QuotaConfig {
  required string role = 1;
  map<string, Value.Scalar> guarantees = 2;
  map<string, Value.Scalar> limits = 3;
}
message QuotaRequest {
  optional bool force = 1;
  optional string role = 2;
  repeated Resource guarantee = 3;
}
message QuotaStatus { repeated QuotaConfig configs = 2; }
message AgentInfo {
  required string hostname = 1;
  repeated Resource resources = 3;
  repeated Attribute attributes = 5;
  optional AgentID id = 6;
  optional int32 port = 8;
  optional DomainInfo domain = 10;
}
enum DrainState {
  UNKNOWN = 0;
  DRAINING = 1;
  DRAINED = 2;
}
message DrainConfig {
  optional DurationInfo max_grace_period = 1;
  optional bool mark_gone = 2;
}
message DrainInfo {
  required DrainState state = 1;
  required DrainConfig config = 2;
}
message Task {
  required string name = 1;
  required TaskID task_id = 2;
  required FrameworkID framework_id = 3;
  required AgentID agent_id = 5;
  required TaskState state = 6;
  repeated Resource resources = 7;
  repeated TaskStatus statuses = 8;
  optional Labels labels = 11;
}
message Operation {
  optional FrameworkID framework_id = 1;
  optional AgentID agent_id = 2;
  required Offer.Operation info = 3;
  required OperationStatus latest_status = 4;
  required UUID uuid = 6;
}
message Role {
  required string name = 1;
  required double weight = 2;
  repeated FrameworkID frameworks = 3;
  repeated Resource resources = 4;
}
message VersionInfo {
  required string version = 1;
  optional string git_tag = 7;
}
message Flag {
  required string name = 1;
  optional string value = 2;
}
message FileInfo {
  required string path = 1;
  optional int32 nlink = 2;
  optional uint64 size = 3;
  optional uint32 mode = 5;
}
message Metric {
  required string name = 1;
  optional double value = 2;
}

message Call {
  enum Type {
    UNKNOWN = 0;
    GET_HEALTH = 1;
    GET_FLAGS = 2;
    GET_VERSION = 3;
    GET_METRICS = 4;
    GET_LOGGING_LEVEL = 5;
    SET_LOGGING_LEVEL = 6;
    LIST_FILES = 7;
    READ_FILE = 8;
    GET_STATE = 9;
    GET_AGENTS = 10;
    GET_FRAMEWORKS = 11;
    GET_EXECUTORS = 12;
    GET_TASKS = 13;
    GET_ROLES = 14;
    GET_WEIGHTS = 15;
    UPDATE_WEIGHTS = 16;
    GET_MASTER = 17;
    SUBSCRIBE = 18;
    RESERVE_RESOURCES = 19;
    UNRESERVE_RESOURCES = 20;
    CREATE_VOLUMES = 21;
    DESTROY_VOLUMES = 22;
    GET_MAINTENANCE_STATUS = 23;
    GET_MAINTENANCE_SCHEDULE = 24;
    UPDATE_MAINTENANCE_SCHEDULE = 25;
    START_MAINTENANCE = 26;
    STOP_MAINTENANCE = 27;
    GET_QUOTA = 28;
    SET_QUOTA = 29;
    REMOVE_QUOTA = 30;
    TEARDOWN = 31;
    MARK_AGENT_GONE = 32;
    GET_OPERATIONS = 33;
    GROW_VOLUME = 34;
    SHRINK_VOLUME = 35;
    UPDATE_QUOTA = 36;
    DRAIN_AGENT = 37;
    DEACTIVATE_AGENT = 38;
    REACTIVATE_AGENT = 39;
  }
  message UpdateWeights { repeated WeightInfo weight_infos = 1; }
  message ChangeResources {
    required AgentID agent_id = 1;
    repeated Resource resources = 2;
  }
  message ChangeVolumes {
    required AgentID agent_id = 1;
    repeated Resource volumes = 2;
  }
  message UpdateMaintenanceSchedule { required Schedule schedule = 1; }
  message Machines { repeated MachineID machines = 1; }
  message SetLoggingLevel {
    required uint32 level = 1;
    required DurationInfo duration = 2;
  }
  message ListFiles { required string path = 1; }
  message ReadFile {
    required string path = 1;
    required uint64 offset = 2;
    optional uint64 length = 3;
  }
  message GrowVolume {
    optional AgentID agent_id = 1;
    required Resource volume = 2;
    required Resource addition = 3;
  }
  message ShrinkVolume {
    optional AgentID agent_id = 1;
    required Resource volume = 2;
    required Value.Scalar subtract = 3;
  }
  message SetQuota { required QuotaRequest quota_request = 1; }
  message RemoveQuota { required string role = 1; }
  message Teardown { required FrameworkID framework_id = 1; }
  message UpdateQuota {
    optional bool force = 1;
    repeated QuotaConfig quota_configs = 2;
  }
  message DrainAgent {
    required AgentID agent_id = 1;
    optional Duration max_grace_period = 2;
    optional bool mark_gone = 3;
  }
  message Agent { required AgentID agent_id = 1; }

  optional Type type = 1;
  optional SetLoggingLevel set_logging_level = 3;
  optional ListFiles list_files = 4;
  optional ReadFile read_file = 5;
  optional UpdateWeights update_weights = 6;
  optional ChangeResources reserve_resources = 7;
  optional ChangeResources unreserve_resources = 8;
  optional ChangeVolumes create_volumes = 9;
  optional ChangeVolumes destroy_volumes = 10;
  optional UpdateMaintenanceSchedule update_maintenance_schedule = 11;
  optional Machines start_maintenance = 12;
  optional Machines stop_maintenance = 13;
  optional SetQuota set_quota = 14;
  optional RemoveQuota remove_quota = 15;
  optional Teardown teardown = 16;
  optional Agent mark_agent_gone = 17;
  optional GrowVolume grow_volume = 18;
  optional ShrinkVolume shrink_volume = 19;
  optional UpdateQuota update_quota = 20;
  optional DrainAgent drain_agent = 21;
  optional Agent deactivate_agent = 22;
  optional Agent reactivate_agent = 23;
}

${operatorAnswers}`;
