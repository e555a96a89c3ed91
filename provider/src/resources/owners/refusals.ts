/** The errors and warnings for a stack that meets a thing which it does not own. */
import type { Owner } from "@covey/agent/contract";
import { PluginError } from "../../plugin";
import type { Stack } from "./stack";
import type { Thing } from "./thing";

/** For a thing that no other stack is known to own: a person or an older provider may have made it. */
export function existsAlready(thing: Thing, own: Stack): PluginError {
  const { name, declared, access } = thing;
  const title = `${declared.noun} '${name}'`;
  return refusal(
    thing,
    `${title} already exists in cluster '${access.cluster}' but is not in this Terraform state. If another stack has deployed it, ${wayAround(thing)}. If this stack has, and the state was lost or 'covey restore' brought it back, run ${own.recoverCommand}. Otherwise import it with ${importOf(thing, own)}; or remove it with ${declared.undo(name)}.`,
  );
}

export function belongsToAnother(thing: Thing, owner: Owner, own: Stack): PluginError {
  // Only a stack of the same name may be this one. Any other would take foreign things by a recovery.
  const ifSame =
    owner.stack === own.stack
      ? `If that is this stack, and its state was lost or has moved, run ${own.recoverCommand}.`
      : `To move it to this stack instead, import it with ${importOf(thing, own)}. Then take it out of the other stack's state and program, as docs/guides/stacks.md describes.`;
  return refusal(
    thing,
    `${ownership(thing, owner, own)}, and a stack changes only what it owns. To deploy this stack, ${wayAround(thing)}. ${ifSame}`,
  );
}

export function takesFromAnother(source: Thing, owner: Owner, own: Stack): PluginError {
  const { declared, name, takesOver = "name" } = source;
  return new PluginError(
    `${declared.noun} '${name}' belongs to another stack`,
    `${ownership(source, owner, own)}, and renamedFrom would take its data from that stack. Remove renamedFrom (in HCL: ${takesOver}). To move the data on purpose, first deploy that stack without '${name}'.`,
    [takesOver],
  );
}

/** For a thing in the state that was removed, after which another stack has used its name. */
export function leftAlone(thing: Thing, owner: Owner, own: Stack): [string, string] {
  return [
    `${thing.declared.noun} '${thing.name}' belongs to another stack`,
    `${ownership(thing, owner, own)}. It leaves this stack's state, and nothing changes in the cluster.`,
  ];
}

function refusal({ declared, name, isSingle }: Thing, detail: string): PluginError {
  const summary = `${declared.noun} '${name}' exists already`;
  return new PluginError(summary, detail, isSingle ? [] : ["name"]);
}

function ownership({ declared, name, access }: Thing, owner: Owner, own: Stack): string {
  const which = owner.stack === own.stack ? "a stack with another state, also named" : "stack";
  return `${declared.noun} '${name}' in cluster '${access.cluster}' belongs to ${which} '${owner.stack}'`;
}

function wayAround({ kind, name, isSingle }: Thing): string {
  if (isSingle) return `leave '${name}' out of this program, because a cluster has only one`;
  const how = kind === "image" ? ', as in Image.build(FOLDER, { name: "NAME" })' : "";
  return `give this ${kind} another name${how}`;
}

function importOf({ name }: Thing, { terraform = "terraform" }: Stack): string {
  return `'COVEY_ACCESS_KEY=... ${terraform} import ADDRESS ${name}', where ADDRESS is this resource's address`;
}
