/** Tells each attempt of a volume's jobs whose data it handles, and chooses the member to back up. */
import type { JobView } from "../../contract/index";
import { hashOf } from "../../model/hash";
import { jobLimits, type JobSpec } from "../../model/job";
import type { Member, Volume } from "../../model/volume/record";
import { runVariables } from "../../model/volume/run-variables";
import { jobsOf, ownerVariable } from "../../model/volume/volume";
import type { AttemptPlan, ComingAttempt, JobOwner } from "../kit/job-owner";
import { hasBackedUp, repositoryOf, running } from "./backup-jobs";
import { findJob } from "./declaration";
import { acceptsGap, logGapCode } from "./log-gaps";
import type { Registry } from "./registry";
import { turnVariables } from "./turns";

/** How long a run waits for a source. A scheduled run outlasts a reboot; a person wants an answer. */
const patienceMs = { schedule: 900_000, request: 60_000 } as const;
/** A member whose node has no room for restic passes its turn after this time. */
const turnMs = 20_000;
/** The exit code after SIGKILL. */
const killedCode = 137;

/** By the codes with which the scripts fail. */
export const failures: Readonly<Record<number, (name: string) => string>> = {
  70: () => "the repository does not open: check its address, password and credentials",
  71: (name) =>
    `the repository with the earlier backups is gone or does not open: bring it back, or begin a new one with 'covey volumes backup ${name} --force'`,
  72: (name) =>
    `the volume is empty, but its last backup has files from another node or member: restore it, or accept this with 'covey volumes backup ${name} --force'`,
  73: () => "another process holds a lock on the repository",
  74: (name) => `there is no such backup: 'covey volumes backups ${name}' lists them`,
  75: (name) => `the backup is empty: 'covey volumes backups ${name}' lists the others`,
  76: (name) =>
    `the backups hold different data, so 'latest' or a time is ambiguous: name one that 'covey volumes backups ${name}' lists`,
  77: () =>
    "the password does not open the repository, and a changed 'password' does not change the repository's key: deploy the old one again, or add the new one with 'restic -r REPOSITORY key add'",
  [logGapCode]: () => "the member lacks a part of the log since the last backup",
  79: (name) =>
    `no backup covers that time: 'covey volumes backups ${name}' lists the covered periods, and a later time needs another backup first`,
};

const doesNotOpen = [70, 71];
const ofFolders =
  "Each node must see the same folder: if the volume has moved, copy the folder from its former node";

const isFolder = (job: JobSpec): boolean => repositoryOf(job).startsWith("/");

export class BackupRuns implements JobOwner {
  /** By repository, the job that was last let in without an earlier backup there. */
  private readonly founders = new Map<string, string>();

  /** `leads`: whether the member's task has the name in DNS that its service calls `last`. */
  constructor(
    private readonly registry: Registry,
    private readonly leads: (volume: string, member: number) => boolean,
  ) {}

  plan(job: JobSpec, attempt: ComingAttempt): AttemptPlan | undefined {
    const volume = this.volumeOf(job);
    // A drill takes only what nobody else needs.
    return volume && { ...this.planFor(volume, job, attempt), mayOverdraw: !job.yields };
  }

  private planFor(volume: Volume, job: JobSpec, attempt: ComingAttempt): AttemptPlan {
    if (runVariables.check in job.env) return { spec: job };
    const { backup, seed, refresh } = jobsOf(volume.name);
    // A seed reads another volume's repository, in which this one's former names mean nothing.
    const names = job.name === seed ? [] : (volume.formerNames ?? []);
    const own = { COVEY_DATA: volume.uid, FORMER_VOLUMES: names.join(" ") };
    const spec = job.name === refresh ? job : withEnv(job, own);
    if (job.name === backup) return this.backUp(volume, running("backup", spec), attempt);
    if (attempt.env[runVariables.list]) return { spec: this.listing(volume, spec, attempt) };
    const logOf = attempt.env[runVariables.saveLog];
    if (logOf !== undefined) return savingLog(volume, spec, Number(logOf));
    const isDrill = runVariables.drill in attempt.env;
    const isOwn = flag(isDrill || this.hasLostNode(volume) || hasLostCluster(volume));
    return { spec: running("restore", withEnv(spec, { COVEY_OWN_DATA: isOwn })) };
  }

