import type { ComponentChildren, VNode } from "preact";
import { useEffect, useId } from "preact/hooks";
import { session } from "../live/session";
import { currentPath } from "../route/router";
import { Badge } from "./badge";
import { Icon } from "./icon";
import type { Standing, Tone } from "./tone";

export interface Link {
  readonly label: string;
  readonly href: string;
}

interface PageProps {
  readonly title: string;
  /** The pages above this one. */
  readonly trail?: readonly Link[];
  readonly standing?: Standing | undefined;
  /** Short facts under the title. */
  readonly facts?: ComponentChildren;
  readonly actions?: ComponentChildren;
  readonly tabs?: readonly Link[];
  readonly children?: ComponentChildren;
}

export function Page(props: PageProps): VNode {
  const { title, trail = [], standing, facts, actions, tabs, children } = props;
  const cluster = session.value?.cluster ?? "";
  useEffect(() => {
    document.title = `${title} · ${cluster} · Covey`;
  }, [title, cluster]);
  return (
    <>
      <div class="page-head">
        <div class="page-title">
          {trail.length > 0 && (
            <nav class="trail" aria-label="Pages above">
              {trail.map(({ label, href }) => (
                <a href={href}>{label}</a>
              ))}
            </nav>
          )}
          <h1>{title}</h1>
          {standing && <Badge {...standing} />}
        </div>
        <div class="actions">{actions}</div>
        {facts && <p class="facts">{facts}</p>}
      </div>
      {tabs && <Tabs tabs={tabs} />}
      {children}
    </>
  );
}

function Tabs({ tabs }: { readonly tabs: readonly Link[] }): VNode {
  return (
    <nav class="tabs" aria-label="Parts of this page">
      {tabs.map(({ label, href }) => (
        <a href={href} aria-current={href === currentPath.value ? "page" : undefined}>
          {label}
        </a>
      ))}
    </nav>
  );
}

interface SectionProps {
  readonly title: string;
  /** Beside the title: a note or controls. */
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Section({ title, aside, children }: SectionProps): VNode {
  const id = useId();
  return (
    <section aria-labelledby={id}>
      <div class="section-head">
        <h2 id={id}>{title}</h2>
        {aside && <div class="section-aside">{aside}</div>}
      </div>
      {children}
    </section>
  );
}

interface CalloutProps {
  readonly tone: Tone;
  readonly title: string;
  readonly actions?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** The answer that a page gives first. */
export function Callout({ tone, title, actions, children }: CalloutProps): VNode {
  return (
    <div class={`callout ${tone}`}>
      <Icon name={tone} />
      <div class="callout-text">
        <p class="callout-title">{title}</p>
        {children}
      </div>
      <div class="actions">{actions}</div>
    </div>
  );
}

interface EmptyProps {
  readonly title: string;
  readonly children?: ComponentChildren;
}

export function Empty({ title, children }: EmptyProps): VNode {
  return (
    <div class="card empty">
      <p class="empty-title">{title}</p>
      {children}
    </div>
  );
}

/** Stands where an answer will be. With `problem`, it says why there is none. */
export function Pending({ problem }: { readonly problem?: string | undefined }): VNode {
  return (
    <p class="pending" aria-busy={problem === undefined}>
      {problem ?? "Loading…"}
    </p>
  );
}
