// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface VolumeConfig extends cdktf.TerraformMetaArguments {
  /**
  * `single`: one task at a time. `shared`: several tasks, all on its node unless it has a `storage`. `read_only`: the same, and none writes.
  */
  readonly access?: string;
  /**
  * A new volume takes over this Docker volume of the cluster, or with `storage` this subvolume, without copying it.
  */
  readonly adopt?: string;
  /**
  * Regular backups by restic, as the job `backup-NAME`.
  */
  readonly backup?: VolumeBackup;
  /**
  * The cluster's `access_key`.
  */
  readonly cluster: string;
  /**
  * Which nodes may hold it. Among them its first task decides.
  */
  readonly constraints?: VolumeConstraints[] | cdktf.IResolvable;
  /**
  * How long deleted data stays, so that a mistake can be undone by declaring the volume again.
  */
  readonly deleteAfterMs?: number;
  /**
  * Whether its program cannot work without any one member. `covey status` then names their nodes. Default: true if it has one member.
  */
  readonly essential?: boolean | cdktf.IResolvable;
  /**
  * A new volume starts with the content of this folder, or with this file, of the machine that deploys. Later changes of the files or the path have no effect. `owner` overrides the files' owners.
  */
  readonly fillFrom?: string;
  /**
  * `image` and `btrfs` enforce the size, `directory` does not. `auto` takes the first that the node can do of `btrfs`, `image` and `directory`, but on an SSH host a new volume never becomes a directory by itself. A change applies from the next move.
  */
  readonly form?: string;
  /**
  * Numbered volumes on different nodes, one for each instance. Only for programs that replicate their data, because a lost member starts empty.
  */
  readonly members?: number;
  /**
  * Services and jobs mount it by this name.
  */
  readonly name: string;
  /**
  * `NAME--at-0.service.consul` answers with the node that holds member 0, and so on. It also answers while no task runs there, and while that node is dead. Default: false.
  */
  readonly names?: boolean | cdktf.IResolvable;
  /**
  * `keep`: the data stays on its node, and a volume of the same name finds it again.
  */
  readonly onDestroy?: string;
  /**
  * `restore`: when its node is declared gone, a volume without a standby copy starts elsewhere with its newest backup.
  */
  readonly onNodeGone?: string;
  /**
  * `UID` or `UID:GID`. A new volume's folder belongs to this user, with the mode 755. Default: to the agent's user, with the mode 777. Filled and imported files get this owner, too. Existing data keeps its owner.
  */
  readonly owner?: string;
  /**
  * `covey volumes refresh` replaces its data with the newest backup of this other volume, which may be in another cluster. A deploy copies nothing.
  */
  readonly refreshFrom?: VolumeRefreshFrom;
  /**
  * The volume takes over the data of the volume with this name, even of a destroyed one whose data is still there. Nothing is copied.
  */
  readonly renamedFrom?: string;
  /**
  * A member whose node is unavailable for this long gets a new volume elsewhere, if most members are healthy.
  */
  readonly replaceAfterMs?: number;
  /**
  * A new volume starts with this backup, which may come from another cluster.
  */
  readonly restoreFrom?: VolumeRestoreFrom;
  /**
  * The stage, app or preview that it belongs to. The command line and the console filter by it.
  */
  readonly scope?: string;
  /**
  * The scopes or stacks of other owners that may name it, as in a link or a mount. `pr-*` stands for all that begin so. Default: none.
  */
  readonly sharedWith?: string[];
  /**
  * Reserved on its node, for each member. It can grow, but not shrink.
  */
  readonly sizeMib: number;
  /**
  * Regular snapshots on the volume's own node. They undo mistakes, but are lost with the node.
  */
  readonly snapshots?: VolumeSnapshots;
  /**
  * Keeps a copy on a second node, which becomes the volume when its own node is declared gone. A volume with several members or a `storage` has none. Default: true.
  */
  readonly standby?: boolean | cdktf.IResolvable;
  /**
  * Time from one update of the standby copy to the next. It grows if an update pauses the volume's tasks for over 0.2 s. Default: 30 s.
  */
  readonly standbyEveryMs?: number;
  /**
  * A new volume may start empty although it takes the place of another, or its repository has backups under its name.
  */
  readonly startEmpty?: boolean | cdktf.IResolvable;
  /**
  * The service that connects the nodes to a shared storage such as Ceph. The data is stored there, and follows its tasks to any node. A change applies from the next move. Default: a node's own disk.
  */
  readonly storage?: string;
  /**
  * `false` excuses it from the promise that the cluster survives the death of any one server. Default: true.
  */
  readonly survives?: boolean | cdktf.IResolvable;
  /**
  * Its data may be lost. On servers, the plan refuses a volume with neither this nor `backup`.
  */
  readonly withoutBackup?: boolean | cdktf.IResolvable;
}
export interface VolumeBackupDrill {
  /**
  * Checks the restored copy, in a container like those of the volume's service, but without a network. The drill fails unless it exits with 0.
  */
  readonly command?: string[];
  /**
  * When a drill is due, written as a job's schedule. The first is due after the first backup.
  */
  readonly schedule?: string;
  /**
  * The IANA time zone of the schedule, such as `Europe/Berlin`. Default: `UTC`.
  */
  readonly timeZone?: string;
  /**
  * The drill fails if the restore or a check runs longer.
  */
  readonly timeoutMs?: number;
}

