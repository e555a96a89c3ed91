import * as z from "zod";
import { linkDescriptor } from "../../src/api/grpc/descriptor";
import type { Messages } from "../../src/api/grpc/message-declaration";
import { principalSchema, roleSchema, serviceSchema } from "../../src/contract/index";
import type { Field } from "../../src/model/definition/field";
import { object } from "../../src/model/definition/field";
import { jobFields } from "../../src/model/job";
import { StoredState } from "../../src/model/stored/state";
import { recordFields } from "../../src/model/volume/record";

/** The elements of zod's JSON schemas. */
interface Shape {
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly items?: Shape;
  readonly anyOf?: readonly Shape[];
  readonly oneOf?: readonly Shape[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
}

/**
 * All parts that today's agents know, in the notation of `contract/since.ts`. `stored`: values of
 * every kind by place.
 */
export function knownParts(stored: Readonly<Record<string, unknown>>): string[] {
  const schemas = { services: serviceSchema, roles: roleSchema, principals: principalSchema };
  const asked = Object.entries(schemas).flatMap(([kind, schema]) => {
    const shape = z.toJSONSchema(schema, { io: "input", unrepresentable: "any" });
    return [...partsOfShape(kind, shape as Shape)];
  });
  const parts = new Set([
    ...asked,
    ...partsOnWire("services", "TaskSpec"),
    ...partsOfField("jobs", object({ fields: jobFields })),
    ...partsOfField("volumes", object({ fields: recordFields })),
    ...partsRead(stored),
  ]);
  return [...parts].sort();
}

function* partsOfField(path: string, field: Field): Iterable<string> {
  if (field.kind === "choice") yield* field.words.map((word) => `${path}=${word}`);
  if (field.kind === "list") yield* partsOfField(`${path}[]`, field.of);
  if (field.kind !== "object") return;
  for (const [name, inner] of Object.entries(field.fields)) {
    yield `${path}.${name}`;
    yield* partsOfField(`${path}.${name}`, inner);
  }
}

function* partsOfShape(path: string, shape: Shape): Iterable<string> {
  for (const [name, inner] of Object.entries(shape.properties ?? {})) {
    yield `${path}.${name}`;
    yield* partsOfShape(`${path}.${name}`, inner);
  }
  if (shape.items) yield* partsOfShape(`${path}[]`, shape.items);
  for (const one of [...(shape.anyOf ?? []), ...(shape.oneOf ?? [])])
    yield* partsOfShape(path, one);
  for (const word of [...(shape.enum ?? []), shape.const])
    if (typeof word === "string") yield `${path}=${word}`;
}

/** The parts that a task of an external framework may contain. */
function* partsOnWire(path: string, type: string): Iterable<string> {
  const { fields = {} } = (messages[type] ?? {}) as {
    readonly fields?: Readonly<Record<string, { readonly type: string; readonly rule?: string }>>;
  };
  for (const [name, field] of Object.entries(fields)) {
    yield `${path}.${name}`;
    const list = field.rule === "repeated" ? "[]" : "";
    if (field.type !== "Pair") yield* partsOnWire(`${path}.${name}${list}`, field.type);
  }
}

function nestedIn(holder: unknown, name: string): unknown {
  return (holder as { readonly nested: Readonly<Record<string, unknown>> }).nested[name];
}

const messages = (
  nestedIn(nestedIn(nestedIn(linkDescriptor, "covey"), "link"), "v1") as {
    readonly nested: Messages;
  }
).nested;

/** Fields that the readers look for and that the values lack, because they are optional. */
function partsRead(stored: Readonly<Record<string, unknown>>): ReadonlySet<string> {
  const missed = new Set<string>();
  const state = new StoredState();
  for (const [place, value] of Object.entries(stored)) {
    const [kind = ""] = place.split("/");
    const why = state.takeValue(place, watched(kind, value, missed), "");
    if (why !== undefined) throw new Error(`${place}: ${why}`);
  }
  return missed;
}

function watched(path: string, value: unknown, missed: Set<string>): unknown {
  if (typeof value !== "object" || value === null) return value;
  const isList = Array.isArray(value);
  const look = (name: PropertyKey): void => {
    const isField = typeof name === "string" && !isList && !(name in value);
    if (isField) missed.add(`${path}.${name}`);
  };
  return new Proxy(value, {
    get: (target, name) => {
      look(name);
      const found: unknown = Reflect.get(target, name);
      if (typeof found === "function") return found;
      return watched(isList ? `${path}[]` : `${path}.${String(name)}`, found, missed);
    },
    getOwnPropertyDescriptor: (target, name) => {
      look(name);
      return Reflect.getOwnPropertyDescriptor(target, name);
    },
  });
}
