/** Marathon's tree of groups, as a list of apps. */
import * as z from "zod";
import { absoluteId, type AppDefinition, invalid, InvalidDefinition, readApp } from "./definition";
import { isBlank, isObject, type Json, pathText, withoutNulls } from "./json";
import { isWithin, parentOf, resolveId } from "./names";

export interface GroupDefinition {
  readonly id: string;
  /** Absolute ids of apps or groups. */
  readonly dependencies: readonly string[];
  /** The keys that it was posted with. */
  readonly given: readonly string[];
  /** The keys that Covey does not know. */
  readonly unknown: readonly string[];
}

export interface Tree {
  readonly apps: { readonly posted: unknown; readonly app: AppDefinition }[];
  readonly groups: GroupDefinition[];
  /** The ids of pods, which Covey cannot run. */
  readonly pods: string[];
}

interface FlatApp {
  readonly posted: unknown;
  readonly app: AppDefinition;
  /** The apps of the document that this one waits for, by its own or its groups' dependencies. */
  readonly after: readonly string[];
  /** The dependencies that name nothing in the document. */
  readonly missing: readonly string[];
}

const items = z.array(z.unknown()).default([]);
const groupSchema = z.object({
  id: z.string().default(""),
  apps: items,
  groups: items,
  pods: items,
  dependencies: z.array(z.string()).default([]),
  version: z.unknown().optional(),
});
const deepest = 32;

/**
 * Reads an app, a group, a pod, a list of them, or an answer of Marathon's API. Each app comes after
 * those that it waits for. Throws InvalidDefinition.
 */
export function flatten(json: unknown): Omit<Tree, "apps"> & { readonly apps: FlatApp[] } {
  const tree: Tree = { apps: [], groups: [], pods: [] };
  const whole = isObject(json) && isObject(json["app"]) ? json["app"] : json;
  for (const item of Array.isArray(whole) ? whole : [whole])
    if (isObject(item) && "containers" in item) tree.pods.push(podId(item));
    else if (isGroup(item)) addGroup(tree, item, "/", 0);
    else addApp(tree, item, "/");
  settle(tree);
  const ids = tree.apps.map(({ app }) => app.id);
  const apps = tree.apps.map(({ posted, app }) => {
    const wanted = dependenciesOf(app, tree.groups);
    const missing = wanted.filter((one) => !ids.some((id) => isWithin(id, one)));
    return { posted, app, after: appsNamed(wanted, ids), missing };
  });
  return { ...tree, apps: inOrder(apps, ({ app, after }) => [app.id, after]) };
}

/** Reads one group, whose relative id lies below `parentId`. Throws InvalidDefinition. */
export function readGroup(json: unknown, parentId: string): Tree {
  const tree: Tree = { apps: [], groups: [], pods: [] };
  addGroup(tree, json, parentId, 0);
  settle(tree);
  return tree;
}

function isGroup(item: unknown): item is Json {
  return isObject(item) && ["apps", "groups", "pods"].some((key) => key in item);
}

function podId(pod: unknown): string {
  return isObject(pod) && typeof pod["id"] === "string" ? pod["id"] : "(without an id)";
}

function addGroup(tree: Tree, json: unknown, parentId: string, depth: number): void {
  if (depth > deepest) throw invalid("groups", `groups are nested at most ${deepest} deep`);
  const result = groupSchema.safeParse(withoutNulls(json));
  if (!result.success) {
    const [issue] = result.error.issues;
    throw invalid(pathText(issue?.path ?? []), `in a group below ${parentId}: ${issue?.message}`);
  }
  const group = result.data;
  const id = absoluteId(group.id, parentId, "id");
  if (!isWithin(id, parentId)) throw invalid("id", `group '${id}' must be in '${parentId}'`);
  const unknown = Object.entries(json as Json).flatMap(([key, value]) =>
    Object.hasOwn(groupSchema.shape, key) || isBlank(value) ? [] : [key],
  );
  // Marathon resolves them from the group itself, so `../db` is its sibling. `db` can only mean that too.
  const dependencies = group.dependencies.map((one) =>
    absoluteId(one, one.startsWith("..") ? id : parentOf(id), "dependencies"),
  );
  tree.groups.push({ id, dependencies, given: Object.keys(json as Json), unknown });
  tree.pods.push(...group.pods.map(podId));
  for (const app of group.apps) addApp(tree, app, id);
  for (const inner of group.groups) addGroup(tree, inner, id, depth + 1);
}

