import type { Clock } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import { type ConsulCall, explainAnswer, parseAnswer } from "../http";

/** Telling all members that one has left takes up to 5 s. */
const deadlineMs = 10_000;
/** The pace of Consul's autopilot. */
const serversIntervalMs = 10_000;
const lostIntervalMs = 3_600_000;
/** Consul's default for `reconnect_timeout`. */
const lostKeptMs = 72 * 3_600_000;

/** Statuses of a member in serf. */
const alive = 1;
const failed = 4;

/** An entry of raft's configuration. */
export interface RaftServer {
  readonly ID: string;
  /** "(unknown)" if the leader's gossip has no server at that address, as after a cold start. */
  readonly Node: string;
  readonly Address: string;
  readonly Voter: boolean;
}

export interface SerfMember {
  readonly Name: string;
  readonly Status: number;
  /** A server has the role "consul". */
  readonly Tags: { readonly id?: string; readonly role?: string };
}

/** The declared voters: the address or DNS name of each, by its name. */
export type Voters = Readonly<Record<string, string>>;

/**
 * The servers that lose their vote: those whose node runs as a client, and those that are neither
 * declared nor alive once all declared voters vote. That condition makes a stale declaration
 * harmless, and keeps a voter that is off and cannot be told from a replaced one.
 */
export function formerServers(
  servers: readonly RaftServer[],
  members: readonly SerfMember[],
  voters: Voters,
): RaftServer[] {
  const declared = Object.entries(voters).map(([name, host]) =>
    servers.find(({ Node, Address }) => Node === name || Address.startsWith(`${host}:`)),
  );
  const allVote = declared.every((server) => server?.Voter);
  return servers.filter((server) => {
    const running = members.find(({ Status, Tags }) => Status === alive && Tags.id === server.ID);
    if (!running) return allVote && !declared.includes(server);
    // The leader may know before this node that a client has become a server.
    return running.Tags.role !== "consul" && server.Node !== running.Name;
  });
}

export interface DeadMembersOptions {
  /** The address of this node's Consul, for messages. */
  readonly address: string;
  readonly voters: Voters;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Removes members from Consul in place of its autopilot and its reaper, which would also remove a
 * server that is only off (docs/decisions/0081). Every server's agent does this; repeating it is
 * harmless.
 */
export class DeadMembers {
  private serversAtMs = -Infinity;
  private lostAtMs = -Infinity;
  private failedSinceMs = new Map<string, number>();

  constructor(
    private readonly call: ConsulCall,
    private readonly options: DeadMembersOptions,
  ) {}

  /** Does what is due. Throws Error while Consul has no leader. */
  async sweep(): Promise<void> {
    const nowMs = this.options.clock.nowMs();
    if (nowMs < this.serversAtMs) return;
    this.serversAtMs = nowMs + serversIntervalMs;
    await this.switchOffCleanup();
    const { Servers } = (await this.ask("GET", "/v1/operator/raft/configuration")) as {
      Servers: RaftServer[];
    };
    await this.removeFormerServers(Servers);
    if (nowMs < this.lostAtMs) return;
    await this.removeLost(Servers, nowMs);
    this.lostAtMs = nowMs + lostIntervalMs;
  }

  /**
   * Consul reads autopilot's settings from its file only when the cluster is founded. A cluster or a
   * snapshot of an earlier release has the cleanup on.
   */
  private async switchOffCleanup(): Promise<void> {
    const path = "/v1/operator/autopilot/configuration";
    const stored = (await this.ask("GET", path)) as { CleanupDeadServers: boolean };
    if (!stored.CleanupDeadServers) return;
    await this.ask("PUT", path, { ...stored, CleanupDeadServers: false });
    this.options.log.info("switched off Consul's removal of dead servers");
  }

  private async removeFormerServers(servers: readonly RaftServer[]): Promise<void> {
    const { voters, log } = this.options;
    // The list of members grows with the cluster, so it is read only if it can matter.
    if (servers.every(({ Node }) => Object.hasOwn(voters, Node))) return;
    for (const { ID, Address } of formerServers(servers, await this.members(), voters)) {
      await this.ask("DELETE", `/v1/operator/raft/peer?id=${encodeURIComponent(ID)}`);
      log.info("removed a former voter from Consul's servers", { address: Address });
    }
  }

  /** Removes dead clients and former servers from gossip. A node that returns later joins again. */
  private async removeLost(servers: readonly RaftServer[], nowMs: number): Promise<void> {
    const lost = (await this.members()).filter(
      ({ Status, Tags }) => Status === failed && !servers.some(({ ID }) => ID === Tags.id),
    );
    this.failedSinceMs = new Map(
      lost.map(({ Name }) => [Name, this.failedSinceMs.get(Name) ?? nowMs]),
    );
    for (const [name, sinceMs] of this.failedSinceMs)
      if (nowMs - sinceMs >= lostKeptMs)
        await this.ask("PUT", `/v1/agent/force-leave/${encodeURIComponent(name)}`);
  }

  private async members(): Promise<SerfMember[]> {
    return (await this.ask("GET", "/v1/agent/members")) as SerfMember[];
  }

  private async ask(method: "GET" | "PUT" | "DELETE", path: string, body?: object) {
    const answer = await this.call({ method, path, body, deadlineMs });
    if (answer.status !== 200) throw new Error(explainAnswer(answer, this.options.address));
    return method === "GET" ? parseAnswer(answer) : undefined;
  }
}
