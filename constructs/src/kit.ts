/**
 * The parts of the package that systems are built from. Covey's own systems import nothing else, and
 * the package exports all of it, so users can build what Covey can.
 */
export { Constraint } from "./constraint";
export { dependOn } from "./depend-on";
export { domainsOf } from "./domains";
export { Duration } from "./duration";
export type { DurationText } from "./duration";
export { File } from "./file";
export type { FileOptions } from "./file";
export { given } from "./given";
export { Health } from "./health";
export type { CommandHealthOptions, HealthOptions, HttpHealthOptions } from "./health";
export { Image } from "./image";
export type { ImageOptions } from "./image";
export type { SharedBackup } from "./inherited-backup";
export { Job } from "./job";
export type { JobProps } from "./job";
export { checked, isLate, product } from "./late";
export { literal } from "./literal";
export { nameForClients } from "./members/ground";
export type { BasicGround, Ground } from "./members/ground";
export type { IsolatedProps } from "./members/isolated";
export type { MemberProps } from "./members/member-props";
export { MemberSet } from "./members/member-set";
export type { MemberCount, MemberDefinition } from "./members/member-set";
export { firstNameOf } from "./members/renames";
export type { FirstNameProps, RenameProps } from "./members/renames";
export { unprinted } from "./own-programs";
export { isRange, Load } from "./scale";
export type { Range, Scale } from "./scale";
export { defaultPort } from "./scope-name";
export { Service } from "./service";
export type { Content, ServiceProps, StopCommand, SystemPart, Update } from "./service";
export { Size } from "./size";
export type { SizeText } from "./size";
export { jobUnits, memberUnits, volumeUnits } from "./units";
export { loginInUrl } from "./uses";
export type { Companions, Linkable, Usable } from "./uses";
export { DataVolume } from "./volume";
export type { DataVolumeProps, VolumeStorage } from "./volume";
export type {
  Backup,
  BackupTerms,
  Drill,
  Interval,
  Repository,
  RefreshSource,
  RestoreSource,
} from "./volume-backup";
export { atLeast } from "./workload";
export type { Artifact, VolumeMount, WorkloadProps } from "./workload";
export { inFull } from "./written";
export type { Units, Written } from "./written";
