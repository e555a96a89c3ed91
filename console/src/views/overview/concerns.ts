import type { LiveJob, NodeView, ServiceView, StandingProblem, VolumeView } from "../../contract";
import { links } from "../../route/links";
import { jobStanding } from "../jobs/standing";
import { nodeStanding } from "../nodes/standing";
import { byUrgency, pageOfProblem, problemStanding, type Summed } from "../problems/standing";
import { serviceStanding } from "../services/standing";
import { volumeStanding } from "../volumes/standing";

/** Something that is broken, waits for a person, or is under way. */
export interface Concern extends Summed {
  readonly kind: string;
  readonly name: string;
  readonly href: string;
}

/** The next step that the page behind a concern offers, by the label of its state. */
const nextSteps: Readonly<Record<string, string>> = {
  Failing: "See its last lines",
  "No place": "See what to change",
  "Rolled back": "See what failed",
  "Requests fail": "See the requests",
  Canary: "Compare the versions",
  Failed: "See its output",
  Drained: "See the node",
  "Nearly full": "See what to change",
};

export function nextStepOf({ label, tone }: Concern): string {
  return nextSteps[label] ?? (tone === "busy" ? "Follow it" : "See why");
}

interface Cluster {
  /** The master's list. */
  readonly problems: readonly StandingProblem[];
  readonly nodes: readonly NodeView[];
  readonly services: readonly ServiceView[];
  readonly jobs: readonly LiveJob[];
  readonly volumes: readonly VolumeView[];
}

export function needingAttention(problems: readonly StandingProblem[]): Concern[] {
  return problems.map(ofProblem).sort(byUrgency);
}

/** Lists work in progress that has no problem, such as a deploy, a drain or a run that waits. */
export function underWay(cluster: Cluster, nowMs: number): Concern[] {
  const { problems, nodes, services, jobs, volumes } = cluster;
  const listed = new Set(problems.map(({ kind, name }) => `${kind} ${name}`));
  return [
    ...nodes.map(ofNode),
    ...volumes.map(ofVolume).filter(({ tone }) => tone === "busy"),
    ...services.filter(({ phase, canary }) => canary ?? phase === "deploying").map(ofService),
    // A job that runs in time does its normal work.
    ...jobs
      .filter(({ open }) => open > 0)
      .map((job) => ofJob(job, nowMs))
      .filter(({ tone }) => tone !== "busy"),
  ]
    .filter(({ tone }) => tone === "busy" || tone === "warn")
    .filter(({ kind, name }) => !listed.has(`${kind} ${name}`))
    .sort(byUrgency);
}

function ofProblem(problem: StandingProblem): Concern {
  const { kind, name } = problem;
  return { ...problemStanding(problem), kind, name, href: pageOfProblem(problem) };
}

function ofNode(node: NodeView): Concern {
  return { ...nodeStanding(node), kind: "node", name: node.name, href: links.node(node.name) };
}

function ofVolume(volume: VolumeView): Concern {
  const { name } = volume.spec;
  return { ...volumeStanding(volume), kind: "volume", name, href: links.volume(name) };
}

function ofService(service: ServiceView): Concern {
  const { name } = service.spec;
  return { ...serviceStanding(service), kind: "service", name, href: links.service(name) };
}

function ofJob(job: LiveJob, nowMs: number): Concern {
  const { name } = job.spec;
  return { ...jobStanding(job, nowMs), kind: "job", name, href: links.job(name) };
}
