import type { VNode } from "preact";
import { live } from "../live/cluster";
import { links } from "../route/links";
import { queryValue } from "../route/router";
import { Choice } from "./filter";

/** The scope to which the reader has limited the page. '' stands for the whole cluster. */
export function chosenScope(): string {
  return queryValue("scope");
}

export function isInChosenScope({ scope }: { readonly scope?: string | undefined }): boolean {
  return chosenScope() === "" || scope === chosenScope();
}

export function knownScopes(): string[] {
  const { services, jobs, volumes } = live;
  const all = [...services.list.value, ...jobs.list.value, ...volumes.list.value];
  return [...new Set(all.flatMap(({ spec }) => spec.scope ?? []))].sort();
}

/** A scope that is gone stays in the list while it is chosen, so that the reader can leave it. */
export function ScopeChoice(): VNode | null {
  const scopes = [...new Set([...knownScopes(), chosenScope()])].filter((one) => one !== "");
  if (scopes.length === 0) return null;
  const options = scopes.map((one) => [one, one] as const);
  return <Choice label="Scope" parameter="scope" options={[["", "All scopes"], ...options]} />;
}

interface ScopeFactProps {
  readonly scope: string | undefined;
  readonly list: string;
}

/** Under a thing's title: its scope, as a link to the list of its like there. */
export function ScopeFact({ scope, list }: ScopeFactProps): VNode | null {
  if (scope === undefined) return null;
  return (
    <span>
      scope <a href={links.scoped(list, scope)}>{scope}</a>
    </span>
  );
}
