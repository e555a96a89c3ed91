import type { VolumeMemberView, VolumeState, VolumeView } from "../../contract/index";
import { readStored } from "../../model/definition/read";
import {
  type Copy,
  follows,
  isStaging,
  isSwitched,
  type Member,
  type Move,
  retired,
  roams,
  type Staged,
  type Volume,
} from "../../model/volume/record";
import { explainFull } from "../../model/volume/shortage";
import { storageLabels } from "../../model/volume/storage";
import { jobsOf, volumeFields } from "../../model/volume/volume";
import { isBackupOld } from "./backup-age";
import { findJob } from "./declaration";
import { viewDrill } from "./drills";
import { hasLogGap } from "./log-gaps";
import { liveMounts } from "./mounts";
import type { Memory } from "./pass";
import { viewRefresh } from "./refresh";
import type { Registry } from "./registry";
import { outgoingTasks } from "./restore";
import { viewStandby, viewTakeover } from "./standby-view";
import { missingStorageOf } from "./storages";
import { completeStandby } from "./takeover";

interface Seen {
  readonly registry: Registry;
  readonly volume: Volume;
  readonly number: number;
  readonly member: Member;
  readonly memory: Memory | undefined;
}

export function viewVolume(
  registry: Registry,
  volume: Volume,
  memories: readonly Memory[],
): VolumeView {
  const { uid, removed, states } = volume;
  const spec = readStored(volumeFields, volume);
  const job = spec.backup && findJob(registry.world.jobs, jobsOf(spec.name).backup);
  const { lastSuccessMs, failures = 0, lastEnded } = job ?? {};
  return {
    spec,
    uid,
    declared: removed === undefined,
    ...(removed === "delete" && { doomed: true }),
    members: states.map((member, number) =>
      viewMember({ registry, volume, number, member, memory: memories[number] }),
    ),
    ...storageProblemsOf(registry, volume),
    missingStorage: missingStorageOf(registry, volume),
    lastBackupMs: lastSuccessMs,
    ...(job && isBackupOld(volume, job, registry.host.clock.wallMs()) && { isBackupOld: true }),
    backupError: failures > 0 ? lastEnded?.message : undefined,
    ...(job && hasLogGap(job) && { hasLogGap: true }),
    lastRestore: states[0]?.restored,
    drill: viewDrill(volume, registry.host.clock.wallMs()),
    refresh: viewRefresh(registry, volume),
  };
}

function storageProblemsOf(
  { host, world }: Registry,
  { storage, states }: Volume,
): Pick<VolumeView, "storageProblems"> {
  const service = host.desired().services[states[0]?.copy?.storage ?? storage ?? ""];
  const name = service?.containerLabels?.[storageLabels.health];
  const reports = name === undefined ? [] : world.reportsOf(name);
  return reports.length > 0 ? { storageProblems: reports } : {};
}

function viewMember(seen: Seen): VolumeMemberView {
  const { epoch, copy, claims, move, problem, givenUp } = seen.member;
  const [state, summary] = restoreState(seen) ?? stateOf(seen);
  return {
    member: seen.number,
    state,
    summary,
    epoch,
    problem,
    givenUp,
    node: copy?.node,
    form: copy?.form,
    storage: copy?.storage,
    snapshots: copy?.snapshots ?? [],
    ...usageOf(seen),
    tasks: claims.map(({ task }) => task),
    move: move?.phase,
    staging: isStaging(seen.member) || undefined,
    oldCopies: oldCopiesOf(seen.member),
    standby: viewStandby(seen.registry, seen.volume, seen.number),
    takeover: viewTakeover(seen.registry, seen.volume, seen.member),
  };
}

function oldCopiesOf({ old, move }: Member): VolumeMemberView["oldCopies"] {
  const source =
    move && isSwitched(move) ? [{ ...retired(move.other, false), ended: move.ended }] : [];
  return [...old, ...source]
    .filter(({ discard }) => !discard)
    .map(({ id, node, storage, foreign, doomed, ended }) => ({
      id,
      node,
      storage,
      foreign,
      doomed,
      replacedMs: ended?.endMs,
    }));
}

function usageOf({ member: { copy }, memory }: Seen): Pick<VolumeMemberView, "usedMiB" | "full"> {
  return { usedMiB: copy && memory?.usedMiB, full: copy && explainFull(copy, memory?.shortage) };
}

type Said = [VolumeState, string];

function restoreState({ registry, volume, number, member }: Seen): Said | undefined {
  const { staged, claims } = member;
  if (staged && !staged.drill)
    return [
      "restoring",
      `${staged.imported ? "an import fills" : workOf(staged)} a new copy on node ${staged.copy.node}; the present data stays in use until that has succeeded`,
    ];
  const [outgoing] = claims.length === 0 ? outgoingTasks(registry, volume) : [];
  if (outgoing) return ["releasing", `it waits until the container of ${outgoing} has ended`];
  if (!follows(volume, number) || volume.removed) return undefined;
  return ["pending", "it starts empty when member 0 is ready with the restored data"];
}

function workOf({ job, check, refresh }: Pick<Staged, "job" | "check" | "refresh">): string {
  if (refresh?.isReady) return "it waits for the other volumes of its refresh, with";
  if (refresh && check) return `job '${job}' scrubs`;
  return `job '${job}' ${check ? "replays the log on" : "fills"}`;
}

