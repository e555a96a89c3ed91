import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { errorMessage, explainFault, isCertificateFault, type SshHost } from "../../contract/index";
import { firstOf, unlessAborted, type Attempt, type Turn } from "../first-of";
import { beginTls, destroy, verified, type Peer } from "../handshake";
import { relay } from "./relay";
import { SshConnections, type SshConnection } from "./ssh-connection";
import { describeEndpoint, SshError } from "./ssh-target";
import { whyNoCommand } from "./try-command";

/** How long a host is tried alone: while it says nothing, logs in, and opens the tunnel. */
const aloneMs = { silent: 500, login: 4000, tunnel: 1000 };
const lookMs = 100;
/** A pause after a failed login keeps this machine below the limits of ufw and fail2ban. */
const pauseMs = { unreachable: 7500, refused: 180_000 };
const hostsMax = 8;
/** RFC 4254, 5.1: the server tried to connect. Other reasons say that it would not. */
const connectFailed = 2;

export interface LoginCheck {
  /** `ssh USER@HOST`. */
  readonly host: string;
  readonly address: string | undefined;
  /** With the way out; undefined: the login works. */
  readonly problem: string | undefined;
}

interface Tunnel {
  readonly socket: TLSSocket;
  readonly through: string;
}

/** Reaches any agent of a cluster through any of its hosts, with as few logins as possible. */
export class Tunnels {
  #lastGood: SshConnection | undefined;
  #loggingInMs = -Infinity;
  #lookups = 0;

  /** @param hosts gets the address that is wanted, if there is one */
  constructor(
    private readonly hosts: (address?: string) => Promise<readonly SshHost[]>,
    private readonly connections = new SshConnections(),
  ) {}

  /** Whether a login has made progress in that time before now. */
  wasLoggingIn(withinMs: number): boolean {
    return this.#lookups > 0 || performance.now() - this.#loggingInMs < withinMs;
  }

  async checkLogins(): Promise<readonly LoginCheck[]> {
    const checks = (await this.hosts()).map(async (host) => {
      const login = this.connections.to(host).open();
      const problem = await login.then(
        async ({ sessions }) => {
          const said = await whyNoCommand(sessions);
          return said && `${describeEndpoint(host)} accepts the key, but runs no command: ${said}`;
        },
        (error: unknown) => named(describeEndpoint(host), error).message,
      );
      return { host: describeEndpoint(host), address: host.address, problem };
    });
    return Promise.all(checks);
  }

  /**
   * @param settle gets a fault that the agent's own machine reports, which no other route mends
   * @throws AggregateError with an error for each host that was tried, the most telling first
   */
  async connect(
    peer: Peer,
    signal: AbortSignal,
    settle: (fault: unknown) => void,
  ): Promise<Tunnel> {
    const errors: Error[] = [];
    let asked = 0;
    const attempts = (await this.#ranked(peer.host, signal)).map(
      (host): Attempt<Tunnel> =>
        async (turn) => {
          const [connection, through] = [this.connections.to(host), describeEndpoint(host)];
          const isOwn = host.address === peer.host;
          if (asked >= 2 && !isOwn) throw new Error("two living hosts cannot reach it");
          try {
            await this.#logIn(connection, turn);
            asked++;
            turn.nextIn(aloneMs.tunnel);
            const stream = await this.#open(connection, peer, turn.signal);
            // The tunnel works, so another login would hardly be faster.
            turn.nextIn(aloneMs.login);
            const socket = await verified(beginTls(peer, stream), turn.signal);
            this.#lastGood = connection;
            return { socket, through };
          } catch (error) {
            if (isOwn && (error instanceof NobodyListens || isCertificateFault(error)))
              settle(error);
            errors[isOwn ? "unshift" : "push"](named(through, error));
            throw error;
          }
        },
    );
    return firstOf(attempts, signal, ({ socket }) => destroy(socket)).catch(() => {
      throw new AggregateError(errors);
    });
  }

  /** One host that needs no new login, then the agent's own, then the others. */
  async #ranked(address: string, signal: AbortSignal): Promise<readonly SshHost[]> {
    this.#lookups++;
    const hosts = await unlessAborted(this.hosts(address), signal).finally(() => this.#lookups--);
    const rank = (host: SshHost): number => {
      const connection = this.connections.to(host);
      if (!connection.isOpen) return connection.isLoggingIn ? 3 : connection.failure ? 5 : 4;
      return host.address === address ? 0 : connection === this.#lastGood ? 1 : 2;
    };
    const ranked = hosts.map((host) => ({ host, at: rank(host) })).sort((a, b) => a.at - b.at);
    const ready = ranked.slice(0, 1).filter(({ at }) => at <= 3);
    const own = ranked.filter(({ host }) => host.address === address);
    return [...new Set([...ready, ...own, ...ranked])].slice(0, hostsMax).map(({ host }) => host);
  }

  async #logIn(connection: SshConnection, { signal, nextIn }: Turn): Promise<void> {
    connection.isShared = true;
    if (connection.isOpen) return;
    const beganMs = performance.now();
    const { error, atMs = -Infinity } = connection.failure ?? {};
    const isRefusal = error?.step === "log in" && error.cause !== undefined;
    if (error && beganMs - atMs < pauseMs[isRefusal ? "refused" : "unreachable"]) throw error;
    nextIn(aloneMs.silent);
    const look = setInterval(() => {
      if (!connection.isLoggingIn) return;
      this.#loggingInMs = performance.now();
      if (this.#loggingInMs - beganMs < aloneMs.login) nextIn(aloneMs.silent);
    }, lookMs);
    await connection.open(signal).finally(() => clearInterval(look));
  }

  async #open(connection: SshConnection, peer: Peer, signal: AbortSignal): Promise<Duplex> {
    const { link, sessions } = await connection.open(signal);
    try {
      return await link.forward(peer.host, peer.port, signal);
    } catch (error) {
      const { reason } = error as { readonly reason?: unknown };
      if (typeof reason !== "number" || reason === connectFailed) throw refusalIn(error) ?? error;
    }
    return relay(sessions, peer, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      const why = `sshd does not forward to ${peer.host}:${peer.port}, and a command there cannot connect either (${errorMessage(error)}): set 'AllowTcpForwarding local' in its sshd_config, and check PermitOpen and the key's options in authorized_keys`;
      throw refusalIn(error) ?? new Error(why);
    });
  }
}

class NobodyListens extends Error {
  readonly code = "ECONNREFUSED";
}

function refusalIn(error: unknown): NobodyListens | undefined {
  const said = errorMessage(error);
  return /connection refused/i.test(said) ? new NobodyListens(said) : undefined;
}

function named(through: string, error: unknown): Error {
  const why = error instanceof SshError ? error.message : explainFault(error);
  return new Error(why.startsWith(through) ? why : `${through}: ${why}`);
}