  explainExit(job: JobSpec, exitCode: number): string | undefined {
    const volume = this.volumeOf(job);
    // The codes of a check are not those of restic's scripts.
    if (!volume || runVariables.check in job.env) return undefined;
    // A seed reads the backups of another volume.
    const source = this.registry.volumes.get(job.env["VOLUME"] ?? "") ?? volume;
    const why = failures[exitCode]?.(source.name);
    return doesNotOpen.includes(exitCode) && isFolder(job) ? `${why}. ${ofFolders}` : why;
  }

  /** Such a run fills or checks a copy that the volume has made for it, and has discarded since. */
  explainNoRetry(job: JobSpec): string | undefined {
    const { name, scope } = this.volumeOf(job) ?? {};
    if (name === undefined || job.name === jobsOf(name).backup) return undefined;
    const { restore, refresh } = jobsOf(name);
    const waysOut = {
      [restore]: `begin another drill by 'covey volumes drill ${name}', or another restore by 'covey volumes restore ${name}'`,
      [refresh]: `begin another refresh by 'covey volumes refresh${scope === undefined ? "" : ` --scope ${scope}`}'`,
    };
    return `volume '${name}' starts the runs of job '${job.name}' itself: ${waysOut[job.name] ?? "it tries again after a minute"}`;
  }

  private volumeOf({ name, env }: JobSpec): Volume | undefined {
    const volume = this.registry.volumes.get(env[ownerVariable] ?? "");
    return volume && Object.values(jobsOf(volume.name)).includes(name) ? volume : undefined;
  }

  private backUp(volume: Volume, job: JobSpec, attempt: ComingAttempt): AttemptPlan {
    const members = volume.states.slice(0, volume.members);
    if (members.every(({ fresh }) => fresh)) return beforeData(volume, job, attempt);
    const flaws = members.map((member) => this.flawOf(volume, member));
    const fit = [...members.keys()].filter((number) => flaws[number] === undefined);
    // A snapshot pauses the task unless it is on btrfs, and the others would take a paused leader for dead.
    const safe = fit.filter(
      (number) => members[number]?.copy?.form === "btrfs" || !this.leads(volume.name, number),
    );
    const sources = safe.length > 0 ? safe : fit;
    if (sources.length === 0) {
      const startWithinMs = patienceMs[attempt.cause === "schedule" ? "schedule" : "request"];
      return { spec: { ...job, startWithinMs }, refusal: noSource(volume, flaws) };
    }
    const view = findJob(this.registry.world.jobs, job.name);
    const hadBackup = view !== undefined && hasBackedUp(view);
    const refusal = hadBackup ? undefined : this.awaitedFounder(job);
    if (refusal !== undefined) return { spec: job, refusal };
    const last = sources.findIndex((number) => members[number]?.copy?.node === lastSource(view));
    const member = inTurn(sources, last, attempt);
    const { node = "" } = members[member]?.copy ?? {};
    const env = {
      COVEY_HAD_BACKUP: flag(hadBackup),
      COVEY_RESTORED: flag(members[0]?.restoreId !== undefined),
      COVEY_SOURCE_MEMBER: String(member),
      COVEY_SOURCE_NODE: node,
      ...drillAndLogVariables(volume, acceptsGap(job, node, attempt)),
    };
    return reading(volume, member, withEnv(job, env));
  }

  /**
   * First backups in one repository take turns. If two runs create it at once, both succeed and leave
   * two master keys, of which restic may pick the wrong one ever after. Returns why the job must wait.
   */
  awaitedFounder(job: JobSpec): string | undefined {
    const repository = repositoryOf(job).replace(/\/+$/, "");
    const before = this.founders.get(repository);
    const view = before === undefined ? undefined : findJob(this.registry.world.jobs, before);
    const founder = view && view.open > 0 && !hasBackedUp(view) ? view.spec.name : job.name;
    this.founders.set(repository, founder);
    return founder === job.name
      ? undefined
      : `job '${founder}' makes the first backup in the same repository`;
  }

  /** Why the member cannot be backed up. A lone volume without `check` needs no task. */
  private flawOf({ members, backup }: Volume, member: Member): string | undefined {
    const { copy, fresh } = member;
    if (!copy || fresh) return "has no data";
    if (!this.registry.master.isAttached(copy.node))
      return `is on node ${copy.node}, which is unavailable`;
    const needsTask = members > 1 || backup?.check !== undefined;
    return needsTask && !this.registry.isServed(member) ? "has no ready task" : undefined;
  }

