import type { ComponentChildren, VNode } from "preact";
import { Empty, type Link, Page, Pending } from "./page";

interface AbsentProps {
  /** `service` */
  readonly kind: string;
  readonly name: string;
  readonly list: Link;
  /** false: the list has not arrived yet. */
  readonly isKnown: boolean;
  /** Its problems, which may say where it went. */
  readonly children?: ComponentChildren;
}

/** The page of something that a link names, but the cluster does not have. */
export function Absent({ kind, name, list, isKnown, children }: AbsentProps): VNode {
  return (
    <Page title={name} trail={[list]}>
      {children}
      {isKnown ? (
        <Empty title={`There is no ${kind} '${name}'`}>
          <p>
            It may have been removed, or your rights do not show it. See{" "}
            <a href={list.href}>{list.label}</a>.
          </p>
        </Empty>
      ) : (
        <Pending />
      )}
    </Page>
  );
}
