import type { ComponentChildren, VNode } from "preact";
import { Filter, filterText } from "./filter";
import { Empty, Page, Pending } from "./page";
import { chosenScope, knownScopes, ScopeChoice } from "./scope-choice";

interface ListPageProps {
  readonly title: string;
  /** The role in which the reader needs `read`. Default: the title in lower case. */
  readonly role?: string;
  readonly maySee: boolean;
  readonly collection: { readonly isKnown: boolean; readonly size: number };
  /** Whether its items may belong to scopes. */
  readonly hasScopes?: boolean;
  /** How many items pass the filter. */
  readonly matches: number;
  /** TypeScript that would add the first item. */
  readonly firstLines: string;
  readonly children: ComponentChildren;
}

/** A list with a filter. If the list is empty, the page tells why. */
export function ListPage(props: ListPageProps): VNode {
  const { title, collection, hasScopes, matches, children } = props;
  const filter = collection.size > 0 && (
    <>
      {hasScopes && <ScopeChoice />}
      <Filter label={`Filter ${title.toLowerCase()}`} />
    </>
  );
  return (
    <Page title={title} actions={filter}>
      {matches > 0 ? children : <WhyEmpty {...props} />}
    </Page>
  );
}

function WhyEmpty({ title, role, maySee, collection, firstLines }: ListPageProps): VNode {
  const plural = title.toLowerCase();
  if (!maySee)
    return (
      <Empty title={`You may not see ${plural}`}>
        <p>
          That needs the right <code>read</code> in the role <code>{role ?? plural}</code>.
        </p>
      </Empty>
    );
  if (!collection.isKnown) return <Pending />;
  if (collection.size > 0) return <NoMatch plural={plural} />;
  return (
    <Empty title={`No ${plural} yet`}>
      <p>
        Add this to your program, and run <code>covey deploy</code>.
      </p>
      <pre>{firstLines}</pre>
    </Empty>
  );
}

function NoMatch({ plural }: { readonly plural: string }): VNode {
  const [scope, known] = [chosenScope(), knownScopes()];
  if (scope !== "" && !known.includes(scope))
    return (
      <Empty title={`There is no scope '${scope}'`}>
        <p>
          {known.length === 0 ? "The cluster has none." : `The scopes are ${known.join(", ")}.`}
        </p>
      </Empty>
    );
  const where = scope === "" ? "" : ` in scope '${scope}'`;
  const match = filterText() === "" ? "" : ` match '${filterText()}'`;
  return <Empty title={`No ${plural}${where}${match}`} />;
}
