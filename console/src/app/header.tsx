import type { VNode } from "preact";
import { consolePaths } from "../contract";
import { cluster, streamProblem } from "../live/cluster";
import { session, signOut } from "../live/session";
import { areas, links, scopedAreas } from "../route/links";
import { currentPath } from "../route/router";
import { formatClock } from "../text/times";
import { messageOf } from "../text/words";
import { Status } from "../ui/badge";
import { Icon } from "../ui/icon";
import { notify } from "../ui/notices";
import { chosenScope } from "../ui/scope-choice";
import { chooseTheme, theme, themes } from "../ui/theme";
import { Search } from "../views/search/search";

export function Header(): VNode {
  return (
    <header class="top">
      <a class="brand" href={links.overview}>
        <Logo />
        {session.value?.cluster}
      </a>
      <nav aria-label="Views">
        {areas.map(({ label, href }) => (
          <a
            href={scopedAreas.includes(href) ? links.scoped(href, chosenScope()) : href}
            aria-current={isInside(href) ? "page" : undefined}
          >
            {label}
          </a>
        ))}
      </nav>
      <Search />
      <Connection />
      <Account />
    </header>
  );
}

export function Logo(): VNode {
  return <img src={`${consolePaths.page}/favicon.svg`} alt="Covey" width={24} height={24} />;
}

function isInside(href: string): boolean {
  const path = currentPath.value.replace(/\/$/, "");
  return path === href || (href !== links.overview && path.startsWith(`${href}/`));
}

function Connection(): VNode {
  if (streamProblem.value !== undefined) return <Status tone="bad" label="Offline" />;
  if (!cluster.value) return <Status tone="idle" label="Connecting" />;
  if (cluster.value.problem !== undefined) return <Status tone="warn" label="Waiting" />;
  return <Status tone="good" label="Live" />;
}

function Account(): VNode | null {
  if (!session.value) return null;
  const { principal, node, expiresMs } = session.value;
  const name = principal ?? "Cluster token";
  const leave = (): void => {
    signOut().catch((error: unknown) => notify("bad", messageOf(error)));
  };
  return (
    <>
      <button class="account-button" popovertarget="account" aria-label={`Account: ${name}`}>
        <Icon name="person" />
        <span>{name}</span>
      </button>
      <div id="account" class="account" popover="auto">
        <p>
          <strong>{name}</strong>
        </p>
        <p class="quiet">
          Signed in at {node} until {formatClock(expiresMs)}.
        </p>
        <div class="segments" role="group" aria-label="Colours">
          {themes.map((one) => (
            <button aria-pressed={theme.value === one} onClick={() => chooseTheme(one)}>
              {one}
            </button>
          ))}
        </div>
        <button onClick={leave}>Sign out</button>
      </div>
    </>
  );
}
