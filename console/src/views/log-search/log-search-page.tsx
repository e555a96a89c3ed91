import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { LogPage } from "../../contract";
import { get, v1 } from "../../live/api";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { may } from "../../live/session";
import { links, type LogSearchFields } from "../../route/links";
import { navigate, queryValue, replaceAddress } from "../../route/router";
import { messageOf } from "../../text/words";
import { Empty, Page, Pending } from "../../ui/page";
import { ownTimeZone } from "../../ui/typed-times";
import { SearchForm } from "./form";
import { pinned, questionOf } from "./query";
import { Results, SearchProblem } from "./results";
import { LogSearch, noFindings } from "./search";

export function LogSearchPage(): VNode {
  return (
    <Page
      title="Logs"
      facts={
        <>
          <span>The last week's output of services and jobs, also of those that have ended</span>
          <span>times in {ownTimeZone()}</span>
        </>
      }
    >
      {may("services") || may("jobs") ? (
        <Search />
      ) : (
        <Empty title="You may read neither services nor jobs" />
      )}
    </Page>
  );
}

function Search(): VNode {
  const typed = {
    grep: queryValue("grep"),
    name: queryValue("name"),
    scope: queryValue("scope"),
    since: queryValue("since"),
    until: queryValue("until"),
    context: queryValue("context"),
    ignoreCase: queryValue("ignoreCase"),
  };
  const fields = useMemo(() => pinnedIfRight(typed), [links.logs(typed)]);
  const address = links.logs(fields);
  // A link from a command may have a time such as `3d`.
  useEffect(() => replaceAddress(address), [links.logs(typed)]);
  const [repeats, setRepeats] = useState(0);
  // Nodes answer without a master, but only the master knows what belongs to a scope.
  const knowsNames = fields.scope === "" || (live.services.isKnown && live.jobs.isKnown);
  const search = useMemo(
    () => (knowsNames ? searchFor(fields) : undefined),
    [address, repeats, knowsNames],
  );
  const submit = (draft: Required<LogSearchFields>): void => {
    const next = links.logs(pinnedIfRight(draft));
    if (next === address) setRepeats(repeats + 1);
    else navigate(next);
  };
  return (
    <>
      <SearchForm fields={fields} onSubmit={submit} />
      {search === undefined && <Pending />}
      {typeof search === "string" && <SearchProblem text={search} />}
      {search instanceof LogSearch && <Results search={search} fields={fields} />}
    </>
  );
}

/** A wrong time stays as it was typed, and the search explains it. */
function pinnedIfRight(fields: Required<LogSearchFields>): Required<LogSearchFields> {
  try {
    return pinned(fields, nowMs.peek());
  } catch {
    return fields;
  }
}

/** Returns the mistake if a field has one. */
function searchFor(fields: Required<LogSearchFields>): LogSearch | string {
  const workloads = [...live.services.list.peek(), ...live.jobs.list.peek()].map(
    ({ spec }) => spec,
  );
  try {
    return new LogSearch(questionOf(fields, workloads, nowMs.peek()), readPage, signal(noFindings));
  } catch (error) {
    return messageOf(error);
  }
}

function readPage(query: URLSearchParams, stop: AbortSignal): Promise<LogPage> {
  return get(`${v1`/logs`}?${query.toString()}`, stop);
}
