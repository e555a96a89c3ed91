import type { ElectionOptions } from "../cluster/election/election";
import type { ElectorateDoor } from "../master/operations/voter-changes";
import { isPresent } from "../cluster/membership/merge";
import { type Electorate, readElectorate } from "../model/mesh/electorate";
import type { Endpoint } from "../model/mesh/endpoint";
import type { Member } from "../model/mesh/member";
import type { ElectionMessage } from "../model/mesh/mesh-message";
import type { Resolver } from "../ports/resolver";
import { DeclaredHosts } from "./declared-hosts";
import type { DesiredCopy } from "./desired-copy";
import { ElectionDriver, type ElectionDriverWorld, type ElectionListener } from "./election-driver";
import { LastVoters } from "./last-voters";
import type { Mesh } from "./mesh";

export interface VoterRoleOptions {
  readonly self: string;
  readonly election: Omit<ElectionOptions, "voters" | "self">;
  /** The voters that the configuration declares: name to address or DNS name. */
  readonly declared: Readonly<Record<string, string>>;
  /** The first electorate, the same on all nodes. */
  readonly founders: readonly string[];
  readonly meshPort: number;
}

interface VoterRoleWorld extends Omit<ElectionDriverWorld, "send"> {
  readonly resolver: Resolver;
  readonly mesh: Pick<Mesh, "sendElection" | "member" | "members" | "changeSelf">;
  readonly copy: DesiredCopy;
}

/**
 * Whether this node is a voter, which may change while it runs. Finds the other voters, and keeps
 * what only a voter keeps.
 */
export class VoterRole {
  readonly election: ElectionDriver;
  private readonly hosts: DeclaredHosts;
  private readonly last: LastVoters;
  private isCopying = false;

  constructor(
    private readonly world: VoterRoleWorld,
    private readonly options: VoterRoleOptions,
    private readonly listener: Omit<ElectionListener, "electorate"> & {
      voterChanged(isVoter: boolean): void;
    },
  ) {
    const { election, founders, self } = options;
    this.hosts = new DeclaredHosts(world, options.declared);
    this.last = new LastVoters(world, self);
    const { term, electorate } = world.copy.last;
    this.election = new ElectionDriver(
      { ...world, send: (to, message) => this.send(to, message) },
      {
        ...election,
        voters: founders,
        self,
        knownTerm: term,
        knownElectorate: readElectorate(electorate),
      },
      { ...listener, electorate: (electorate) => this.electorateChanged(electorate) },
    );
  }

  start(): void {
    this.hosts.start((name) => {
      const member = this.world.mesh.member(name);
      return member !== undefined && isPresent(member);
    });
    this.last.start(() => this.world.mesh.members());
    this.election.start();
    this.applyRole();
  }

  stop(): void {
    this.hosts.stop();
    this.last.stop();
    this.election.stop();
  }

  /**
   * Where the mesh may be joined: at the declared voters, and at later ones that this node knows.
   * The address is '' while nobody knows it.
   */
  seeds(): Endpoint[] {
    const { declared, self } = this.options;
    const known = [...this.election.electorate.voters, ...this.last.names];
    const names = [...Object.keys(declared), ...known];
    return [...new Set(names)].filter((name) => name !== self).map((name) => this.endpointOf(name));
  }

  /** The hosts of the same nodes, by DNS name where they have one. */
  seedHosts(): string[] {
    const { declared } = this.options;
    const known = this.election.electorate.voters.map((name) => this.endpointOf(name).address);
    const all = [...Object.values(declared), ...known, ...this.last.hosts];
    return [...new Set(all)].filter((host) => host !== "");
  }

  /**
   * The voters as this node knows them. The master sends the electorate to voters only. Any other
   * node corrects the last electorate it knew by what the members gossip.
   */
  voters(members: readonly Member[]): readonly string[] {
    const { electorate, isVoter } = this.election;
    if (isVoter) return electorate.voters;
    const removed = members.filter(({ record }) => !record.voter).map(({ record }) => record.name);
    const added = members.filter(({ record, status }) => record.voter && status === "alive");
    const known = electorate.voters.filter((name) => !removed.includes(name));
    return [...new Set([...known, ...added.map(({ record }) => record.name)])];
  }

  /** The functions that the master needs to change the voters. */
  door(): ElectorateDoor {
    const { election } = this;
    return {
      current: () => election.electorate,
      acknowledged: (voter) => election.acknowledged(voter),
      propose: (voters) => election.propose(voters),
      prepare: (learner) => election.prepare(learner),
    };
  }

  /**
   * Drops the message while the receiver's address is unknown; the election sends all messages
   * again.
   */
  private send(to: string, message: ElectionMessage): void {
    const endpoint = this.endpointOf(to);
    if (endpoint.address !== "") this.world.mesh.sendElection(to, endpoint, message);
  }

  private electorateChanged({ term, version, voters }: Electorate): void {
    this.world.log.info("electorate", { term, version, voters });
    this.applyRole();
  }

  private applyRole(): void {
    const { isVoter } = this.election;
    if (isVoter && !this.isCopying) {
      this.isCopying = true;
      this.world.copy.start();
    }
    this.world.mesh.changeSelf({ voter: isVoter });
    this.listener.voterChanged(isVoter);
  }

  /**
   * Looks in the mesh, the configuration, the store's copy, and the last voters seen, in this
   * order. All agents have the same mesh port. A member that is gone may have come back where its
   * DNS name points.
   */
  private endpointOf(name: string): Endpoint {
    const { meshPort: port } = this.options;
    const member = this.world.mesh.member(name);
    const declared = this.hosts.addressOf(name);
    if (member && (isPresent(member) || !declared || !this.hosts.isNamed(name)))
      return member.record.mesh;
    const stored = this.world.copy.last.nodes[name]?.address;
    return { address: declared ?? stored ?? this.last.addressOf(name) ?? "", port };
  }
}
