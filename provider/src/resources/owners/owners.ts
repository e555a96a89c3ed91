/**
 * Keeps a stack from changing, adopting or destroying what another stack has created.
 *
 * Before a create, the stack enters itself in the cluster as the owner. So after a killed deploy it
 * knows its own things, although its state lacks them. The resource's private state keeps the owner's
 * id, because the stack's own id changes when its state moves, and an import keeps the former owner
 * until the first change.
 */
import { isDeepStrictEqual } from "node:util";
import { type CallOptions, type Claim, clashes, type Owner } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import type { DeferrableContext, PluginError, ResourceContext } from "../../plugin";
import { isSameCluster, persist, withCluster } from "../cluster-client";
import { declaredId, declareWithinMs } from "../declared";
import { type Guard, isPlaced, type ThingModel, type ThingOperations } from "../guard";
import { askBriefly } from "../plan/ask-briefly";
import { ignoreRefusal, ownersIn } from "../plan/lists";
import { told } from "../problems";
import type { ProviderData } from "../provider-data";
import type { AddressOf } from "../replacements/refusals";
import { deadlineIn } from "../waiting";
import { askedName, consents, grantorsOf, notShared, referencesIn, useOf } from "./consent";
import { neighboursOf, newClaims, pathNotShared, refuseSecondClaim, takenDomain } from "./domains";
import { belongsToAnother, existsAlready, leftAlone, takesFromAnother } from "./refusals";
import type { Stack } from "./stack";
import { takenOver, type Thing, thingOf, type ThingType, thingTypes } from "./thing";

type Context = ResourceContext<ProviderData>;

interface Claimant {
  readonly thing: Thing;
  readonly claims: readonly Claim[];
  readonly model: ThingModel;
}

const ownerKey = "owner";

export class Owners implements Guard {
  /** @param isRecovery `covey recover-state` runs Terraform, so a reading is an import */
  constructor(
    private readonly stack: Stack,
    private readonly addressOf: AddressOf,
    private readonly isRecovery = false,
  ) {}

  thing(inner: ThingOperations): Partial<ThingOperations> {
    const type = thingTypes[inner.type];
    return type ? { ...this.#readings(inner, type), ...this.#writes(inner, type) } : {};
  }

  #readings(inner: ThingOperations, type: ThingType): Partial<ThingOperations> {
    return {
      read: async (context, state) => {
        const thing = thingOf(type, state);
        const [found, other] = await Promise.all([
          inner.read(context, state),
          this.#otherOwner(context, thing),
        ]);
        if (!found || !other) return found;
        if (this.isRecovery) context.private.set(ownerKey, other.id);
        else context.diagnostics.warn(...leftAlone(thing, other, this.stack));
        return this.isRecovery ? found : undefined;
      },
      import: async (context, id) => {
        const found = await inner.import(context, id);
        if (found && isPlaced(found))
          context.private.set(ownerKey, (await ownerOf(context, thingOf(type, found)))?.id);
        return found;
      },
      modifyPlan: async (context, request) => {
        const { planned, prior } = request;
        refuseSecondClaim(context, type, planned);
        if (isPlaced(planned) && !this.isRecovery)
          await this.#refuseInPlan(context, type, { planned, prior });
        return inner.modifyPlan(context, request);
      },
    };
  }

  #writes(inner: ThingOperations, type: ThingType): Partial<ThingOperations> {
    return {
      create: async (context, plan) => {
        const thing = thingOf(type, plan);
        await this.#refuseTakeOver(context, takenOver(type, plan, undefined));
        await this.#refuseDomains(context, type, plan);
        await this.#refuseUses(context, thing, plan);
        await this.#claim(context, thing, plan);
        return inner.create(context, plan);
      },
      update: async (context, plan, state) => {
        const thing = thingOf(type, plan);
        await this.#refuseTakeOver(context, takenOver(type, plan, state));
        await this.#refuseDomains(context, type, plan, state);
        await this.#refuseUses(context, thing, plan);
        if (isSameCluster(state.cluster, thing.cluster)) {
          // The plan may be older than the other stack's create, or may have had no refresh.
          const owner = await ownerOf(context, thing);
          if (owner && !this.#isOwn(context, owner))
            throw belongsToAnother(thing, owner, this.stack);
          if (owner && owner.stack !== this.stack.stack) await this.#inherit(context, thing);
        } else await this.#claim(context, thing, plan);
        return inner.update(context, plan, state);
      },
      delete: async (context, state) => {
        const thing = thingOf(type, state);
        const owner = await ownerOf(context, thing);
        if (owner && !this.#isOwn(context, owner)) {
          context.diagnostics.warn(...leftAlone(thing, owner, this.stack));
          return;
        }
        await inner.delete(context, state);
        if (!owner) return;
        // A record that stays does no harm, because the next create replaces it.
        await withCluster(thing.access, (client) =>
          client.deleteOwner(thing.kind, thing.name),
        ).catch(() => undefined);
      },
    };
  }

