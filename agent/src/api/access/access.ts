/**
 * The caller's identity and rights. This folder knows nothing of tokens or HTTP: the API
 * authenticates a caller and asks here.
 */
import type { Principal, Right } from "../../model/principal";
import { everyRole, mayFor, mayIn, rolesWith } from "../../model/principal";
import { rolesOfChange, type ReservationChange } from "../../model/sharing/reservations";
import { ControlError } from "../../ports/control";

/** The principals that an agent knows, so that it can judge callers by itself. */
export interface KnownPrincipals {
  named(name: string): Principal | undefined;
  /** `digest`: SHA-256 of a token, in hexadecimal. */
  withToken(digest: string): Principal | undefined;
  withCertificate(digest: string): Principal | undefined;
}

export interface Access {
  /**
   * The principal that the caller's frameworks run as. undefined: the caller used the cluster's
   * token without a name.
   */
  readonly principal: string | undefined;
  /** The principal's `commandImage`. */
  readonly commandImage: string | undefined;
  /** The caller may do everything in every role. */
  readonly whole: boolean;
  readonly rights: Principal["rights"];
  readonly limits: Principal["limits"];
  /** `thing`: a name or a task's id. Without it, a principal with scopes may do nothing. */
  may(right: Right, role: string, thing?: string): boolean;
  /** As `may`, for a list whose items are then judged one by one. */
  maySome(right: Right, role: string): boolean;
  /** Throws ControlError `forbidden`. `what` completes the sentence "may not ...". */
  demand(right: Right, role: string, what: string, thing?: string): void;
}

/** The right that changes to nodes, voters and principals need. */
export const operating = { right: "operate", role: everyRole } as const;

/** `role` undefined: the thing belongs to no role, as a machine does, and everybody may see it. */
export function maySee(access: Access, role: string | undefined, thing?: string): boolean {
  return role === undefined || access.may("read", role, thing);
}

/** Changes when the caller may see more or less. */
export function markOfRights({ rights, limits }: Access): string {
  return JSON.stringify([rights, limits?.scopes]);
}

/** Throws ControlError `forbidden` if the caller lacks the right in one of the affected roles. */
export function demandReserving(access: Access, change: ReservationChange): void {
  for (const role of rolesOfChange(change))
    access.demand("reserve", role, `change what is reserved for role '${role}'`);
}

/** Access with the cluster's own token. Its holder may act as any principal. */
export function wholeAccess(principal?: string): Access {
  return {
    principal,
    commandImage: undefined,
    whole: true,
    rights: { operate: [everyRole] },
    limits: undefined,
    may: () => true,
    maySome: () => true,
    demand: () => undefined,
  };
}

/** Looks the principal up at each question, so that a revoked right ends at once. */
export function principalAccess(name: string, known: KnownPrincipals): Access {
  const now = (): Pick<Principal, "rights" | "limits"> => known.named(name) ?? { rights: {} };
  return {
    principal: name,
    get commandImage() {
      return known.named(name)?.commandImage;
    },
    whole: false,
    get rights() {
      return now().rights;
    },
    get limits() {
      return now().limits;
    },
    may: (right, role, thing) => mayFor(now(), right, role, thing),
    maySome: (right, role) => mayIn(now(), right, role),
    demand: (right, role, what, thing) => {
      const principal = now();
      if (mayFor(principal, right, role, thing)) return;
      const has = rolesWith(principal, right).join(", ") || "no role";
      const why = mayIn(principal, right, role)
        ? `it is limited to the scopes ${principal.limits?.scopes.join(", ") ?? ""}. Use another key, or let an operator change them with 'covey principals set --scopes'`
        : `it needs the right '${right}' in ${wordsOf(role)}, and has it in ${has}. An operator grants it with 'covey principals set' or covey_framework`;
      throw new ControlError("forbidden", `principal '${name}' may not ${what}: ${why}`);
    },
  };
}

function wordsOf(role: string): string {
  return role === everyRole ? `'${everyRole}', which is all roles` : `role '${role}'`;
}
