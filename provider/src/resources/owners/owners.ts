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
import { isUnknown } from "../../plugin";
import type { DeferrableContext, PluginError, Resource, ResourceContext } from "../../plugin";
import { isSameCluster, persist, withCluster } from "../cluster-client";
import { declaredId, declareWithinMs } from "../declared";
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
type Definition = Resource<ProviderData>["definition"];
type Model = Readonly<Record<string, unknown>>;

interface Claimant {
  readonly thing: Thing;
  readonly claims: readonly Claim[];
  readonly model: Model;
}

const ownerKey = "owner";

export class Owners {
  /** @param isRecovery `covey recover-state` runs Terraform, so a reading is an import */
  constructor(
    private readonly stack: Stack,
    private readonly addressOf: AddressOf,
    private readonly isRecovery = false,
  ) {}

  watching(resource: Resource<ProviderData>): Resource<ProviderData> {
    const { definition } = resource;
    const type = thingTypes[definition.type];
    if (!type) return resource;
    const changed = { ...this.#readings(definition, type), ...this.#writes(definition, type) };
    return { definition: { ...definition, ...changed } };
  }

  #readings(definition: Definition, type: ThingType): Partial<Definition> {
    return {
      read: async (given, state) => {
        const [context, thing] = [given as Context, thingOf(type, state)];
        const [found, other] = await Promise.all([
          definition.read(given, state),
          this.#otherOwner(context, thing),
        ]);
        if (!found || !other) return found;
        if (this.isRecovery) context.private.set(ownerKey, other.id);
        else context.diagnostics.warn(...leftAlone(thing, other, this.stack));
        return this.isRecovery ? found : undefined;
      },
      import: async (given, id) => {
        const context = given as Context;
        const found = await definition.import?.(given, id);
        if (found)
          context.private.set(ownerKey, (await ownerOf(context, thingOf(type, found)))?.id);
        return found;
      },
      modifyPlan: async (context, request) => {
        const { planned } = request;
        const isKnown = !isUnknown(planned["name"]) && !isUnknown(planned["cluster"]);
        refuseSecondClaim(context as Context, type, planned);
        if (isKnown && !this.isRecovery)
          await this.#refuseInPlan(context as DeferrableContext<ProviderData>, type, request);
        return (await definition.modifyPlan?.(context, request)) ?? planned;
      },
    };
  }

  #writes(definition: Definition, type: ThingType): Partial<Definition> {
    return {
      create: async (context, plan) => {
        await this.#refuseTakeOver(context as Context, takenOver(type, plan, undefined));
        await this.#refuseDomains(context as Context, type, plan);
        await this.#refuseUses(context as Context, thingOf(type, plan), plan);
        await this.#claim(context as Context, thingOf(type, plan), plan);
        return definition.create(context, plan);
      },
      update: async (given, plan, state) => {
        const [context, thing] = [given as Context, thingOf(type, plan)];
        await this.#refuseTakeOver(context, takenOver(type, plan, state));
        await this.#refuseDomains(context, type, plan, state);
        await this.#refuseUses(context, thing, plan);
        if (isSameCluster(thingOf(type, state).cluster, thing.cluster)) {
          // The plan may be older than the other stack's create, or may have had no refresh.
          const owner = await ownerOf(context, thing);
          if (owner && !this.#isOwn(context, owner))
            throw belongsToAnother(thing, owner, this.stack);
          if (owner && owner.stack !== this.stack.stack) await this.#inherit(context, thing);
        } else await this.#claim(context, thing, plan);
        return (await definition.update?.(given, plan, state)) ?? plan;
      },
      delete: async (given, state) => {
        const [context, thing] = [given as Context, thingOf(type, state)];
        const owner = await ownerOf(context, thing);
        if (owner && !this.#isOwn(context, owner)) {
          context.diagnostics.warn(...leftAlone(thing, owner, this.stack));
          return;
        }
        await definition.delete(given, state);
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
  async #claim(context: Context, thing: Thing, plan: Model): Promise<void> {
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
    { prior, planned }: { readonly prior: Model | undefined; readonly planned: Model },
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

  async #refuseUses(context: Context, thing: Thing, plan: Model): Promise<void> {
    if (referencesIn(plan).length === 0) return;
    const ask = askPatiently(context, thing, declareWithinMs, "saved");
    const notAllowed = await ask((client) => this.#foreignUse(context, plan, client));
    if (notAllowed) throw notAllowed;
  }

  /** The refusal for the first thing that the resource names and that another stack has not shared. */
  async #foreignUse(
    context: Context,
    model: Model,
    client: CoveyClient,
    call?: CallOptions,
  ): Promise<PluginError | undefined> {
    const cluster = String(model["cluster"]);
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
    model: Model,
    prior?: Model,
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