  /** It mounts nothing, so that it works when the volume is lost. A folder may exist on one node only. */
  private listing(
    { name, states, constraints }: Volume,
    job: JobSpec,
    { env }: ComingAttempt,
  ): JobSpec {
    const nodes = [
      env[runVariables.listOn],
      lastSource(findJob(this.registry.world.jobs, jobsOf(name).backup)),
      ...states.map(({ copy }) => copy?.node),
    ];
    const value = nodes.find((node) => node !== undefined && this.registry.master.isAttached(node));
    const near: typeof constraints =
      value === undefined ? constraints : [{ attribute: "node", operator: "CLUSTER", value }];
    return {
      ...running("list", job),
      volumes: undefined,
      constraints: isFolder(job) ? near : [],
      startWithinMs: patienceMs.request,
    };
  }

  private hasLostNode({ onNodeGone, states }: Volume): boolean {
    const isGone = ({ old }: Member): boolean => this.registry.isGone(old.at(-1)?.node ?? "");
    return onNodeGone === "restore" && states.some(isGone);
  }
}

/** Nothing is at risk before the first task has had the volume, so a scheduled run waits quietly. */
function beforeData({ name }: Volume, spec: JobSpec, { cause }: ComingAttempt): AttemptPlan {
  const refusal = `volume '${name}' has no data yet`;
  if (cause !== "schedule") return { spec, refusal };
  return { spec: { ...spec, startWithinMs: jobLimits.longestMs }, refusal, isEarly: true };
}

/** It needs no ready member, because the archive's files describe themselves. */
function savingLog(volume: Volume, job: JobSpec, member: number): AttemptPlan {
  return reading(volume, member, {
    ...running("save-log", withEnv(job, turnVariables(volume))),
    volumes: job.volumes?.map((mount) => ({ ...mount, snapshot: true })),
    startWithinMs: patienceMs.request,
  });
}

/**
 * Restic takes a lock of its own host name for stale if it cannot see the process. With the node's
 * name, a container would remove the live locks of the node and of other containers.
 * A restore kills a running backup, so the name must stay the same when the copy changes.
 */
function reading({ uid, states }: Volume, member: number, job: JobSpec): AttemptPlan {
  const { node = "", storage = node } = states[member]?.copy ?? {};
  const hostname = `covey-${uid}${hashOf(`${member} ${storage}`).toString(16)}`;
  return { spec: { ...job, container: { ...job.container, hostname } }, member };
}

/**
 * Begins with the source at the index `last`, and goes on after each failure and each long wait. A killed
 * attempt keeps the turn, because it may have left an exclusive lock, which stops other members for 30 minutes.
 */
function inTurn(sources: readonly number[], last: number, attempt: ComingAttempt): number {
  const kills = attempt.earlier.filter(({ exitCode }) => exitCode === killedCode).length;
  const failed = Math.max(0, attempt.failures - kills);
  const turn = Math.max(0, last) + failed + Math.floor(attempt.waitedMs / turnMs);
  return sources[turn % sources.length] ?? 0;
}

function drillAndLogVariables(volume: Volume, mayHaveGap: boolean): Record<string, string> {
  const { backup, states } = volume;
  return {
    ...(states[0]?.staged?.drill && { COVEY_NO_PRUNE: "1" }),
    ...(backup?.pointInTime && {
      COVEY_LOG: mayHaveGap ? "any" : "whole",
      ...turnVariables(volume),
    }),
  };
}

/** A restore of the cluster has brought the record back, and no node has any of its data. */
function hasLostCluster({ states }: Volume): boolean {
  return states.every(
    ({ fresh, old }) => fresh && old.every(({ foreign, discard }) => foreign ?? discard),
  );
}

function noSource({ name }: Volume, flaws: readonly (string | undefined)[]): string {
  if (flaws.length === 1) return `volume '${name}' ${flaws.join("")}`;
  const each = flaws.map((flaw = "", number) => `member ${number} ${flaw}`);
  return `no member of volume '${name}' can be backed up (${each.join("; ")})`;
}

/** The node of the last run, if that has succeeded. */
function lastSource(job: JobView | undefined): string | undefined {
  const { state, attempts } = job?.lastEnded ?? {};
  return state === "succeeded" ? attempts?.at(-1)?.node : undefined;
}

function withEnv(job: JobSpec, env: Readonly<Record<string, string>>): JobSpec {
  return { ...job, env: { ...job.env, ...env } };
}

/** The scripts take an empty variable for false. */
function flag(holds: boolean): string {
  return holds ? "1" : "";
}
