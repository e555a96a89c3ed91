/** A stack names another stack's thing only if that thing's `sharedWith` allows it. */
import {
  fitsAny,
  type Naming,
  type OwnersView,
  type Owner,
  type Reference,
  referencesOf,
  serviceBehind,
} from "@covey/agent/contract";
import { isUnknown, PluginError } from "../../plugin";
import type { ThingModel } from "../guard";
import type { Stack } from "./stack";
import { type Thing, thingOf, thingTypes } from "./thing";

/** A planned resource names a thing. */
export interface Use {
  readonly prop: string;
  readonly thing: Thing;
}

/** The things that the resource names, as far as their names are known. */
export function referencesIn(model: ThingModel): Reference[] {
  // A rename has a refusal of its own, which no consent lifts.
  return referencesOf(knownFields(model) as Naming).filter(({ prop }) => prop !== "renamedFrom");
}

/** undefined: the reference leads to nothing that has an owner. */
export function useOf(
  { prop, kind, name }: Reference,
  cluster: string,
  owners: OwnersView,
): Use | undefined {
  const isOwned = (one: string): boolean => Object.hasOwn(owners, `${kind}/${one}`);
  const whole = kind === "service" ? serviceBehind(name, isOwned) : name;
  const type = thingTypes[`covey_${kind}`];
  if (!type || whole === undefined || !isOwned(whole)) return undefined;
  return { prop, thing: thingOf(type, { cluster, name: whole }) };
}

/** The things whose consent counts. A system shares its backups by its service, so that nobody may mount its data. */
export function grantorsOf({ prop, thing }: Use): Thing[] {
  const system = ["restoreFrom", "refreshFrom"].includes(prop)
    ? thingTypes["covey_service"]
    : undefined;
  return system ? [thing, thingOf(system, { ...thing })] : [thing];
}

/** @param found a view of the cluster's API */
export function consents(found: unknown, client: ThingModel, { stack }: Stack): boolean {
  const { sharedWith = [] } =
    (found as { spec?: { sharedWith?: string[] } } | undefined)?.spec ?? {};
  return [client["scope"], stack].some(
    (one) => typeof one === "string" && fitsAny(sharedWith, one),
  );
}

/** The name that an owner must write in `sharedWith`. */
export function askedName({ scope }: ThingModel, { stack }: Stack): string {
  return typeof scope === "string" ? scope : stack;
}

export function notShared(
  { prop, thing }: Use,
  owner: Owner,
  client: ThingModel,
  own: Stack,
): PluginError {
  const { declared, name, kind } = thing;
  const asked = askedName(client, own);
  const wayOut =
    kind === "image"
      ? "Build the image in this stack. The cluster stores equal layers once."
      : `Name a ${kind} of this stack. Or let the owner add this line to that ${kind} or to its system, and deploy that stack first:\n\n  sharedWith: [${JSON.stringify(asked)}],`;
  return new PluginError(
    `${declared.noun} '${name}' belongs to another stack`,
    `'${String(client.name)}' names it in ${prop}, but it belongs to stack '${owner.stack}', which has not shared it with '${asked}'. ${wayOut}`,
  );
}

/** The model in the API's spelling, without what is null or unknown. */
function knownFields(value: unknown): unknown {
  if (isUnknown(value) || value === null) return undefined;
  if (Array.isArray(value)) return value.map(knownFields).filter((one) => one !== undefined);
  if (typeof value !== "object") return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name.replaceAll(/_(.)/g, (_all, letter: string) => letter.toUpperCase()),
      knownFields(inner),
    ]),
  );
}