function addApp(tree: Tree, posted: unknown, groupId: string): void {
  try {
    const app = readApp(posted, groupId);
    if (!isWithin(parentOf(app.id), groupId))
      throw invalid("id", `it must be in its group '${groupId}'`);
    tree.apps.push({ posted, app });
  } catch (error) {
    if (!(error instanceof InvalidDefinition) || !isObject(posted)) throw error;
    throw ofApp(podId(posted), error);
  }
}

/** Says which of several apps is meant. */
export function ofApp(id: string, { details }: InvalidDefinition): InvalidDefinition {
  return new InvalidDefinition(
    details.map(({ path, errors }) => ({ path, errors: errors.map((one) => `app ${id}: ${one}`) })),
  );
}

function settle({ apps }: Tree): void {
  const ids = new Set<string>();
  for (const { app } of apps) {
    if (ids.has(app.id)) throw invalid("id", `'${app.id}' is defined twice: remove one`);
    ids.add(app.id);
  }
  for (const [index, one] of apps.entries()) apps[index] = withSiblings(one, ids);
}

/**
 * Marathon's manual writes `../db` for an app of the same group, while its code looks in the group
 * above. The document shows which of the two is meant.
 */
function withSiblings(entry: Tree["apps"][number], ids: ReadonlySet<string>): typeof entry {
  const { posted, app } = entry;
  const written = isObject(posted) ? posted["dependencies"] : undefined;
  if (!Array.isArray(written)) return entry;
  const exists = (wanted: string): boolean => [...ids].some((id) => isWithin(id, wanted));
  const dependencies = app.dependencies.map((resolved, index) => {
    const text = String(written[index]);
    const sibling = text.startsWith("../") ? resolveId(text, app.id) : undefined;
    return sibling !== undefined && !exists(resolved) && exists(sibling) ? sibling : resolved;
  });
  return { posted, app: { ...app, dependencies, posted: { ...app.posted, dependencies } } };
}

/** An app also waits for the dependencies of each group that it lies in. */
export function dependenciesOf(
  app: Pick<AppDefinition, "id" | "dependencies">,
  groups: readonly Pick<GroupDefinition, "id" | "dependencies">[],
): string[] {
  const inherited = groups.flatMap(({ id, dependencies }) =>
    dependencies.length > 0 && isWithin(app.id, id) ? dependencies : [],
  );
  return [...new Set([...app.dependencies, ...inherited])];
}

/** A dependency on a group stands for all of its apps. */
export function appsNamed(dependencies: readonly string[], ids: readonly string[]): string[] {
  if (dependencies.length === 0) return [];
  return ids.filter((id) => dependencies.some((one) => isWithin(id, one)));
}

/** Puts each item after those that it waits for. Throws InvalidDefinition for a cycle. */
export function inOrder<T>(
  all: readonly T[],
  edgesOf: (item: T) => readonly [id: string, after: readonly string[]],
): T[] {
  const byId = new Map(all.map((item) => [edgesOf(item)[0], item]));
  const sorted = new Set<T>();
  const path = new Set<string>();
  const visit = (id: string): void => {
    const item = byId.get(id);
    if (item === undefined || sorted.has(item)) return;
    if (path.has(id)) {
      const cycle = [...path, id].slice([...path].indexOf(id)).join(" -> ");
      throw invalid("dependencies", `they form a cycle, ${cycle}: remove one of them`);
    }
    path.add(id);
    for (const before of edgesOf(item)[1]) visit(before);
    path.delete(id);
    sorted.add(item);
  };
  for (const id of byId.keys()) visit(id);
  return [...sorted];
}