export function volumeBackupDrillToTerraform(struct?: VolumeBackupDrill | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    schedule: cdktf.stringToTerraform(struct!.schedule),
    time_zone: cdktf.stringToTerraform(struct!.timeZone),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function volumeBackupDrillToHclTerraform(struct?: VolumeBackupDrill | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    schedule: {
      value: cdktf.stringToHclTerraform(struct!.schedule),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    time_zone: {
      value: cdktf.stringToHclTerraform(struct!.timeZone),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeBackupDrillOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeBackupDrill | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._schedule !== undefined) {
      hasAnyValues = true;
      internalValueResult.schedule = this._schedule;
    }
    if (this._timeZone !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeZone = this._timeZone;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeBackupDrill | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._schedule = undefined;
      this._timeZone = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._schedule = value.schedule;
      this._timeZone = value.timeZone;
      this._timeoutMs = value.timeoutMs;
    }
  }

  // command - computed: false, optional: true, required: false
  private _command?: string[];
  public get command() {
    return this.getListAttribute('command');
  }
  public set command(value: string[]) {
    this._command = value;
  }
  public resetCommand() {
    this._command = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get commandInput() {
    return this._command;
  }

  // schedule - computed: true, optional: true, required: false
  private _schedule?: string;
  public get schedule() {
    return this.getStringAttribute('schedule');
  }
  public set schedule(value: string) {
    this._schedule = value;
  }
  public resetSchedule() {
    this._schedule = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scheduleInput() {
    return this._schedule;
  }

  // time_zone - computed: false, optional: true, required: false
  private _timeZone?: string;
  public get timeZone() {
    return this.getStringAttribute('time_zone');
  }
  public set timeZone(value: string) {
    this._timeZone = value;
  }
  public resetTimeZone() {
    this._timeZone = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeZoneInput() {
    return this._timeZone;
  }

  // timeout_ms - computed: true, optional: true, required: false
  private _timeoutMs?: number;
  public get timeoutMs() {
    return this.getNumberAttribute('timeout_ms');
  }
  public set timeoutMs(value: number) {
    this._timeoutMs = value;
  }
  public resetTimeoutMs() {
    this._timeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutMsInput() {
    return this._timeoutMs;
  }
}
export interface VolumeBackupNotify {
  /**
  * A run is late if it has not succeeded this long after its time. Default: no run is late.
  */
  readonly lateAfterMs?: number;
  /**
  * The master sends a POST request with JSON there when a run fails, when one is late, and when the job succeeds again. Webhooks of Slack, Discord, Teams and Google Chat take it.
  */
  readonly url: string;
}

export function volumeBackupNotifyToTerraform(struct?: VolumeBackupNotify | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    late_after_ms: cdktf.numberToTerraform(struct!.lateAfterMs),
    url: cdktf.stringToTerraform(struct!.url),
  }
}


export function volumeBackupNotifyToHclTerraform(struct?: VolumeBackupNotify | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    late_after_ms: {
      value: cdktf.numberToHclTerraform(struct!.lateAfterMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    url: {
      value: cdktf.stringToHclTerraform(struct!.url),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeBackupNotifyOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeBackupNotify | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._lateAfterMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.lateAfterMs = this._lateAfterMs;
    }
    if (this._url !== undefined) {
      hasAnyValues = true;
      internalValueResult.url = this._url;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeBackupNotify | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._lateAfterMs = undefined;
      this._url = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._lateAfterMs = value.lateAfterMs;
      this._url = value.url;
    }
  }

  // late_after_ms - computed: false, optional: true, required: false
  private _lateAfterMs?: number;
  public get lateAfterMs() {
    return this.getNumberAttribute('late_after_ms');
  }
  public set lateAfterMs(value: number) {
    this._lateAfterMs = value;
  }
  public resetLateAfterMs() {
    this._lateAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get lateAfterMsInput() {
    return this._lateAfterMs;
  }

  // url - computed: false, optional: false, required: true
  private _url?: string;
  public get url() {
    return this.getStringAttribute('url');
  }
  public set url(value: string) {
    this._url = value;
  }
  // Temporarily expose input value. Use with caution.
  public get urlInput() {
    return this._url;
  }
}
export interface VolumeBackup {
  /**
  * Runs there after the snapshot, even a failed one, and before the upload.
  */
  readonly after?: string[];
  /**
  * Runs in the task that uses the volume before each snapshot, such as a database's dump. If it fails, so does the backup.
  */
  readonly before?: string[];
  /**
  * Runs in the task that uses the volume, before and after a backup's snapshot. A member is backed up only if its task is ready and this command exits with 0 within a minute.
  */
  readonly check?: string[];
  /**
  * Variables for restic, such as `AWS_ACCESS_KEY_ID`. SFTP needs `SSH_KEY` and `SSH_KNOWN_HOSTS`.
  */
  readonly credentials?: { [key: string]: string };
  /**
  * Regularly restores the newest backup into a second copy, checks that copy, and discards it.
  */
  readonly drill?: VolumeBackupDrill;
  /**
  * An image with `ssh`, the tools of BusyBox and restic 0.14 or later. Sparse files need 0.15.
  */
  readonly image?: string;
  /**
  * How many backups are kept.
  */
  readonly keep?: number;
  /**
  * Memory for restic.
  */
  readonly memoryMib?: number;
  /**
  * Who is told about trouble.
  */
  readonly notify?: VolumeBackupNotify;
  /**
  * Encrypts the repository. Keep it outside the cluster: no backup can be read without it.
  */
  readonly password: string;
  /**
  * The volume's program archives its log in the folder `archive`, so a restore can go to any time between two backups. `addPostgres` sets it.
  */
  readonly pointInTime?: boolean | cdktf.IResolvable;
  /**
  * A restic repository: a folder that exists on the nodes, `sftp:USER@HOST:PATH`, `s3:HOST/BUCKET` or `rest:URL`.
  */
  readonly repository: string;
  /**
  * When a backup is made, written as a job's schedule.
  */
  readonly schedule?: string;
  /**
  * The repository is in this folder below `repository`, which the first backup makes. On the second level of a REST server it is beside it, after a hyphen.
  */
  readonly subfolder?: string;
  /**
  * The IANA time zone of the schedule, such as `Europe/Berlin`. Default: `UTC`.
  */
  readonly timeZone?: string;
}

export function volumeBackupToTerraform(struct?: VolumeBackup | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    after: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.after),
    before: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.before),
    check: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.check),
    credentials: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.credentials),
    drill: volumeBackupDrillToTerraform(struct!.drill),
    image: cdktf.stringToTerraform(struct!.image),
    keep: cdktf.numberToTerraform(struct!.keep),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    notify: volumeBackupNotifyToTerraform(struct!.notify),
    password: cdktf.stringToTerraform(struct!.password),
    point_in_time: cdktf.booleanToTerraform(struct!.pointInTime),
    repository: cdktf.stringToTerraform(struct!.repository),
    schedule: cdktf.stringToTerraform(struct!.schedule),
    subfolder: cdktf.stringToTerraform(struct!.subfolder),
    time_zone: cdktf.stringToTerraform(struct!.timeZone),
  }
}


export function volumeBackupToHclTerraform(struct?: VolumeBackup | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    after: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.after),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    before: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.before),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    check: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.check),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    credentials: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.credentials),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    drill: {
      value: volumeBackupDrillToHclTerraform(struct!.drill),
      isBlock: true,
      type: "struct",
      storageClassType: "VolumeBackupDrill",
    },
    image: {
      value: cdktf.stringToHclTerraform(struct!.image),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    keep: {
      value: cdktf.numberToHclTerraform(struct!.keep),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    notify: {
      value: volumeBackupNotifyToHclTerraform(struct!.notify),
      isBlock: true,
      type: "struct",
      storageClassType: "VolumeBackupNotify",
    },
    password: {
      value: cdktf.stringToHclTerraform(struct!.password),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    point_in_time: {
      value: cdktf.booleanToHclTerraform(struct!.pointInTime),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    repository: {
      value: cdktf.stringToHclTerraform(struct!.repository),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    schedule: {
      value: cdktf.stringToHclTerraform(struct!.schedule),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    subfolder: {
      value: cdktf.stringToHclTerraform(struct!.subfolder),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    time_zone: {
      value: cdktf.stringToHclTerraform(struct!.timeZone),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeBackupOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeBackup | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._after !== undefined) {
      hasAnyValues = true;
      internalValueResult.after = this._after;
    }
    if (this._before !== undefined) {
      hasAnyValues = true;
      internalValueResult.before = this._before;
    }
    if (this._check !== undefined) {
      hasAnyValues = true;
      internalValueResult.check = this._check;
    }
    if (this._credentials !== undefined) {
      hasAnyValues = true;
      internalValueResult.credentials = this._credentials;
    }
    if (this._drill?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.drill = this._drill?.internalValue;
    }
    if (this._image !== undefined) {
      hasAnyValues = true;
      internalValueResult.image = this._image;
    }
    if (this._keep !== undefined) {
      hasAnyValues = true;
      internalValueResult.keep = this._keep;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._notify?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.notify = this._notify?.internalValue;
    }
    if (this._password !== undefined) {
      hasAnyValues = true;
      internalValueResult.password = this._password;
    }
    if (this._pointInTime !== undefined) {
      hasAnyValues = true;
      internalValueResult.pointInTime = this._pointInTime;
    }
    if (this._repository !== undefined) {
      hasAnyValues = true;
      internalValueResult.repository = this._repository;
    }
    if (this._schedule !== undefined) {
      hasAnyValues = true;
      internalValueResult.schedule = this._schedule;
    }
    if (this._subfolder !== undefined) {
      hasAnyValues = true;
      internalValueResult.subfolder = this._subfolder;
    }
    if (this._timeZone !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeZone = this._timeZone;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeBackup | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._after = undefined;
      this._before = undefined;
      this._check = undefined;
      this._credentials = undefined;
      this._drill.internalValue = undefined;
      this._image = undefined;
      this._keep = undefined;
      this._memoryMib = undefined;
      this._notify.internalValue = undefined;
      this._password = undefined;
      this._pointInTime = undefined;
      this._repository = undefined;
      this._schedule = undefined;
      this._subfolder = undefined;
      this._timeZone = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._after = value.after;
      this._before = value.before;
      this._check = value.check;
      this._credentials = value.credentials;
      this._drill.internalValue = value.drill;
      this._image = value.image;
      this._keep = value.keep;
      this._memoryMib = value.memoryMib;
      this._notify.internalValue = value.notify;
      this._password = value.password;
      this._pointInTime = value.pointInTime;
      this._repository = value.repository;
      this._schedule = value.schedule;
      this._subfolder = value.subfolder;
      this._timeZone = value.timeZone;
    }
  }

  // after - computed: false, optional: true, required: false
  private _after?: string[];
  public get after() {
    return this.getListAttribute('after');
  }
  public set after(value: string[]) {
    this._after = value;
  }
  public resetAfter() {
    this._after = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get afterInput() {
    return this._after;
  }

  // before - computed: false, optional: true, required: false
  private _before?: string[];
  public get before() {
    return this.getListAttribute('before');
  }
  public set before(value: string[]) {
    this._before = value;
  }
  public resetBefore() {
    this._before = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get beforeInput() {
    return this._before;
  }

  // check - computed: false, optional: true, required: false
  private _check?: string[];
  public get check() {
    return this.getListAttribute('check');
  }
  public set check(value: string[]) {
    this._check = value;
  }
  public resetCheck() {
    this._check = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get checkInput() {
    return this._check;
  }

  // credentials - computed: false, optional: true, required: false
  private _credentials?: { [key: string]: string };
  public get credentials() {
    return this.getStringMapAttribute('credentials');
  }
  public set credentials(value: { [key: string]: string }) {
    this._credentials = value;
  }
  public resetCredentials() {
    this._credentials = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get credentialsInput() {
    return this._credentials;
  }

  // drill - computed: false, optional: true, required: false
  private _drill = new VolumeBackupDrillOutputReference(this, "drill");
  public get drill() {
    return this._drill;
  }
  public putDrill(value: VolumeBackupDrill) {
    this._drill.internalValue = value;
  }
  public resetDrill() {
    this._drill.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get drillInput() {
    return this._drill.internalValue;
  }

  // image - computed: true, optional: true, required: false
  private _image?: string;
  public get image() {
    return this.getStringAttribute('image');
  }
  public set image(value: string) {
    this._image = value;
  }
  public resetImage() {
    this._image = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get imageInput() {
    return this._image;
  }

  // keep - computed: true, optional: true, required: false
  private _keep?: number;
  public get keep() {
    return this.getNumberAttribute('keep');
  }
  public set keep(value: number) {
    this._keep = value;
  }
  public resetKeep() {
    this._keep = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keepInput() {
    return this._keep;
  }

  // memory_mib - computed: true, optional: true, required: false
  private _memoryMib?: number;
  public get memoryMib() {
    return this.getNumberAttribute('memory_mib');
  }
  public set memoryMib(value: number) {
    this._memoryMib = value;
  }
  public resetMemoryMib() {
    this._memoryMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get memoryMibInput() {
    return this._memoryMib;
  }

  // notify - computed: false, optional: true, required: false
  private _notify = new VolumeBackupNotifyOutputReference(this, "notify");
  public get notify() {
    return this._notify;
  }
  public putNotify(value: VolumeBackupNotify) {
    this._notify.internalValue = value;
  }
  public resetNotify() {
    this._notify.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get notifyInput() {
    return this._notify.internalValue;
  }

  // password - computed: false, optional: false, required: true
  private _password?: string;
  public get password() {
    return this.getStringAttribute('password');
  }
  public set password(value: string) {
    this._password = value;
  }
  // Temporarily expose input value. Use with caution.
  public get passwordInput() {
    return this._password;
  }

  // point_in_time - computed: false, optional: true, required: false
  private _pointInTime?: boolean | cdktf.IResolvable;
  public get pointInTime() {
    return this.getBooleanAttribute('point_in_time');
  }
  public set pointInTime(value: boolean | cdktf.IResolvable) {
    this._pointInTime = value;
  }
  public resetPointInTime() {
    this._pointInTime = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pointInTimeInput() {
    return this._pointInTime;
  }

  // repository - computed: false, optional: false, required: true
  private _repository?: string;
  public get repository() {
    return this.getStringAttribute('repository');
  }
  public set repository(value: string) {
    this._repository = value;
  }
  // Temporarily expose input value. Use with caution.
  public get repositoryInput() {
    return this._repository;
  }

  // schedule - computed: true, optional: true, required: false
  private _schedule?: string;
  public get schedule() {
    return this.getStringAttribute('schedule');
  }
  public set schedule(value: string) {
    this._schedule = value;
  }
  public resetSchedule() {
    this._schedule = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scheduleInput() {
    return this._schedule;
  }

  // subfolder - computed: false, optional: true, required: false
  private _subfolder?: string;
  public get subfolder() {
    return this.getStringAttribute('subfolder');
  }
  public set subfolder(value: string) {
    this._subfolder = value;
  }
  public resetSubfolder() {
    this._subfolder = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get subfolderInput() {
    return this._subfolder;
  }

  // time_zone - computed: false, optional: true, required: false
  private _timeZone?: string;
  public get timeZone() {
    return this.getStringAttribute('time_zone');
  }
  public set timeZone(value: string) {
    this._timeZone = value;
  }
  public resetTimeZone() {
    this._timeZone = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeZoneInput() {
    return this._timeZone;
  }
}
export interface VolumeConstraints {
  /**
  * A node's attribute, or `node` for the node itself.
  */
  readonly attribute: string;
  /**
  * The same operators as Marathon's.
  */
  readonly operator: string;
  /**
  * What the operator needs: a regular expression for `LIKE` and `UNLIKE`, a number for `MAX_PER` and `GROUP_BY`, a value for `CLUSTER`.
  */
  readonly value?: string;
}

export function volumeConstraintsToTerraform(struct?: VolumeConstraints | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    attribute: cdktf.stringToTerraform(struct!.attribute),
    operator: cdktf.stringToTerraform(struct!.operator),
    value: cdktf.stringToTerraform(struct!.value),
  }
}


export function volumeConstraintsToHclTerraform(struct?: VolumeConstraints | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    attribute: {
      value: cdktf.stringToHclTerraform(struct!.attribute),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    operator: {
      value: cdktf.stringToHclTerraform(struct!.operator),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    value: {
      value: cdktf.stringToHclTerraform(struct!.value),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeConstraintsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): VolumeConstraints | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._attribute !== undefined) {
      hasAnyValues = true;
      internalValueResult.attribute = this._attribute;
    }
    if (this._operator !== undefined) {
      hasAnyValues = true;
      internalValueResult.operator = this._operator;
    }
    if (this._value !== undefined) {
      hasAnyValues = true;
      internalValueResult.value = this._value;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeConstraints | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._attribute = undefined;
      this._operator = undefined;
      this._value = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._attribute = value.attribute;
      this._operator = value.operator;
      this._value = value.value;
    }
  }

  // attribute - computed: false, optional: false, required: true
  private _attribute?: string;
  public get attribute() {
    return this.getStringAttribute('attribute');
  }
  public set attribute(value: string) {
    this._attribute = value;
  }
  // Temporarily expose input value. Use with caution.
  public get attributeInput() {
    return this._attribute;
  }

  // operator - computed: false, optional: false, required: true
  private _operator?: string;
  public get operator() {
    return this.getStringAttribute('operator');
  }
  public set operator(value: string) {
    this._operator = value;
  }
  // Temporarily expose input value. Use with caution.
  public get operatorInput() {
    return this._operator;
  }

  // value - computed: false, optional: true, required: false
  private _value?: string;
  public get value() {
    return this.getStringAttribute('value');
  }
  public set value(value: string) {
    this._value = value;
  }
  public resetValue() {
    this._value = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get valueInput() {
    return this._value;
  }
}

export class VolumeConstraintsList extends cdktf.ComplexList {
  public internalValue? : VolumeConstraints[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): VolumeConstraintsOutputReference {
    return new VolumeConstraintsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface VolumeRefreshFrom {
  /**
  * Variables for restic, such as `AWS_ACCESS_KEY_ID`. SFTP needs `SSH_KEY` and `SSH_KNOWN_HOSTS`.
  */
  readonly credentials?: { [key: string]: string };
  /**
  * An image with `ssh`, the tools of BusyBox and restic 0.14 or later. Sparse files need 0.15.
  */
  readonly image?: string;
  /**
  * Memory for restic.
  */
  readonly memoryMib?: number;
  /**
  * Encrypts the repository. Keep it outside the cluster: no backup can be read without it.
  */
  readonly password: string;
  /**
  * A restic repository: a folder that exists on the nodes, `sftp:USER@HOST:PATH`, `s3:HOST/BUCKET` or `rest:URL`.
  */
  readonly repository: string;
  /**
  * Changes the restored copy before any other task gets it, in a container like those of the volume's service, but without a network. The refresh fails unless it exits with 0.
  */
  readonly scrub?: string[];
  /**
  * The repository is in this folder below `repository`, which the first backup makes. On the second level of a REST server it is beside it, after a hyphen.
  */
  readonly subfolder?: string;
  /**
  * The volume that was backed up. Default: this one's name.
  */
  readonly volume?: string;
  /**
  * In place of `scrub`: the volume's tasks may see the original data.
  */
  readonly withoutScrub?: boolean | cdktf.IResolvable;
}

export function volumeRefreshFromToTerraform(struct?: VolumeRefreshFrom | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    credentials: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.credentials),
    image: cdktf.stringToTerraform(struct!.image),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    password: cdktf.stringToTerraform(struct!.password),
    repository: cdktf.stringToTerraform(struct!.repository),
    scrub: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.scrub),
    subfolder: cdktf.stringToTerraform(struct!.subfolder),
    volume: cdktf.stringToTerraform(struct!.volume),
    without_scrub: cdktf.booleanToTerraform(struct!.withoutScrub),
  }
}


export function volumeRefreshFromToHclTerraform(struct?: VolumeRefreshFrom | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    credentials: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.credentials),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    image: {
      value: cdktf.stringToHclTerraform(struct!.image),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    password: {
      value: cdktf.stringToHclTerraform(struct!.password),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    repository: {
      value: cdktf.stringToHclTerraform(struct!.repository),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    scrub: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.scrub),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    subfolder: {
      value: cdktf.stringToHclTerraform(struct!.subfolder),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    volume: {
      value: cdktf.stringToHclTerraform(struct!.volume),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    without_scrub: {
      value: cdktf.booleanToHclTerraform(struct!.withoutScrub),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeRefreshFromOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeRefreshFrom | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._credentials !== undefined) {
      hasAnyValues = true;
      internalValueResult.credentials = this._credentials;
    }
    if (this._image !== undefined) {
      hasAnyValues = true;
      internalValueResult.image = this._image;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._password !== undefined) {
      hasAnyValues = true;
      internalValueResult.password = this._password;
    }
    if (this._repository !== undefined) {
      hasAnyValues = true;
      internalValueResult.repository = this._repository;
    }
    if (this._scrub !== undefined) {
      hasAnyValues = true;
      internalValueResult.scrub = this._scrub;
    }
    if (this._subfolder !== undefined) {
      hasAnyValues = true;
      internalValueResult.subfolder = this._subfolder;
    }
    if (this._volume !== undefined) {
      hasAnyValues = true;
      internalValueResult.volume = this._volume;
    }
    if (this._withoutScrub !== undefined) {
      hasAnyValues = true;
      internalValueResult.withoutScrub = this._withoutScrub;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeRefreshFrom | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._credentials = undefined;
      this._image = undefined;
      this._memoryMib = undefined;
      this._password = undefined;
      this._repository = undefined;
      this._scrub = undefined;
      this._subfolder = undefined;
      this._volume = undefined;
      this._withoutScrub = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._credentials = value.credentials;
      this._image = value.image;
      this._memoryMib = value.memoryMib;
      this._password = value.password;
      this._repository = value.repository;
      this._scrub = value.scrub;
      this._subfolder = value.subfolder;
      this._volume = value.volume;
      this._withoutScrub = value.withoutScrub;
    }
  }

  // credentials - computed: false, optional: true, required: false
  private _credentials?: { [key: string]: string };
  public get credentials() {
    return this.getStringMapAttribute('credentials');
  }
  public set credentials(value: { [key: string]: string }) {
    this._credentials = value;
  }
  public resetCredentials() {
    this._credentials = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get credentialsInput() {
    return this._credentials;
  }

  // image - computed: true, optional: true, required: false
  private _image?: string;
  public get image() {
    return this.getStringAttribute('image');
  }
  public set image(value: string) {
    this._image = value;
  }
  public resetImage() {
    this._image = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get imageInput() {
    return this._image;
  }

  // memory_mib - computed: true, optional: true, required: false
  private _memoryMib?: number;
  public get memoryMib() {
    return this.getNumberAttribute('memory_mib');
  }
  public set memoryMib(value: number) {
    this._memoryMib = value;
  }
  public resetMemoryMib() {
    this._memoryMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get memoryMibInput() {
    return this._memoryMib;
  }

  // password - computed: false, optional: false, required: true
  private _password?: string;
  public get password() {
    return this.getStringAttribute('password');
  }
  public set password(value: string) {
    this._password = value;
  }
  // Temporarily expose input value. Use with caution.
  public get passwordInput() {
    return this._password;
  }

  // repository - computed: false, optional: false, required: true
  private _repository?: string;
  public get repository() {
    return this.getStringAttribute('repository');
  }
  public set repository(value: string) {
    this._repository = value;
  }
  // Temporarily expose input value. Use with caution.
  public get repositoryInput() {
    return this._repository;
  }

  // scrub - computed: false, optional: true, required: false
  private _scrub?: string[];
  public get scrub() {
    return this.getListAttribute('scrub');
  }
  public set scrub(value: string[]) {
    this._scrub = value;
  }
  public resetScrub() {
    this._scrub = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scrubInput() {
    return this._scrub;
  }

  // subfolder - computed: false, optional: true, required: false
  private _subfolder?: string;
  public get subfolder() {
    return this.getStringAttribute('subfolder');
  }
  public set subfolder(value: string) {
    this._subfolder = value;
  }
  public resetSubfolder() {
    this._subfolder = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get subfolderInput() {
    return this._subfolder;
  }

  // volume - computed: false, optional: true, required: false
  private _volume?: string;
  public get volume() {
    return this.getStringAttribute('volume');
  }
  public set volume(value: string) {
    this._volume = value;
  }
  public resetVolume() {
    this._volume = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get volumeInput() {
    return this._volume;
  }

  // without_scrub - computed: false, optional: true, required: false
  private _withoutScrub?: boolean | cdktf.IResolvable;
  public get withoutScrub() {
    return this.getBooleanAttribute('without_scrub');
  }
  public set withoutScrub(value: boolean | cdktf.IResolvable) {
    this._withoutScrub = value;
  }
  public resetWithoutScrub() {
    this._withoutScrub = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get withoutScrubInput() {
    return this._withoutScrub;
  }
}
export interface VolumeRestoreFrom {
  /**
  * Which of its backups.
  */
  readonly backup?: string;
  /**
  * Variables for restic, such as `AWS_ACCESS_KEY_ID`. SFTP needs `SSH_KEY` and `SSH_KNOWN_HOSTS`.
  */
  readonly credentials?: { [key: string]: string };
  /**
  * An image with `ssh`, the tools of BusyBox and restic 0.14 or later. Sparse files need 0.15.
  */
  readonly image?: string;
  /**
  * Memory for restic.
  */
  readonly memoryMib?: number;
  /**
  * Encrypts the repository. Keep it outside the cluster: no backup can be read without it.
  */
  readonly password: string;
  /**
  * A restic repository: a folder that exists on the nodes, `sftp:USER@HOST:PATH`, `s3:HOST/BUCKET` or `rest:URL`.
  */
  readonly repository: string;
  /**
  * The repository is in this folder below `repository`, which the first backup makes. On the second level of a REST server it is beside it, after a hyphen.
  */
  readonly subfolder?: string;
  /**
  * In place of `backup`: the data as it was at this time. The backups must have been made with `pointInTime`.
  */
  readonly time?: string;
  /**
  * The volume that was backed up. Default: this one's name.
  */
  readonly volume?: string;
}

export function volumeRestoreFromToTerraform(struct?: VolumeRestoreFrom | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    backup: cdktf.stringToTerraform(struct!.backup),
    credentials: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.credentials),
    image: cdktf.stringToTerraform(struct!.image),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    password: cdktf.stringToTerraform(struct!.password),
    repository: cdktf.stringToTerraform(struct!.repository),
    subfolder: cdktf.stringToTerraform(struct!.subfolder),
    time: cdktf.stringToTerraform(struct!.time),
    volume: cdktf.stringToTerraform(struct!.volume),
  }
}


export function volumeRestoreFromToHclTerraform(struct?: VolumeRestoreFrom | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    backup: {
      value: cdktf.stringToHclTerraform(struct!.backup),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    credentials: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.credentials),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    image: {
      value: cdktf.stringToHclTerraform(struct!.image),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    password: {
      value: cdktf.stringToHclTerraform(struct!.password),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    repository: {
      value: cdktf.stringToHclTerraform(struct!.repository),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    subfolder: {
      value: cdktf.stringToHclTerraform(struct!.subfolder),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    time: {
      value: cdktf.stringToHclTerraform(struct!.time),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    volume: {
      value: cdktf.stringToHclTerraform(struct!.volume),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeRestoreFromOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeRestoreFrom | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._backup !== undefined) {
      hasAnyValues = true;
      internalValueResult.backup = this._backup;
    }
    if (this._credentials !== undefined) {
      hasAnyValues = true;
      internalValueResult.credentials = this._credentials;
    }
    if (this._image !== undefined) {
      hasAnyValues = true;
      internalValueResult.image = this._image;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._password !== undefined) {
      hasAnyValues = true;
      internalValueResult.password = this._password;
    }
    if (this._repository !== undefined) {
      hasAnyValues = true;
      internalValueResult.repository = this._repository;
    }
    if (this._subfolder !== undefined) {
      hasAnyValues = true;
      internalValueResult.subfolder = this._subfolder;
    }
    if (this._time !== undefined) {
      hasAnyValues = true;
      internalValueResult.time = this._time;
    }
    if (this._volume !== undefined) {
      hasAnyValues = true;
      internalValueResult.volume = this._volume;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeRestoreFrom | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._backup = undefined;
      this._credentials = undefined;
      this._image = undefined;
      this._memoryMib = undefined;
      this._password = undefined;
      this._repository = undefined;
      this._subfolder = undefined;
      this._time = undefined;
      this._volume = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._backup = value.backup;
      this._credentials = value.credentials;
      this._image = value.image;
      this._memoryMib = value.memoryMib;
      this._password = value.password;
      this._repository = value.repository;
      this._subfolder = value.subfolder;
      this._time = value.time;
      this._volume = value.volume;
    }
  }

  // backup - computed: true, optional: true, required: false
  private _backup?: string;
  public get backup() {
    return this.getStringAttribute('backup');
  }
  public set backup(value: string) {
    this._backup = value;
  }
  public resetBackup() {
    this._backup = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get backupInput() {
    return this._backup;
  }

  // credentials - computed: false, optional: true, required: false
  private _credentials?: { [key: string]: string };
  public get credentials() {
    return this.getStringMapAttribute('credentials');
  }
  public set credentials(value: { [key: string]: string }) {
    this._credentials = value;
  }
  public resetCredentials() {
    this._credentials = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get credentialsInput() {
    return this._credentials;
  }

  // image - computed: true, optional: true, required: false
  private _image?: string;
  public get image() {
    return this.getStringAttribute('image');
  }
  public set image(value: string) {
    this._image = value;
  }
  public resetImage() {
    this._image = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get imageInput() {
    return this._image;
  }

  // memory_mib - computed: true, optional: true, required: false
  private _memoryMib?: number;
  public get memoryMib() {
    return this.getNumberAttribute('memory_mib');
  }
  public set memoryMib(value: number) {
    this._memoryMib = value;
  }
  public resetMemoryMib() {
    this._memoryMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get memoryMibInput() {
    return this._memoryMib;
  }

  // password - computed: false, optional: false, required: true
  private _password?: string;
  public get password() {
    return this.getStringAttribute('password');
  }
  public set password(value: string) {
    this._password = value;
  }
  // Temporarily expose input value. Use with caution.
  public get passwordInput() {
    return this._password;
  }

  // repository - computed: false, optional: false, required: true
  private _repository?: string;
  public get repository() {
    return this.getStringAttribute('repository');
  }
  public set repository(value: string) {
    this._repository = value;
  }
  // Temporarily expose input value. Use with caution.
  public get repositoryInput() {
    return this._repository;
  }

  // subfolder - computed: false, optional: true, required: false
  private _subfolder?: string;
  public get subfolder() {
    return this.getStringAttribute('subfolder');
  }
  public set subfolder(value: string) {
    this._subfolder = value;
  }
  public resetSubfolder() {
    this._subfolder = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get subfolderInput() {
    return this._subfolder;
  }

  // time - computed: false, optional: true, required: false
  private _time?: string;
  public get time() {
    return this.getStringAttribute('time');
  }
  public set time(value: string) {
    this._time = value;
  }
  public resetTime() {
    this._time = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeInput() {
    return this._time;
  }

  // volume - computed: false, optional: true, required: false
  private _volume?: string;
  public get volume() {
    return this.getStringAttribute('volume');
  }
  public set volume(value: string) {
    this._volume = value;
  }
  public resetVolume() {
    this._volume = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get volumeInput() {
    return this._volume;
  }
}
export interface VolumeSnapshots {
  /**
  * Time from one snapshot to the next.
  */
  readonly everyMs: number;
  /**
  * How many are kept.
  */
  readonly keep: number;
}

export function volumeSnapshotsToTerraform(struct?: VolumeSnapshots | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    every_ms: cdktf.numberToTerraform(struct!.everyMs),
    keep: cdktf.numberToTerraform(struct!.keep),
  }
}


export function volumeSnapshotsToHclTerraform(struct?: VolumeSnapshots | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    every_ms: {
      value: cdktf.numberToHclTerraform(struct!.everyMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    keep: {
      value: cdktf.numberToHclTerraform(struct!.keep),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class VolumeSnapshotsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): VolumeSnapshots | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._everyMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.everyMs = this._everyMs;
    }
    if (this._keep !== undefined) {
      hasAnyValues = true;
      internalValueResult.keep = this._keep;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: VolumeSnapshots | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._everyMs = undefined;
      this._keep = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._everyMs = value.everyMs;
      this._keep = value.keep;
    }
  }

  // every_ms - computed: false, optional: false, required: true
  private _everyMs?: number;
  public get everyMs() {
    return this.getNumberAttribute('every_ms');
  }
  public set everyMs(value: number) {
    this._everyMs = value;
  }
  // Temporarily expose input value. Use with caution.
  public get everyMsInput() {
    return this._everyMs;
  }

  // keep - computed: false, optional: false, required: true
  private _keep?: number;
  public get keep() {
    return this.getNumberAttribute('keep');
  }
  public set keep(value: number) {
    this._keep = value;
  }
  // Temporarily expose input value. Use with caution.
  public get keepInput() {
    return this._keep;
  }
}

/**
* Represents a covey_volume
*/
export class Volume extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_volume";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Volume resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Volume to import
  * @param importFromId The id of the existing Volume that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Volume to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_volume", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_volume Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options VolumeConfig
  */
  public constructor(scope: Construct, id: string, config: VolumeConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_volume',
      terraformGeneratorMetadata: {
        providerName: 'covey',
        providerVersion: '0.6.0',
        providerVersionConstraint: '0.6.0'
      },
      provider: config.provider,
      dependsOn: config.dependsOn,
      count: config.count,
      lifecycle: config.lifecycle,
      provisioners: config.provisioners,
      connection: config.connection,
      forEach: config.forEach
    });
    this._access = config.access;
    this._adopt = config.adopt;
    this._backup.internalValue = config.backup;
    this._cluster = config.cluster;
    this._constraints.internalValue = config.constraints;
    this._deleteAfterMs = config.deleteAfterMs;
    this._essential = config.essential;
    this._fillFrom = config.fillFrom;
    this._form = config.form;
    this._members = config.members;
    this._name = config.name;
    this._names = config.names;
    this._onDestroy = config.onDestroy;
    this._onNodeGone = config.onNodeGone;
    this._owner = config.owner;
    this._refreshFrom.internalValue = config.refreshFrom;
    this._renamedFrom = config.renamedFrom;
    this._replaceAfterMs = config.replaceAfterMs;
    this._restoreFrom.internalValue = config.restoreFrom;
    this._scope = config.scope;
    this._sharedWith = config.sharedWith;
    this._sizeMib = config.sizeMib;
    this._snapshots.internalValue = config.snapshots;
    this._standby = config.standby;
    this._standbyEveryMs = config.standbyEveryMs;
    this._startEmpty = config.startEmpty;
    this._storage = config.storage;
    this._survives = config.survives;
    this._withoutBackup = config.withoutBackup;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // access - computed: true, optional: true, required: false
  private _access?: string;
  public get access() {
    return this.getStringAttribute('access');
  }
  public set access(value: string) {
    this._access = value;
  }
  public resetAccess() {
    this._access = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get accessInput() {
    return this._access;
  }

  // adopt - computed: false, optional: true, required: false
  private _adopt?: string;
  public get adopt() {
    return this.getStringAttribute('adopt');
  }
  public set adopt(value: string) {
    this._adopt = value;
  }
  public resetAdopt() {
    this._adopt = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get adoptInput() {
    return this._adopt;
  }

  // backup - computed: false, optional: true, required: false
  private _backup = new VolumeBackupOutputReference(this, "backup");
  public get backup() {
    return this._backup;
  }
  public putBackup(value: VolumeBackup) {
    this._backup.internalValue = value;
  }
  public resetBackup() {
    this._backup.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get backupInput() {
    return this._backup.internalValue;
  }

  // cluster - computed: false, optional: false, required: true
  private _cluster?: string;
  public get cluster() {
    return this.getStringAttribute('cluster');
  }
  public set cluster(value: string) {
    this._cluster = value;
  }
  // Temporarily expose input value. Use with caution.
  public get clusterInput() {
    return this._cluster;
  }

  // constraints - computed: false, optional: true, required: false
  private _constraints = new VolumeConstraintsList(this, "constraints", false);
  public get constraints() {
    return this._constraints;
  }
  public putConstraints(value: VolumeConstraints[] | cdktf.IResolvable) {
    this._constraints.internalValue = value;
  }
  public resetConstraints() {
    this._constraints.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get constraintsInput() {
    return this._constraints.internalValue;
  }

  // delete_after_ms - computed: true, optional: true, required: false
  private _deleteAfterMs?: number;
  public get deleteAfterMs() {
    return this.getNumberAttribute('delete_after_ms');
  }
  public set deleteAfterMs(value: number) {
    this._deleteAfterMs = value;
  }
  public resetDeleteAfterMs() {
    this._deleteAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get deleteAfterMsInput() {
    return this._deleteAfterMs;
  }

  // essential - computed: false, optional: true, required: false
  private _essential?: boolean | cdktf.IResolvable;
  public get essential() {
    return this.getBooleanAttribute('essential');
  }
  public set essential(value: boolean | cdktf.IResolvable) {
    this._essential = value;
  }
  public resetEssential() {
    this._essential = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get essentialInput() {
    return this._essential;
  }

  // fill_from - computed: false, optional: true, required: false
  private _fillFrom?: string;
  public get fillFrom() {
    return this.getStringAttribute('fill_from');
  }
  public set fillFrom(value: string) {
    this._fillFrom = value;
  }
  public resetFillFrom() {
    this._fillFrom = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get fillFromInput() {
    return this._fillFrom;
  }

  // form - computed: true, optional: true, required: false
  private _form?: string;
  public get form() {
    return this.getStringAttribute('form');
  }
  public set form(value: string) {
    this._form = value;
  }
  public resetForm() {
    this._form = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get formInput() {
    return this._form;
  }

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // members - computed: true, optional: true, required: false
  private _members?: number;
  public get members() {
    return this.getNumberAttribute('members');
  }
  public set members(value: number) {
    this._members = value;
  }
  public resetMembers() {
    this._members = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get membersInput() {
    return this._members;
  }

  // name - computed: false, optional: false, required: true
  private _name?: string;
  public get name() {
    return this.getStringAttribute('name');
  }
  public set name(value: string) {
    this._name = value;
  }
  // Temporarily expose input value. Use with caution.
  public get nameInput() {
    return this._name;
  }

  // names - computed: false, optional: true, required: false
  private _names?: boolean | cdktf.IResolvable;
  public get names() {
    return this.getBooleanAttribute('names');
  }
  public set names(value: boolean | cdktf.IResolvable) {
    this._names = value;
  }
  public resetNames() {
    this._names = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get namesInput() {
    return this._names;
  }

  // nodes - computed: true, optional: false, required: false
  public get nodes() {
    return this.getListAttribute('nodes');
  }

  // on_destroy - computed: true, optional: true, required: false
  private _onDestroy?: string;
  public get onDestroy() {
    return this.getStringAttribute('on_destroy');
  }
  public set onDestroy(value: string) {
    this._onDestroy = value;
  }
  public resetOnDestroy() {
    this._onDestroy = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get onDestroyInput() {
    return this._onDestroy;
  }

  // on_node_gone - computed: true, optional: true, required: false
  private _onNodeGone?: string;
  public get onNodeGone() {
    return this.getStringAttribute('on_node_gone');
  }
  public set onNodeGone(value: string) {
    this._onNodeGone = value;
  }
  public resetOnNodeGone() {
    this._onNodeGone = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get onNodeGoneInput() {
    return this._onNodeGone;
  }

  // owner - computed: false, optional: true, required: false
  private _owner?: string;
  public get owner() {
    return this.getStringAttribute('owner');
  }
  public set owner(value: string) {
    this._owner = value;
  }
  public resetOwner() {
    this._owner = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get ownerInput() {
    return this._owner;
  }

  // refresh_from - computed: false, optional: true, required: false
  private _refreshFrom = new VolumeRefreshFromOutputReference(this, "refresh_from");
  public get refreshFrom() {
    return this._refreshFrom;
  }
  public putRefreshFrom(value: VolumeRefreshFrom) {
    this._refreshFrom.internalValue = value;
  }
  public resetRefreshFrom() {
    this._refreshFrom.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get refreshFromInput() {
    return this._refreshFrom.internalValue;
  }

  // renamed_from - computed: false, optional: true, required: false
  private _renamedFrom?: string;
  public get renamedFrom() {
    return this.getStringAttribute('renamed_from');
  }
  public set renamedFrom(value: string) {
    this._renamedFrom = value;
  }
  public resetRenamedFrom() {
    this._renamedFrom = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get renamedFromInput() {
    return this._renamedFrom;
  }

  // replace_after_ms - computed: true, optional: true, required: false
  private _replaceAfterMs?: number;
  public get replaceAfterMs() {
    return this.getNumberAttribute('replace_after_ms');
  }
  public set replaceAfterMs(value: number) {
    this._replaceAfterMs = value;
  }
  public resetReplaceAfterMs() {
    this._replaceAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get replaceAfterMsInput() {
    return this._replaceAfterMs;
  }

  // restore_from - computed: false, optional: true, required: false
  private _restoreFrom = new VolumeRestoreFromOutputReference(this, "restore_from");
  public get restoreFrom() {
    return this._restoreFrom;
  }
  public putRestoreFrom(value: VolumeRestoreFrom) {
    this._restoreFrom.internalValue = value;
  }
  public resetRestoreFrom() {
    this._restoreFrom.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get restoreFromInput() {
    return this._restoreFrom.internalValue;
  }

  // scope - computed: false, optional: true, required: false
  private _scope?: string;
  public get scope() {
    return this.getStringAttribute('scope');
  }
  public set scope(value: string) {
    this._scope = value;
  }
  public resetScope() {
    this._scope = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scopeInput() {
    return this._scope;
  }

  // shared_with - computed: false, optional: true, required: false
  private _sharedWith?: string[];
  public get sharedWith() {
    return this.getListAttribute('shared_with');
  }
  public set sharedWith(value: string[]) {
    this._sharedWith = value;
  }
  public resetSharedWith() {
    this._sharedWith = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sharedWithInput() {
    return this._sharedWith;
  }

  // size_mib - computed: false, optional: false, required: true
  private _sizeMib?: number;
  public get sizeMib() {
    return this.getNumberAttribute('size_mib');
  }
  public set sizeMib(value: number) {
    this._sizeMib = value;
  }
  // Temporarily expose input value. Use with caution.
  public get sizeMibInput() {
    return this._sizeMib;
  }

  // snapshots - computed: false, optional: true, required: false
  private _snapshots = new VolumeSnapshotsOutputReference(this, "snapshots");
  public get snapshots() {
    return this._snapshots;
  }
  public putSnapshots(value: VolumeSnapshots) {
    this._snapshots.internalValue = value;
  }
  public resetSnapshots() {
    this._snapshots.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get snapshotsInput() {
    return this._snapshots.internalValue;
  }

  // standby - computed: false, optional: true, required: false
  private _standby?: boolean | cdktf.IResolvable;
  public get standby() {
    return this.getBooleanAttribute('standby');
  }
  public set standby(value: boolean | cdktf.IResolvable) {
    this._standby = value;
  }
  public resetStandby() {
    this._standby = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get standbyInput() {
    return this._standby;
  }

  // standby_every_ms - computed: false, optional: true, required: false
  private _standbyEveryMs?: number;
  public get standbyEveryMs() {
    return this.getNumberAttribute('standby_every_ms');
  }
  public set standbyEveryMs(value: number) {
    this._standbyEveryMs = value;
  }
  public resetStandbyEveryMs() {
    this._standbyEveryMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get standbyEveryMsInput() {
    return this._standbyEveryMs;
  }

  // start_empty - computed: false, optional: true, required: false
  private _startEmpty?: boolean | cdktf.IResolvable;
  public get startEmpty() {
    return this.getBooleanAttribute('start_empty');
  }
  public set startEmpty(value: boolean | cdktf.IResolvable) {
    this._startEmpty = value;
  }
  public resetStartEmpty() {
    this._startEmpty = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get startEmptyInput() {
    return this._startEmpty;
  }

  // storage - computed: false, optional: true, required: false
  private _storage?: string;
  public get storage() {
    return this.getStringAttribute('storage');
  }
  public set storage(value: string) {
    this._storage = value;
  }
  public resetStorage() {
    this._storage = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get storageInput() {
    return this._storage;
  }

  // survives - computed: false, optional: true, required: false
  private _survives?: boolean | cdktf.IResolvable;
  public get survives() {
    return this.getBooleanAttribute('survives');
  }
  public set survives(value: boolean | cdktf.IResolvable) {
    this._survives = value;
  }
  public resetSurvives() {
    this._survives = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get survivesInput() {
    return this._survives;
  }

  // uid - computed: true, optional: false, required: false
  public get uid() {
    return this.getStringAttribute('uid');
  }

  // without_backup - computed: false, optional: true, required: false
  private _withoutBackup?: boolean | cdktf.IResolvable;
  public get withoutBackup() {
    return this.getBooleanAttribute('without_backup');
  }
  public set withoutBackup(value: boolean | cdktf.IResolvable) {
    this._withoutBackup = value;
  }
  public resetWithoutBackup() {
    this._withoutBackup = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get withoutBackupInput() {
    return this._withoutBackup;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      access: cdktf.stringToTerraform(this._access),
      adopt: cdktf.stringToTerraform(this._adopt),
      backup: volumeBackupToTerraform(this._backup.internalValue),
      cluster: cdktf.stringToTerraform(this._cluster),
      constraints: cdktf.listMapper(volumeConstraintsToTerraform, false)(this._constraints.internalValue),
      delete_after_ms: cdktf.numberToTerraform(this._deleteAfterMs),
      essential: cdktf.booleanToTerraform(this._essential),
      fill_from: cdktf.stringToTerraform(this._fillFrom),
      form: cdktf.stringToTerraform(this._form),
      members: cdktf.numberToTerraform(this._members),
      name: cdktf.stringToTerraform(this._name),
      names: cdktf.booleanToTerraform(this._names),
      on_destroy: cdktf.stringToTerraform(this._onDestroy),
      on_node_gone: cdktf.stringToTerraform(this._onNodeGone),
      owner: cdktf.stringToTerraform(this._owner),
      refresh_from: volumeRefreshFromToTerraform(this._refreshFrom.internalValue),
      renamed_from: cdktf.stringToTerraform(this._renamedFrom),
      replace_after_ms: cdktf.numberToTerraform(this._replaceAfterMs),
      restore_from: volumeRestoreFromToTerraform(this._restoreFrom.internalValue),
      scope: cdktf.stringToTerraform(this._scope),
      shared_with: cdktf.listMapper(cdktf.stringToTerraform, false)(this._sharedWith),
      size_mib: cdktf.numberToTerraform(this._sizeMib),
      snapshots: volumeSnapshotsToTerraform(this._snapshots.internalValue),
      standby: cdktf.booleanToTerraform(this._standby),
      standby_every_ms: cdktf.numberToTerraform(this._standbyEveryMs),
      start_empty: cdktf.booleanToTerraform(this._startEmpty),
      storage: cdktf.stringToTerraform(this._storage),
      survives: cdktf.booleanToTerraform(this._survives),
      without_backup: cdktf.booleanToTerraform(this._withoutBackup),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      access: {
        value: cdktf.stringToHclTerraform(this._access),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      adopt: {
        value: cdktf.stringToHclTerraform(this._adopt),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      backup: {
        value: volumeBackupToHclTerraform(this._backup.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "VolumeBackup",
      },
      cluster: {
        value: cdktf.stringToHclTerraform(this._cluster),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      constraints: {
        value: cdktf.listMapperHcl(volumeConstraintsToHclTerraform, false)(this._constraints.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "VolumeConstraintsList",
      },
      delete_after_ms: {
        value: cdktf.numberToHclTerraform(this._deleteAfterMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      essential: {
        value: cdktf.booleanToHclTerraform(this._essential),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      fill_from: {
        value: cdktf.stringToHclTerraform(this._fillFrom),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      form: {
        value: cdktf.stringToHclTerraform(this._form),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      members: {
        value: cdktf.numberToHclTerraform(this._members),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      name: {
        value: cdktf.stringToHclTerraform(this._name),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      names: {
        value: cdktf.booleanToHclTerraform(this._names),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      on_destroy: {
        value: cdktf.stringToHclTerraform(this._onDestroy),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      on_node_gone: {
        value: cdktf.stringToHclTerraform(this._onNodeGone),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      owner: {
        value: cdktf.stringToHclTerraform(this._owner),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      refresh_from: {
        value: volumeRefreshFromToHclTerraform(this._refreshFrom.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "VolumeRefreshFrom",
      },
      renamed_from: {
        value: cdktf.stringToHclTerraform(this._renamedFrom),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      replace_after_ms: {
        value: cdktf.numberToHclTerraform(this._replaceAfterMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      restore_from: {
        value: volumeRestoreFromToHclTerraform(this._restoreFrom.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "VolumeRestoreFrom",
      },
      scope: {
        value: cdktf.stringToHclTerraform(this._scope),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      shared_with: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._sharedWith),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      size_mib: {
        value: cdktf.numberToHclTerraform(this._sizeMib),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      snapshots: {
        value: volumeSnapshotsToHclTerraform(this._snapshots.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "VolumeSnapshots",
      },
      standby: {
        value: cdktf.booleanToHclTerraform(this._standby),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      standby_every_ms: {
        value: cdktf.numberToHclTerraform(this._standbyEveryMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      start_empty: {
        value: cdktf.booleanToHclTerraform(this._startEmpty),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      storage: {
        value: cdktf.stringToHclTerraform(this._storage),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      survives: {
        value: cdktf.booleanToHclTerraform(this._survives),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      without_backup: {
        value: cdktf.booleanToHclTerraform(this._withoutBackup),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}
