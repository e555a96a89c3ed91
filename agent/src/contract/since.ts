import type { Field, Fields } from "../model/definition/field";
import { isOlder } from "../model/node/version-order";
import { jobFields } from "../model/job";
import { notifyFields } from "../model/notify";
import { serviceFields, serviceInputFields } from "../model/service";
import { recordFields } from "../model/volume/record";

/**
 * The version that first knew each part of a stored value or of a task. While the cluster has an
 * older agent, values with such a part are refused. The parts of services and tasks come from their
 * definition (`since`); other parts are listed here. `since.test.ts` fails if a part is missing,
 * and prints the line to add.
 *
 * A part is named by its kind and the field's path, with `[]` for lists and `=` before a word:
 * `services.health.headers`, `services.constraints[].operator=AT_LEAST`. `>8` is a list or map
 * with more than eight entries. Parts of tasks are listed
 * under `services`, whoever launches the task. `leastVersion` knows all other parts.
 */
export const since: Readonly<Record<string, string | Dispensable>> = {
  ...definedSince("services", serviceInputFields),
  ...definedSince("services", serviceFields),
  ...definedSince("alerts", notifyFields),
  ...definedSince("jobs", jobFields),
  ...definedSince("volumes", recordFields),
  "principals.limits": "0.6.0",
  "principals.rights.escape": {
    since: "0.6.0",
    without: "that agent lets every principal with `launch` leave its containers",
  },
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

/** The table as a tree, so that a task is not walked where the table has no entry. */
interface Branch {
  part?: NewerPart;
  /** Older agents refuse more entries. */
  larger?: { readonly than: number; readonly part: NewerPart };
  /** By `.FIELD`, `[]` or `=WORD`. */
  readonly steps: Map<string, Branch>;
  /** The `.FIELD` steps once more, by the field's name. */
  readonly fields: Map<string, Branch>;
}

const trees = new WeakMap<typeof since, Branch>();

function treeOf(table: typeof since): Branch {
  const root: Branch = { steps: new Map(), fields: new Map() };
  for (const [part, first] of Object.entries(table)) {
    if (typeof first !== "string") continue;
    const [path = "", most] = part.split(">");
    const steps = path.match(/=.*|\[\]|\.?[^.[=]+/g) ?? [];
    const branch = steps.reduce(branchAt, root);
    if (most === undefined) branch.part = { part, since: first };
    else branch.larger = { than: Number(most), part: { part, since: first } };
  }
  trees.set(table, root);
  return root;
}

function branchAt(parent: Branch, step: string): Branch {
  const known = parent.steps.get(step);
  if (known) return known;
  const branch: Branch = { steps: new Map(), fields: new Map() };
  parent.steps.set(step, branch);
  if (step.startsWith(".")) parent.fields.set(step.slice(1), branch);
  return branch;
}

/** The part of the value that needs the newest agents. undefined: `leastVersion` knows all its parts. */
export function newestPart(
  kind: string,
  value: unknown,
  table: typeof since = since,
): NewerPart | undefined {
  return newestIn((trees.get(table) ?? treeOf(table)).steps.get(kind), value);
}

function newestIn(branch: Branch | undefined, value: unknown): NewerPart | undefined {
  if (!branch || value === undefined) return undefined;
  let newest = partAt(branch, value);
  if (Array.isArray(value)) {
    const items = branch.steps.get("[]");
    for (const item of value) newest = newer(newest, newestIn(items, item));
  } else if (isRecord(value)) {
    // By the value's fields, because a task has few of those that the table lists.
    for (const name in value)
      newest = newer(newest, newestIn(branch.fields.get(name), value[name]));
  } else if (typeof value === "string") newest = newer(newest, branch.steps.get(`=${value}`)?.part);
  return newest;
}

function partAt({ part, larger }: Branch, value: unknown): NewerPart | undefined {
  return larger && Object.keys(value ?? {}).length > larger.than ? larger.part : part;
}

function newer(one: NewerPart | undefined, other: NewerPart | undefined): NewerPart | undefined {
  return other && (!one || isOlder(one.since, other.since)) ? other : one;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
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
