import type { LiveJob, NodeView, ServiceView, StandingProblem, VolumeView } from "../../contract";
import { links } from "../../route/links";
import { compareTones, type Standing } from "../../ui/tone";
import { jobStanding, jobSummary } from "../jobs/standing";
import { nodeStanding } from "../nodes/standing";
import { serviceStanding, serviceSummary } from "../services/standing";
import { volumeStanding } from "../volumes/standing";
import { inBrief } from "../why/brief";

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
  /** Why the store does not answer. */
  readonly consul: string | undefined;
}

const causesFirst = ["store", "node", "volume", "service", "job"];

/**
 * The master's problems, and the state of all else that is not at rest, such as a deploy. The most
 * urgent first. Among equals, causes such as a lost node come before their effects.
 */
export function concernsOf(cluster: Cluster, nowMs: number): Concern[] {
  const { problems, nodes, services, jobs, volumes, consul } = cluster;
  const listed = new Set(problems.map(({ kind, name }) => `${kind} ${name}`));
  const others = [
    ...(consul === undefined ? [] : [ofStore(consul)]),
    ...nodes.map(ofNode),
    ...volumes.map(ofVolume),
    ...services.map(ofService),
    // A job that runs is its normal work.
    ...jobs.map((job) => ofJob(job, nowMs)).filter(({ tone }) => tone !== "busy"),
  ].filter(
    ({ tone, kind, name }) => tone !== "good" && tone !== "idle" && !listed.has(`${kind} ${name}`),
  );
  return [...problems.map(ofProblem), ...others].sort(
    (a, b) =>
      compareTones(a.tone, b.tone) || causesFirst.indexOf(a.kind) - causesFirst.indexOf(b.kind),
  );
}

function ofProblem({ kind, name, member, cause, severity, message }: StandingProblem): Concern {
  return {
    kind,
    name,
    tone: severity === "error" ? "bad" : "warn",
    label: cause.charAt(0).toUpperCase() + cause.slice(1).replaceAll("-", " "),
    summary: `${member === undefined ? "" : `member ${member}: `}${inBrief(message)}`,
    href: kind === "store" ? links.nodes : links[kind](name),
  };
}

function ofStore(reason: string): Concern {
  const summary = `tasks go on, but nothing can be changed: ${reason}`;
  return { tone: "bad", label: "Down", kind: "store", name: "Consul", summary, href: links.nodes };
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
