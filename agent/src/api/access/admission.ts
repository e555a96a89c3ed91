/** Judges the definitions that callers store. Each function throws ControlError. */
import {
  type Declared,
  type Naming,
  type Reference,
  referencesOf,
  reservedBy,
  roleOfKind,
} from "../../model/access/declared";
import { changesFirewall, exitFromScope, exitOfVolume, exitToNode } from "../../model/access/exits";
import { fitsAny, hasDomain, isInScopes } from "../../model/access/scopes";
import { serviceBehind } from "../../model/leads-to";
import type { Limits, Principal } from "../../model/principal";
import type { RoleAmounts } from "../../model/sharing/role";
import { ownerVariable } from "../../model/volume/volume";
import { type Admission, ControlError } from "../../ports/control";
import type { Declarations } from "../../ports/control/operators";
import type { Access } from "./access";
import { isOwnRecipe } from "./own-recipe";
import { hostsOf } from "../../model/site";

export function admissionOf(access: Access, declarations: () => Declarations): Admission {
  return {
    definition: (declared, more = {}) => {
      const known = declarations();
      const { limits } = access;
      if (limits) refuseOtherScope(access, limits, declared);
      for (const principal of known.principals) refuseMisleadingName(principal, declared);
      if (access.whole) return;
      demandExit(access, declared, exitOf(declared, limits !== undefined && known));
      if (!limits) return;
      refuseOtherDomains(access, limits, declared);
      for (const reference of referencesOf({ ...declared.spec, ...more } satisfies Naming))
        refuseWithoutConsent(access, declared, reference, known);
      refuseBeyondQuota(access, limits, declared, known);
    },
    buildOnNode: (image, recipe) => {
      if (isOwnRecipe(recipe)) return;
      access.demand("escape", "images", `build image '${image}' on a node`, image);
    },
    commandIn: ({ kind, name }, env) => {
      if (access.whole) return;
      for (const declared of declarations().things()) {
        if (declared.kind === "volume" || declared.kind !== kind || declared.spec.name !== name)
          continue;
        const isHarmful =
          access.limits &&
          changesFirewall({ ...declared.spec, env: { ...declared.spec.env, ...env } });
        const exit =
          exitToNode(declared.spec) ?? (isHarmful && "variables that change the firewall");
        if (exit)
          access.demand(
            "escape",
            roleOfKind(kind),
            `run its own command in ${kind} '${name}' with ${exit}`,
            name,
          );
      }
    },
  };
}

/** The principal would get rights by the name of a thing that is not in its scopes. */
export function refuseMisleadingName(
  { name: who, limits }: Principal,
  { kind, spec }: Declared,
): void {
  if (!limits || !isInScopes(limits.scopes, roleOfKind(kind), spec.name)) return;
  // The jobs of a volume have no scope, and go with their volume.
  if (fitsAny(limits.scopes, spec.scope ?? "") || (kind === "job" && ownerVariable in spec.env))
    return;
  const where = spec.scope === undefined ? "in no scope" : `in scope '${spec.scope}'`;
  throw new ControlError(
    "conflict",
    `${kind} '${spec.name}' is ${where}, but by its name it would belong to principal '${who}', which has the scopes ${limits.scopes.join(", ")}: rename it, move it into such a scope, or give that principal other scopes`,
  );
}

function refuseOtherScope(access: Access, { scopes }: Limits, { kind, spec }: Declared): void {
  const { name, scope } = spec;
  if (scope !== undefined && fitsAny(scopes, scope) && name.startsWith(`${scope}-`)) return;
  throw forbidden(
    access,
    `store ${kind} '${name}' ${scope === undefined ? "without a scope" : `in scope '${scope}'`}`,
    `it is limited to the scopes ${scopes.join(", ")}, and a name begins with its scope. Add it by cluster.scope(NAME), or set 'scope' in HCL`,
  );
}