  /**
   * Makes this stack the owner of a name that is free, or that an interrupted deploy has used.
   * @throws PluginError if the cluster has something else of this name
   */
  async #claim(context: Context, thing: Thing, plan: ThingModel): Promise<void> {
    const { kind, name, declared, createMs } = thing;
    const { created } = context.providerData.plan.in(thing.cluster);
    const isSecond = created.has(thing.key);
    created.add(thing.key);
    const ms = createMs?.(plan["timeouts"] as never) ?? declareWithinMs;
    const ask = askPatiently(context, thing, ms, "created");
    const { id, stack } = this.stack;
    if ((await ask((client) => declared.find(client, name))) === undefined)
      await ask((client) => client.putOwner(kind, name, { id, stack }).catch(ignoreRefusal));
    else {
      const owner = (await ask((client) => client.owners().catch(ignoreRefusal)))?.[thing.key];
      if (owner && owner.id !== id) throw belongsToAnother(thing, owner, this.stack);
      // Two resources of one stack may have the same name.
      if (!owner || isSecond || (await this.#isInState(thing)))
        throw existsAlready(thing, this.stack);
    }
    context.private.set(ownerKey, id);
  }

  /** An import has only read the thing. The first change takes it from its former stack. */
  async #inherit(context: Context, thing: Thing): Promise<void> {
    const { id, stack } = this.stack;
    const ask = askPatiently(context, thing, declareWithinMs, "taken over");
    const isStored = await ask((client) =>
      client.putOwner(thing.kind, thing.name, { id, stack }).then(() => true, ignoreRefusal),
    );
    if (isStored) context.private.set(ownerKey, id);
  }

