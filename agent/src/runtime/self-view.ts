import type { AgentView, MasterView, MemberView, StatusView } from "../contract/index";
import type { Member, MemberRecord } from "../model/mesh/member";
import { isTerminal, type TaskSpec, type TaskState } from "../model/task/task";
import type { AgentControl } from "../ports/control";
import type { AgentFigures, TaskCounts } from "../ports/control/figures";
import type { CountedContainers } from "../node/worker/counted-containers";
import type { Worker } from "../node/worker/worker";
import type { Attachment } from "./attachment";
import type { DependencyHealth } from "./dependency-health";
import type { Mesh } from "./mesh";
import type { VoterRole } from "./voter-role";
import { apiOf, countByStatus, masterView, memberView, statusView } from "./views";

interface SelfOptions {
  readonly cluster: string;
  readonly datacenter: string;
  readonly record: MemberRecord;
  readonly configHash: string;
  readonly consulVersion?: () => string | undefined;
  readonly pid: number;
}

/** The parts of a node that the views read. */
interface SelfParts {
  readonly mesh: Mesh;
  readonly voterRole: VoterRole;
  readonly worker: Worker;
  readonly containers: CountedContainers;
  readonly attachment: Attachment;
  readonly consul: DependencyHealth;
  readonly docker: DependencyHealth;
  /** Whether this agent is the master and its lease holds at this moment. */
  acting(): boolean;
}

/** The views that the API gives of this node. */
export class SelfView implements Omit<AgentControl, "leave" | "recover" | "recoverConsul"> {
  private listed:
    | {
        readonly of: readonly Member[];
        readonly ways: Mesh["blockedWays"];
        readonly views: readonly MemberView[];
      }
    | undefined;

  constructor(
    private readonly parts: SelfParts,
    private readonly options: SelfOptions,
  ) {}

  master(): { self: boolean; view: MasterView } | undefined {
    const record = this.parts.mesh.master;
    if (record?.name === undefined) return undefined;
    // Gossip still names a dead master while no successor can be elected.
    if (this.parts.mesh.member(record.name)?.status === "dead") return undefined;
    const self = record.name === this.options.record.name;
    if (self && !this.parts.acting()) return undefined;
    return { self, view: masterView(record, record.name) };
  }

  apiOf(name: string): string | undefined {
    return apiOf(this.parts.mesh.members(), name);
  }

  /** Tasks of a built-in framework name no role: it is the framework's own name. */
  roleOf(task: string): string | undefined {
    const spec = this.specOf(task);
    return spec?.role ?? spec?.framework;
  }

  specOf(task: string): TaskSpec | undefined {
    return this.parts.worker.records().find((one) => one.spec.id === task)?.spec;
  }

  /** The same list until something changes. */
  members(): readonly MemberView[] {
    const of = this.parts.mesh.members();
    const ways = this.parts.mesh.blockedWays;
    if (this.listed?.of !== of || this.listed.ways !== ways)
      this.listed = { of, ways, views: of.map((one) => memberView(one, ways)) };
    return this.listed.views;
  }

  status(): StatusView {
    const { mesh, voterRole, consul, docker } = this.parts;
    const members = mesh.members();
    const masterTerm = mesh.master?.term;
    return statusView(this.options, {
      // A node that is not a voter learns of an election by its result. Its own term may come from
      // votes that it requested without success.
      term: voterRole.election.isVoter ? this.term : (masterTerm ?? this.term),
      masterTerm,
      master: this.master()?.view,
      voters: voterRole.voters(members),
      members,
      consul: consul.fault,
      docker: docker.fault,
    });
  }

  agent(): AgentView {
    const { mesh, attachment, worker } = this.parts;
    const { record, pid, configHash } = this.options;
    return {
      node: record.name,
      version: record.version,
      pid,
      joined: mesh.joined,
      attached: attachment.attached,
      unhealthy: worker.unhealthy ?? attachment.trouble,
      tasks: worker.records().filter(({ status }) => !isTerminal(status.state)).length,
      configHash,
      consulVersion: this.options.consulVersion?.(),
    };
  }

  figures(): AgentFigures {
    const { mesh, voterRole, worker, containers, attachment, consul, docker } = this.parts;
    const { cluster, record } = this.options;
    return {
      cluster,
      node: record.name,
      version: record.version,
      members: countByStatus(mesh.members()),
      healthScore: mesh.healthScore,
      term: this.term,
      voter: voterRole.election.isVoter,
      acting: this.parts.acting(),
      masterKnown: this.master() !== undefined,
      mastersFollowed: attachment.mastersFollowed,
      attached: attachment.attached,
      consulAnswers: consul.fault === undefined,
      dockerAnswers: docker.fault === undefined,
      tasks: countTasks(worker),
      containerFailures: containers.failures(),
      cleared: worker.cleared,
    };
  }

  /** The highest term that this node knows. */
  get term(): number {
    const { mesh, voterRole } = this.parts;
    return Math.max(mesh.master?.term ?? 0, voterRole.election.term);
  }
}

function countTasks(worker: Worker): TaskCounts {
  const counts: Partial<Record<TaskState, number>> = {};
  for (const { status } of worker.records()) counts[status.state] = (counts[status.state] ?? 0) + 1;
  return counts;
}
