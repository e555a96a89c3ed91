/**
 * The calls and events that wrap all other messages. Numbers and `required` are those of
 * apache/mesos include/mesos/v1/scheduler/scheduler.proto (1.11). Its oneofs are plain optional
 * fields here, which have the same bytes.
 */
export const schedulerProto = `
syntax = "proto2";
package mesos.v1.scheduler;
import "mesos/v1/resources.proto";
import "mesos/v1/containers.proto";
import "mesos/v1/tasks.proto";
import "mesos/v1/statuses.proto";

message AttributeConstraint {
  message Selector {
    enum PseudoattributeType {
      UNKNOWN = 0;
      HOSTNAME = 1;
      REGION = 2;
      ZONE = 3;
    }
    optional PseudoattributeType pseudoattribute_type = 1;
    optional string attribute_name = 2;
  }
  message Predicate {
    message Exists {}
    message NotExists {}
    message Text { required string value = 1; }
    message Matches { required string regex = 1; }
    optional Exists exists = 1;
    optional NotExists not_exists = 2;
    optional Text text_equals = 3;
    optional Text text_not_equals = 4;
    optional Matches text_matches = 5;
    optional Matches text_not_matches = 6;
  }
  required Selector selector = 1;
  required Predicate predicate = 2;
}

message OfferConstraints {
  message RoleConstraints {
    message Group { repeated AttributeConstraint attribute_constraints = 1; }
    repeated Group groups = 1;
  }
  map<string, RoleConstraints> role_constraints = 1;
}

message Call {
  enum Type {
    UNKNOWN = 0;
    SUBSCRIBE = 1;
    TEARDOWN = 2;
    ACCEPT = 3;
    DECLINE = 4;
    REVIVE = 5;
    KILL = 6;
    SHUTDOWN = 7;
    ACKNOWLEDGE = 8;
    RECONCILE = 9;
    MESSAGE = 10;
    REQUEST = 11;
    SUPPRESS = 12;
    ACCEPT_INVERSE_OFFERS = 13;
    DECLINE_INVERSE_OFFERS = 14;
    ACKNOWLEDGE_OPERATION_STATUS = 15;
    RECONCILE_OPERATIONS = 16;
    UPDATE_FRAMEWORK = 17;
  }
  message Subscribe {
    required FrameworkInfo framework_info = 1;
    repeated string suppressed_roles = 2;
    optional OfferConstraints offer_constraints = 3;
  }
  message Accept {
    repeated OfferID offer_ids = 1;
    repeated Offer.Operation operations = 2;
    optional Filters filters = 3;
  }
  message Decline {
    repeated OfferID offer_ids = 1;
    optional Filters filters = 2;
  }
  message AnswerInverseOffers {
    repeated OfferID inverse_offer_ids = 1;
    optional Filters filters = 2;
  }
  message Roles { repeated string roles = 1; }
  message Kill {
    required TaskID task_id = 1;
    optional AgentID agent_id = 2;
    optional KillPolicy kill_policy = 3;
  }
  message Shutdown {
    required ExecutorID executor_id = 1;
    required AgentID agent_id = 2;
  }
  message Acknowledge {
    required AgentID agent_id = 1;
    required TaskID task_id = 2;
    required bytes uuid = 3;
  }
  message AcknowledgeOperationStatus {
    optional AgentID agent_id = 1;
    optional ResourceProviderID resource_provider_id = 2;
    required bytes uuid = 3;
    required OperationID operation_id = 4;
  }
  message Reconcile {
    message Task {
      required TaskID task_id = 1;
      optional AgentID agent_id = 2;
    }
    repeated Task tasks = 1;
  }
  message ReconcileOperations {
    message Operation {
      required OperationID operation_id = 1;
      optional AgentID agent_id = 2;
      optional ResourceProviderID resource_provider_id = 3;
    }
    repeated Operation operations = 1;
  }
  message Message {
    required AgentID agent_id = 1;
    required ExecutorID executor_id = 2;
    required bytes data = 3;
  }
  message Request { repeated mesos.v1.Request requests = 1; }

  optional FrameworkID framework_id = 1;
  optional Type type = 2;
  optional Subscribe subscribe = 3;
  optional Accept accept = 4;
  optional Decline decline = 5;
  optional Kill kill = 6;
  optional Shutdown shutdown = 7;
  optional Acknowledge acknowledge = 8;
  optional Reconcile reconcile = 9;
  optional Message message = 10;
  optional Request request = 11;
  optional AnswerInverseOffers accept_inverse_offers = 13;
  optional AnswerInverseOffers decline_inverse_offers = 14;
  optional Roles revive = 15;
  optional Roles suppress = 16;
  optional AcknowledgeOperationStatus acknowledge_operation_status = 17;
  optional ReconcileOperations reconcile_operations = 18;
  optional Subscribe update_framework = 19;
}

message Event {
  enum Type {
    UNKNOWN = 0;
    SUBSCRIBED = 1;
    OFFERS = 2;
    RESCIND = 3;
    UPDATE = 4;
    MESSAGE = 5;
    FAILURE = 6;
    ERROR = 7;
    HEARTBEAT = 8;
    INVERSE_OFFERS = 9;
    RESCIND_INVERSE_OFFER = 10;
    UPDATE_OPERATION_STATUS = 11;
  }
  message Subscribed {
    required FrameworkID framework_id = 1;
    optional double heartbeat_interval_seconds = 2;
    optional MasterInfo master_info = 3;
  }
  message Offers { repeated Offer offers = 1; }
  message Rescind { required OfferID offer_id = 1; }
  message InverseOffers { repeated InverseOffer inverse_offers = 1; }
  message RescindInverseOffer { required OfferID inverse_offer_id = 1; }
  message Update { required TaskStatus status = 1; }
  message Message {
    required AgentID agent_id = 1;
    required ExecutorID executor_id = 2;
    required bytes data = 3;
  }
  message Failure {
    optional AgentID agent_id = 1;
    optional ExecutorID executor_id = 2;
    optional int32 status = 3;
  }
  message Error { required string message = 1; }
  message UpdateOperationStatus { required OperationStatus status = 1; }

  optional Type type = 1;
  optional Subscribed subscribed = 2;
  optional Offers offers = 3;
  optional Rescind rescind = 4;
  optional Update update = 5;
  optional Message message = 6;
  optional Failure failure = 7;
  optional Error error = 8;
  optional InverseOffers inverse_offers = 9;
  optional RescindInverseOffer rescind_inverse_offer = 10;
  optional UpdateOperationStatus update_operation_status = 11;
}

message Response {
  enum Type {
    UNKNOWN = 0;
    RECONCILE_OPERATIONS = 1;
  }
  message ReconcileOperations { repeated OperationStatus operation_statuses = 1; }
  optional Type type = 1;
  optional ReconcileOperations reconcile_operations = 2;
}
`;
