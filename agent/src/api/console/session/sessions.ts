import { randomBytes } from "node:crypto";
import * as z from "zod";
import type { Clock } from "../../../ports/clock";
import type { Disk } from "../../../ports/disk";
import type { Log } from "../../../ports/log";
import { digestOf } from "../../http/credentials";
import { refuse } from "../../http/problems";
import { seal, unseal } from "./sealed-token";

export const sessionLimits = {
  lastsMs: 4 * 3600_000,
  /** A further one ends the principal's oldest, so that no principal can lock the others out. */
  ofOnePrincipal: 32,
  all: 1024,
} as const;

const file = "console-sessions";

const storedSchema = z.object({
  /** SHA-256 of the cookie. */
  id: z.string(),
  /** The principal. Empty for the cluster's token. */
  owner: z.string(),
  sealedToken: z.string(),
  /** Calendar time. */
  expiresMs: z.number(),
});

type Stored = z.output<typeof storedSchema>;

export interface Session {
  readonly cookie: string;
  /** The token that was signed in with. The agent sends it with each request that it relays. */
  readonly token: string;
  readonly expiresMs: number;
}

interface World {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
}

/**
 * The sessions of this agent. They are on its disk, so they outlive the process and need no master.
 * A browser sends a cookie only to the host that gave it, so no other agent has to know them.
 */
export class Sessions {
  /** The oldest first. */
  private stored: readonly Stored[];

  constructor(private readonly world: World) {
    this.stored = this.load();
  }

  /** Throws ProblemError if the agent has too many. */
  begin(token: string, principal: string | undefined): Session {
    const owner = principal ?? "";
    const present = this.present();
    const surplus = present
      .filter((one) => one.owner === owner)
      .slice(0, -(sessionLimits.ofOnePrincipal - 1));
    const others = present.filter((one) => !surplus.includes(one));
    if (others.length >= sessionLimits.all)
      throw refuse(
        409,
        "conflict",
        `this agent has ${sessionLimits.all} sessions of the console: open it at another node`,
      );
    const cookie = randomBytes(32).toString("base64url");
    const expiresMs = this.world.clock.wallMs() + sessionLimits.lastsMs;
    this.save([
      ...others,
      { id: idOf(cookie), owner, sealedToken: seal(token, cookie), expiresMs },
    ]);
    return { cookie, token, expiresMs };
  }

  /** undefined: there is no such session, or it is over. */
  find(cookie: string): Session | undefined {
    const id = idOf(cookie);
    const found = this.present().find((one) => one.id === id);
    const token = found && unseal(found.sealedToken, cookie);
    return found && token !== undefined ? { cookie, token, expiresMs: found.expiresMs } : undefined;
  }

  end(cookie: string): void {
    const id = idOf(cookie);
    if (this.stored.some((one) => one.id === id))
      this.save(this.present().filter((one) => one.id !== id));
  }

  private present(): Stored[] {
    const nowMs = this.world.clock.wallMs();
    return this.stored.filter(({ expiresMs }) => nowMs < expiresMs);
  }

  /** A full disk must not keep out the operator who comes to look at it. */
  private save(sessions: readonly Stored[]): void {
    this.stored = sessions;
    try {
      this.world.disk.write(file, sessions);
    } catch (error) {
      this.world.log.error("cannot keep the console's sessions on disk", { error: String(error) });
    }
  }

  private load(): Stored[] {
    try {
      return z.array(storedSchema).parse(this.world.disk.read(file) ?? []);
    } catch {
      this.world.log.warn(
        "the console's sessions on disk are unreadable: everybody signs in again",
      );
      return [];
    }
  }
}

function idOf(cookie: string): string {
  return digestOf(cookie).toString("hex");
}
