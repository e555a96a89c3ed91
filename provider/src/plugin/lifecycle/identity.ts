/**
 * Resource identity (protocol 6.9, Terraform 1.12): the few attributes that distinguish a real
 * object from all others. The framework computes it from the state, so the two always agree.
 */
import { PluginError } from "../diagnostics/plugin-error";
import { parseExact } from "../codec/json";
import type { ElementType, KnownOf } from "../schema/attribute";
import type { Model, Schema } from "../schema/schema";
import { same } from "../values/same-value";
import type { Type } from "../values/type";
import { isRecord, type Value } from "../values/value";
import { conform } from "./conform";
import type { DeferrableContext, OperationContext } from "./context";
import { toModel } from "./model";
import { guarded, operationContext, type Scope } from "./scope";

export interface IdentityAttribute<K = unknown> {
  /** A string, number, bool, or a list of these. */
  readonly type: ElementType<K>;
  /** An import may omit it, and the provider then finds it. */
  readonly optionalForImport?: true;
  /** Markdown. */
  readonly description?: string;
}

export type IdentityAttributes = Readonly<Record<string, IdentityAttribute>>;

export type IdentityModel<I extends IdentityAttributes> = {
  readonly [N in keyof I]: KnownOf<I[N]["type"]>;
};

type ImportIdentity<I extends IdentityAttributes> = {
  readonly [N in keyof I]:
    KnownOf<I[N]["type"]> | (I[N]["optionalForImport"] extends true ? null : never);
};

export interface IdentityDefinition<
  S extends Schema = Schema,
  I extends IdentityAttributes = IdentityAttributes,
  D = unknown,
> {
  /** Raise it when stored identities need `upgrade`. Default 0. */
  readonly version?: number;
  readonly attributes: I;
  /** Computes the identity, which must stay the same for the whole life of the resource. */
  of(state: Model<S>): IdentityModel<I>;
  /** Imports by identity, as the resource's `import` does by id. */
  import?(
    context: DeferrableContext<D>,
    identity: ImportIdentity<I>,
  ): Promise<Partial<Model<S>> | undefined>;
  /** Converts the parsed JSON of an identity from an older version to the current one. */
  upgrade?(
    context: OperationContext,
    identity: Readonly<Record<string, unknown>>,
    fromVersion: number,
  ): Promise<IdentityModel<I>> | IdentityModel<I>;
}

export function identityType({ attributes }: IdentityDefinition): Type {
  const entries = Object.entries(attributes).map(([name, { type }]) => [name, type.type] as const);
  return { kind: "object", attributes: Object.fromEntries(entries) };
}

/** The values that an operation needs to compute and check a resource's identity. */
export interface Identified {
  readonly definition: IdentityDefinition;
  /** The type of the resource's state. */
  readonly stateType: Type;
  /** Null: no identity is known yet. */
  readonly prior: Value;
}

/**
 * Returns the identity of a state. If it cannot be computed or differs from the prior identity,
 * reports an error and returns the prior one.
 */
export async function identityOf(
  identified: Identified,
  state: Value,
  scope: Scope,
): Promise<Value> {
  const { prior } = identified;
  if (state === null || scope.diagnostics.hasErrors) return prior;
  const found = await guarded(scope, "Computing the identity of the resource", () =>
    compute(identified, state),
  );
  if (found === undefined) return prior;
  if (prior !== null && !same(prior, found)) {
    scope.diagnostics.error(
      "Provider bug: identity changed",
      "The provider has computed another identity for this resource than before, but an identity must never change. Please report this.",
    );
    return prior;
  }
  return found;
}

/**
 * Returns the identity of a state that may be incomplete, as after an import. Returns null if a
 * part of the identity is missing.
 */
export function identityIfComplete(identified: Identified, state: Value): Value {
  try {
    const found = compute(identified, state);
    return isRecord(found) && !Object.values(found).includes(null) ? found : null;
  } catch {
    return null;
  }
}

/**
 * Converts a stored identity to the current version. Returns undefined if it is already current, or
 * after reporting an error.
 */
export async function upgradeIdentity(
  definition: IdentityDefinition,
  stored: { readonly json: Uint8Array; readonly version: number },
  scope: Scope,
): Promise<Value | undefined> {
  const current = definition.version ?? 0;
  if (stored.version === current) return undefined;
  return guarded(scope, "Upgrading the identity", async () => {
    if (stored.version > current || definition.upgrade === undefined) {
      throw new PluginError(
        "Identity of another version",
        `The state has this resource's identity in version ${stored.version}, but this provider reads only version ${current}${definition.upgrade === undefined ? "" : " and older ones"}. Use a newer provider, or the one that wrote the state.`,
      );
    }
    const old = parseExact(Buffer.from(stored.json).toString("utf8"));
    if (!isRecord(old)) throw new Error("the identity in the state is not a JSON object");
    const context = operationContext(scope);
    const upgraded = await definition.upgrade(context, old, stored.version);
    return conform(identityType(definition), upgraded);
  });
}

function compute({ definition, stateType }: Identified, state: Value): Value {
  const model = toModel(stateType, state) as Readonly<Record<string, never>>;
  return conform(identityType(definition), definition.of(model));
}