  /** The apply would refuse too, but only after it has changed other things. */
  async #refuseInPlan(
    context: DeferrableContext<ProviderData>,
    type: ThingType,
    { prior, planned }: { readonly prior: ThingModel | undefined; readonly planned: ThingModel },
  ): Promise<void> {
    const foreignOwnerOf = (thing: Thing) =>
      askBriefly(context, thing.cluster, (client, call) =>
        this.#foreignOwner(context, thing, client, call),
      );
    const [thing, source] = [thingOf(type, planned), takenOver(type, planned, prior)];
    const owner = prior ? undefined : await foreignOwnerOf(thing);
    if (owner) throw belongsToAnother(thing, owner, this.stack);
    const ofSource = source && (await foreignOwnerOf(source));
    if (ofSource) throw takesFromAnother(source, ofSource, this.stack);
    // A destroy begins with an ordinary plan, which must pass after a consent is withdrawn.
    const notAllowed =
      referencesIn(planned).length > 0 &&
      !isDeepStrictEqual(planned, prior) &&
      (await askBriefly(context, thing.cluster, (client, call) =>
        this.#foreignUse(context, planned, client, call),
      ));
    if (notAllowed) throw notAllowed;
    const claims = newClaims(type, planned, prior);
    if (claims.length === 0) return;
    const taken = await askBriefly(context, thing.cluster, (client, call) =>
      this.#foreignClaim(context, { thing, claims, model: planned }, client, call),
    );
    if (taken) throw taken;
  }

  async #refuseUses(context: Context, thing: Thing, plan: ThingModel): Promise<void> {
    if (referencesIn(plan).length === 0) return;
    const ask = askPatiently(context, thing, declareWithinMs, "saved");
    const notAllowed = await ask((client) => this.#foreignUse(context, plan, client));
    if (notAllowed) throw notAllowed;
  }

  /** The refusal for the first thing that the resource names and that another stack has not shared. */
  async #foreignUse(
    context: Context,
    model: ThingModel,
    client: CoveyClient,
    call?: CallOptions,
  ): Promise<PluginError | undefined> {
    const { cluster } = model;
    const owners = await ownersIn(context, cluster, client, call);
    for (const use of referencesIn(model).flatMap((one) => useOf(one, cluster, owners) ?? [])) {
      const owner = await this.#foreignOwner(context, use.thing, client, call);
      if (!owner) continue;
      const found = await Promise.all(
        grantorsOf(use).map((one) => one.declared.find(client, one.name)),
      );
      if (!found.some((view) => consents(view, model, this.stack)))
        return notShared(use, owner, model, this.stack);
    }
    return undefined;
  }

  async #refuseDomains(
    context: Context,
    type: ThingType,
    model: ThingModel,
    prior?: ThingModel,
  ): Promise<void> {
    const [thing, claims] = [thingOf(type, model), newClaims(type, model, prior)];
    if (claims.length === 0) return;
    const ask = askPatiently(context, thing, declareWithinMs, "saved");
    // The answer that this apply has kept may be older than another stack's deploy.
    context.providerData.plan.in(thing.cluster).owners = undefined;
    const taken = await ask((client) =>
      this.#foreignClaim(context, { thing, claims, model }, client),
    );
    if (taken) throw taken;
  }

  /** The refusal for the first domain that another stack has, or whose paths it has not shared. */
  async #foreignClaim(
    context: Context,
    { thing, claims, model }: Claimant,
    client: CoveyClient,
    call?: CallOptions,
  ): Promise<PluginError | undefined> {
    const all = (await client.domains(call).catch(ignoreRefusal)) ?? [];
    for (const { claim, other } of neighboursOf(claims, all)) {
      const holder = thingOf(thing, { cluster: thing.cluster, name: other.service });
      const owner = (await ownersIn(context, thing.cluster, client, call))[holder.key];
      if ((owner && this.#isOwn(context, owner)) || (await this.#isInState(holder))) continue;
      if (clashes(claim, other)) return takenDomain(thing, { ...other, owner }, this.stack);
      const view = await holder.declared.find(client, holder.name);
      if (view !== undefined && !consents(view, model, this.stack))
        return pathNotShared(claim, other, askedName(model, this.stack));
    }
    return undefined;
  }

  async #refuseTakeOver(context: Context, source: Thing | undefined): Promise<void> {
    if (!source) return;
    const ask = askPatiently(context, source, declareWithinMs, "taken over");
    const owner = await ask((client) => this.#foreignOwner(context, source, client));
    if (owner) throw takesFromAnother(source, owner, this.stack);
  }

  /** The other stack that still declares the thing. */
  async #foreignOwner(
    context: Context,
    thing: Thing,
    client: CoveyClient,
    call?: CallOptions,
  ): Promise<Owner | undefined> {
    const owner = (await ownersIn(context, thing.cluster, client, call))[thing.key];
    if (!owner || this.#isOwn(context, owner)) return undefined;
    if ((await thing.declared.find(client, thing.name)) === undefined) return undefined;
    // Terraform plans a replacement like a creation, without the private state.
    return (await this.#isInState(thing)) ? undefined : owner;
  }

  async #isInState({ kind, name, access }: Thing): Promise<boolean> {
    const types = Object.keys(thingTypes).filter((type) => thingTypes[type]?.kind === kind);
    const addresses = types.map((type) => this.addressOf(type, declaredId(access, name)));
    return (await Promise.all(addresses)).some((one) => one !== undefined);
  }

  async #otherOwner(context: Context, thing: Thing): Promise<Owner | undefined> {
    const owner = await ownerOf(context, thing);
    return owner && !this.#isOwn(context, owner) ? owner : undefined;
  }

  #isOwn(context: Context, { id }: Owner): boolean {
    return id === this.stack.id || id === context.private.get(ownerKey);
  }
}

/**
 * Returns a function that repeats a request until it is answered. All its requests share the time.
 * @param done completes "it could not be ..."
 */
function askPatiently(
  { signal }: Context,
  { access, declared, name }: Thing,
  withinMs: number,
  done: string,
) {
  const deadline = deadlineIn(withinMs, signal);
  return <T>(request: (client: CoveyClient) => Promise<T>): Promise<T> =>
    withCluster(access, (client) =>
      told(`${declared.noun} '${name}' could not be ${done}`, () =>
        persist(deadline, () => request(client)),
      ),
    );
}

/** undefined: it has none, or the cluster does not answer, which the operation itself reports. */
function ownerOf(context: Context, thing: Thing): Promise<Owner | undefined> {
  return withCluster(thing.access, (client) => ownersIn(context, thing.cluster, client)).then(
    (owners) => owners[thing.key],
    () => undefined,
  );
}
