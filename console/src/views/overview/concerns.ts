import type { LiveJob, NodeView, ServiceView, StandingProblem, VolumeView } from "../../contract";
import { links } from "../../route/links";
import { compareTones, problemStanding, type Standing } from "../../ui/tone";
import { jobStanding, jobSummary } from "../jobs/standing";
import { nodeStanding } from "../nodes/standing";
import { serviceStanding, serviceSummary } from "../services/standing";
import { volumeStanding } from "../volumes/standing";

/** Something that is broken, waits for a person, or is under way. */
export interface Concern extends Standing {
  readonly kind: string;
  readonly name: string;
  readonly summary: string;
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

const causesFirst = ["store", "node", "volume", "service", "job"];

/** The most urgent first. Among equals, causes such as a lost node come before their effects. */
function byUrgency(a: Concern, b: Concern): number {
  return compareTones(a.tone, b.tone) || causesFirst.indexOf(a.kind) - causesFirst.indexOf(b.kind);
}

/** Only the master says what is wrong. The stream gives its list in no order. */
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
  const { kind, name, member, message, brief = message } = problem;
  return {
    kind,
    name,
    ...problemStanding(problem),
    summary: `${member === undefined ? "" : `member ${member}: `}${brief}`,
    href: hrefOf(problem),
  };
}

function hrefOf({ kind, name, cause }: StandingProblem): string {
  if (kind === "node" || kind === "volume" || kind === "service" || kind === "job")
    return links[kind](name);
  return cause === "would-not-survive" ? links.whatIf : links.nodes;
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
  const summary = serviceSummary(service);
  return { ...serviceStanding(service), kind: "service", name, summary, href: links.service(name) };
}

function ofJob(job: LiveJob, nowMs: number): Concern {
  const { name } = job.spec;
  const summary = jobSummary(job, nowMs);
  return { ...jobStanding(job, nowMs), kind: "job", name, summary, href: links.job(name) };
}
