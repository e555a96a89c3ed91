/** Reads Terraform's plan as the things that it changes. */
import { printable } from "../table";
import type { Plan, ResourceChange, Values } from "../terraform/output";
import { type Difference, differencesOf, isMarked } from "./differences";

export type Action = "create" | "update" | "replace" | "delete" | "forget" | "import" | "move";

export interface Thing {
  readonly address: string;
  readonly type: string;
  /** Such as `service web`. A resource of another provider has its address. */
  readonly title: string;
  /** undefined: it is not Covey's, or is new while its cluster's key is not known. */
  readonly cluster: string | undefined;
  /** undefined: it stays as it is. */
  readonly action: Action | undefined;
  readonly before: Values | undefined;
  /** An attribute that is wholly or partly unknown has the value `unknown`. */
  readonly after: Values | undefined;
  readonly differences: readonly Difference[];
  /** The attributes that the refresh has found changed; `true`: it has found the resource gone. */
  readonly drift: ReadonlySet<unknown> | true;
  /** These say what else happens to it in the state, and why it is replaced. */
  readonly remarks: readonly string[];
}

export const unknown = Symbol("known only in the deploy");

export function thingsOf(plan: Plan): Thing[] {
  const drifted = new Map(plan.resource_drift?.map(({ address, change }) => [address, change]));
  const { resources } = plan.configuration?.root_module ?? {};
  const written = new Map(resources?.map(({ address, expressions }) => [address, expressions]));
  const managed = (plan.resource_changes ?? []).filter(({ mode }) => mode === "managed");
  const namesakes = Map.groupBy(managed, titleOf);
  const clusters = clustersByKey(managed);
  return managed.map((one) => {
    const { address, type, change } = one;
    const [title, action, found] = [titleOf(one), actionOf(one), drifted.get(address)];
    // The same name may be in two clusters. A resource that only gets a new address is no second one.
    const isShared = (namesakes.get(title)?.filter((other) => other.change.after).length ?? 0) > 1;
    return {
      address,
      type,
      title: isShared ? `${title} (${printable(address)})` : title,
      cluster: clusterInId(one) ?? clusters.get(change.after?.["cluster"]),
      action,
      before: change.before ?? undefined,
      after: change.after ? { ...change.after, ...unknownIn(change.after_unknown) } : undefined,
      differences: ownDifferences(one, action, written.get(address.replace(/\[.*\]$/, ""))),
      drift: found?.after === null || new Set(found && differencesOf(found).map(topOf)),
      remarks: remarksOn(one),
    };
  });
}

export function topOf({ path }: Difference): unknown {
  return path[0];
}

/** The values that will hold. For an unknown one, the present value is the best guess. */
export function likelyValues({ before, after }: Thing): Values {
  const known = Object.entries(after ?? {}).filter(([, value]) => value !== unknown);
  return { ...before, ...Object.fromEntries(known) };
}

/** The names of clusters by their keys. A new volume has no id yet, but has the key that others have. */
function clustersByKey(all: readonly ResourceChange[]): Map<unknown, string> {
  const named = all.flatMap((one) => {
    const [key, name] = [one.change.after?.["cluster"], clusterInId(one)];
    return typeof key === "string" && name !== undefined ? [[key, name] as const] : [];
  });
  return new Map(named);
}

function clusterInId({ type, change: { before, after } }: ResourceChange): string | undefined {
  const id = after?.["id"] ?? before?.["id"];
  return type.startsWith("covey_") && typeof id === "string" ? id.split("/")[0] : undefined;
}

function titleOf({ address, type, change }: ResourceChange): string {
  if (!type.startsWith("covey_")) return printable(address);
  const kind = type.slice("covey_".length).replaceAll("_", " ");
  const [values, marks] = change.after
    ? [change.after, change.after_sensitive]
    : [change.before, change.before_sensitive];
  const name = (marks as Values | undefined)?.["name"] === true ? undefined : values?.["name"];
  return typeof name === "string" ? printable(`${kind} ${name}`) : kind;
}

function actionOf({ change, previous_address: former }: ResourceChange): Action | undefined {
  const [first, second] = change.actions;
  if (second !== undefined) return "replace";
  if (first !== "no-op") return first as Action;
  if (change.importing) return "import";
  return former === undefined ? undefined : "move";
}

function remarksOn({ change, previous_address: former, ...one }: ResourceChange): string[] {
  const replacing = new Set(change.replace_paths?.map(([name]) => name));
  return [
    change.importing && "it exists already, and is imported",
    former !== undefined && `its address in the state was ${former}`,
    one.deposed !== undefined && "this is the old one, which a failed replacement has left",
    one.action_reason === "replace_because_tainted" &&
      "its last deploy has failed, or it was tainted",
    replacing.size > 0 && `a change of ${[...replacing].join(" and ")} needs a new one`,
  ].filter((remark) => typeof remark === "string");
}

/** Leaves out the values that a provider only computes anew, such as a version. */
function ownDifferences(
  { change }: ResourceChange,
  action: Action | undefined,
  written: Values | undefined,
): Difference[] {
  if (action !== "update" && action !== "replace") return [];
  return differencesOf(change).filter(
    (one) => !one.isUnknown || !written || Object.hasOwn(written, String(topOf(one))),
  );
}

function unknownIn(marks: unknown): Values {
  const names = Object.entries(marks ?? {}).filter(([, one]) => isMarked(one));
  return Object.fromEntries(names.map(([name]) => [name, unknown]));
}
