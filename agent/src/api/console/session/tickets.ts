import { randomBytes } from "node:crypto";
import type { TicketView } from "../../../contract/console";
import type { Clock } from "../../../ports/clock";
import { digestOf } from "../../http/credentials";

export const ticketLimits = {
  /** Long enough to read the browser's warning about the certificate. */
  validForMs: 120_000,
  /** A further one replaces the oldest of the same token. */
  ofOneToken: 16,
} as const;

interface Issued {
  readonly token: string;
  /** Monotonic. */
  readonly untilMs: number;
}

/** Stand-ins for a token, which may appear in a URL because each works once and not for long. */
export class Tickets {
  /** By digest, the oldest first. */
  private readonly issued = new Map<string, Issued>();

  constructor(private readonly clock: Clock) {}

  issue(token: string): TicketView {
    const own = [...this.issued].filter(([, one]) => one.token === token);
    for (const [id] of own.slice(0, -(ticketLimits.ofOneToken - 1))) this.issued.delete(id);
    const ticket = randomBytes(24).toString("base64url");
    const id = idOf(ticket);
    const { validForMs } = ticketLimits;
    this.issued.set(id, { token, untilMs: this.clock.nowMs() + validForMs });
    this.clock.after(validForMs, () => this.issued.delete(id));
    return { ticket, validForMs };
  }

  /** The token behind a ticket, once. undefined: it is unknown, used or too old. */
  redeem(ticket: string): string | undefined {
    const id = idOf(ticket);
    const found = this.issued.get(id);
    this.issued.delete(id);
    return found && this.clock.nowMs() < found.untilMs ? found.token : undefined;
  }
}

function idOf(ticket: string): string {
  return digestOf(ticket).toString("hex");
}
