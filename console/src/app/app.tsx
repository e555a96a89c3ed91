import type { VNode } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { followCluster, live } from "../live/cluster";
import { session, signedOutBecause } from "../live/session";
import { currentPath } from "../route/router";
import { messageOf } from "../text/words";
import { Notices } from "../ui/notices";
import { Callout } from "../ui/page";
import { Banners } from "./banners";
import { Header } from "./header";
import { SignInPage } from "./sign-in";
import { viewAt } from "./views";

export function App(): VNode | null {
  if (session.value) return <Console />;
  const reason = signedOutBecause.value;
  return reason === undefined ? null : <SignInPage reason={reason} />;
}

function Console(): VNode {
  useEffect(followCluster, []);
  const path = currentPath.value;
  const main = useRef<HTMLElement>(null);
  const firstPath = useRef<string | undefined>(path);
  useEffect(() => {
    // A page that loads leaves the focus alone. After a link, screen readers must find the new view.
    if (path === firstPath.current) return;
    firstPath.current = undefined;
    if (!main.current?.contains(document.activeElement))
      main.current?.focus({ preventScroll: true });
  }, [path]);
  return (
    <>
      <a class="skip" href="#main">
        Skip to the content
      </a>
      <Header />
      <main id="main" ref={main} tabIndex={-1} data-ready={live.nodes.isKnown || undefined}>
        <Banners />
        <View path={path} />
        <Notices />
      </main>
    </>
  );
}

/** A fault in one view leaves the others usable. */
function View({ path }: { readonly path: string }): VNode {
  const [fault, reset] = useErrorBoundary((error) => reportError(error)) as [unknown, () => void];
  useEffect(reset, [path]);
  if (fault === undefined) return viewAt(path);
  return (
    <Callout tone="bad" title="This view has a fault. The cluster is not affected.">
      <p>Load the page again, or report this: {messageOf(fault)}</p>
    </Callout>
  );
}
