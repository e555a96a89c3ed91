import type { Field, Fields } from "../model/definition/field";
import { isOlder } from "../model/node/version-order";
import { jobFields } from "../model/job";
import { serviceFields } from "../model/service";
import { recordFields } from "../model/volume/record";

/**
 * The version that first knew each part of a stored value or of a task. While the cluster has an
 * older agent, values with such a part are refused. The parts of services and tasks come from their
 * definition (`since`); other parts are listed here. `since.test.ts` fails if a part is missing,
 * and prints the line to add.
 *
 * A part is named by its kind and the field's path, with `[]` for lists and `=` before a word:
 * `services.health.headers`, `services.constraints[].operator=AT_LEAST`. Parts of tasks are listed
 * under `services`, whoever launches the task. Version 0.1.0 knew all other parts.
 */
export const since: Readonly<Record<string, string | Dispensable>> = {
  ...definedSince("services", serviceFields),
  ...definedSince("jobs", jobFields),
  ...definedSince("volumes", recordFields),
};

function definedSince(path: string, fields: Fields): Record<string, string | Dispensable> {
  const parts = Object.entries(fields).flatMap(([name, field]) =>
    partsSince(`${path}.${name}`, field),
  );
  return Object.fromEntries(parts);
}

function partsSince(path: string, field: Field): [string, string | Dispensable][] {
  const { since: first, withoutIt: without } = field;
  const own = first !== undefined && (without === undefined ? first : { since: first, without });
  const inner =
    field.kind === "object"
      ? Object.entries(definedSince(path, field.fields))
      : field.kind === "list"
        ? partsSince(`${path}[]`, field.of)
        : [];
  return [
    ...(own === false ? [] : [[path, own] satisfies [string, string | Dispensable]]),
    ...inner,
  ];
}

/** A part that older agents may ignore. Nothing is refused because of it. */
interface Dispensable {
  readonly since: string;
  /** The harmless effect on a task there. */
  readonly without: string;
}

export interface NewerPart {
  readonly part: string;
  /** The version that first knew it. */
  readonly since: string;
}

/** The part of the value that needs the newest agents. undefined: 0.1.0 knew all of its parts. */
export function newestPart(
  kind: string,
  value: unknown,
  table: typeof since = since,
): NewerPart | undefined {
  let newest: NewerPart | undefined;
  if (Object.keys(table).length === 0) return newest;
  for (const part of partsOf(kind, value)) {
    const first = Object.hasOwn(table, part) ? table[part] : undefined;
    if (typeof first === "string" && (!newest || isOlder(newest.since, first)))
      newest = { part, since: first };
  }
  return newest;
}

function* partsOf(path: string, value: unknown): Iterable<string> {
  if (Array.isArray(value)) {
    for (const item of value) yield* partsOf(`${path}[]`, item);
  } else if (typeof value === "object" && value !== null) {
    for (const [name, item] of Object.entries(value)) {
      if (item === undefined) continue;
      yield `${path}.${name}`;
      yield* partsOf(`${path}.${name}`, item);
    }
  } else if (typeof value === "string") yield `${path}=${value}`;
}

/**
 * Why the value must wait, and which agents to upgrade first. undefined: all agents know the part.
 */
export function olderAgents(
  { part, since: first }: NewerPart,
  agents: Iterable<{ readonly name: string; readonly version: string }>,
): string | undefined {
  const older = [...agents].filter(({ version }) => isOlder(version, first));
  if (older.length === 0) return undefined;
  const named = older.map(({ name, version }) => `${name} (${version})`).sort();
  return `'${part}' needs agents of version ${first}, and older ones would not understand it: upgrade first the agents of ${named.join(", ")}`;
}
