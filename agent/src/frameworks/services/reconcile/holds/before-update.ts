/** A job or a dependency must succeed before a version's first instance starts. The old version stays until then. */
import type { Hold, HoldRequest } from "../../state/hold";
import type { Instance } from "../../state/instance";
import { type Sight, sightOf } from "../../state/sight";
import { standingOf } from "../modes/index";

/** How often a service looks at what it waits for. */
const checkMs = 250;

/** The job of `beforeUpdate`. It counts as running until the master has said how it is. */
export function job(sight: Sight): Hold | undefined {
  const { spec, version, answers } = sight.service;
  const { beforeUpdate: name } = spec;
  if (name === undefined) return undefined;
  const { job: state = { state: "running" }, former } = answers;
  if (state.state === "succeeded" || hasBegun(sight)) return undefined;
  const requests: HoldRequest[] = [{ kind: "job", spec, version }];
  if (!former) requests.push({ kind: "former-version", spec });
  return {
    reason: "job",
    blocks: ["new-version", "kills"],
    againMs: sight.at.nowMs + checkMs,
    requests,
    job: state,
    explain: () => ({ problem: jobSentence(name, state, sight.counts.alive > 0) }),
  };
}

/** An app of Marathon waits until its dependencies are whole, and theirs. */
export function dependencies(sight: Sight): Hold | undefined {
  const { marathon, instances } = sight.service.spec;
  const after = marathon?.after;
  if (!after || instances === 0 || hasBegun(sight) || areWhole(after, sight)) return undefined;
  return {
    reason: "dependencies",
    blocks: ["new-version", "kills"],
    againMs: sight.at.nowMs + checkMs,
    explain: () => ({
      problem: `the new version starts when its dependencies have all their instances ready: ${after.join(", ")}`,
    }),
  };
}

function areWhole(direct: readonly string[], { service, cluster, at }: Sight): boolean {
  // The set grows while the loop runs.
  const names = new Set(direct);
  for (const name of names) {
    const other = name === service.spec.name ? undefined : cluster.services.get(name);
    if (!other) continue;
    if (!standingOf(sightOf(cluster, other, at)).isWhole) return false;
    for (const further of other.spec.marathon?.after ?? []) names.add(further);
  }
  return true;
}

/**
 * Whether there are instances of this version, so that nothing comes before it any more. A version
 * that returns begins anew if members of another one must leave: its job may have to release them.
 */
function hasBegun({ service: { spec, version }, counts }: Sight): boolean {
  const all = [...counts.instances.values()];
  const mustLeave = ({ spec: { member } }: Instance): boolean =>
    member !== undefined && member >= spec.instances;
  return (
    all.some((one) => one.version === version) &&
    !all.some((one) => one.version !== version && mustLeave(one))
  );
}

function jobSentence(name: string, step: NonNullable<Hold["job"]>, hasOld: boolean): string {
  if (step.state === "running" && step.lostOn)
    return `job '${name}' ran on ${step.lostOn.join(", ")}, which is lost, so nobody knows whether it has ended. The update goes on when the server is back. If it is gone for good, run ${step.lostOn.map((node) => `'covey forget ${node}'`).join(" and ")}, and deploy again`;
  if (step.state === "running")
    return `job '${name}' runs first: the new version starts when it has succeeded`;
  if (step.run === undefined)
    return `the new version waits for job '${name}', and ${step.message}: create it, or leave out beforeUpdate`;
  const result = hasOld
    ? "failed before the update, so the old version stays"
    : "failed, so no instance starts";
  return `job '${name}' ${result} (${step.message}): correct it and deploy again, or try it again with 'covey retry ${name} ${step.run}'`;
}
