/** Signing in and out, and finding the session of a request. */
import type { IncomingMessage } from "node:http";
import type { FastifyReply, FastifyRequest } from "fastify";
import * as z from "zod";
import type { Access } from "../../access/access";
import { identityOf } from "../../access/identity";
import { consolePaths, type SessionView, type SignIn } from "../../../contract/console";
import type { Clock } from "../../../ports/clock";
import type { Disk } from "../../../ports/disk";
import type { ConsoleWorld } from "../../http/console-routes";
import { credentialsOf } from "../../http/credentials";
import { parseBody } from "../../http/input";
import { refuse, type ProblemError } from "../../http/problems";
import { demandOwnPage } from "./same-origin";
import { sessionLimits, Sessions, type Session } from "./sessions";
import { ticketLimits, Tickets } from "./tickets";

/** Marks requests that an agent makes for a session. */
export const sessionHeader = "covey-session";

const secret = z.string().trim().min(1).max(4096);
const signInSchema = z.union(
  [z.strictObject({ ticket: secret }), z.strictObject({ token: secret })],
  'must be {"ticket": ...} or {"token": ...}',
) satisfies z.ZodType<SignIn>;

type World = ConsoleWorld & { readonly clock: Clock; readonly disk: Disk };

export interface SignedIn extends Session {
  readonly access: Access;
}

export class SessionDoor {
  private readonly sessions: Sessions;
  private readonly tickets: Tickets;
  /** Browsers share cookies among the ports of a host, where tunnels lead to different agents. */
  private readonly cookieName: string;

  constructor(private readonly world: World) {
    this.sessions = new Sessions(world);
    this.tickets = new Tickets(world.clock);
    const { cluster, node } = world.control().agent.status();
    this.cookieName = `covey.${cluster}.${node}`;
  }

  issueTicket({ headers }: FastifyRequest, reply: FastifyReply): FastifyReply {
    if (headers[sessionHeader] !== undefined)
      throw refuse(
        403,
        "forbidden",
        "a session gets no tickets, or it would never end: use a token",
      );
    const { token } = credentialsOf(headers.authorization) ?? {};
    if (token === undefined)
      throw refuse(
        400,
        "bad-request",
        "the console needs a token, because agents cannot pass on a client certificate: give the principal one with 'covey principals set'",
      );
    return reply.header("cache-control", "no-store").send(this.tickets.issue(token));
  }

  async signIn(request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    demandOwnPage(request.raw);
    const given = parseBody(signInSchema, request, "the sign-in");
    const token = "ticket" in given ? this.tickets.redeem(given.ticket) : given.token;
    if (token === undefined)
      throw notSignedIn(
        `the link has been used, is older than ${ticketLimits.validForMs / 60_000} minutes, or belongs to another node`,
      );
    const access = await this.world.guard.admitToken(request.raw, token);
    if (!access) throw notSignedIn("the token does not belong to this cluster");
    this.sessions.end(this.cookieOf(request.raw));
    const session = this.sessions.begin(token, access.principal);
    this.setCookie(reply, session.cookie, sessionLimits.lastsMs);
    return this.sendView(reply, { ...session, access });
  }

  show(request: FastifyRequest, reply: FastifyReply): FastifyReply {
    return this.sendView(reply, this.demand(request.raw));
  }

  signOut(request: FastifyRequest, reply: FastifyReply): FastifyReply {
    demandOwnPage(request.raw);
    this.sessions.end(this.cookieOf(request.raw));
    this.setCookie(reply, "", 0);
    return reply.code(204).send();
  }

  /** The session of a request of the page. Throws ProblemError if it has none. */
  demand(request: IncomingMessage): SignedIn {
    demandOwnPage(request);
    const found = this.find(this.cookieOf(request));
    if (found) return found;
    throw notSignedIn("you are not signed in, or your session is over");
  }

  /** undefined: the session is over. */
  find(cookie: string): SignedIn | undefined {
    const session = this.sessions.find(cookie);
    const access = session && this.world.guard.accessOfToken(session.token);
    return access && { ...session, access };
  }

  private sendView(reply: FastifyReply, { access, expiresMs }: SignedIn): FastifyReply {
    const { cluster, node } = this.world.control().agent.status();
    const view: SessionView = {
      ...identityOf(access, this.world.frameworks),
      cluster,
      node,
      expiresMs,
    };
    return reply.header("cache-control", "no-store").send(view);
  }

  /** Empty if the request has none. */
  private cookieOf({ headers }: IncomingMessage): string {
    const start = `${this.cookieName}=`;
    const pairs = (headers.cookie ?? "").split(";").map((pair) => pair.trim());
    return pairs.find((pair) => pair.startsWith(start))?.slice(start.length) ?? "";
  }

  private setCookie(reply: FastifyReply, value: string, lastsMs: number): void {
    void reply.header(
      "set-cookie",
      `${this.cookieName}=${value}; Path=${consolePaths.api}; Max-Age=${lastsMs / 1000}; HttpOnly; Secure; SameSite=Strict`,
    );
  }
}

function notSignedIn(why: string): ProblemError {
  return refuse(401, "unauthorized", `${why}: run 'covey console', or sign in with a token`, {
    headers: { "cache-control": "no-store" },
  });
}