function stateOf(seen: Seen): Said {
  const { volume, member } = seen;
  const { copy, fresh, restore, move } = member;
  if (!copy && volume.removed === "delete") return ["removing", "its data is being deleted"];
  if (!copy)
    return fresh
      ? ["pending", "it is made where its first task starts"]
      : ["lost", `no node has its current data: ${waysOut(seen)}`];
  const away = roams(member) ? lockOutState(seen, copy) : awayState(seen, copy);
  if (away) return away;
  if (!copy.mark) return ["making", `it is being made on node ${copy.node}`];
  if (restore && !volume.removed) return ["restoring", `${workOf(restore)} it`];
  if (move) return ["moving", moveSentences[move.phase](placeOf(move.other))];
  return leavingState(seen) ?? useState(seen);
}

function placeOf({ node, storage }: Copy): string {
  return storage === undefined ? `node ${node}` : `storage '${storage}'`;
}

function lockOutState({ registry, volume, number }: Seen, copy: Copy): Said | undefined {
  const mounts = liveMounts(copy);
  const fenced = mounts.find(({ ending }) => ending === "fencing");
  if (fenced)
    return ["releasing", `it waits until ${placeOf(copy)} has locked out node ${fenced.node}`];
  const [waiting] = mounts.length === 0 ? registry.tasksOf(volume.name, number) : [];
  if (waiting)
    return ["making", `it waits until ${placeOf(copy)} is mounted on node ${waiting.node}`];
  const { node } = mounts.find((one) => registry.master.isLost(one.node)) ?? {};
  if (node === undefined) return undefined;
  return [
    "unreachable",
    `a task on the lost node ${node} may still write; that node is locked out when another task needs the volume, or by 'covey forget ${node}'`,
  ];
}

function awayState(seen: Seen, { node }: Copy): Said | undefined {
  const { registry, volume, member } = seen;
  if (registry.master.isAttached(node)) return undefined;
  const standby = volume.removed ? undefined : completeStandby(member);
  if (standby) return standbyState(seen, node, standby.node);
  return seen.registry.isGone(node)
    ? ["lost", `node ${node} was declared gone: bring it back, or ${waysOut(seen)}`]
    : ["unreachable", `it waits for node ${node}: bring that back, or ${waysOut(seen)}`];
}

function standbyState(seen: Seen, node: string, second: string): Said {
  const { registry } = seen;
  const copy = `its standby copy on node ${second}`;
  if (!registry.master.isAttached(second))
    return [
      registry.isGone(node) ? "lost" : "unreachable",
      `it waits for node ${node}, or for ${copy}: bring one of them back, or ${waysOut(seen)}`,
    ];
  if (registry.isGone(node)) return ["restoring", `${copy} takes over`];
  return [
    "unreachable",
    `it waits for node ${node}: bring that back, or power it off and run 'covey forget ${node}', so that ${copy} takes over`,
  ];
}

function waysOut({ volume, number, member }: Seen): string {
  const { name, members, replaceAfterMs, removed } = volume;
  if (removed === "delete") return "wait until the volume is deleted";
  if (removed)
    return `give up this volume, which no program declares, by 'covey volumes rm ${name}'`;
  if (members < 2 && !volume.backup && member.old.length === 0)
    return "give up its data by removing what uses the volume from the program";
  if (members === 2)
    return `let it start empty elsewhere while the other member is healthy, by 'covey volumes replace ${name} --member ${number}'`;
  if (members < 2)
    return `give up its present data by 'covey volumes restore ${name}' with '--backup latest' or '--copy ID'`;
  if (member.replaceable)
    return `let another node take it, which none has done so far (${member.problem ?? "add a node, or see 'covey why' for its service"})`;
  return `let it start empty elsewhere while most members are healthy, after ${replaceAfterMs / 1000} s or by 'covey volumes replace ${name} --member ${number}'`;
}

const moveSentences: Record<Move["phase"], (other: string) => string> = {
  copying: (to) => `it is copied to ${to} while its tasks run`,
  copied: (to) =>
    `it is copied to ${to}, and waits for running jobs and for volumes that move along`,
  stopping: () => "its tasks are stopping",
  finishing: (to) => `the rest is copied to ${to} and compared`,
  switched: (from) => `its service starts; the data on ${from} is kept meanwhile`,
  started: (from) => `the data on ${from} is kept until its service has proved healthy`,
};

/** A destroy may remove the nodes next, so it waits until they have removed the standby copy. */
function leavingState({ registry, volume, member: { standby, old } }: Seen): Said | undefined {
  const { node } = standby ?? old.find(({ unreserved }) => unreserved) ?? {};
  if (!volume.removed || node === undefined || !registry.master.isAttached(node)) return undefined;
  return ["releasing", `it waits until node ${node} has removed its standby copy`];
}

function useState({ registry, volume, number, member: { claims }, memory }: Seen): Said {
  // A destroy waits for "releasing" but not for "claimed", and may ask before the next pass.
  const ending = claims.find(
    ({ task, releasing }) => releasing || (volume.removed && !registry.master.task(task)),
  );
  if (ending) return ["releasing", `it waits until the container of ${ending.task} has ended`];
  const holders = claims.map(({ task }) => task);
  const waiting = registry
    .tasksOf(volume.name, number)
    .filter(({ spec }) => !holders.includes(spec.id));
  const queue =
    waiting.length > 0 ? `; waiting: ${waiting.map(({ spec }) => spec.id).join(", ")}` : "";
  if (holders.length > 0) return ["claimed", `it is used by ${holders.join(", ")}${queue}`];
  if (!volume.removed || !memory?.isClosed) return ["free", `no task uses it${queue}`];
  return volume.removed === "keep"
    ? [
        "kept",
        `declare it again to use its data, or delete that by 'covey volumes rm ${volume.name}'`,
      ]
    : [
        "kept",
        `its data is deleted after ${volume.deleteAfterMs / 1000} s, unless you declare it again`,
      ];
}
