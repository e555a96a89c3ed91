import type { RoleView } from "../../contract/index";
import type { RoleChange, RoleTerms } from "../../model/sharing/role";
import { roleProblem } from "../../model/sharing/role";
import { places } from "../../model/stored/places";
import { ControlError } from "../../ports/control";
import { quotaProblem } from "./quota-check";
import type { Term } from "../term/term";
import { refuseAdding } from "../term/unread-values";

/** The store writes at most 62 values in one transaction. */
const mostAtOnce = 50;

/** An old copy must not answer that a role has no settings, because the caller would believe it. */
export function readRoles(term: Term): RoleView[] {
  const reason = term.writer.unread();
  if (reason) throw reason;
  return term.kernel.roles();
}

export function readRole(term: Term, name: string): RoleView {
  const view = readRoles(term).find((one) => one.name === name);
  if (view) return view;
  throw new ControlError("not-found", `there is no role '${name}'; 'covey roles' lists them`);
}

/** Accepts any quota and weight: what the cluster cannot fulfil today it may fulfil tomorrow. */
export async function putRole(term: Term, role: RoleTerms): Promise<RoleView> {
  const { name } = role;
  refuseWrong(role);
  await term.writer.settled();
  await term.writer.commit([{ kind: "put-role", role }]);
  const view = term.kernel.roles().find((one) => one.name === name && one.stated);
  if (!view)
    throw new ControlError(
      "recovering",
      `role '${name}' is stored, but the master does not apply it yet: ask again in a few seconds`,
    );
  return view;
}

export async function changeRoles(
  term: Term,
  changes: readonly RoleChange[],
  { force }: { readonly force: boolean },
): Promise<void> {
  if (changes.length > mostAtOnce)
    throw new ControlError(
      "invalid",
      `${changes.length} roles in one request: at most ${mostAtOnce} can be changed at once`,
    );
  await term.writer.settled();
  const known = new Map(Object.entries(term.writer.desired.roles ?? {}));
  const changed = new Map<string, RoleTerms>();
  for (const change of changes) {
    const { name } = change;
    refuseAdding(term.writer.desired, places.role(name));
    const before = changed.get(name) ?? known.get(name) ?? plainRole(name);
    changed.set(name, { ...before, ...change });
  }
  const roles = [...changed.values()];
  for (const role of roles) refuseWrong(role);
  if (!force && changes.some(hasQuota)) {
    if (term.kernel.recovering) throw unknownUse();
    const others = [...known.values()].filter(({ name }) => !changed.has(name));
    const problem = quotaProblem(term.kernel, roles, others);
    if (problem !== undefined)
      throw new ControlError("invalid", `${problem}: use 'force' to set it anyway`);
  }
  await term.writer.commit(roles.map((role) => ({ kind: "put-role", role })));
}

function plainRole(name: string): RoleTerms {
  return { name, weight: 1, guarantee: {}, limit: {} };
}

function hasQuota({ guarantee = {}, limit = {} }: RoleChange): boolean {
  return Object.keys(guarantee).length + Object.keys(limit).length > 0;
}

function unknownUse(): ControlError {
  return new ControlError(
    "recovering",
    "the master has just changed and does not know what roles hold until its agents have returned: ask again in a few seconds, or use 'force'",
  );
}

function refuseWrong({ name, guarantee, limit }: RoleTerms): void {
  const problem = roleProblem(name);
  if (problem !== undefined) throw new ControlError("invalid", `role '${name}': ${problem}`);
  for (const [kind, most] of Object.entries(limit)) {
    const least = guarantee[kind as keyof typeof guarantee] ?? 0;
    if (least > (most as number))
      throw new ControlError(
        "invalid",
        `role '${name}': guarantee.${kind} ${least} is above its limit ${most as number}`,
      );
  }
}

export async function deleteRole(term: Term, name: string): Promise<void> {
  await term.writer.settled();
  const known = Object.keys(term.writer.desired.roles ?? {});
  if (!known.includes(name)) {
    const names = known.sort().join(", ") || "none";
    throw new ControlError(
      "not-found",
      `role '${name}' has no settings; the roles with settings are: ${names}`,
    );
  }
  await term.writer.commit([{ kind: "delete-role", name }]);
}
