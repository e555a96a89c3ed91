/** These steps start a volume's first backup, and note which member leads. */
import { taskLabels } from "../../model/task/task-labels";
import { jobsOf } from "../../model/volume/volume";
import { tolerate } from "../kit/unexpected";
import { hasBackedUp, sinceVariable } from "./backup-jobs";
import { findJob } from "./declaration";
import type { Step } from "./pass";
import { hasData } from "./rules";

/** By then the deploy is over, and the app has made its tables. */
const firstAfterMs = 600_000;

/** The schedule may be a day away, and no restore reaches the time before the first backup. */
export const backUpFirst: Step = async (pass) => {
  const { registry, volume, number } = pass;
  const { jobs } = registry.world;
  const job = number === 0 && volume.backup ? findJob(jobs, jobsOf(volume.name).backup) : undefined;
  if (!job) return undefined;
  const isIdle = !job.paused && job.open + job.failures === 0;
  const isOwed = isIdle && !hasBackedUp(job) && volume.states.some(hasData);
  // The key makes the request idempotent, once for each repository.
  const key = `first${job.spec.env[sinceVariable] ?? ""}`;
  if (pass.hasLasted("without backup", isOwed, firstAfterMs))
    await jobs.startRun(job.spec.name, { key, args: [], env: {} });
  return undefined;
};

/** It does not wait for the answer, which would hold up the member's other steps. */
export const noteLeader: Step = ({ registry, volume, memory, tasks }) => {
  if (!volume.backup || volume.members === 1 || memory.isAsked) return undefined;
  const { host, world } = registry;
  memory.leads &&= tasks.length > 0;
  for (const { spec, node } of tasks) {
    const { last } = host.desired().services[spec.labels[taskLabels.service] ?? ""] ?? {};
    const { name, check } = spec.dnsNames?.find((one) => one.name === last) ?? {};
    if (name === undefined || !check) continue;
    memory.isAsked = true;
    void world
      .askMember(node, { kind: "has-name", taskId: spec.id, name, timeoutMs: check.timeoutMs })
      .then(({ refusal }) => (memory.leads = refusal === undefined))
      .catch(tolerate(host, "asking which member leads"))
      .finally(() => (memory.isAsked = false));
  }
  return undefined;
};
