import type { Principal } from "../../model/principal";
import { ControlError } from "../../ports/control";
import type { Declarations, PrincipalsControl } from "../../ports/control/operators";
import type { Term } from "../term/term";

/** Each principal takes memory in every agent and a key in the store. */
const principalsLimit = 5000;

/**
 * Changes to principals go straight to the store. The kernel does not know them: the API checks
 * rights before it calls the kernel.
 */
export function principalsControl(term: () => Term): PrincipalsControl {
  return {
    principals: () => {
      const { writer } = term();
      const reason = writer.unread();
      if (reason) throw reason;
      return Object.values(writer.desired.principals ?? {});
    },
    declarations: () => declarationsOf(term()),
    putPrincipal: async (principal) => {
      const { writer } = term();
      await writer.settled();
      refuseShared(principal, Object.values(writer.desired.principals ?? {}));
      await writer.commit([{ kind: "put-principal", principal }]);
      return principal;
    },
    deletePrincipal: async (name) => {
      const { writer } = term();
      await writer.settled();
      const known = Object.keys(writer.desired.principals ?? {}).sort();
      if (!known.includes(name))
        throw new ControlError(
          "not-found",
          `there is no principal '${name}'; the principals are: ${known.join(", ") || "none"}`,
        );
      await writer.commit([{ kind: "delete-principal", name }]);
    },
  };
}

function declarationsOf({ writer: { desired }, frameworks, kernel }: Term): Declarations {
  return {
    principals: Object.values(desired.principals ?? {}),
    nodes: Object.keys(desired.nodes).length,
    things: () => [...frameworks.values()].flatMap((one) => one.declared?.() ?? []),
    hasNetwork: () => {
      const known = [...kernel.nodes().values()].flatMap(({ info }) => info ?? []);
      return known.length === 0 || known.some(({ isolation }) => isolation !== undefined);
    },
  };
}

/** A token identifies its principal, so two principals cannot share one. */
function refuseShared(principal: Principal, known: readonly Principal[]): void {
  const others = known.filter(({ name }) => name !== principal.name);
  if (others.length >= principalsLimit)
    throw new ControlError(
      "conflict",
      `there are already ${others.length} principals, the most allowed: remove one that is not needed`,
    );
  for (const kind of ["tokens", "certificates"] as const) {
    const other = others.find((one) =>
      one[kind].some((digest) => principal[kind].includes(digest)),
    );
    if (other)
      throw new ControlError(
        "conflict",
        `principal '${principal.name}' has one of the ${kind} of principal '${other.name}': each principal needs its own`,
      );
  }
}