/** `known` false: the caller has all scopes. */
function exitOf({ kind, spec }: Declared, known: Declarations | false): string | undefined {
  if (kind === "volume") return exitOfVolume(spec);
  return exitToNode(spec) ?? (known ? exitFromScope(spec, known.hasNetwork()) : undefined);
}

function demandExit(access: Access, { kind, spec }: Declared, exit: string | undefined): void {
  if (exit === undefined) return;
  const isSystem = kind === "service" && spec.network === "host" && spec.volumes !== undefined;
  const hint = isSystem
    ? " (a PostgreSQL, MariaDB, Garage or Valkey with 'isolated: true' does without that)"
    : "";
  const what = `store ${kind} '${spec.name}' with ${exit}${hint}`;
  access.demand("escape", roleOfKind(kind), what, spec.name);
}

function refuseOtherDomains(access: Access, limits: Limits, { kind, spec }: Declared): void {
  const domains = kind === "service" ? hostsOf(spec) : [];
  const other = domains.find((domain) => !hasDomain(limits.domains, domain));
  if (other !== undefined)
    throw forbidden(
      access,
      `give service '${spec.name}' the domain ${other}`,
      `its domains are ${limits.domains.join(", ") || "none"}. Choose one of those, or let an operator add it with 'covey principals set --domains'`,
    );
}

/** A thing that does not exist gets the same answer, so that the refusal reveals nothing. */
function refuseWithoutConsent(
  access: Access,
  { kind, spec }: Declared,
  reference: Reference,
  known: Declarations,
): void {
  const { prop, kind: other, name } = reference;
  if (isInScopes(access.limits?.scopes ?? [], roleOfKind(other), name)) return;
  // A rename would take the data from its owner.
  const isShareable = other !== "image" && prop !== "renamedFrom";
  if (isShareable && fitsAny(consentOf(reference, known), spec.scope ?? "")) return;
  throw forbidden(
    access,
    `name ${other} '${name}' in '${prop}' of ${kind} '${spec.name}'`,
    `that is outside its scopes. Use one of its own${isShareable ? `, or let the owner give that ${other} sharedWith: ["${spec.scope ?? ""}"]` : ""}`,
  );
}

function consentOf({ kind, name }: Reference, known: Declarations): readonly string[] {
  const byName = new Map(
    [...known.things()].flatMap((one) => (one.kind === kind ? [[one.spec.name, one.spec]] : [])),
  );
  const whole = kind === "service" ? serviceBehind(name, (one) => byName.has(one)) : name;
  return byName.get(whole ?? "")?.sharedWith ?? [];
}

/** A change that takes no more is allowed, so a principal above a lowered quota can still deploy. */
function refuseBeyondQuota(
  access: Access,
  { scopes, quota }: Limits,
  wanted: Declared,
  known: Declarations,
): void {
  const own = [...known.things()].filter(({ kind, spec }) =>
    isInScopes(scopes, roleOfKind(kind), spec.name),
  );
  const others = own.filter(
    (one) => one.kind !== wanted.kind || one.spec.name !== wanted.spec.name,
  );
  for (const [resource, most] of Object.entries(quota) as [keyof RoleAmounts, number][]) {
    const sumOf = (all: readonly Declared[]): number =>
      Number(
        all.reduce((sum, one) => sum + (reservedBy(one, known.nodes)[resource] ?? 0), 0).toFixed(3),
      );
    const after = sumOf([...others, wanted]);
    if (after > most && after > sumOf(own))
      throw forbidden(
        access,
        `store ${wanted.kind} '${wanted.spec.name}'`,
        `its scopes would then reserve ${resource}=${after}, and its quota is ${resource}=${most}. Ask for less, remove something, or let an operator raise it with 'covey principals set --quota'`,
      );
  }
}

function forbidden({ principal = "" }: Access, what: string, why: string): ControlError {
  return new ControlError("forbidden", `principal '${principal}' may not ${what}: ${why}`);
}
