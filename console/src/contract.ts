/**
 * All that the console takes from the agent. The contract's index gives only types, because its
 * values would bring the schemas into the page.
 */
export {
  backOffMs,
  consolePaths,
  keyOf,
  mayExec,
  memoryLimitOf,
  serviceBehind,
} from "../../agent/src/contract/console";
export {
  type Backup,
  coveredPeriods,
  listingEnv,
  parseBackups,
  periodInWords,
} from "../../agent/src/contract/text/backup-list";
export { placeOf } from "../../agent/src/contract/text/place";
export { resolvingOf, servingOf } from "../../agent/src/contract/text/domain-words";
export {
  breakersOf,
  lossWords,
  outcomeWords,
  thingKey,
} from "../../agent/src/contract/text/effect-words";
export { formatDuration, formatRelative } from "../../agent/src/contract/text/durations";
export { readMoment } from "../../agent/src/contract/text/moments";
export { runTimeMs } from "../../agent/src/contract/text/run-time";
export { namesInScope, type Workload } from "../../agent/src/contract/text/scope-search";
export {
  code,
  constraint,
  filled,
  propertiesOf,
  type Properties,
  schedule,
  size,
  sizeCode,
  workloadFields,
} from "../../agent/src/contract/text/typescript";
export type {
  ActivityKind,
  ActivityView,
  Changes,
  ClusterEvent,
  ClusterEvents,
  Collection,
  CollectionChange,
  ConsoleAction,
  LiveItems,
  LiveJob,
  LiveTask,
  LogEvents,
  LogLine,
  LogSources,
  ReservationView,
  RunResult,
  SessionView,
  SignIn,
} from "../../agent/src/contract/console";
export type {
  AttemptView,
  BackfillView,
  DomainView,
  ExecControl,
  ExecEnd,
  ExecInput,
  FrameworkView,
  JobWhyView,
  NodeView,
  OffersView,
  Problem,
  RoleView,
  RunState,
  RunView,
  ServiceVersionView,
  ServiceView,
  StandingProblem,
  TaskStatsView,
  VolumeMemberView,
  VolumeView,
  WhyView,
} from "../../agent/src/contract/index";
export type {
  EndedInstance,
  EndedView,
  RequestPoint,
  UsagePoint,
  UsageView,
} from "../../agent/src/contract/history";
export type { FoundLine, LogPage } from "../../agent/src/contract/log-search";
export type {
  Effect,
  Outcome,
  Scenario,
  Thing,
  WhatIfView,
} from "../../agent/src/contract/what-if";
